import { createElement, Fragment, type JSX, type ReactNode } from 'react';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import type { DocumentNode } from '#web/features/docs/document-tree.ts';

function render(node: DocumentNode): ReactNode {
  if (typeof node === 'string') return node;
  const children = node.children?.map(render) ?? [];
  // Each render copies the route, so that following the same link again counts as a navigation.
  if ('to' in node) return createElement(PageLink, { to: { ...node.to } }, ...children);
  return createElement(node.tag, node.props, ...children);
}

export function DocumentNodes({ nodes }: { readonly nodes: readonly DocumentNode[] }): JSX.Element {
  return createElement(Fragment, undefined, ...nodes.map(render));
}
