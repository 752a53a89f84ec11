/** Works out what really happened to a request, from the trace, the logs and the repaired store. */

import { assertDefined } from '#base/assert.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import { outputOf } from '#runtime/explain/testing/failure-claims.ts';
import { simMemberOf, type Witness } from '#runtime/explain/testing/witness.ts';
import type { Narration } from './fault-page.ts';
import type { Outcome, LogRecord } from './log-record.ts';

/** Errors after which a write may still be applied. */
const AMBIGUOUS = /deadline exceeded|timed out|leader changed|stopped|canceled/;
/** The time that a client's cancellation may take to reach its member. */
const CANCEL_MICROS = 100_000;

export interface Sending {
  readonly input: RequestInput;
  readonly member: string;
  readonly sentAt: number;
  /** The narration once it has come to rest. */
  readonly after: Narration;
}

export interface SentRequest extends Sending {
  /** When its first call was opened. A clicked request waits for an election before that. */
  readonly openedAt: number | undefined;
  readonly exit: { readonly at: number; readonly code: number } | undefined;
  readonly stderr: string;
  /** When a member established the watch. */
  readonly watchedAt: number | undefined;
  /** Undefined for a read, and while a write's entry may still be committed. */
  readonly outcome: Outcome | undefined;
  /** Whether it is a failed write whose outcome the client cannot know. */
  readonly isInDoubt: boolean;
  /** Whether a duplicated message may have given a write a second entry. */
  readonly mayHaveCopy: boolean;
  /** Whether the repaired store shows the write. Undefined if the store cannot show it. */
  readonly isStored: boolean | undefined;
  /** Whether a get missed an applied write. Undefined if that write was only committed. */
  readonly isStale: boolean | undefined;
}

export interface Evidence {
  readonly witness: Witness;
  readonly logs: LogRecord;
  readonly sendings: readonly Sending[];
  /** The keys and values at the end. Undefined if the repair did not bring back a quorum. */
  readonly store: ReadonlyMap<string, string> | undefined;
}

/** Returns the label that a write has in the log. */
export const entryLabel = (input: RequestInput): string =>
  input.method === 'put' ? `${input.key}=${input.value}` : `${input.method} ${input.key}`;

function isStored(input: RequestInput, { store }: Evidence): boolean | undefined {
  if (store === undefined) return undefined;
  if (input.method === 'put') return store.get(input.key) === input.value;
  // Only this key exists at the start.
  return input.method === 'del' && input.key === 'fruit' ? !store.has(input.key) : undefined;
}

function isStale(key: string, stdout: string, at: number, evidence: Evidence): boolean | undefined {
  const { witness, logs, sendings } = evidence;
  const put = sendings.find(({ input }) => input.method === 'put' && input.key === key);
  if (put?.input.method !== 'put' || stdout.includes(put.input.value)) return false;
  const outcome = logs.outcomeOf(logs.entriesOf(entryLabel(put.input)));
  if (outcome?.type !== 'committed' || outcome.at > at) return false;
  const isApplied = witness
    .trace('applied')
    .some((each) => each.at >= outcome.at && each.at < at && fromUtf8(each.event.key) === key);
  return isApplied || undefined;
}

export function sentRequest(sending: Sending, evidence: Evidence): SentRequest {
  const { input, member, sentAt } = sending;
  const { witness, logs, sendings } = evidence;
  const started = witness.trace('process-started').find(({ at }) => at >= sentAt);
  const { process } = assertDefined(started, 'the process of the request').event;
  const exit = witness.trace('process-exited').find(({ event }) => event.process === process);
  const calls = witness.trace('call-opened').filter(({ event }) => event.process === process);
  const isOwn = ({ event }: { event: { client: number; call: number } }): boolean =>
    calls.some((call) => call.actor === event.client && call.event.call === event.call);
  const answer = witness.trace('request-answered').findLast(isOwn);
  const proposal = witness.trace('request-proposed').find(isOwn);
  const stderr = outputOf(process, 'stderr', witness);

  const isWrite = input.method === 'put' || input.method === 'del';
  const until = sendings.find((each) => each.sentAt > sentAt)?.sentAt ?? Infinity;
  const seen = logs.entriesOf(entryLabel(input));
  const entries =
    seen.length === 0 && proposal ? logs.unseenEntries(witness, proposal.at, until) : seen;
  const forwards = proposal
    ? witness.sentBy(proposal.actor, 'MsgProp').filter(({ at }) => at >= proposal.at)
    : [];
  const isRefused = calls.every((call) =>
    witness
      .trace('call-failed')
      .some(
        (each) =>
          isOwn(each) && each.event.call === call.event.call && each.event.reason !== 'broken',
      ),
  );
  const isRejected =
    answer !== undefined &&
    !AMBIGUOUS.test(answer.event.message) &&
    answer.event.code > 0 &&
    stderr.includes(answer.event.message);
  const isInDoubt =
    isWrite && exit !== undefined && exit.event.code !== 0 && !isRefused && !isRejected;

  function outcome(): Outcome | undefined {
    if (entries.length > 0) return logs.outcomeOf(entries);
    if (exit === undefined) return undefined;
    const isHeld =
      proposal !== undefined ||
      witness.stills(exit.at).some((still) => simMemberOf(still, member)?.life === 'frozen');
    const dueAt = isInDoubt && !isHeld ? exit.at + CANCEL_MICROS : Infinity;
    return { type: 'unlogged', at: exit.at, dueAt };
  }

  return {
    ...sending,
    openedAt: calls[0]?.at,
    exit: exit && { at: exit.at, code: exit.event.code },
    stderr,
    watchedAt: witness.trace('watch-created').find(isOwn)?.at,
    outcome: isWrite ? outcome() : undefined,
    isInDoubt,
    mayHaveCopy: witness
      .trace('message-duplicated')
      .some(({ event }) => forwards.some(({ id }) => id === event.sent)),
    isStored: isStored(input, evidence),
    isStale:
      input.method === 'get' && exit?.event.code === 0 && answer !== undefined
        ? isStale(input.key, outputOf(process, 'stdout', witness), answer.at, evidence)
        : false,
  };
}
