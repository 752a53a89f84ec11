import { describe, expect, it } from 'vitest';

import { placeBandLabel, type LinePoints } from '#web/features/timeline/drawing/band-label.ts';
import { timelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { english } from '#web/i18n/en/messages.ts';

const SECOND = 1_000_000;
const TOP = 18;
const scene = timelineScene(
  [{ type: 'term', term: 1, from: 0, leader: undefined, leaderFrom: undefined }],
  5 * SECOND,
  720,
);
const [band] = scene.bands;

const place = (...lines: readonly LinePoints[]): readonly [number, number] => {
  if (band === undefined) throw new Error('no band');
  const { x, y, text } = placeBandLabel(band, scene, english, lines, TOP);
  expect(text).toBe('term 1');
  return [x, y];
};

describe('term band label', () => {
  it("is placed at the top left when no line crosses the band's interior", () => {
    expect(place()).toEqual([8, 15]);
    expect(
      place(
        [
          [0, 19],
          [600, 19],
        ],
        [
          [0, 51],
          [600, 51],
        ],
      ),
    ).toEqual([8, 15]);
  });

  it('moves below or beside a line to avoid it', () => {
    expect(
      place([
        [0, 28],
        [600, 19],
      ]),
    ).toEqual([8, 27]);
    const [x, y] = place([
      [0, 51],
      [30, 51],
      [30, 19],
      [600, 19],
    ]);
    expect(x).toBeGreaterThan(30);
    expect(y).toBe(15);
  });

  it('stays in the default position when lines leave no free space', () => {
    expect(
      place([
        [0, 34],
        [700, 34],
      ]),
    ).toEqual([8, 15]);
  });
});
