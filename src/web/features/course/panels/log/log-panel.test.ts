import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { entryText } from '#web/features/course/panels/log/entry-text.ts';
import { logColumns } from '#web/features/course/panels/log/log-columns.ts';
import {
  logLayout,
  type LayoutOptions,
  type LogLayout,
} from '#web/features/course/panels/log/log-layout.ts';
import {
  countCopies,
  needsLegend,
  overwrittenEntries,
  rowParts,
  stillOverwritten,
} from '#web/features/course/panels/log/log-rows.ts';

const cell = (
  index: number,
  term: number,
  label = 'color=blue',
  kind: LogCell['kind'] = 'normal',
): LogCell => ({
  index,
  term,
  label,
  kind,
  committed: true,
  applied: true,
  stable: true,
});

/** Returns a member whose entries from index 9 on have the given terms. */
const member = (terms: readonly number[], log: Partial<MemberView['log']> = {}): MemberView => ({
  ...DEFAULT_MEMBER_VIEW,
  lastIndex: 8 + terms.length,
  log: {
    bootstrapTo: 8,
    compactedTo: 0,
    cells: terms
      .map((term, at) => cell(9 + at, term))
      .filter(({ index }) => index > (log.compactedTo ?? 0)),
    ...log,
  },
});

const WORDS = { noOp: 'no-op', internal: 'etcd internal', briefInternal: 'internal' };
const layoutOf = (
  members: readonly MemberView[],
  width: number,
  more: Partial<LayoutOptions> = {},
): LogLayout =>
  logLayout(members, {
    width,
    pinned: [],
    hasTerms: true,
    hasFacts: false,
    hasCallout: false,
    words: WORDS,
    ...more,
  });
const entriesOf = ({ columns }: LogLayout): readonly number[] =>
  columns.filter(({ type }) => type === 'entry').map(({ from }) => from);
const withCells = (...cells: readonly LogCell[]): MemberView =>
  member(
    cells.map(({ term }) => term),
    { cells },
  );
const named = (...members: readonly MemberView[]): readonly MemberView[] =>
  members.map((each, at) => ({ ...each, name: `etcd-${at + 1}` }));

const LONG = Array.from({ length: 12 }, () => 2);
const columnsOf = (members: readonly MemberView[], room: number, pinned: readonly number[] = []) =>
  logColumns(members, { room, pinned, rangeWidth: 1, widthOf: () => 1 });
const shown = (...args: Parameters<typeof columnsOf>): string =>
  columnsOf(...args)
    .map(({ type, from, to }) => (type === 'entry' ? from : `${type}:${from}-${to}`))
    .join(' ');

describe('the columns', () => {
  it('fold the startup entries', () => {
    expect(shown([member([])], 9)).toBe('startup:1-8');
    expect(shown([member([2, 2]), member([])], 9)).toBe('startup:1-8 9 10');
  });

  it('do not hide writes in the startup block of a member that joined later', () => {
    expect(shown([member([2, 2], { bootstrapTo: 10 })], 9)).toBe('startup:1-8 9 10');
  });

  it('elide the oldest entries that do not fit', () => {
    expect(shown([member(LONG)], 8)).toBe('elided:1-17 18 19 20');
  });

  it('keep highlighted entries and the newest one, even without room', () => {
    expect(shown([member(LONG)], 0, [10])).toBe('elided:1-9 10 elided:11-19 20');
  });

  it('include a highlighted startup entry and one that does not exist yet', () => {
    expect(shown([member([2])], 11, [4, 10])).toBe('startup:1-3 4 startup:5-8 9 10');
  });

  it('prefer a conflict and an uncommitted entry to newer ones', () => {
    const cells = LONG.map((term, at) => ({ ...cell(9 + at, term), committed: at !== 1 }));
    expect(shown([withCells(...cells), member(LONG.with(0, 3))], 13)).toBe(
      'startup:1-8 9 10 elided:11-19 20',
    );
  });
});

