/** Formats a student's data, of any size and shape, as rows of text. */

import { compacted } from '#protocol/build-raft/compacted.ts';
import type { Json, JsonObject, LogEntry, RaftState } from '#protocol/build-raft/handler.ts';
import { operationLabel } from '#web/features/build-raft/replay/drawing/member-views.ts';

/** A field's path and its value. */
export type Field = readonly [path: string, text: string];

export interface StateRow {
  readonly path: string;
  /** Undefined if the field does not exist. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Objects nested deeper than this are shown as JSON. */
const DEPTH_MAX = 4;

const isObject = (value: Json): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function flatten(value: Json, path: string, depth: number): Field[] {
  if (!isObject(value) || depth >= DEPTH_MAX) return [[path, JSON.stringify(value)]];
  const fields = fieldsOf(value, `${path}.`, depth + 1);
  return fields.length === 0 ? [[path, '{}']] : fields;
}

export function fieldsOf(object: JsonObject, prefix = '', depth = 0): Field[] {
  return Object.entries(object).flatMap(([key, value]) => flatten(value, prefix + key, depth));
}

export const entryText = ({ term, command }: LogEntry): string =>
  command === null
    ? `t${term} null`
    : `t${term} ${operationLabel(command.operation)} (${command.clientId} #${command.seq})`;

function stateFields(state: RaftState): ReadonlyMap<string, string> {
  const { persistent, volatile } = compacted(state);
  const { log, snapshot, extra: persistentExtra, currentTerm, votedFor } = persistent;
  const { extra, nextIndex, matchIndex, role, leaderId, commitIndex, lastApplied } = volatile;
  return new Map([
    ...fieldsOf({ currentTerm, votedFor, role, leaderId, commitIndex, lastApplied }),
    ...fieldsOf(nextIndex, 'nextIndex.'),
    ...fieldsOf(matchIndex, 'matchIndex.'),
    ...fieldsOf(persistentExtra, 'persistent.extra.'),
    ...fieldsOf(extra, 'volatile.extra.'),
    ...fieldsOf({ ...snapshot }, 'snapshot.'),
    // The subtraction shows both an entry's index and its position in the array.
    ...log
      .slice(1)
      .map((entry, at): Field => [
        snapshot ? `log[${snapshot.index + at + 1} - ${snapshot.index}]` : `log[${at + 1}]`,
        entryText(entry),
      ]),
  ]);
}

/** Returns every field of the two states, with the changed ones first. */
export function stateRows(before: RaftState, after: RaftState): readonly StateRow[] {
  const [old, now] = [stateFields(before), stateFields(after)];
  const rows = [...new Set([...now.keys(), ...old.keys()])].map((path) => ({
    path,
    before: old.get(path),
    after: now.get(path),
  }));
  return rows.toSorted((a, b) => Number(a.before === a.after) - Number(b.before === b.after));
}
