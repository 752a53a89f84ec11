/** The rows of the `history` panel. */

import { showBytes } from '#protocol/data/byte-text.ts';
import type { ChangesQueryResult, StoredChange, WatcherView } from '#protocol/data/data.ts';
import { shownClientName, type LessonHighlight } from '#protocol/lesson-picture.ts';
import { chooseRows } from '#web/features/course/panels/store/choose-rows.ts';
import { highlightedKeys } from '#web/features/course/panels/store/key-rows.ts';

export interface ChangeRow {
  readonly type: 'change';
  readonly revision: number;
  readonly key: string;
  readonly change: StoredChange;
  /** Whether compaction kept it because it was still the key's value. */
  readonly isKept: boolean;
  /** The clients whose watches are waiting for this revision. */
  readonly watchers: readonly string[];
}

type Absence = 'compacted' | 'future' | 'initial' | 'unlisted';

export type HistoryRow =
  | ChangeRow
  /** The line above the oldest revision that can still be read. */
  | { readonly type: 'compaction'; readonly revision: number }
  /** A highlighted or awaited revision, or a highlighted key, that has no row of its own. */
  | {
      readonly type: 'absent';
      readonly revision: number;
      readonly reason: Absence;
      readonly watchers: readonly string[];
    }
  | { readonly type: 'unchanged'; readonly revision: number; readonly key: string };

type History = Pick<ChangesQueryResult, 'changes' | 'revision' | 'compactRevision'>;

/** Returns the changes that survive compaction, oldest first. etcd deletes the others gradually. */
function retainedChanges({ changes, compactRevision }: History): readonly StoredChange[] {
  const seen = new Set<string>();
  return changes
    .filter(({ key, modRevision, tombstone }) => {
      if (modRevision > compactRevision) return true;
      const isNewest = !seen.has(showBytes(key));
      seen.add(showBytes(key));
      return modRevision === compactRevision || (isNewest && !tombstone);
    })
    .toReversed();
}

interface WatchPosition {
  readonly client: string;
  readonly revision: number;
}

/** Returns the revision that each watcher is waiting for, where the history can tell. */
function watchPositions(
  history: History,
  watchers: readonly WatcherView[],
): readonly WatchPosition[] {
  return watchers.flatMap(({ client, nextRevision }) => {
    if (nextRevision < history.compactRevision) return [];
    const revision =
      nextRevision > history.revision
        ? nextRevision
        : history.changes.findLast(({ modRevision }) => modRevision >= nextRevision)?.modRevision;
    return revision === undefined ? [] : { client: shownClientName(client), revision };
  });
}

const clientsAt = (positions: readonly WatchPosition[], revision: number): readonly string[] => [
  ...new Set(positions.filter((at) => at.revision === revision).map(({ client }) => client)),
];

function changeRows(history: History, positions: readonly WatchPosition[]): readonly ChangeRow[] {
  const changes = retainedChanges(history);
  return changes.map((change) => ({
    type: 'change',
    revision: change.modRevision,
    key: showBytes(change.key),
    change,
    isKept: change.modRevision < history.compactRevision,
    watchers: clientsAt(positions, change.modRevision),
  }));
}

function absenceOf(revision: number, history: History): Absence {
  if (revision > history.revision) return 'future';
  if (revision < history.compactRevision) return 'compacted';
  return revision === 1 ? 'initial' : 'unlisted';
}

/** Returns whether a row shows a highlight. */
export function showsHighlight(row: HistoryRow, { kind, name, index }: LessonHighlight): boolean {
  if (kind === 'key') return 'key' in row && row.key === name;
  return kind === 'revision' && row.revision === index && /^(?:change|absent)$/.test(row.type);
}

/** Returns the highlighted rows and the newest others, oldest first, and the number left out. */
export function historyRows(
  history: History,
  watchers: readonly WatcherView[],
  highlights: readonly LessonHighlight[],
  limit: number,
): { readonly rows: readonly HistoryRow[]; readonly hidden: number } {
  const positions = watchPositions(history, watchers);
  const changes = changeRows(history, positions);
  const revisions = highlights.flatMap(({ kind, index }) =>
    kind === 'revision' ? (index ?? []) : [],
  );
  const all: HistoryRow[] = [
    ...(history.compactRevision > 0
      ? [{ type: 'compaction', revision: history.compactRevision } as const]
      : []),
    ...changes,
    ...[...new Set([...revisions, ...positions.map(({ revision }) => revision)])]
      .filter((revision) => !changes.some((row) => row.revision === revision))
      .map(
        (revision) =>
          ({
            type: 'absent',
            revision,
            reason: absenceOf(revision, history),
            watchers: clientsAt(positions, revision),
          }) as const,
      ),
    ...highlightedKeys(highlights)
      .filter((key) => !changes.some((row) => row.key === key))
      .map((key) => ({ type: 'unchanged', revision: Number.MAX_SAFE_INTEGER, key }) as const),
  ];
  const pinned = new Set([
    changes.at(-1),
    ...highlights.map((highlight) => all.findLast((row) => showsHighlight(row, highlight))),
  ]);
  const rankOf = (row: HistoryRow): number => {
    if (row.type !== 'change' || pinned.has(row)) return Infinity;
    const isWanted =
      row.watchers.length > 0 || highlights.some((each) => showsHighlight(row, each));
    return row.revision + (isWanted ? history.revision : 0);
  };
  const rows = chooseRows(
    all.toSorted((a, b) => a.revision - b.revision),
    limit,
    rankOf,
  );
  return { rows, hidden: all.length - rows.length };
}
