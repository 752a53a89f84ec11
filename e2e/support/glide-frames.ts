/** Checks single frames of a cluster drawing while its members move. */
import type { Page } from '@playwright/test';

interface SampledFrame {
  readonly defects: readonly string[];
  /** The center of each member. */
  readonly places: string;
  /** The offsets of each member's name and button from its center, in pixels. */
  readonly offsets: readonly number[];
}

type Change = { readonly atMillis: number } | { readonly shrinkBy: number };

/** Runs in the page. Makes a change, and measures the drawing just before it is painted. */
async function sampleInPage(change: Change): Promise<SampledFrame> {
  const area = document.querySelector<HTMLElement>('.cluster-view-place');
  if (area === null) throw new Error('the page has no cluster view');
  const style = area.style.cssText;
  await new Promise<void>((resolve) => {
    if ('atMillis' in change) {
      performance.now = () => change.atMillis;
      requestAnimationFrame(() => resolve());
      return;
    }
    area.style.cssText = `flex: none; height: ${area.clientHeight - change.shrinkBy}px`;
    // Observers run in the order of their creation, so this is the last code before the paint.
    const observer = new ResizeObserver(() => resolve(observer.disconnect()));
    observer.observe(area);
  });
  const boxOf = (element: Element | null): DOMRect =>
    element?.getBoundingClientRect() ?? new DOMRect();
  const centerOf = ({ x, y, width, height }: DOMRect) => ({ x: x + width / 2, y: y + height / 2 });
  const discs = [...area.querySelectorAll('[data-member]')].map((member) => {
    const [name, box] = [member.getAttribute('data-member'), boxOf(member.querySelector('.disc'))];
    const own = [
      member.querySelector('.label-backing'),
      area.querySelector(`.kill-button[aria-label$=" ${name}"]`),
    ];
    return { name, box, radius: box.width / 2, ...centerOf(box), own };
  });
  const isShown = (element: Element | null): boolean =>
    element === null ||
    (getComputedStyle(element).opacity !== '0' &&
      isShown(element.closest('g')?.parentElement ?? null));
  // Backings and tags are a little larger than their text, and may touch.
  const parts = [...area.querySelectorAll('.member-label, .kill-button > span, .tally, .client')]
    .filter((part) => isShown(part.closest('.kill-button') ?? part))
    .flatMap((part) => {
      const boxes = [...part.querySelectorAll('.label-backing, .tally-card, .halo')];
      const name = part.parentElement?.getAttribute('aria-label') ?? part.textContent;
      return (boxes.length > 0 ? boxes : [part]).map(boxOf).map(({ x, y, width, height }) => ({
        part,
        name,
        box: new DOMRect(x + 3, y + 2, width - 6, height - 4),
      }));
    });
  const defects: string[] = [];
  const view = boxOf(area);
  for (const { name, box } of [...discs, ...parts])
    if (
      box.left < view.left ||
      box.right > view.right ||
      box.top < view.top ||
      box.bottom > view.bottom
    )
      defects.push(`${name} is clipped`);
  for (const [at, { name, x, y, radius }] of discs.entries()) {
    for (const other of discs.slice(at + 1))
      if (Math.hypot(other.x - x, other.y - y) < radius + other.radius)
        defects.push(`${other.name} covers ${name}`);
    for (const { name: other, box } of parts)
      if (
        Math.hypot(
          Math.max(box.left - x, 0, x - box.right),
          Math.max(box.top - y, 0, y - box.bottom),
        ) < radius
      )
        defects.push(`${other} covers ${name}`);
  }
  for (const [at, { part, name, box }] of parts.entries())
    for (const other of parts.slice(at + 1)) {
      const { left, right, top, bottom } = other.box;
      if (
        other.part !== part &&
        left < box.right &&
        box.left < right &&
        top < box.bottom &&
        box.top < bottom
      )
        defects.push(`${other.name} covers ${name}`);
    }
  for (const link of area.querySelectorAll<SVGLineElement>('line.link')) {
    const [matrix, { x1, y1, x2, y2 }] = [link.getScreenCTM() ?? undefined, link];
    const ends = [[x1, y1] as const, [x2, y2] as const].map(([x, y]) =>
      new DOMPoint(x.baseVal.value, y.baseVal.value).matrixTransform(matrix),
    );
    if (
      !ends.every((end) =>
        discs.some(({ x, y, radius }) => Math.hypot(end.x - x, end.y - y) < radius + 11),
      )
    )
      defects.push(`${link.parentElement?.textContent} ends at no member`);
  }
  const frame = {
    defects,
    places: discs.map(({ x, y }) => `${Math.round(x - view.x)} ${Math.round(y - view.y)}`).join(),
    offsets: discs.flatMap(({ x, y, own }) =>
      own.filter((each) => each !== null).flatMap((each) => [boxOf(each).x - x, boxOf(each).y - y]),
    ),
  };
  if ('shrinkBy' in change) area.style.cssText = style;
  return frame;
}

/**
 * Samples the next frame. `atMillis` stops the page's wall clock at that time, and `shrinkBy` takes
 * some height from the view for this one frame.
 */
export const sampleFrame = (page: Page, change: Change): Promise<SampledFrame> =>
  page.evaluate(sampleInPage, change);
