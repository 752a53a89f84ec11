/** Tests the geometry and SVG output of the log matrix and the timeline. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { TimelineItem } from '#protocol/feed.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import { english } from '#i18n/en/page.ts';
import { LogDrawing, type LogDrawingProps } from '#web/features/log/drawing/LogDrawing.tsx';
import {
  logRowHeight,
  logScene,
  markedPeers,
  type LogRange,
  type LogScene,
} from '#web/features/log/drawing/log-scene.ts';
import {
  logStrip,
  logWidth,
  logWindow,
  logX,
  stripColumns,
} from '#web/features/log/drawing/log-strip.ts';
import { withOlderCells } from '#web/features/log/use-older-cells.ts';
import { shortLabel } from '#web/shared/drawing/entry-chip.ts';
import { TimelineDrawing } from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import {
  coarseTimes,
  timelineHighlights,
  TIMELINE_EDGE,
  timelineDomain,
  timelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';

const cell = (index: number, changed: Partial<LogCell> = {}): LogCell => ({
  index,
  term: 2,
  kind: 'normal',
  label: `k${index}=v`,
  committed: true,
  applied: true,
  stable: true,
  ...changed,
});

function member(
  name: string,
  cells: readonly LogCell[],
  changed: Partial<MemberView> = {},
): MemberView {
  return {
    ...DEFAULT_MEMBER_VIEW,
    name,
    lastIndex: cells.at(-1)?.index ?? 4,
    log: { compactedTo: 0, bootstrapTo: 4, cells },
    ...changed,
  };
}

const progress = (name: string, match: number) => ({
  name,
  state: 'replicate' as const,
  match,
  next: match + 1,
  inflight: 0,
  paused: false,
  active: true,
});

function sceneOf(rows: readonly MemberView[], window?: LogRange, room = 800): LogScene {
  const strip = logStrip(rows, room, 24);
  return logScene(rows, stripColumns(strip, window ?? strip), strip.row);
}
const svgOf = (scene: LogScene, more: Partial<LogDrawingProps> = {}): string =>
  renderToStaticMarkup(
    <svg>
      <LogDrawing scene={scene} messages={english} {...more} />
    </svg>,
  );
const partsOf = ({ rows }: LogScene): readonly string[] =>
  rows.map(({ parts }) => parts.map(({ type, to }) => `${type}:${to}`).join(' '));

describe('log matrix', () => {
  const leader = member('etcd-1', [cell(5), cell(6, { committed: false, applied: false })], {
    role: 'leader',
    progress: [progress('etcd-1', 6), progress('etcd-2', 5)],
  });
  const follower = member('etcd-2', [cell(5)]);

  const both = sceneOf([leader, follower]);

  it('has a column per index, a row per member and one block for bootstrap entries', () => {
    expect(partsOf(both)).toEqual(['bootstrap:4 entry:5 entry:6', 'bootstrap:4 entry:5 missing:6']);
  });

  it("marks the leader's match and next indexes on the follower's row", () => {
    const [own, other] = svgOf(both, { peers: markedPeers(leader, true) }).split('"etcd-2"');
    expect(own).not.toMatch(/cell-match|cell-next/);
    expect(other).toMatch(/"index 5, term 2, k5=v, committed, applied, match".*cell-next/);
  });

  it('marks match and next without details only while a reachable follower is probed', () => {
    const nextOf = (changed: Partial<MemberView['progress'][number]>): number | undefined =>
      markedPeers({ ...leader, progress: [{ ...progress('etcd-2', 5), ...changed }] }, false)[0]
        ?.next;
    expect(nextOf({})).toBeUndefined();
    expect(nextOf({ state: 'probe' })).toBe(6);
    expect(nextOf({ state: 'probe', active: false })).toBeUndefined();
  });

  it('keeps bootstrap entries in one block while they are replicated, dashed until committed', () => {
    const scene = sceneOf(
      [8, 4].map((last, at) =>
        member(`etcd-${at + 1}`, [], {
          commit: 4,
          lastIndex: last,
          log: { compactedTo: 0, bootstrapTo: last, cells: [] },
        }),
      ),
    );
    expect(partsOf(scene)).toEqual(['bootstrap:8', 'bootstrap:8']);
    expect(svgOf(scene).match(/block-open/g)).toHaveLength(1);
    expect(svgOf(scene)).toContain('bootstrap ≤ 4');
  });

  it('makes rows denser so that nine members fit in 180 px', () => {
    const members = Array.from({ length: 9 }, (_, at) => member(`etcd-${at + 1}`, [cell(5)]));
    expect(logScene(members, [], logRowHeight(members, 180, 44)).height).toBeLessThanOrEqual(180);
  });

  it('highlights causes and effects separately, matching entries by index and term', () => {
    const svg = svgOf(both, {
      lit: [
        { member: 'etcd-1', index: 5, term: 2, side: 'cause' },
        { member: 'etcd-2', index: 5, term: 2, side: 'effect' },
        { member: 'etcd-1', index: 6, term: 9, side: 'effect' },
      ],
    });
    expect(svg.match(/cell-cause/g)).toHaveLength(1);
    expect(svg.match(/cell-effect/g)).toHaveLength(1);
    expect(svg.match(/class="cell-lit"/g)).toHaveLength(2);
  });

  it('is exposed as a table with a label on every cell', () => {
    const svg = svgOf(both);
    expect(svg).toContain('role="table"');
    expect(svg).toContain('aria-label="index 5, term 2, k5=v, committed, applied"');
    expect(svg).toContain('aria-label="index 6, term 2, k6=v, not committed"');
  });

  it('strikes out overwritten and truncated entries on a line below their member', () => {
    const overwritten = [cell(6, { term: 1 }), cell(7, { term: 1 })];
    const scene = sceneOf([{ ...leader, log: { ...leader.log, overwritten } }, follower]);
    expect(scene.height).toBe(both.height + both.pitch);
    expect(svgOf(scene).match(/overwritten, index [67], term 1/g)).toHaveLength(2);
  });

  it('switches to squares only if the logs disagree over more columns than fit', () => {
    const logOf = (term: number): MemberView =>
      member(
        `etcd-${term}`,
        Array.from({ length: 9 }, (_, at) => cell(5 + at, { term })),
      );
    expect(logStrip([logOf(2), logOf(2)], 300, 24).isSquare).toBe(false);
    expect(logStrip([logOf(2), logOf(3)], 300, 24).isSquare).toBe(true);
    expect(logStrip([logOf(2), logOf(3)], 1200, 24).isSquare).toBe(false);
  });

  it('has no rows for an empty cluster', () => {
    expect(sceneOf([]).rows).toEqual([]);
  });

  it('truncates labels that do not fit', () => {
    expect(shortLabel('foo=bar', 7)).toBe('foo=bar');
    expect(shortLabel('del color', 7)).toBe('del co…');
    expect(shortLabel('键=很长的值', 7)).toBe('键=很…');
  });

  it('keeps the last segment when truncating paths', () => {
    expect(shortLabel('/app/name', 7)).toBe('…/name');
    expect(shortLabel('/registry/pods=1', 7)).toBe('…/pods…');
    expect(shortLabel('/registry…/default/web-1=running', 7)).toBe('web-1=…');
    expect(shortLabel('/registry…/default/web-1=is running', 17)).toBe('…/web-1=is runni…');
    expect(shortLabel('url=http://a/b', 7)).toBe('url=ht…');
    expect(shortLabel('/registry/', 7)).toBe('/regis…');
    expect(shortLabel('/registry/pods=1', 22)).toBe('/registry/pods=1');
    expect(shortLabel('put /a/b c', 7)).toBe('put /a…');
  });
});

describe('timeline', () => {
  const timeline: readonly TimelineItem[] = [
    {
      type: 'term',
      term: 2,
      from: 1_200_000,
      leader: 'etcd-1',
      leaderFrom: 1_210_000,
      leaderTo: 4_000_000,
    },
    { type: 'term', term: 3, from: 4_000_000, leader: undefined, leaderFrom: undefined },
    { type: 'mark', at: 1_190_000, kind: 'election', label: 'etcd-1' },
    { type: 'mark', at: 2_000_000, kind: 'command', label: 'etcdctl put a b' },
    { type: 'mark', at: 3_000_000, kind: 'cut', label: '' },
    { type: 'mark', at: 3_500_000, kind: 'election', label: 'etcd-3' },
  ];

  it('has one band per term, extending to the start of the next', () => {
    const scene = timelineScene(timeline, 4_500_000, 1016);
    expect(scene.bands.map((band) => [band.term, band.x, band.width, band.leaderX])).toEqual([
      [2, 240, 560, 242],
      [3, 800, 100, undefined],
    ]);
    expect(scene.commands).toHaveLength(1);
  });

  it("keeps a leader's band through the terms of a lone candidate, which become ticks", () => {
    const lone = (term: number): readonly TimelineItem[] => [
      { type: 'term', term, from: term * 1e6, leader: undefined, leaderFrom: undefined },
      { type: 'mark', at: term * 1e6, kind: 'election', label: 'etcd-3' },
    ];
    const led = { type: 'term', term: 1, from: 0, leader: 'etcd-1', leaderFrom: 0 } as const;
    const items = [{ ...led, leaderTo: 3_500_000 }, ...[2, 3, 4].flatMap(lone)];
    const { bands, marks } = timelineScene(items, 4_500_000, 1016);
    expect(bands.map(({ term, x, width, leaderX }) => [term, x, width, leaderX])).toEqual([
      [1, 0, 700, 0],
      [3, 700, 100, undefined],
      [4, 800, 100, undefined],
    ]);
    expect(marks.map(({ minor }) => minor)).toEqual([true, true, false]);
  });

  it('marks a slow election that replaces a running leader', () => {
    const items: readonly TimelineItem[] = [
      { type: 'term', term: 1, from: 0, leader: 'etcd-1', leaderFrom: 0 },
      { type: 'term', term: 2, from: 2e6, leader: 'etcd-3', leaderFrom: 2_200_000 },
      { type: 'mark', at: 2e6, kind: 'election', label: 'etcd-3' },
    ];
    expect(timelineScene(items, 4_500_000, 1016).marks.map(({ minor }) => minor)).toEqual([false]);
  });

  it('distinguishes elections that started a term from those that did not', () => {
    const marks = timelineScene(timeline, 4_500_000, 1016).marks;
    expect(marks.map(({ mark, minor }) => [mark.kind, minor])).toEqual([
      ['election', false],
      ['cut', false],
      ['election', true],
    ]);
  });

  it('shows all of a short run and the newest minute of a long one', () => {
    expect(timelineDomain(1_000_000)).toEqual([0, 5_000_000]);
    const [from, to] = timelineDomain(600_000_000);
    expect(to - from).toBe(60_000_000);
    expect(to).toBeGreaterThan(600_000_000);
  });

  it('keeps the visible range when times are rounded for the layout', () => {
    for (let head = 0; head < 200_000_000; head += 730_000)
      for (const now of [head, head * 0.6, head * 0.2]) {
        const [coarseHead, coarseNow] = coarseTimes(head, now);
        const [from, to] = timelineDomain(coarseHead, coarseNow);
        expect([from, to]).toEqual(timelineDomain(head, now));
        expect(now >= from && now <= to && coarseHead >= head).toBe(true);
      }
  });

  it('keeps time labels when fault labels cover the usual ones', () => {
    const faults = [17, 37, 57].map((second): TimelineItem => ({
      type: 'mark',
      at: second * 1_000_000,
      kind: 'cut',
      label: '',
    }));
    expect(timelineScene(faults, 64_000_000, 600).ticks.length).toBeGreaterThanOrEqual(3);
  });

  it('merges markers that would overlap', () => {
    const flood = Array.from({ length: 4000 }, (_, at): TimelineItem => ({
      type: 'mark',
      at: at * 1000,
      kind: 'command',
      label: 'put',
    }));
    expect(timelineScene(flood, 4_500_000, 1016).commands).toHaveLength(134);
  });

  it('marks the start of the available history once older history is dropped', () => {
    const draw = (since: number): string =>
      renderToStaticMarkup(
        <TimelineDrawing
          scene={timelineScene(timeline, 4_500_000, 1016, 4_500_000, since)}
          messages={english}
          now={4_500_000}
        />,
      );
    expect(draw(0)).not.toContain('timeline-forgotten');
    expect(timelineScene(timeline, 4_500_000, 1016, 4_500_000, 2_000_000).since).toBeGreaterThan(0);
    expect(draw(2_000_000)).toContain('>history starts here</text>');
    // The cutoff is out of view, so all visible history is available.
    expect(
      timelineScene(timeline, 300_000_000, 1016, 300_000_000, 2_000_000).since,
    ).toBeUndefined();
  });

  it('exposes the current time to screen readers', () => {
    const svg = renderToStaticMarkup(
      <TimelineDrawing
        scene={timelineScene(timeline, 4_500_000, 1016)}
        messages={english}
        now={4_500_000}
      />,
    );
    expect(svg).toContain('aria-label="Timeline: 4.500 s"');
    expect(svg).toContain('term 2 · leader etcd-1');
    expect(svg).toContain('>partition<');
  });
});

describe('long log', () => {
  const long = (name: string, changed: Partial<MemberView> = {}): MemberView =>
    member(
      name,
      Array.from({ length: 40 }, (_, at) => cell(4961 + at)),
      { commit: 5000, applied: 4990, lastIndex: 5000, ...changed },
    );

  it('widens the cells of a short log for long labels if they fit', () => {
    const short = [member('etcd-1', [cell(5, { label: '/registry/pods=1' })])];
    expect(svgOf(sceneOf(short, undefined, 4000))).toContain('>/registry/pods=1<');
    expect(svgOf(sceneOf(short, undefined, 132))).toContain('>…/pods=1<');
  });

  it.each([298, 750, 4000])(
    'starts with a whole column when scrolled to the end of %i px',
    (room) => {
      const rows = [member('etcd-1', [cell(5000, { label: 'fruit=mango' })])];
      const strip = logStrip(rows, room, 24);
      const { first } = logWindow(strip, logWidth(strip) - room + 1, room);
      expect(logWidth(strip) - room).toBeCloseTo(logX(first, strip));
      expect(svgOf(sceneOf(rows, { first, last: 5000 }, room))).toContain('>fruit=mango<');
    },
  );

  it("has only the window's columns, with placeholders for entries that are not fetched", () => {
    const strip = logStrip([long('etcd-1')], 800, 24);
    expect(strip).toMatchObject({ first: 5, last: 5000 });
    const window = logWindow(strip, logX(1000, strip) + 1, 150);
    expect(partsOf(sceneOf([long('etcd-1')], window))).toEqual([
      'bootstrap:4 elided:1000 elided:1001',
    ]);
  });

  it('shows fetched entries with their current committed and applied state', () => {
    const older = [cell(1000, { committed: false, applied: false })];
    const scene = sceneOf([withOlderCells(long('etcd-1'), older)], { first: 1000, last: 1000 });
    expect(svgOf(scene)).toContain('k1000=v, committed, applied');
  });

  it("marks an entry that conflicts with the leader's", () => {
    const leader = member('etcd-1', [cell(5), cell(6, { term: 3 })], { role: 'leader' });
    const stale = member('etcd-2', [cell(5), cell(6, { committed: false, applied: false })]);
    const svg = svgOf(sceneOf([leader, stale]), { leader });
    expect(svg.match(/cell-conflict/g)).toHaveLength(1);
    expect(svg).toContain('index 6, term 2, k6=v, not committed, conflicts');
  });

  it('shows a compacted prefix as a block labeled with its index', () => {
    const compacted = long('etcd-1', { log: { compactedTo: 4000, bootstrapTo: 4, cells: [] } });
    const scene = sceneOf([compacted, long('etcd-2')], { first: 3990, last: 4001 });
    expect(partsOf(scene)[0]).toBe('compacted:4000 elided:4001');
    expect(svgOf(scene)).toContain('≤ 4000');
  });

  it('highlights related times once per position and side, skipping those out of view', () => {
    const instants = [
      { at: 2_500_000, side: 'cause' as const },
      { at: 2_500_001, side: 'cause' as const },
      { at: 2_500_000, side: 'effect' as const },
      { at: 400_000_000, side: 'effect' as const },
    ];
    expect(
      timelineHighlights(instants, timelineScene([], 4_000_000, 1000 + TIMELINE_EDGE)),
    ).toEqual([
      { x: 500, side: 'cause' },
      { x: 500, side: 'effect' },
    ]);
  });
});
