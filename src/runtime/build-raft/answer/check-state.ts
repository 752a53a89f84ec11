/** Checks that the state a handler leaves behind fits `content/build-raft/api.d.ts`. */

import type { LogEntry, RaftState, Snapshot } from '#protocol/build-raft/handler.ts';
import { isInteger, isRecord, mismatch, ProblemError } from '#runtime/build-raft/answer/problem.ts';

const STATE_FIELDS = new Set(['persistent', 'volatile']);
const PERSISTENT_FIELDS = new Set(['currentTerm', 'votedFor', 'log', 'snapshot', 'extra']);
const VOLATILE_FIELDS = new Set([
  'role',
  'leaderId',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
  'extra',
]);
const SNAPSHOT_FIELDS = new Set(['index', 'term', 'store', 'extra']);
const ENTRY_FIELDS = new Set(['term', 'command']);
const REQUEST_FIELDS = new Set(['clientId', 'seq', 'operation']);
const OPERATION_FIELDS = new Set(['type', 'key', 'value']);

const USE_EXTRA = 'Put your own fields in state.persistent.extra or state.volatile.extra.';
const KEEP_REQUEST = 'Store the request exactly as onClientRequest received it.';

function fail(name: string, expected: string, value: unknown): never {
  throw new ProblemError('invalid-state', mismatch(name, expected, value));
}

function standardPath(key: string): string | undefined {
  if (key === 'extra') return undefined;
  if (PERSISTENT_FIELDS.has(key)) return `state.persistent.${key}`;
  return VOLATILE_FIELDS.has(key) ? `state.volatile.${key}` : undefined;
}

/** Returns advice for a standard field in the wrong place, such as `state.currentTerm`. */
export function misplacedField(path: string): string | undefined {
  const key = /^state\.(?:persistent\.|volatile\.)?(\w+)$/.exec(path)?.[1];
  const standard = key === undefined ? undefined : standardPath(key);
  if (standard === undefined || standard === path) return undefined;
  return `The API has no ${path}. Use ${standard}.`;
}

/** An unknown field is often a standard one that is misplaced or misspelled. */
function stateAdvice(key: string, allowed: ReadonlySet<string>): string {
  if (key === 'extra') return USE_EXTRA;
  const standard = standardPath(key);
  if (standard !== undefined) return `Use ${standard}.`;
  return `The allowed fields are: ${[...allowed].join(', ')}. ${USE_EXTRA}`;
}

function fieldsOf(
  value: unknown,
  name: string,
  allowed: ReadonlySet<string>,
  advice?: string,
): Readonly<Record<string, unknown>> {
  if (!isRecord(value)) fail(name, 'an object', value);
  for (const key in value) {
    if (allowed.has(key)) continue;
    const help = advice ?? stateAdvice(key, allowed);
    throw new ProblemError('invalid-state', `${name}.${key} is not allowed. ${help}`);
  }
  return value;
}

function checkCommand(value: unknown, name: string): void {
  if (!isRecord(value) || !('operation' in value))
    fail(name, 'a whole client request, or null for a no-op', value);
  const { clientId, seq, operation } = fieldsOf(value, name, REQUEST_FIELDS, KEEP_REQUEST);
  if (typeof clientId !== 'string') fail(`${name}.clientId`, 'a string', clientId);
  if (!isInteger(seq)) fail(`${name}.seq`, 'an integer', seq);
  const path = `${name}.operation`;
  const { type, key, value: text } = fieldsOf(operation, path, OPERATION_FIELDS, KEEP_REQUEST);
  if (type !== 'put' && type !== 'append' && type !== 'get')
    fail(`${path}.type`, '"put", "append" or "get"', type);
  if (typeof key !== 'string') fail(`${path}.key`, 'a string', key);
  if (type !== 'get' && typeof text !== 'string') fail(`${path}.value`, 'a string', text);
}

export function checkEntry(value: unknown, index: number): asserts value is LogEntry {
  const name = `state.persistent.log[${index}]`;
  const advice = 'An entry has exactly two fields, term and command.';
  const { term, command } = fieldsOf(value, name, ENTRY_FIELDS, advice);
  if (!isInteger(term)) fail(`${name}.term`, 'an integer', term);
  if (command !== null) checkCommand(command, `${name}.command`);
}

export function checkSnapshot(value: unknown, name: string): asserts value is Snapshot {
  const advice = 'A snapshot has the fields index, term, store and extra.';
  const { index, term, store } = fieldsOf(value, name, SNAPSHOT_FIELDS, advice);
  if (!isInteger(index) || index < 1) fail(`${name}.index`, 'an integer, at least 1', index);
  if (!isInteger(term)) fail(`${name}.term`, 'an integer', term);
  if (!isRecord(store)) fail(`${name}.store`, 'an object', store);
  for (const [key, text] of Object.entries(store))
    if (typeof text !== 'string') fail(`${name}.store.${key}`, 'a string', text);
}

/** @param term the term of the placeholder */
function checkLog(log: unknown, before: readonly LogEntry[], term: number): void {
  if (!Array.isArray(log)) fail('state.persistent.log', 'an array', log);
  const first: unknown = log[0];
  if (!isRecord(first) || first['term'] !== term || first['command'] !== null)
    fail('state.persistent.log[0]', `the placeholder { term: ${term}, command: null }`, first);
  if (log === before) return;
  for (let index = 0; index < log.length; index++) {
    if (index >= before.length || log[index] !== before[index]) checkEntry(log[index], index);
  }
}

/**
 * Checks plain data, skipping the log entries that it shares with the valid state `before`. The
 * fields that are only displayed may hold any plain data, or be missing.
 * @throws ProblemError
 */
export function checkState(value: unknown, before: RaftState): asserts value is RaftState {
  if (value === before) return;
  const { persistent, volatile } = fieldsOf(value, 'state', STATE_FIELDS);
  if (persistent !== before.persistent) {
    const name = 'state.persistent';
    const { currentTerm, votedFor, log, snapshot } = fieldsOf(persistent, name, PERSISTENT_FIELDS);
    if (!isInteger(currentTerm)) fail(`${name}.currentTerm`, 'an integer', currentTerm);
    if (votedFor !== null && (typeof votedFor !== 'string' || votedFor === ''))
      fail(`${name}.votedFor`, "a member's ID or null", votedFor);
    if (snapshot !== undefined) checkSnapshot(snapshot, `${name}.snapshot`);
    checkLog(log, before.persistent.log, snapshot?.term ?? 0);
  }
  const name = 'state.volatile';
  const { role, commitIndex, lastApplied } = fieldsOf(volatile, name, VOLATILE_FIELDS);
  if (role !== 'follower' && role !== 'candidate' && role !== 'leader')
    fail(`${name}.role`, '"follower", "candidate" or "leader"', role);
  if (!isInteger(commitIndex)) fail(`${name}.commitIndex`, 'an integer', commitIndex);
  if (!isInteger(lastApplied)) fail(`${name}.lastApplied`, 'an integer', lastApplied);
}
