/** Finds mistakes with a snapshot's client table, if the solution keys it by client ID. */

import { logAfter } from '#analysis/build-raft/rules/causes/history.ts';
import { extraOf, leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

const recordOf = (table: unknown, client: string): [string, unknown][] =>
  leavesOf(table).filter(([path]) => path.split('.').includes(client));

/** Finds a request that a restored snapshot records, although it comes after the snapshot. */
export function sessionsAhead(restore: HandlerRan, last: HandlerRan, index: number): WordedFact[] {
  const { snapshot } = restore.after.persistent;
  if (snapshot?.index !== index) return [];
  const log = logAfter(last);
  for (const [later, { command }] of log.entries()) {
    if (later <= index || command === null) continue;
    const { clientId: client, seq } = command;
    const first = log.findIndex(
      (one) => one.command?.clientId === client && one.command.seq >= seq,
    );
    const isRecorded = recordOf(snapshot.extra, client).some(
      ([path, value]) => /\.(?:last_?)?seq$/i.test(path) && value === seq,
    );
    if (first === later && isRecorded)
      return [fact('sessions-ahead', restore, { client, seq, later, index })];
  }
  return [];
}

/** Finds the table in which `applied` recorded a client, if a restore had left it as it was. */
export function sessionsNotRestored(
  restore: HandlerRan,
  applied: HandlerRan,
  client: string,
): WordedFact[] {
  const known = new Set(recordOf(extraOf(restore.after), client).map(([, value]) => value));
  const saved = recordOf(restore.after.persistent.snapshot?.extra, client);
  if (saved.every(([, value]) => known.has(value))) return [];
  const gains = ({ before, after }: HandlerRan): string[] => {
    const old = new Map(recordOf(extraOf(before), client));
    return recordOf(extraOf(after), client).flatMap(([path, value]) =>
      old.get(path) === value ? [] : path,
    );
  };
  const [path] = gains(applied);
  if (path === undefined || gains(restore).length > 0) return [];
  const field = path.slice(0, path.indexOf(`.${client}`));
  return [fact('sessions-not-restored', restore, { member: restore.member, client, field })];
}
