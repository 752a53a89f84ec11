/**
 * Turns React elements of SVG into shapes for a canvas, so that a drawing has one definition for
 * both. It knows the shapes that moving drawings use. Their components must not call hooks.
 */

import { Fragment, isValidElement, type ReactNode } from 'react';
import type { PaintedShape, Shape } from '#web/shared/canvas/picture.ts';
import type { Styled, StyleNode } from '#web/shared/canvas/svg-styles.ts';

interface SvgProps
  extends Styled, Partial<Record<'x' | 'y' | 'width' | 'height' | 'r' | 'rx', number>> {
  readonly d?: string;
  readonly transform?: string;
  readonly children?: ReactNode;
}

const isList = (node: ReactNode): node is readonly ReactNode[] => Array.isArray(node);

function textOf(node: ReactNode): string {
  if (isList(node)) return node.map(textOf).join('');
  return typeof node === 'string' || typeof node === 'number' ? String(node) : '';
}

function shapeOf(tag: string, props: SvgProps): Shape {
  const { d = '', x = 0, y = 0, width = 0, height = 0, r = 0, rx = 0, children } = props;
  switch (tag) {
    case 'path':
      return [tag, d];
    case 'circle':
      return [tag, r];
    case 'rect':
      return [tag, x, y, width, height, rx];
    case 'text':
      return [tag, x, y, textOf(children)];
    default:
      throw new Error(`cannot paint <${tag}> on a canvas`);
  }
}

export function flattenSvg(drawing: ReactNode, styles: StyleNode): readonly PaintedShape[] {
  const shapes: PaintedShape[] = [];
  const visit = (node: ReactNode, parent: StyleNode, outer: string): void => {
    if (isList(node)) for (const each of node) visit(each, parent, outer);
    if (!isValidElement<SvgProps>(node) || node.type === 'title') return;
    const { type, props } = node;
    if (type === Fragment) return visit(props.children, parent, outer);
    if (typeof type !== 'string')
      // This throws for `memo`, `lazy` and classes.
      return visit((type as (props: SvgProps) => ReactNode)(props), parent, outer);
    const [own, transform] = [parent.child(type, props), outer + (props.transform ?? '')];
    if (type === 'svg' || type === 'g') visit(props.children, own, transform);
    else shapes.push([own.paint(), transform, shapeOf(type, props)]);
  };
  visit(drawing, styles, '');
  return shapes;
}
