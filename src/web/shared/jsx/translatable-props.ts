/**
 * Keeps the page working under a browser's "Translate this page". A translator replaces text nodes,
 * so React's updates to them are lost, and removing one throws (facebook/react issue 11538). Text
 * that is an element's only child is safe, because React sets it through the element.
 */

import { createElement, Fragment, type ReactNode } from 'react';

/** Wraps text that has siblings. It is not a `span`, which many selectors would match. */
export const TEXT_RUN = 'text-run';

const LITERAL_TAGS = new Set(['code', 'kbd', 'pre', 'samp']);
const LITERAL_CLASS = /(?:^| )mono(?: |$)/;
/** These cannot contain HTML elements. */
const TEXT_TAGS = new Set(['option', 'text', 'textarea', 'title', 'tspan']);

export interface MarkupProps {
  readonly children?: ReactNode;
  readonly className?: string | undefined;
}

const isList = (node: ReactNode): node is readonly ReactNode[] => Array.isArray(node);
const isText = (node: ReactNode): node is string | number | bigint =>
  typeof node === 'string' || typeof node === 'number' || typeof node === 'bigint';
const isPrimitive = (node: ReactNode): boolean => typeof node !== 'object' || node === null;
const hasText = (node: ReactNode): boolean => (isList(node) ? node.some(hasText) : isText(node));

/**
 * Wraps adjacent texts together, so that they remain one flex item. Elements keep their positions,
 * and thus their state.
 */
function wrapTexts(nodes: readonly ReactNode[]): readonly ReactNode[] {
  let text = '';
  return nodes.map((node, at) => {
    if (!isPrimitive(node)) {
      text = '';
      return isList(node) && hasText(node) ? wrapTexts(node) : node;
    }
    if (isText(node)) text += String(node);
    const isEnd = at === nodes.length - 1 || !isPrimitive(nodes[at + 1]);
    if (!isEnd || text === '') return undefined;
    // A space beside an element has nothing to translate, and must not become a flex item.
    if (text.trim() === '' && !nodes.every(isPrimitive)) return text;
    return createElement(TEXT_RUN, { key: `${TEXT_RUN}-${at}` }, text);
  });
}

function safeChildren(type: unknown, children: ReactNode): ReactNode {
  if (type === Fragment && hasText(children))
    return wrapTexts(isList(children) ? children : [children]);
  if (typeof type !== 'string' || !isList(children) || !hasText(children)) return children;
  if (children.every(isPrimitive)) return children.filter(isText).join('');
  return TEXT_TAGS.has(type) ? children : wrapTexts(children);
}

/** Gives each text its own element, and excludes code and monospaced data from translation. */
export function translatableProps<P extends MarkupProps>(type: unknown, props: P): P {
  const children = safeChildren(type, props.children);
  const safe = children === props.children ? props : { ...props, children };
  const isLiteral =
    typeof type === 'string' &&
    (LITERAL_TAGS.has(type) || LITERAL_CLASS.test(props.className ?? ''));
  return isLiteral ? { translate: 'no', ...safe } : safe;
}
