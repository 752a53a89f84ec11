import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import type { StoredChange, WatcherView } from '#protocol/data/data.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { historyRows } from '#web/features/course/panels/store/history-rows.ts';
import { keyRows } from '#web/features/course/panels/store/key-rows.ts';

const change = (key: string, modRevision: number, tombstone = false): StoredChange => ({
  key: utf8(key),
  value: utf8('v'),
  size: 1,
  createRevision: 2,
  modRevision,
  version: 1,
  lease: '',
  tombstone,
  before: undefined,
});

describe('the keys', () => {
  const keys = [change('a', 2), change('b', 5), change('c', 3), change('d', 4)];
  const shown = (highlighted: readonly string[], limit: number): readonly string[] =>
    keyRows(keys, highlighted, limit).map(({ key, stored }) => (stored ? key : `no ${key}`));

  it('are the most recently modified ones, in key order', () => {
    expect(shown([], 3)).toEqual(['b', 'c', 'd']);
  });

  it('include every highlighted key, even one that does not exist', () => {
    expect(shown(['a', 'bb'], 3)).toEqual(['a', 'b', 'no bb']);
    expect(shown(['a', 'c'], 1)).toEqual(['a', 'c']);
  });
});

describe('the history', () => {
  const changes = [
    change('a', 7),
    change('a', 6),
    change('c', 5, true),
    change('c', 4),
    change('b', 3),
    change('a', 2),
  ];
  const revision = (index: number): LessonHighlight => ({ kind: 'revision', index });
  const shown = (
    compactRevision: number,
    highlights: readonly LessonHighlight[],
    limit: number,
    watchers: readonly WatcherView[] = [],
  ): readonly string[] =>
    historyRows({ changes, revision: 7, compactRevision }, watchers, highlights, limit).rows.map(
      (row) => {
        if (row.type === 'unchanged') return `no ${row.key}`;
        if (row.type === 'compaction') return `${row.revision} compaction`;
        if (row.type === 'absent') return [row.revision, row.reason, ...row.watchers].join(' ');
        return [row.revision, row.key, ...(row.isKept ? ['kept'] : []), ...row.watchers].join(' ');
      },
    );

  it('ends with the newest change and keeps a highlighted old one', () => {
    expect(shown(-1, [revision(2)], 3)).toEqual(['2 a', '6 a', '7 a']);
  });

  it('shows only the values that compaction keeps above the compacted revision', () => {
    expect(shown(6, [], 9)).toEqual(['3 b kept', '6 compaction', '6 a', '7 a']);
  });

  it('explains highlights that have no change', () => {
    const highlights = [revision(2), revision(9), { kind: 'key', name: 'z' } as const];
    expect(shown(6, highlights, 1)).toEqual([
      '2 compacted',
      '6 compaction',
      '7 a',
      '9 future',
      'no z',
    ]);
    expect(shown(-1, [revision(1)], 2)).toEqual(['1 initial', '7 a']);
  });

  it.each([
    ['is lagging', 4, -1, ['4 c anna', '7 a']],
    ['has caught up', 8, -1, ['7 a', '8 future anna']],
    ['starts in the future', 12, -1, ['7 a', '12 future anna']],
    ['needs a compacted revision', 4, 6, ['6 compaction', '7 a']],
  ])(
    'marks the awaited revision, if any, of a watcher that %s',
    (_, nextRevision, compacted, rows) => {
      const watcher: WatcherView = {
        member: 'etcd-1',
        client: 'anna_1',
        line: '',
        process: '',
        call: 1,
        watch: 0,
        key: utf8('a'),
        rangeEnd: utf8('z'),
        state: 'unsynced',
        since: 2,
        nextRevision,
        revision: 7,
      };
      expect(shown(compacted, [], 2, [watcher])).toEqual(rows);
    },
  );
});
