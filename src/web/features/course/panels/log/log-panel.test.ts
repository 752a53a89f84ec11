import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { entryText } from '#web/features/course/panels/log/entry-text.ts';
import { logColumns } from '#web/features/course/panels/log/log-columns.ts';
import { logLayout } from '#web/features/course/panels/log/log-layout.ts';
import {
  countCopies,
  overwrittenEntries,
  rowParts,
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
    expect(shown([member(LONG)], 4)).toBe('elided:1-17 18 19 20');
  });

  it('keep highlighted entries and the newest one, even without room', () => {
    expect(shown([member(LONG)], 0, [10])).toBe('elided:1-9 10 elided:11-19 20');
  });

  it('include a highlighted startup entry and one that does not exist yet', () => {
    expect(shown([member([2])], 9, [4, 10])).toBe('startup:1-3 4 startup:5-8 9 10');
  });

  it('report when the highlighted entries do not fit', () => {
    const options = { pinned: [10, 14], hasTerms: true, noOp: 'no-op' };
    expect([40, 60].map((room) => logLayout([member(LONG)], { ...options, room }).fits)).toEqual([
      false,
      true,
    ]);
  });

  it('leave out the only key when that makes room for more entries', () => {
    const options = { pinned: [], hasTerms: true, noOp: 'no-op' };
    const textIn = (room: number): string =>
      logLayout([member([2, 2, 2])], { ...options, room }).textOf(cell(9, 2));
    expect([textIn(100), textIn(45)]).toEqual(['color=blue', 'blue']);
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

  it('counts copies, including compacted ones, unless the terms differ', () => {
    const members = [member([2, 3], { compactedTo: 9 }), member([2, 2]), member([])];
    expect([9, 10, 11].map((index) => countCopies(members, index))).toEqual([2, 'conflict', 0]);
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
  ['cluster', 'publish etcd-2', 'publish'],
  ['conf-change', '+etcd-4 learner', '+etcd-4 learner'],
  ['conf-change', '-8e9e05c52164694d', '-8e9e…'],
] as const)('labels the %s entry "%s" as "%s"', (kind, label, text) => {
  const style = { noOp: 'no-op', isBrief: false, impliedKey: 'color' };
  expect(entryText(cell(9, 2, label, kind), style)).toBe(text);
});
