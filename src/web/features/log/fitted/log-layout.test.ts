import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { entryText } from '#web/features/log/fitted/entry-text.ts';
import { logColumns } from '#web/features/log/fitted/log-columns.ts';
import {
  logLayout,
  type LayoutOptions,
  type LogLayout,
} from '#web/features/log/fitted/log-layout.ts';
import { logScene } from '#web/features/log/drawing/log-scene.ts';
import { countCopies } from '#web/features/course/panels/log/count-copies.ts';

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

const WORDS = { emptyEntry: 'no-op', newMember: 'new member' };
const layoutOf = (
  members: readonly MemberView[],
  width: number,
  more: Partial<LayoutOptions> = {},
): LogLayout =>
  logLayout(members, {
    width,
    pinned: [],
    hasTerms: true,
    row: 24,
    notesWidth: 0,
    isSquare: false,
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
  logColumns(members, { room, pinned, rangeWidth: 1, letter: 1, widthOf: () => 1 });
const shown = (...args: Parameters<typeof columnsOf>): string =>
  columnsOf(...args)
    .map(({ type, from, to }) => (type === 'entry' ? from : `${type}:${from}-${to}`))
    .join(' ');

describe('the columns', () => {
  it('fold the bootstrap entries', () => {
    expect(shown([member([])], 9)).toBe('bootstrap:1-8');
    expect(shown([member([2, 2]), member([])], 9)).toBe('bootstrap:1-8 9 10');
  });

  it('do not hide writes in the bootstrap block of a member that joined later', () => {
    expect(shown([member([2, 2], { bootstrapTo: 10 })], 9)).toBe('bootstrap:1-8 9 10');
  });

  it('elide the oldest entries that do not fit', () => {
    expect(shown([member(LONG)], 8)).toBe('elided:1-17 18 19 20');
  });

  it('keep highlighted entries and the newest one, even without room', () => {
    expect(shown([member(LONG)], 0, [10])).toBe('elided:1-9 10 elided:11-19 20');
  });

  it('include a highlighted bootstrap entry and one that does not exist yet', () => {
    expect(shown([member([2])], 11, [4, 10])).toBe('bootstrap:1-3 4 bootstrap:5-8 9 10');
  });

  it('prefer a conflict and an uncommitted entry to newer ones', () => {
    const cells = LONG.map((term, at) => ({ ...cell(9 + at, term), committed: at !== 1 }));
    expect(shown([withCells(...cells), member(LONG.with(0, 3))], 13)).toBe(
      'bootstrap:1-8 9 10 elided:11-19 20',
    );
  });
});

describe('the layout', () => {
  const diverged = [
    withCells(cell(9, 2, 'color=red'), cell(10, 2, 'size=large'), cell(11, 2, 'shape=round')),
    withCells(cell(9, 3, '', 'empty'), cell(10, 3, 'color=green')),
  ];

  it.each([150, 300, 500, 900])('shows all of two diverged logs in %i px', (width) => {
    expect(entriesOf(layoutOf(diverged, width, { notesWidth: 200 })).slice(0, 3)).toEqual([
      9, 10, 11,
    ]);
  });

  it('gives up the notes, the keys and then the values', () => {
    const styles = [700, 500, 300, 150].map((width) => {
      const { hasNotes, contentOf } = layoutOf(diverged, width, { notesWidth: 200 });
      return [hasNotes, contentOf(cell(11, 2, 'shape=round')).label];
    });
    expect(styles).toEqual([
      [true, 'shape=round'],
      [false, 'shape=round'],
      [false, 'round'],
      [false, undefined],
    ]);
  });

  it('keeps keys whose values are the same', () => {
    const cells = [cell(9, 2, 'anna=1'), cell(10, 2, 'ben=1'), cell(11, 2, 'color=red')];
    const { contentOf } = layoutOf([withCells(...cells)], 280);
    expect(cells.map((each) => contentOf(each).label)).toEqual(['anna=1', 'ben=1', 'red']);
  });

  it('shows every entry after bootstrap if they fit in short form', () => {
    expect(entriesOf(layoutOf([member(LONG)], 720, { hasTerms: false }))).toHaveLength(12);
  });

  it.each([
    [290, 19],
    [800, 60],
  ])('fits the 12 columns of Figure 7 in %i px, as squares of %i px', (width, row) => {
    const cells = LONG.map((term, at) => cell(at + 1, term));
    const rows = [{ ...member([], { cells, bootstrapTo: 0 }), lastIndex: 12 }];
    const layout = layoutOf(rows, width, { isSquare: true, row: 80 });
    expect([entriesOf(layout).length, layout.row]).toEqual([12, row]);
  });
});

describe('a row', () => {
  it.each([150, 400, 800])('has a block of exactly its compacted entries in %i px', (width) => {
    const members = [
      member([...LONG, 2, 2], { compactedTo: 20 }),
      member([2, 2, 2, 2], { compactedTo: 9 }),
    ];
    const { columns } = layoutOf(members, width, { hasTerms: false });
    const { rows } = logScene(members, columns, 24);
    expect(rows.map(({ parts }) => parts.slice(0, 2))).toMatchObject([
      [{ type: 'compacted', from: 1, to: 20 }, { from: 21 }],
      [{ type: 'compacted', from: 1, to: 9 }, { from: 10 }],
    ]);
  });

  it('counts compacted copies, or the copies of each term, including an overwritten one', () => {
    const members = named(
      member([2, 3], { compactedTo: 9 }),
      member([2, 2], { overwritten: [cell(10, 1)] }),
      member([]),
    );
    const voters = members.map(({ name }) => name);
    expect([9, 10, 11].map((index) => countCopies(members, voters, index))).toMatchObject([
      [{ type: 'compacted', count: 1 }],
      [
        { term: 1, count: 0 },
        { term: 2, count: 1 },
        { term: 3, count: 1 },
      ],
      [{ type: 'stored', count: 0 }],
    ]);
  });

  it("does not count a learner's copy", () => {
    const members = named(member([2]), member([2]), member([]), member([2]));
    const voters = ['etcd-1', 'etcd-2', 'etcd-3', 'b152d4e2f69c7f29'];
    expect(countCopies(members, voters, 9)).toEqual([{ type: 'stored', term: 2, count: 2 }]);
  });
});

it.each([
  ['normal', 'color=blue', 'color=blue'],
  ['normal', `photo=${'x'.repeat(23)}…`, 'photo'],
  ['normal', 'lease 694d7a1c3f2b8e01 10s', 'lease 10s'],
  ['empty', '', 'no-op'],
  ['cluster', 'publish etcd-2', 'publish'],
  ['conf-change', '+etcd-4 learner', '+etcd-4 learner'],
  ['conf-change', '+8e9e05c52164694d', '+new member'],
  ['conf-change', '-8e9e05c52164694d', '-8e9e05c52164694d'],
] as const)('labels the %s entry "%s" as "%s"', (kind, label, text) => {
  expect(entryText(cell(9, 2, label, kind), WORDS, [])).toBe(text);
});

it('gives a column to the compacted entry that a member needs next', () => {
  const members = [member([2, 2, 2], { compactedTo: 10 }), member([2])];
  expect(entriesOf(layoutOf(members, 700))).toEqual(expect.arrayContaining([9, 10, 11]));
});
