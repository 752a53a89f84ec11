/** React's JSX runtime with `translatableProps` applied. tools/vite/jsx.ts compiles JSX to it. */

import type { ElementType, JSX, Key } from 'react';
import { jsxDEV as reactJsxDev } from 'react/jsx-dev-runtime';
import { jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime';
import { translatableProps, type MarkupProps } from '#web/shared/jsx/translatable-props.ts';

export { Fragment } from 'react';

export function jsx(type: ElementType, props: MarkupProps, key?: Key): JSX.Element {
  return reactJsx(type, translatableProps(type, props), key);
}

export function jsxs(type: ElementType, props: MarkupProps, key?: Key): JSX.Element {
  const safe = translatableProps(type, props);
  // Joined texts are no longer a list.
  return (Array.isArray(safe.children) ? reactJsxs : reactJsx)(type, safe, key);
}

export function jsxDEV(
  type: ElementType,
  props: MarkupProps,
  key: Key | undefined,
  isStatic: boolean,
): JSX.Element {
  const safe = translatableProps(type, props);
  return reactJsxDev(type, safe, key, isStatic && Array.isArray(safe.children));
}
