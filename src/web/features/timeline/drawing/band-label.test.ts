import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { placeBandLabels, type LinePoints } from '#web/features/timeline/drawing/band-label.ts';
import { timelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { english } from '#i18n/en/page.ts';

const SECOND = 1_000_000;

function labels(leaderTo: number | undefined, ...lines: readonly LinePoints[]) {
  const scene = timelineScene(
    [{ type: 'term', term: 2, from: 0, leader: 'etcd-1', leaderFrom: 0, leaderTo }],
    4 * SECOND,
    1016,
  );
  return placeBandLabels(elementAt(scene.bands, 0), scene, english, lines).map(({ x, text }) => [
    x,
    text,
  ]);
}

describe('term band label', () => {
  const LED = 'term 2 · leader etcd-1';

  it('names the leader during its tenure and says "no leader" after it', () => {
    expect(labels(2 * SECOND)).toEqual([
      [5, LED],
      [405, 'term 2 · no leader'],
    ]);
  });

  it('is shortened or omitted in a narrow part', () => {
    expect(labels(0.4 * SECOND)[0]).toEqual([5, 'term 2']);
    expect(labels(3.6 * SECOND)[1]).toEqual([725, 'no leader']);
    expect(labels(3.9 * SECOND)).toEqual([[5, LED]]);
  });

  it("stays at the left when no line crosses the band's interior", () => {
    expect(
      labels(
        undefined,
        [
          [0, 1],
          [600, 1],
        ],
        [
          [0, 23],
          [600, 23],
        ],
      ),
    ).toEqual([[5, LED]]);
  });

  it('moves beside a line to avoid it', () => {
    expect(
      labels(undefined, [
        [0, 23],
        [30, 23],
        [30, 1],
        [600, 1],
      ]),
    ).toEqual([[35, LED]]);
  });

  it('stays in the default position when lines leave no free space', () => {
    expect(
      labels(undefined, [
        [0, 12],
        [900, 12],
      ]),
    ).toEqual([[5, LED]]);
  });
});
