/** Collects the effects of one handler call, checking their arguments and their number. */

import type { ClientReply, Effect, RaftMessage, Snapshot } from '#protocol/build-raft/handler.ts';
import { LIMIT_DETAILS, OUTPUT_OMITTED } from '#protocol/build-raft/limits.ts';
import { checkSnapshot } from '#runtime/build-raft/answer/check-state.ts';
import { isInteger, isRecord, mismatch, ProblemError } from '#runtime/build-raft/answer/problem.ts';
import { shorten } from '#base/text/shorten.ts';

/** The contract's limit for one second, which therefore also holds for one call. */
const MAX_SENDS = 10_000;
const MAX_EFFECTS = 100_000;
/** Debug output must not affect a run, so the excess is dropped instead of reported. */
const MAX_DEBUG_LINES = 100;
const MAX_DEBUG_LENGTH = 2000;

function fail(name: string, expected: string, value: unknown): never {
  throw new ProblemError('invalid-argument', mismatch(name, expected, value));
}

function failAsLoop(detail: string): never {
  throw new ProblemError('too-slow', detail);
}

const isMessage = (value: unknown): value is RaftMessage =>
  isRecord(value) && typeof value['type'] === 'string';

function replyOf(reply: unknown): ClientReply {
  if (!isRecord(reply)) fail('A reply', 'an object such as { ok: true, value }', reply);
  const { ok, value, leaderId } = reply;
  if (typeof ok !== 'boolean') fail('The "ok" of a reply', 'true or false', ok);
  // The leader's ID is only a hint, so an unusable one is ignored.
  if (!ok) return typeof leaderId === 'string' || leaderId === null ? { ok, leaderId } : { ok };
  if (typeof value !== 'string') fail('The "value" of a successful reply', 'a string', value);
  return { ok, value };
}

/** Each method takes plain data, and throws a `ProblemError` if it is not valid. */
export class EffectList {
  private readonly peers: readonly string[];
  private readonly currentLine: (() => number | undefined) | undefined;
  readonly effects: Effect[] = [];
  #sends = 0;
  #debugLines = 0;

  /** @param currentLine returns the line of code that causes an effect, in traced calls */
  constructor(peers: readonly string[], currentLine?: () => number | undefined) {
    this.peers = peers;
    this.currentLine = currentLine;
  }

  send(to: unknown, message: unknown): void {
    if (typeof to !== 'string' || !this.peers.includes(to))
      fail('The recipient of a message', `one of the peers (${this.peers.join(', ')})`, to);
    if (!isMessage(message)) fail('A message', 'an object with a string "type"', message);
    if (++this.#sends > MAX_SENDS) failAsLoop(LIMIT_DETAILS.sends);
    this.#add({ type: 'send', to, message });
  }

  setTimer(name: unknown, ms: unknown): void {
    if (typeof name !== 'string') fail("A timer's name", 'a string', name);
    if (typeof ms !== 'number' || !Number.isFinite(ms) || ms < 1)
      fail(`The duration of the timer "${name}"`, 'a number of milliseconds, at least 1', ms);
    this.#add({ type: 'setTimer', name, ms });
  }

  cancelTimer(name: unknown): void {
    if (typeof name !== 'string') fail("A timer's name", 'a string', name);
    this.#add({ type: 'cancelTimer', name });
  }

  /** Returns the index, once it is known to be within the log and after the snapshot. */
  apply(index: unknown, snapshotIndex: number, lastIndex: number): number {
    if (!isInteger(index) || index < 0 || index > lastIndex)
      fail('The index to apply', `in the log, whose last index is ${lastIndex}`, index);
    if (snapshotIndex > 0 && index <= snapshotIndex)
      fail('The index to apply', `after the snapshot, whose index is ${snapshotIndex}`, index);
    this.#add({ type: 'apply', index });
    return index;
  }

  restore(snapshot: unknown): Snapshot {
    checkSnapshot(snapshot, 'snapshot');
    this.#add({ type: 'restore', snapshot });
    return snapshot;
  }

  persist(): void {
    this.#add({ type: 'persist' });
  }

  persistLater(tag: unknown): void {
    if (typeof tag !== 'number') fail('The tag of a write', 'a number', tag);
    this.#add({ type: 'persistLater', tag });
  }

  reply(clientId: unknown, seq: unknown, reply: unknown): void {
    if (typeof clientId !== 'string') fail('The "clientId" to reply to', 'a string', clientId);
    if (!isInteger(seq)) fail('The "seq" to reply to', 'an integer', seq);
    this.#add({ type: 'reply', clientId, seq, reply: replyOf(reply) });
  }

  debug(text: unknown): void {
    if (typeof text !== 'string') fail('Debug output', 'a string', text);
    this.#debugLines++;
    if (this.#debugLines <= MAX_DEBUG_LINES)
      this.#add({ type: 'debug', text: shorten(text, MAX_DEBUG_LENGTH) });
    else if (this.#debugLines === MAX_DEBUG_LINES + 1)
      this.#add({ type: 'debug', text: OUTPUT_OMITTED });
  }

  debugOutput(): string[] {
    return this.effects.flatMap((effect) => (effect.type === 'debug' ? [effect.text] : []));
  }

  #add(effect: Effect): void {
    if (this.effects.length === MAX_EFFECTS) failAsLoop(LIMIT_DETAILS.effects);
    const line = this.currentLine?.();
    this.effects.push(line === undefined ? effect : { ...effect, line });
  }
}
