/** Validates the answer of an external program, as defined by the JSON lines protocol. */

import type { HandlerCall, HandlerResult, LogEntry } from '#protocol/build-raft/handler.ts';
import { checkState } from '#runtime/build-raft/answer/check-state.ts';
import { displayableState } from '#runtime/build-raft/answer/displayable-state.ts';
import { EffectList } from '#runtime/build-raft/answer/effect-list.ts';
import { isRecord, mismatch, ProblemError } from '#runtime/build-raft/answer/problem.ts';

function fail(name: string, expected: string, value: unknown): never {
  throw new ProblemError('invalid-answer', mismatch(name, expected, value));
}

function addEffect(
  list: EffectList,
  effect: unknown,
  snapshotIndex: number,
  lastIndex: number,
): void {
  if (!isRecord(effect)) fail('An effect', 'an object', effect);
  const { type } = effect;
  if (type === 'send') list.send(effect['to'], effect['message']);
  else if (type === 'setTimer') list.setTimer(effect['name'], effect['ms']);
  else if (type === 'cancelTimer') list.cancelTimer(effect['name']);
  else if (type === 'apply') list.apply(effect['index'], snapshotIndex, lastIndex);
  else if (type === 'restore') list.restore(effect['snapshot']);
  else if (type === 'persist') list.persist();
  else if (type === 'persistLater') list.persistLater(effect['tag']);
  else if (type === 'reply') list.reply(effect['clientId'], effect['seq'], effect['reply']);
  else if (type === 'debug') list.debug(effect['text']);
  else
    fail(
      'The "type" of an effect',
      'send, setTimer, cancelTimer, apply, restore, persist, persistLater, reply or debug',
      type,
    );
}

function isSameEntry({ term, command: a }: LogEntry, other: LogEntry): boolean {
  const b = other.command;
  if (term !== other.term) return false;
  if (a === null || b === null) return a === b;
  if (a.clientId !== b.clientId || a.seq !== b.seq || a.operation.key !== b.operation.key)
    return false;
  if (a.operation.type === 'get' || b.operation.type === 'get')
    return a.operation.type === b.operation.type;
  return a.operation.type === b.operation.type && a.operation.value === b.operation.value;
}

/** Reuses unchanged entries, because a run keeps the state after every call. */
function shareEntries(log: readonly LogEntry[], before: readonly LogEntry[]): readonly LogEntry[] {
  const shared = log.map((entry, index) => {
    const old = before[index];
    return old !== undefined && isSameEntry(entry, old) ? old : entry;
  });
  const isUnchanged =
    shared.length === before.length && shared.every((entry, index) => entry === before[index]);
  return isUnchanged ? before : shared;
}

/** @param answer a parsed line of the program's output */
export function validateAnswer(call: HandlerCall, answer: unknown): HandlerResult {
  const list = new EffectList(call.peers);
  try {
    if (!isRecord(answer)) fail('The answer', 'an object with "state" and "effects"', answer);
    const { state, effects } = answer;
    if (!isRecord(state)) fail('The "state" of the answer', 'an object', state);
    if (!Array.isArray(effects)) fail('The "effects" of the answer', 'an array', effects);
    checkState(state, call.state);
    const log = shareEntries(state.persistent.log, call.state.persistent.log);
    // A call may apply an entry and then compact it.
    const snapshotIndex = call.state.persistent.snapshot?.index ?? 0;
    const lastIndex = (state.persistent.snapshot?.index ?? 0) + log.length - 1;
    for (const effect of effects) addEffect(list, effect, snapshotIndex, lastIndex);
    const after = { persistent: { ...state.persistent, log }, volatile: state.volatile };
    return { type: 'ok', state: displayableState(after), effects: list.effects };
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const problem = { kind: error.kind, detail: error.message, debug: list.debugOutput() };
    return { type: 'error', problem };
  }
}
