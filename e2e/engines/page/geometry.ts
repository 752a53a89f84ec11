/**
 * Checks where things are drawn. Engines disagree about the unit of a bounding box under zoom, so
 * these checks only compare boxes within one drawing, and locate the pointer by hit testing.
 */

interface Point {
  readonly x: number;
  readonly y: number;
}

/** A link ends this far from a member's disc, in the drawing's units. */
const RING_GAP = 9;
/** Some engines include strokes in a box. */
const SLACK = 5;

function centerOf(element: Element): Point {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

function endsOf(line: SVGLineElement, unit: number): readonly Point[] {
  const { x, y } = centerOf(line);
  const [dx, dy] = [
    line.x2.baseVal.value - line.x1.baseVal.value,
    line.y2.baseVal.value - line.y1.baseVal.value,
  ];
  return [-unit / 2, unit / 2].map((share) => ({ x: x + share * dx, y: y + share * dy }));
}

/** Lists the members that are outside the picture, or not at the end of all their links. */
export function misplacedMembers(page: Document, count: number): readonly string[] {
  const drawing = page.querySelector<SVGSVGElement>('main .cluster-drawing');
  const discs = [...(drawing?.querySelectorAll<SVGCircleElement>('.member-place .disc') ?? [])];
  if (drawing === null || discs.length !== count) return [`${discs.length} members are drawn`];
  const picture = drawing.getBoundingClientRect();
  const unit = picture.width / drawing.width.baseVal.value;
  const links = [...drawing.querySelectorAll<SVGLineElement>('line.link')].map((line) =>
    endsOf(line, unit),
  );
  return discs.flatMap((disc) => {
    const name = disc.closest('[data-member]')?.getAttribute('data-member');
    const { left, top, right, bottom } = disc.getBoundingClientRect();
    if (
      left < picture.left ||
      top < picture.top ||
      right > picture.right ||
      bottom > picture.bottom
    )
      return `${name} is outside the picture`;
    const { x, y } = centerOf(disc);
    const reach = disc.r.baseVal.value + RING_GAP;
    const own = links.filter((ends) =>
      ends.some((end) => Math.abs(Math.hypot(end.x - x, end.y - y) / unit - reach) < SLACK),
    );
    return own.length === count - 1 ? [] : `${name} is at the end of ${own.length} links`;
  });
}

/** The stretch of one row of window pixels in which a pointer hits an element. */
export interface HitRow {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** Returns a row near the element's middle, or undefined if the pointer cannot reach it. */
export function hitRow(element: Element): HitRow | undefined {
  const page = element.ownerDocument;
  const hits = (x: number, y: number): boolean => page.elementsFromPoint(x, y).includes(element);
  const center = centerOf(element);
  // The box is in window px or smaller by the zoom, so the center is somewhere on this ray.
  const found = Array.from({ length: 400 }, (_, i) => 1.005 ** i)
    .map((zoom) => ({ x: Math.round(center.x * zoom), y: Math.round(center.y * zoom) }))
    .filter(({ x, y }) => hits(x, y));
  const middle = found[Math.floor(found.length / 2)];
  if (middle === undefined) return undefined;
  let [left, right] = [middle.x, middle.x];
  while (hits(left - 1, middle.y)) left--;
  while (hits(right, middle.y)) right++;
  return { left, right, y: middle.y };
}

/** Returns the position of a shape's center as a share of its drawing's width. */
export function shareOfWidth(shape: Element, drawing: Element): number {
  const { x, width } = drawing.getBoundingClientRect();
  return (centerOf(shape).x - x) / width;
}
