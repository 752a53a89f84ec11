/** Checks that the arrow of each rendered message points from its sender to its receiver. */

import type { Element } from 'happy-dom';
import type { Point } from '#web/shared/drawing/point.ts';
import { all, numberAt, transformNumbers, type Reader } from './reader.ts';

const ROUTES = { en: / from (.+) to (.+)/, zh: /，从 (.+) 到 (.+)/ };

interface End extends Point {
  readonly name: string | null | undefined;
  /** The greatest angle between an arrow and the line through this end's center, in degrees. */
  readonly slack: number;
}

function endsIn(drawing: Element): readonly End[] {
  const members = all(drawing, '.member-place').map((each) => {
    const [x = NaN, y = NaN] = transformNumbers(each);
    return { name: each.getAttribute('data-member'), x, y, slack: 1 };
  });
  // A client's messages start and end at the edge of its text.
  const clients = all(drawing, '.client .halo').map((box) => ({
    name: box.parentElement?.querySelector('title')?.textContent.split(' · ')[0],
    x: numberAt(box, 'x') + numberAt(box, 'width') / 2,
    y: numberAt(box, 'y') + numberAt(box, 'height') / 2,
    slack: 80,
  }));
  return [...members, ...clients];
}

function pointsAlong(degrees: number, from: End, to: End): boolean {
  const radians = Math.PI / 180;
  const error = Math.atan2(to.y - from.y, to.x - from.x) - degrees * radians;
  return Math.cos(error) > Math.cos(Math.max(from.slack, to.slack) * radians);
}

export function checkArrows(page: Reader): void {
  for (const drawing of all(page.body, '.cluster-drawing')) {
    const ends = endsIn(drawing);
    const named = (name: string | undefined) => ends.filter((each) => each.name === name);
    for (const arrow of all(drawing, '.msg-arrow')) {
      const title = arrow.parentElement?.querySelector('title')?.textContent ?? '';
      const [, from, to] = ROUTES[page.language].exec(title) ?? [];
      const [degrees = NaN] = transformNumbers(arrow);
      const isTrue = named(from).some((a) => named(to).some((b) => pointsAlong(degrees, a, b)));
      page.claim('links and messages', 'arrow', isTrue, [from, to, degrees]);
    }
  }
}
