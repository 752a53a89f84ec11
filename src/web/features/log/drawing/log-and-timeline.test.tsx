/** Tests the geometry and SVG output of the log matrix and the timeline. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { TimelineItem } from '#protocol/feed.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import { english } from '#i18n/en/page.ts';
import { findRemovedCells } from '#web/features/log/drawing/removed-cells.ts';
import { LogDrawing, shortLabel } from '#web/features/log/drawing/LogDrawing.tsx';
import {
  LOG,
  LOG_COLUMNS_MAX,
  labelRoom,
  logRange,
  logScene,
  logWidth,
  logWindow,
  logX,
} from '#web/features/log/drawing/log-scene.ts';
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

describe('log matrix', () => {
  const leader = member('etcd-1', [cell(5), cell(6, { committed: false, applied: false })], {
    role: 'leader',
    progress: [progress('etcd-1', 6), progress('etcd-2', 5)],
  });
  const follower = member('etcd-2', [cell(5)]);

  it('has a column per index, a row per member and one block for bootstrap entries', () => {
    const scene = logScene([leader, follower], 'etcd-1');
    expect(scene.columns.map((column) => column.index)).toEqual([5, 6]);
    expect(scene.rows.map((row) => row.block)).toEqual([
      { kind: 'bootstrap', from: 1, to: 4, x: 0, width: 104 },
      { kind: 'bootstrap', from: 1, to: 4, x: 0, width: 104 },
    ]);
  });

  it("marks the leader's match and next indexes on the follower's row", () => {
    const [own, other] = logScene([leader, follower], 'etcd-1', { detailed: true }).rows;
    expect(own?.cells.map((shape) => shape.match)).toEqual([false, false]);
    expect(own?.next).toBeUndefined();
    expect(other?.cells.map((shape) => shape.match)).toEqual([true]);
    expect(other?.next?.index).toBe(6);
  });

  it('marks match and next without details only while a reachable follower is probed', () => {
    const nextOf = (changed: Partial<MemberView['progress'][number]>): number | undefined => {
      const tracking = { ...leader, progress: [{ ...progress('etcd-2', 5), ...changed }] };
      return logScene([tracking, follower], 'etcd-1').rows[1]?.next?.index;
    };
    expect(nextOf({})).toBeUndefined();
    expect(nextOf({ state: 'probe' })).toBe(6);
    expect(nextOf({ state: 'probe', active: false })).toBeUndefined();
  });

  it('keeps bootstrap entries in one block while they are replicated, dashed until committed', () => {
    const starting = [8, 4].map((bootstrapTo, at) =>
      member(`etcd-${at + 1}`, [], { commit: 4, log: { compactedTo: 0, bootstrapTo, cells: [] } }),
    );
    const scene = logScene(starting, 'etcd-1');
    expect(scene.columns).toEqual([]);
    expect(scene.rows.map(({ block }) => [block?.to, block?.width])).toEqual([
      [8, LOG.block],
      [4, LOG.block],
    ]);
    const svg = renderToStaticMarkup(
      <LogDrawing scene={scene} messages={english} fallen={[]} onFallen={() => undefined} />,
    );
    expect(svg.match(/block-open/g)).toHaveLength(1);
    expect(svg).toContain('bootstrap ≤ 4');
  });

  it('makes rows denser so that nine members fit in 180 px', () => {
    const members = Array.from({ length: 9 }, (_, at) => member(`etcd-${at + 1}`, [cell(5)]));
    expect(logScene(members, undefined).height).toBeLessThanOrEqual(180);
  });

  it('draws compacted entries as a block up to the compacted index', () => {
    const scene = logScene(
      [leader, member('etcd-2', [], { log: { compactedTo: 6, bootstrapTo: 4, cells: [] } })],
      undefined,
    );
    expect(scene.rows[1]?.block).toMatchObject({ kind: 'compacted', to: 6 });
    expect(scene.rows[1]?.block?.width).toBeGreaterThan(scene.rows[0]?.block?.width ?? 0);
  });

  it('highlights causes and effects separately, matching entries by index and term', () => {
    const svg = renderToStaticMarkup(
      <LogDrawing
        scene={logScene([leader, follower], 'etcd-1')}
        messages={english}
        fallen={[]}
        onFallen={() => undefined}
        lit={[
          { member: 'etcd-1', index: 5, term: 2, side: 'cause' },
          { member: 'etcd-2', index: 5, term: 2, side: 'effect' },
          { member: 'etcd-1', index: 6, term: 9, side: 'effect' },
        ]}
      />,
    );
    expect(svg.match(/cell-cause/g)).toHaveLength(1);
    expect(svg.match(/cell-effect/g)).toHaveLength(1);
    expect(svg.match(/class="cell-lit"/g)).toHaveLength(2);
  });

  it('shows only the newest columns by default', () => {
    const long = member(
      'etcd-1',
      Array.from({ length: 200 }, (_, at) => cell(at + 5)),
    );
    const scene = logScene([long], undefined);
    expect(scene.columns).toHaveLength(LOG_COLUMNS_MAX);
    expect(scene.columns.at(-1)?.index).toBe(204);
    expect(scene.rows[0]?.block).toMatchObject({ kind: 'compacted', to: 164 });
  });

  it('is exposed as a table with a label on every cell', () => {
    const svg = renderToStaticMarkup(
      <LogDrawing
        scene={logScene([leader, follower], 'etcd-1', { detailed: true })}
        messages={english}
        fallen={[]}
        onFallen={() => undefined}
      />,
    );
    expect(svg).toContain('role="table"');
    expect(svg).toContain('aria-label="index 5, term 2, k5=v, committed, applied"');
    expect(svg).toContain('aria-label="index 6, term 2, k6=v, not committed"');
    expect(svg).toContain('aria-label="index 5, term 2, k5=v, committed, applied, match"');
  });

  it('animates out overwritten and truncated entries, but not compacted ones', () => {
    const before = logScene([leader, member('etcd-2', [cell(5), cell(6), cell(7)])], 'etcd-1');
    const after = logScene([leader, member('etcd-2', [cell(5), cell(6, { term: 3 })])], 'etcd-1');
    expect(findRemovedCells(before, after).map((each) => each.key)).toEqual([
      'etcd-2.6.2',
      'etcd-2.7.2',
    ]);
    expect(findRemovedCells(after, after)).toEqual([]);
    const compacted = logScene(
      [leader, member('etcd-2', [], { log: { compactedTo: 7, bootstrapTo: 4, cells: [] } })],
      'etcd-1',
    );
    expect(findRemovedCells(before, compacted)).toEqual([]);
  });

  it('has no rows for an empty cluster', () => {
    expect(logScene([], undefined).rows).toEqual([]);
  });

  it('truncates labels that do not fit', () => {
    expect(shortLabel('foo=bar', 7)).toBe('foo=bar');
    expect(shortLabel('del color', 7)).toBe('del co…');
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
    { type: 'term', term: 2, from: 1_200_000, leader: 'etcd-1', leaderFrom: 1_210_000 },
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

  it('uses narrow cells, while a short log widens them for long labels if they fit', () => {
    const short = member('etcd-1', [cell(5, { label: '/registry/pods=1' })]);
    expect(logRange([member('etcd-1', [cell(5)])], 4000).cell).toBe(LOG.cell);
    expect(logRange([short], 132).cell).toBe(LOG.cell);
    expect(logRange([short], 4000).cell).toBeGreaterThan(LOG.cell);
  });

  it.each([298, 750, 4000])(
    'starts with a whole column when scrolled to the end of %i px',
    (room) => {
      const whole = logRange([long('etcd-1')], room);
      const shown = Math.floor(room / (whole.cell + LOG.gap));
      expect(logWidth(whole) - room).toBeCloseTo(logX(whole.last + 1 - shown, whole));
      expect(shortLabel('color=green', labelRoom(whole.cell, 4))).toBe('color=green');
    },
  );

  it("has the full width but only the window's columns", () => {
    const whole = logRange([long('etcd-1')]);
    expect(whole).toEqual({ first: 5, last: 5000, cell: LOG.cell });
    const range = logWindow(whole, logX(1000, whole), 500, 0);
    expect(range).toEqual({ first: 1000, last: 1005 });
    const scene = logScene([long('etcd-1')], undefined, { window: range });
    expect(scene.columns.map(({ index }) => index)).toEqual([1000, 1001, 1002, 1003, 1004, 1005]);
    expect(scene.width).toBe(logX(5001, whole) + 16);
    expect(scene.rows[0]?.cells).toEqual([]);
    expect(scene.rows[0]?.unknown).toEqual({
      x: logX(1000, whole),
      width: logX(1005, whole) + LOG.cell - logX(1000, whole),
    });
  });

  it('shows fetched entries with their current committed and applied state', () => {
    const whole = logRange([long('etcd-1')]);
    const older = new Map([
      ['etcd-1', [cell(1000, { committed: false, applied: false }), cell(1001)]],
    ]);
    const scene = logScene([long('etcd-1')], undefined, {
      window: { first: 1000, last: 1001 },
      older,
    });
    expect(
      scene.rows[0]?.cells.map(({ cell: { index, committed, applied }, x }) => [
        index,
        committed,
        applied,
        x,
      ]),
    ).toEqual([
      [1000, true, true, logX(1000, whole)],
      [1001, true, true, logX(1001, whole)],
    ]);
    expect(scene.rows[0]?.unknown).toBeUndefined();
  });

  it("marks an entry that conflicts with the leader's", () => {
    const leader = member('etcd-1', [cell(5), cell(6, { term: 3 })], { role: 'leader' });
    const stale = member('etcd-2', [cell(5), cell(6, { committed: false, applied: false })]);
    const scene = logScene([leader, stale], 'etcd-1');
    expect(scene.rows.map(({ cells }) => cells.map(({ conflict }) => conflict))).toEqual([
      [false, false],
      [false, true],
    ]);
    expect(
      renderToStaticMarkup(
        <LogDrawing scene={scene} messages={english} fallen={[]} onFallen={() => undefined} />,
      ),
    ).toContain('cell-conflict');
  });

  it('shows a compacted prefix as a block labeled with its index', () => {
    const compacted = long('etcd-1', { log: { compactedTo: 4000, bootstrapTo: 4, cells: [] } });
    const scene = logScene([compacted, long('etcd-2')], undefined, {
      window: { first: 3990, last: 4010 },
    });
    expect(scene.rows[0]?.block).toMatchObject({ kind: 'compacted', from: 1, to: 4000 });
    expect(
      renderToStaticMarkup(
        <LogDrawing scene={scene} messages={english} fallen={[]} onFallen={() => undefined} />,
      ),
    ).toContain('≤ 4000');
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
