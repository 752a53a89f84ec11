/**
 * Copies rendered elements into an SVG that needs no stylesheet. HTML becomes rectangles and text,
 * because slide programs ignore `foreignObject`.
 */

import { fontRules, type EmbeddedFont } from '#web/features/export/fonts.ts';
import { TEXT_RUN } from '#web/shared/jsx/translatable-props.ts';

const FONT_STYLES = ['font-family', 'font-size', 'font-weight', 'font-style'] as const;
/** These are written only where they differ from the parent's. */
const INHERITED_STYLES = [
  ...FONT_STYLES,
  'fill',
  'fill-opacity',
  'fill-rule',
  'stroke',
  'stroke-opacity',
  'stroke-width',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'text-anchor',
  'dominant-baseline',
  'paint-order',
  'visibility',
] as const;
const PAGE_ATTRIBUTE = /^(?:class|style|role|tabindex|aria-.*|data-.*)$/;
const SKIPPED = 'foreignObject, title, button, .visually-hidden';
/** The share of a line's box that lies above the baseline in the page's fonts. */
const ASCENT = 0.79;

type Attributes = Record<string, string | number | undefined>;

/** XML cannot contain most control characters, even as references. */
const escapeXml = (text: string): string =>
  text
    .replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

function tag(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return '';
    return ` ${key}="${typeof value === 'number' ? Number(value.toFixed(2)) : escapeXml(value)}"`;
  });
  return `<${name}${written.join('')}>${content}</${name}>`;
}

/** Rewrites a computed value in the older syntax that programs other than browsers understand. */
const portable = (value: string): string =>
  value
    .replace(
      /^color\(srgb (\S+ \S+ [^\s)]+)(?: \/ (\S+))?\)$/,
      (_, channels: string, alpha?: string) => {
        const bytes = channels.split(' ').map((each) => Math.round(Number(each) * 255));
        return alpha === undefined ? `rgb(${bytes.join()})` : `rgba(${bytes.join()},${alpha})`;
      },
    )
    .replace(/^rgba\(.*, ?0\)$/, 'none')
    .replace(/^url\("[^#]*(#[^"]*)"\)/, 'url($1)');

const stylesOf = (style: CSSStyleDeclaration, names: readonly string[]): Attributes =>
  Object.fromEntries(names.map((name) => [name, portable(style.getPropertyValue(name))]));
const unless = (initial: string, value: string): string | undefined =>
  value === initial ? undefined : value;
// `instanceof` is false for the nodes of another frame.
const isElement = (node: Node): node is Element => node.nodeType === Node.ELEMENT_NODE;

/** Returns the transform from an outermost `svg` element's coordinates to those of the page. */
function placement(svg: Element): string {
  const box = svg.getBoundingClientRect();
  const [x = 0, y = 0, width = box.width, height = box.height] =
    svg.getAttribute('viewBox')?.split(' ').map(Number) ?? [];
  const scale = Math.min(box.width / width, box.height / height) || 0;
  const left = box.x + box.width / 2 - (x + width / 2) * scale;
  const top = box.y + box.height / 2 - (y + height / 2) * scale;
  return `translate(${left} ${top}) scale(${scale})`;
}

/** @param inherited the parent's styles, or undefined for an outermost `svg` element */
function copyShape(node: Node, inherited?: Attributes): string {
  if (!isElement(node)) return escapeXml(node.textContent ?? '');
  const style = getComputedStyle(node);
  if (node.matches(SKIPPED) || style.display === 'none' || style.opacity === '0') return '';
  const styles = stylesOf(style, INHERITED_STYLES);
  const own: Attributes = {};
  for (const { name, value } of inherited === undefined ? [] : node.attributes)
    if (!PAGE_ATTRIBUTE.test(name)) own[name] = value;
  for (const name of INHERITED_STYLES)
    own[name] = styles[name] === inherited?.[name] ? undefined : styles[name];
  own['opacity'] = unless('1', style.opacity);
  own['text-decoration'] = unless('none', style.textDecorationLine);
  // A percentage would refer to the whole picture.
  if (String(own['width']).endsWith('%'))
    own['width'] =
      (parseFloat(String(own['width'])) / 100) * (node.closest('svg')?.clientWidth ?? 0);
  const content = [...node.childNodes].map((child) => copyShape(child, styles)).join('');
  if (inherited === undefined) return tag('g', { ...own, transform: placement(node) }, content);
  const scale = style.scale === 'none' ? '' : `scale(${style.scale}) `;
  own['transform'] = unless(
    '',
    `${scale}${unless('none', style.transform) ?? own['transform'] ?? ''}`,
  );
  if (node.localName !== 'text' || styles['stroke'] === 'none')
    return tag(node.localName, own, content);
  // Without support for `paint-order`, the halo would cover the letters.
  return tag('text', own, content) + tag('text', { ...own, stroke: 'none' }, content);
}

function intersect(a: DOMRect, b: DOMRect): DOMRect {
  const [x, y] = [Math.max(a.x, b.x), Math.max(a.y, b.y)];
  return new DOMRect(
    x,
    y,
    Math.max(0, Math.min(a.right, b.right) - x),
    Math.max(0, Math.min(a.bottom, b.bottom) - y),
  );
}

