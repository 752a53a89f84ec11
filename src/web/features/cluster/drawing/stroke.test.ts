/** Tests how strokes drawn over the ring are interpreted. */
import { describe, expect, it } from 'vitest';
import { sampleMembers } from '#web/shared/testing/samples.ts';
import { pathThrough, type Point } from '#web/shared/drawing/point.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { pulledLatency, readStroke } from '#web/features/cluster/drawing/stroke.ts';
import { english } from '#i18n/en/page.ts';

const scene = clusterViewScene(
  { members: sampleMembers(5), clients: [], links: [], partition: [] },
  { width: 1000, height: 600, messages: english },
);
const place = (number: number): Point => scene.members[number - 1]?.place ?? { x: 0, y: 0 };
const straight = (a: Point, b: Point, steps = 12): readonly Point[] =>
  Array.from({ length: steps + 1 }, (_, at) => ({
    x: a.x + ((b.x - a.x) * at) / steps,
    y: a.y + ((b.y - a.y) * at) / steps,
  }));

describe('stroke', () => {
  it('partitions the members when drawn through the ring, smaller side first', () => {
    // From left to right, below the first, second and fifth members.
    const meaning = readStroke(
      scene,
      straight({ x: 60, y: place(2).y + 90 }, { x: 980, y: place(2).y + 90 }),
    );
    expect(meaning).toEqual({
      type: 'partition',
      sides: [
        ['etcd-3', 'etcd-4'],
        ['etcd-1', 'etcd-2', 'etcd-5'],
      ],
    });
  });

  it('gives the same result in either direction', () => {
    const line = straight({ x: 60, y: place(2).y + 90 }, { x: 980, y: place(2).y + 90 });
    expect(readStroke(scene, line.toReversed())).toEqual(readStroke(scene, line));
  });

  it('isolates the members that it encircles', () => {
    const { x, y } = place(2);
    const circle = Array.from({ length: 24 }, (_, at) => ({
      x: x + 80 * Math.cos((at / 23) * 2 * Math.PI),
      y: y + 80 * Math.sin((at / 23) * 2 * Math.PI),
    }));
    expect(readStroke(scene, circle)).toEqual({
      type: 'partition',
      sides: [['etcd-2'], ['etcd-1', 'etcd-3', 'etcd-4', 'etcd-5']],
    });
  });

  it('cuts a single link that it crosses', () => {
    const link = scene.links.find(({ from, to }) => from === 'etcd-3' && to === 'etcd-4');
    const middle = { x: ((link?.a.x ?? 0) + (link?.b.x ?? 0)) / 2, y: link?.a.y ?? 0 };
    expect(
      readStroke(
        scene,
        straight({ x: middle.x, y: middle.y + 30 }, { x: middle.x, y: middle.y - 30 }),
      ),
    ).toEqual({
      type: 'links',
      links: [{ from: 'etcd-3', to: 'etcd-4' }],
    });
  });

  it('does nothing if it misses everything or is too short', () => {
    expect(readStroke(scene, straight({ x: 5, y: 580 }, { x: 100, y: 590 }))).toEqual({
      type: 'nothing',
    });
    expect(readStroke(scene, straight(place(1), { x: place(1).x + 10, y: place(1).y }))).toEqual({
      type: 'nothing',
    });
    expect(readStroke(scene, [])).toEqual({ type: 'nothing' });
  });

  it('renders as an SVG path with rounded coordinates', () => {
    expect(
      pathThrough([
        { x: 1.44, y: 2 },
        { x: 3, y: 4.6 },
      ]),
    ).toBe('M1.4,2L3,4.6');
  });
});

describe('dragging a link', () => {
  it('adds more latency with distance, rounded to two significant digits', () => {
    expect([8, 20, 40, 80, 120].map((distance) => pulledLatency(distance) / 1000)).toEqual([
      2, 13, 53, 210, 480,
    ]);
  });
});