describe('the layout', () => {
  const diverged = [
    withCells(cell(9, 2, 'color=red'), cell(10, 2, 'size=large'), cell(11, 2, 'shape=round')),
    withCells(cell(9, 3, '', 'empty'), cell(10, 3, 'color=green')),
  ];

  it.each([40, 58, 70, 90, 100, 150])(
    'shows all of two diverged logs in %i characters',
    (width) => {
      expect(entriesOf(layoutOf(diverged, width, { hasFacts: true, hasCallout: true }))).toEqual([
        9, 10, 11,
      ]);
    },
  );

  it('gives up the side callout, the facts, the keys and then the values', () => {
    const styles = [150, 100, 80, 58, 30].map((width) => {
      const layout = layoutOf(diverged, width, { hasFacts: true, hasCallout: true });
      return [layout.isCalloutBeside, layout.facts, layout.textOf(cell(11, 2, 'shape=round'))];
    });
    expect(styles).toEqual([
      [true, 'full', 'shape=round'],
      [false, 'full', 'shape=round'],
      [false, undefined, 'shape=round'],
      [false, undefined, 'round'],
      [false, undefined, ''],
    ]);
  });

  it('keeps keys whose values are the same', () => {
    const cells = [cell(9, 2, 'anna=1'), cell(10, 2, 'ben=1'), cell(11, 2, 'color=red')];
    expect(cells.map(layoutOf([withCells(...cells)], 45).textOf)).toEqual([
      'anna=1',
      'ben=1',
      'red',
    ]);
  });

  it('shows every entry after startup if they fit in short form', () => {
    expect(
      entriesOf(layoutOf([member(LONG)], 90, { hasTerms: false, hasFacts: true })),
    ).toHaveLength(12);
  });

  it('leaves out the only key when that makes room for more entries', () => {
    const textIn = (width: number): string =>
      layoutOf([member([2, 2, 2])], width).textOf(cell(9, 2));
    expect([textIn(108), textIn(53)]).toEqual(['color=blue', 'blue']);
  });
});

describe('a row', () => {
  it('merges compacted columns into one snapshot block', () => {
    const members = [member([2, 2, 2], { compactedTo: 10 }), member([2])];
    const rows = members.map((each) =>
      rowParts(each, columnsOf(members, 9)).map(({ type, span }) => `${type} ${span}`),
    );
    expect(rows).toEqual([
      ['snapshot 3', 'entry 1'],
      ['startup 1', 'entry 1', 'missing 1', 'missing 1'],
    ]);
  });

  it.each([20, 58, 110])(
    'has a block of exactly its compacted entries in %i characters',
    (width) => {
      const members = [
        member([...LONG, 2, 2], { compactedTo: 20 }),
        member([2, 2, 2, 2], { compactedTo: 9 }),
      ];
      const { columns } = layoutOf(members, width, { hasTerms: false });
      expect(members.map((each) => rowParts(each, columns)[0])).toMatchObject([
        { type: 'snapshot', from: 1, to: 20 },
        { type: 'snapshot', from: 1, to: 9 },
      ]);
    },
  );

  it('counts copies, or compacted copies, unless the terms differ', () => {
    const members = named(member([2, 3], { compactedTo: 9 }), member([2, 2]), member([]));
    const voters = members.map(({ name }) => name);
    expect([9, 10, 11].map((index) => countCopies(members, voters, index))).toMatchObject([
      { type: 'compacted', count: 1 },
      { type: 'conflict' },
      { type: 'stored', count: 0 },
    ]);
  });

  it('counts a voter that has not started, but not a learner', () => {
    const members = named(member([2]), member([2]), member([]), member([2]));
    const voters = ['etcd-1', 'etcd-2', 'etcd-3', 'b152d4e2f69c7f29'];
    expect(countCopies(members, voters, 9)).toEqual({ type: 'stored', count: 2, total: 4 });
  });

  it('strikes out an overwritten entry only while the step plays', () => {
    const before = { members: [member([2])], generation: 1, now: 0, isPlaying: true, entries: [] };
    const after = { ...before, members: [member([3])], now: 1 };
    const entries = stillOverwritten(before, after);
    expect(entries).toHaveLength(1);
    expect(stillOverwritten({ ...after, entries }, after)).toEqual(entries);
    expect(stillOverwritten({ ...after, entries }, { ...after, isPlaying: false })).toEqual([]);
  });

  it('needs a legend only with terms or an entry that is not applied', () => {
    expect(needsLegend([member([2])], false)).toBe(false);
    expect(needsLegend([member([2])], true)).toBe(true);
    expect(needsLegend([withCells({ ...cell(9, 2), applied: false })], false)).toBe(true);
  });

  it('reports replaced and truncated entries, but not compacted ones', () => {
    const lost = overwrittenEntries([member([2, 2, 2])], [member([2, 3], { compactedTo: 9 })]);
    expect(lost.map((each) => each.cell.index)).toEqual([10, 11]);
  });
});

it.each([
  ['normal', 'color=blue', 'color=blue'],
  ['normal', `photo=${'x'.repeat(23)}…`, 'photo'],
  ['normal', 'lease 694d7a1c3f2b8e01 10s', 'lease 10s'],
  ['empty', '', '∅ no-op'],
  ['cluster', 'publish etcd-2', 'etcd internal'],
  ['conf-change', '+etcd-4 learner', '+etcd-4 learner'],
  ['conf-change', '-8e9e05c52164694d', '-8e9e…'],
] as const)('labels the %s entry "%s" as "%s"', (kind, label, text) => {
  const style = { words: WORDS, isBrief: false, impliedKeys: ['color'] };
  expect(entryText(cell(9, 2, label, kind), style)).toBe(text);
});
