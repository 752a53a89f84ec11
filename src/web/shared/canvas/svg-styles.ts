/** Looks up how the stylesheets paint SVG elements that are not in the document. */

import type { Paint } from '#web/shared/canvas/picture.ts';

const SVG = 'http://www.w3.org/2000/svg';

/** The props that the stylesheets can select, and an element's own font size. */
export interface Styled {
  readonly className?: string;
  readonly 'data-state'?: string;
  readonly style?: { readonly fontSize?: number };
}

/** A kind of element, at a place in the tree. */
export interface StyleNode {
  readonly child: (tag: string, props: Styled) => StyleNode;
  /** Returns the index of its paint. */
  readonly paint: () => number;
}

const ALIGNMENTS: Readonly<Record<string, CanvasTextAlign>> = { middle: 'center', end: 'end' };

const colorOf = (value: string): string | undefined =>
  value === 'none' || value === 'rgba(0, 0, 0, 0)' ? undefined : value;

function paintOf(element: Element, host: Element): Paint {
  let opacity = 1;
  for (let each: Element | null = element; each && each !== host; each = each.parentElement)
    opacity *= Number(getComputedStyle(each).opacity);
  const style = getComputedStyle(element);
  return {
    fill: colorOf(style.fill),
    stroke: colorOf(style.stroke),
    fillOpacity: opacity * Number(style.fillOpacity),
    strokeOpacity: opacity * Number(style.strokeOpacity),
    isStrokeFirst: style.paintOrder.startsWith('stroke'),
    dashes: style.strokeDasharray.match(/[\d.]+/g)?.map(Number) ?? [],
    line: {
      lineWidth: Number.parseFloat(style.strokeWidth),
      lineCap: style.strokeLinecap as CanvasLineCap, // same keywords
      lineJoin: style.strokeLinejoin as CanvasLineJoin, // same keywords
    },
    text: {
      font: `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`,
      textAlign: ALIGNMENTS[style.textAnchor] ?? 'start',
    },
  };
}

function appendSample(parent: Element, tag: string, props: Styled): Element {
  const { className = '', 'data-state': state, style } = props;
  const sample = parent.appendChild(document.createElementNS(SVG, tag));
  sample.setAttribute('class', className);
  if (state !== undefined) sample.dataset['state'] = state;
  if (style?.fontSize !== undefined) sample.style.fontSize = `${style.fontSize}px`;
  return sample;
}

/**
 * Returns the root of a tree that reads each kind of element's styles once, from a sample with the
 * same ancestors. Selectors must not rely on siblings.
 * @param host holds each sample for a moment. Its content must not be rendered.
 * @param define receives each new paint
 */
export function createStyleTree(
  host: Element,
  define: (index: number, paint: Paint) => void,
): StyleNode {
  let count = 0;
  const nodeOf = (createSample: () => Element): StyleNode => {
    const children = new Map<string, StyleNode>();
    let index: number | undefined;
    return {
      child: (tag, props) => {
        const key = `${tag} ${props.className} ${props['data-state']} ${props.style?.fontSize}`;
        let node = children.get(key);
        if (node === undefined) {
          node = nodeOf(() => appendSample(createSample(), tag, props));
          children.set(key, node);
        }
        return node;
      },
      paint: () => {
        if (index !== undefined) return index;
        index = count++;
        define(index, paintOf(createSample(), host));
        host.replaceChildren();
        return index;
      },
    };
  };
  return nodeOf(() => host);
}