/** Splits a text node into the lines that are visible within `clip`. */
function linesOf(
  node: Node,
  parent: Element,
  clip: DOMRect,
): readonly { text: string; box: DOMRect }[] {
  const range = parent.ownerDocument.createRange();
  const lines: { text: string; box: DOMRect }[] = [];
  let offset = 0;
  for (const char of node.textContent ?? '') {
    range.setStart(node, offset);
    range.setEnd(node, (offset += char.length));
    const box = [...range.getClientRects()].find(({ width }) => width > 0);
    if (box === undefined) continue;
    const seen = intersect(box, clip);
    if (seen.width < box.width / 2 || seen.height < box.height * ASCENT) continue;
    const line = lines.at(-1);
    if (line !== undefined && Math.abs(line.box.y - box.y) < box.height / 2) line.text += char;
    else lines.push({ text: char, box });
  }
  return lines;
}

function copyText(node: Node, parent: Element, clip: DOMRect): string {
  const style = getComputedStyle(parent);
  const look = {
    ...stylesOf(style, FONT_STYLES),
    fill: portable(style.color),
    'text-decoration': unless('none', style.textDecorationLine),
    'xml:space': 'preserve',
  };
  const generated = (pseudo: string): string =>
    parent.lastChild?.contains(node) === true
      ? (/^"(.*?)"/.exec(getComputedStyle(parent, pseudo).content)?.[1] ?? '')
      : '';
  return linesOf(node, parent, clip)
    .map(({ text, box }, i, lines) => {
      const place = { ...look, x: box.x, y: box.y + box.height * ASCENT };
      const before = i === 0 ? generated('::before') : '';
      const after = i === lines.length - 1 ? generated('::after') : '';
      return (
        (before &&
          tag('text', { ...place, 'text-anchor': 'end' }, escapeXml(`${before.trim()} `))) +
        tag('text', place, escapeXml(text + after))
      );
    })
    .join('');
}

/** Draws a box's background, and its outline or else a border that surrounds it. */
function copyBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration): string {
  const edge = style.outlineStyle === 'none' ? 'border-right' : 'outline';
  const line = style.getPropertyValue(`${edge}-style`);
  const fill = portable(style.backgroundColor);
  if (width * height === 0 || (fill === 'none' && line === 'none')) return '';
  return tag('rect', {
    x,
    y,
    width,
    height,
    fill,
    rx: Math.min(height / 2, parseFloat(style.borderTopLeftRadius)),
    stroke: line === 'none' ? undefined : portable(style.getPropertyValue(`${edge}-color`)),
    'stroke-width': style.getPropertyValue(`${edge}-width`),
    'stroke-dasharray': line === 'dashed' ? '3 2' : undefined,
  });
}

/** Wrapped text takes its decoration and generated content from the element around it. */
const unwrapText = (node: Node): readonly Node[] =>
  isElement(node) && node.localName === TEXT_RUN ? [...node.childNodes] : [node];

function copyElement(element: Element, clip: DOMRect): string {
  if (element.localName === 'svg') return copyShape(element);
  const style = getComputedStyle(element);
  if (element.matches(SKIPPED) || style.display === 'none' || style.visibility === 'hidden')
    return '';
  const inner =
    style.overflow === 'visible' ? clip : intersect(element.getBoundingClientRect(), clip);
  const content = [
    ...[...element.getClientRects()].map((box) => copyBox(intersect(box, clip), style)),
    ...[...element.childNodes]
      .flatMap(unwrapText)
      .map((child) =>
        isElement(child) ? copyElement(child, inner) : copyText(child, element, inner),
      ),
  ].join('');
  return style.opacity === '1' ? content : tag('g', { opacity: style.opacity }, content);
}

/** Returns the SVG source of an element as it is rendered, with the fonts that it uses. */
export function standaloneSvg(element: Element, fonts: readonly EmbeddedFont[]): string {
  const box = element.getBoundingClientRect();
  const { x, y, width, height } = box;
  const content = copyElement(element, box);
  const rules = fontRules(fonts.filter(({ family }) => content.includes(family)));
  return tag(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      'xml:lang': document.documentElement.lang,
    },
    tag(
      'style',
      {},
      `${rules}text{font-variant-ligatures:none;text-rendering:geometricPrecision}`,
    ) + tag('g', { transform: `translate(${-x} ${-y})` }, content),
  );
}

async function decodeSvg(svg: string): Promise<HTMLImageElement> {
  const image = new Image();
  // The page's content security policy allows images from `data:` but not from `blob:`.
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  return image;
}

/** Returns an address for `img`. WebKit would omit the text of an image that is not decoded yet. */
export const svgAddress = async (svg: string): Promise<string> => (await decodeSvg(svg)).src;

/** Draws SVG source on a canvas, which it resizes to `scale` pixels for each unit. */
export async function paintSvg(
  svg: string,
  scale: number,
  canvas: HTMLCanvasElement,
): Promise<CanvasRenderingContext2D> {
  const image = await decodeSvg(svg);
  canvas.width = Math.round(image.width * scale);
  canvas.height = Math.round(image.height * scale);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('this browser cannot draw on a canvas');
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

/** Converts SVG source to a PNG of twice its size. */
export async function svgToPng(svg: string): Promise<Blob> {
  const { canvas } = await paintSvg(svg, 2, document.createElement('canvas'));
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (png === null) throw new Error('this browser cannot create a PNG');
  return png;
}
