/** Compares and describes log entries. They are compared by value, whatever their key order. */

import { valueAfter } from '#analysis/build-raft/value-after.ts';
import type { ClientRequest, LogEntry, Operation } from '#protocol/build-raft/handler.ts';

export type Log = readonly LogEntry[];

const argumentOf = (operation: Operation): string | undefined =>
  operation.type === 'get' ? undefined : operation.value;

export function isSameRequest(a: ClientRequest | null, b: ClientRequest | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.seq === b.seq &&
    a.clientId === b.clientId &&
    a.operation.type === b.operation.type &&
    a.operation.key === b.operation.key &&
    argumentOf(a.operation) === argumentOf(b.operation)
  );
}

export function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined) return false;
  return a.term === b.term && isSameRequest(a.command, b.command);
}

/** Returns the first index at which two logs differ, or the length of the shorter one. */
export function firstDifference(a: Log, b: Log): number {
  if (a === b) return a.length;
  const end = Math.min(a.length, b.length);
  let index = 1;
  while (index < end && isSameEntry(a[index], b[index])) index++;
  return index;
}

/** Positive if the first log is more up to date (§5.4.1), and negative if the second one is. */
export const compareLogs = (a: Log, b: Log): number =>
  (a.at(-1)?.term ?? 0) - (b.at(-1)?.term ?? 0) || a.length - b.length;

/** Returns the result of each request in a log, without the repeated and the outdated ones. */
export function resultsOf(log: Log): { command: ClientRequest; index: number; value: string }[] {
  const [store, seqs] = [new Map<string, string>(), new Map<string, number>()];
  return log.flatMap(({ command }, index) => {
    if (command === null || command.seq <= (seqs.get(command.clientId) ?? 0)) return [];
    const value = valueAfter(store.get(command.operation.key) ?? '', command.operation);
    store.set(command.operation.key, value);
    seqs.set(command.clientId, command.seq);
    return { command, index, value };
  });
}

/** Returns a key that two requests share if they have the same client and sequence number. */
export const requestKey = ({ clientId, seq }: ClientRequest): string => `${seq} ${clientId}`;

/** Returns a command as it reads in every language, such as `put x="1"`. */
export function commandText(command: ClientRequest | null): string {
  if (command === null) return 'no-op';
  const { operation } = command;
  if (operation.type === 'get') return `get ${operation.key}`;
  const operator = operation.type === 'put' ? '=' : '+=';
  return `${operation.type} ${operation.key}${operator}${JSON.stringify(operation.value)}`;
}

/** Returns an entry as the log view labels it, such as `t2 put x="1"`. */
export const entryText = ({ term, command }: LogEntry): string =>
  `t${term} ${commandText(command)}`;

/** Labels two different entries, and names their requests if the labels would be equal. */
export function contrastEntries(a: LogEntry, b: LogEntry): { entry: string; otherEntry: string } {
  const label = (one: LogEntry): string =>
    one.command !== null && entryText(a) === entryText(b)
      ? `${entryText(one)}, ${one.command.clientId} #${one.command.seq}`
      : entryText(one);
  return { entry: label(a), otherEntry: label(b) };
}
