/** Tests for the space-time diagram's layout and markup. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { FlightRecord, SpaceTimeData } from '#protocol/space-time.ts';
import { english } from '#i18n/en/page.ts';
import { DiagramKey } from '#web/features/space-time/drawing/DiagramKey.tsx';
import { SpaceTimeDrawing } from '#web/features/space-time/drawing/SpaceTimeDrawing.tsx';
import {
  mergeTimeRanges,
  spaceTimeScale,
  timeAxis,
} from '#web/features/space-time/drawing/space-time-scale.ts';
import { matchesFlightFilter } from '#web/features/space-time/drawing/space-time-flights.ts';
import { spaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';

const flight = (id: number, changed: Partial<FlightRecord> = {}): FlightRecord => ({
  id,
  kind: 'append',
  from: 'etcd-1',
  to: 'etcd-2',
  sentAt: 1_000_000,
  endedAt: 1_004_000,
  lost: false,
  term: 2,
  entries: 1,
  label: 'put foo bar',
  ...changed,
});

const history = (changed: Partial<SpaceTimeData> = {}): SpaceTimeData => ({
  since: 0,
  members: ['etcd-1', 'etcd-2', 'etcd-3'],
  clients: ['you'],
  flights: [
    flight(1),
    flight(2, { from: 'you', to: 'etcd-1', kind: 'call', sentAt: 996_000, endedAt: 1_000_000 }),
  ],
  roles: [{ lane: 'etcd-1', at: 300_000, role: 'leader', term: 2 }],
  lives: [{ lane: 'etcd-3', at: 2_000_000, life: 'dead' }],
  saves: [{ lane: 'etcd-2', from: 1_004_000, to: 1_006_000 }],
  applied: [{ lane: 'etcd-2', at: 1_006_000, index: 9 }],
  ...changed,
});

const filter = { only: undefined, group: 'all', text: '' } as const;
const view = {
  now: 2_500_000,
  span: 80_000,
  end: undefined,
  filter,
  width: 900,
  height: 400,
} as const;

describe('space-time axis', () => {
  it('merges nearby ranges and keeps distant ones separate', () => {
    const joined = mergeTimeRanges([
      { from: 0, to: 4_000 },
      { from: 10_000, to: 11_000 },
      { from: 900_000, to: 903_000 },
    ]);
    expect(joined).toHaveLength(2);
    expect(joined[0]).toMatchObject({ from: 0, to: 12_500 });
  });

  const axis = timeAxis([
    { from: 0, to: 10_000 },
    { from: 1_000_000, to: 1_020_000 },
  ]);

  it('is monotonic and draws all active periods at the same scale', () => {
    const { x, gaps } = spaceTimeScale(axis, axis.length, axis.length, 100, 1000);
    const at = [0, 5_000, 10_000, 500_000, 1_000_000, 1_010_000, 1_020_000].map(x);
    expect([...at].sort((a, b) => a - b)).toEqual(at);
    expect(gaps).toHaveLength(1);
    const scale = (a: number, b: number): number => (x(b) - x(a)) / (b - a);
    expect(scale(0, 10_000)).toBeCloseTo(scale(1_000_000, 1_020_000), 4);
    expect(x(1_020_000)).toBe(1000);
  });

  it('maps between time and position within a window', () => {
    const scale = spaceTimeScale(axis, 5_000, 10_000, 100, 1000);
    expect(scale.domain).toEqual({ from: 5_000, to: 10_000 });
    expect([scale.x(5_000), scale.x(10_000)]).toEqual([100, 1000]);
    for (const at of [5_000, 7_500, 10_000]) expect(scale.instant(scale.x(at))).toBeCloseTo(at, 0);
    expect(scale.gaps).toEqual([]);
  });
});

describe('space-time diagram', () => {
  it('has unique, ordered ticks even with an empty history', () => {
    for (const now of [0, 100, 1_002_000]) {
      const times = spaceTimeScene(
        history({ flights: [], roles: [], lives: [], saves: [], applied: [] }),
        { ...view, now },
      ).ticks.map(({ at }) => at);
      expect(new Set(times).size).toBe(times.length);
      expect(times.toSorted((a, b) => a - b)).toEqual(times);
    }
  });

  it('has a lane per client and member, and draws messages from sender to receiver', () => {
    const scene = spaceTimeScene(history(), view);
    expect(scene.lanes.map((lane) => lane.name)).toEqual(['you', 'etcd-1', 'etcd-2', 'etcd-3']);
    const lane = (name: string): number => scene.lanes.find((each) => each.name === name)?.y ?? NaN;
    const append = scene.flights.find((line) => line.flight.id === 1);
    expect(append).toMatchObject({
      from: { y: lane('etcd-1') },
      to: { y: lane('etcd-2') },
      arrived: true,
    });
    expect((append?.to.x ?? 0) - (append?.from.x ?? 0)).toBeGreaterThan(10);
  });

  it('ends lost messages early and in-flight messages at the current time', () => {
    const scene = spaceTimeScene(
      history({
        flights: [flight(1, { lost: true }), flight(2, { sentAt: 2_499_000, endedAt: undefined })],
      }),
      view,
    );
    const [lost, travelling] = scene.flights;
    expect(lost?.to.y).toBeLessThan(scene.lanes.find((lane) => lane.name === 'etcd-2')?.y ?? 0);
    expect(travelling).toMatchObject({ arrived: false, to: { x: scene.now } });
  });

  it('marks a lost message next to its receiver, and not on a lane in between', () => {
    const { flights, lanes } = spaceTimeScene(
      history({ flights: [flight(1, { to: 'etcd-3', lost: true })] }),
      view,
    );
    const [between = NaN, receiver = NaN] = lanes.slice(-2).map(({ y }) => y);
    expect(flights[0]?.to.y).toBeGreaterThan((between + receiver) / 2);
    expect(flights[0]?.to.y).toBeLessThan(receiver);
  });

  it('hides events after the displayed time', () => {
    const scene = spaceTimeScene(history(), { ...view, now: 1_002_000 });
    expect(scene.flights.find((line) => line.flight.id === 1)).toMatchObject({ arrived: false });
    expect(scene.lanes.flatMap((lane) => lane.applied)).toEqual([]);
    expect(
      scene.lanes.find((lane) => lane.name === 'etcd-3')?.spans.every((span) => span.life === 'up'),
    ).toBe(true);
  });

  it('merges repeated vote requests into one span and shows term labels only if they clear the lanes', () => {
    const asks = (at: number): SpaceTimeData['roles'][number] => ({
      at,
      lane: 'etcd-3',
      role: 'pre-candidate',
      term: 2,
    });
    const roles = [asks(1_000_000), asks(1_400_000), asks(1_900_000)];
    const scene = spaceTimeScene(
      history({ flights: [], roles, lives: [], saves: [], applied: [] }),
      view,
    );
    expect(
      scene.lanes.find((lane) => lane.name === 'etcd-3')?.spans.map(({ role }) => role),
    ).toEqual(['follower', 'pre-candidate']);
    const spans = scene.lanes.find((lane) => lane.name === 'etcd-3')?.spans ?? [];
    for (const [at, span] of spans.entries())
      if (at > 0)
        expect(span.x).toBeCloseTo((spans[at - 1]?.x ?? 0) + (spans[at - 1]?.width ?? 0), 0);
    const clear = [140, 200, 300, 500].map((height) => {
      const { lanes, hasTermWords } = spaceTimeScene(history(), { ...view, height });
      // Labels are 18 px tall and sit on the axis, 24 px above the bottom edge.
      if (hasTermWords)
        expect(height - 24 - 18 - Math.max(...lanes.map(({ y }) => y))).toBeGreaterThanOrEqual(9);
      return hasTermWords;
    });
    expect(clear).toEqual([false, false, true, true]);
  });

  it('dims messages unrelated to the selected member', () => {
    const scene = spaceTimeScene(history(), { ...view, filter: { ...filter, only: 'you' } });
    expect(scene.flights.map((line) => [line.flight.id, line.selected])).toEqual([
      [1, false],
      [2, true],
    ]);
  });

  it('filters by member, kind and key', () => {
    const asked = (
      changed: Partial<Parameters<typeof matchesFlightFilter>[1]>,
      one: Partial<FlightRecord> = {},
    ): boolean => matchesFlightFilter(flight(1, one), { ...filter, ...changed });
    expect([
      asked({}),
      asked({ only: 'etcd-3' }),
      asked({ group: 'vote' }),
      asked({ text: 'FOO' }),
      asked({ text: 'other' }),
    ]).toEqual([true, false, false, true, false]);
    expect([asked({ group: 'lost' }), asked({ group: 'lost' }, { lost: true })]).toEqual([
      false,
      true,
    ]);
  });

  it('bundles dense traffic with a count but still draws lost messages individually', () => {
    const many = Array.from({ length: 1000 }, (_, id) =>
      flight(id, { sentAt: 2_480_000 + id * 10, endedAt: 2_484_000 + id * 10, lost: id === 500 }),
    );
    const scene = spaceTimeScene(history({ flights: many }), view);
    expect(scene.flights.filter(({ flight: { lost } }) => lost)).toHaveLength(1);
    expect(scene.bundles.reduce((sum, { count }) => sum + count, scene.flights.length)).toBe(1000);
    expect(scene.bundles.length).toBeLessThan(60);
  });

  it('has a band for each term with a leader', () => {
    const scene = spaceTimeScene(history(), { ...view, span: 10_000_000 });
    expect(scene.terms.map(({ term, leader }) => [term, leader])).toEqual([[2, 'etcd-1']]);
  });

  it('has a key that names its messages and only the partitions in view', () => {
    const svg = renderToStaticMarkup(
      <DiagramKey
        scene={spaceTimeScene(history({ flights: [flight(1, { lost: true })] }), view)}
        timeline={[
          { type: 'mark', at: 0, kind: 'cut', label: 'etcd-3 / etcd-1,etcd-2' },
          { type: 'mark', at: 10, kind: 'cut', label: 'etcd-1 / etcd-2,etcd-3' },
        ]}
        messages={english}
      />,
    );
    expect(svg.match(/(?<=>)[^<>]+(?=<)/g)).toEqual([
      'partition etcd-1 / etcd-2,etcd-3',
      'AppendEntries',
      english.legend.lost,
    ]);
  });

  it('renders the same SVG for the same history', () => {
    const svg = renderToStaticMarkup(
      <SpaceTimeDrawing
        scene={spaceTimeScene(history(), view)}
        messages={english}
        nameOf={(lane) => lane}
      />,
    );
    expect(svg).toMatchSnapshot();
  });
});

describe('a history that begins after the start of the run', () => {
  const since = 2_000_000;
  const late = history({
    since,
    flights: [],
    roles: [{ lane: 'etcd-1', at: since, role: 'leader', term: 2 }],
  });

  it('starts each lane from its state there, and marks that time', () => {
    const { lanes, start, domain } = spaceTimeScene(late, view);
    expect(domain.from).toBe(since);
    expect(start?.at).toBe(since);
    expect(lanes[1]?.spans).toMatchObject([{ x: start?.x, role: 'leader', term: 2 }]);
    expect(lanes[3]?.spans).toMatchObject([{ x: start?.x, life: 'dead' }]);
  });

  it('has no mark once it is whole', () => {
    expect(spaceTimeScene(history(), view).start).toBeUndefined();
  });
});
