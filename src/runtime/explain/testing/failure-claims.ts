/** Verifies the ending of a failed request, its reason and the fate of its write. */

import { fromUtf8 } from '#base/bytes.ts';
import { isDown } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { FailureKind, FailureReason, RequestFailureEvent } from '#protocol/request-failure.ts';
import {
  isCut,
  simMemberOf,
  upTo,
  type RecordedTraceEvent,
  type Witness,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';

type Call = RecordedTraceEvent<'call-opened'>;

/** Exit codes above this mean that a signal ended the process. */
const SIGNALED = 128;

export const outputOf = (process: string, stream: 'stdout' | 'stderr', run: Witness): string =>
  run
    .trace('process-output')
    .filter(({ event }) => event.process === process && event.stderr === (stream === 'stderr'))
    .map(({ event }) => fromUtf8(event.data))
    .join('');

const isLinked = (still: WitnessSnapshot, a: number, b: number): boolean =>
  !isCut(still, a, b) && !isCut(still, b, a);

/** Returns whether a member is up, and exchanges messages with most of its voters. */
export function reachesMajority(still: WitnessSnapshot, name: string): boolean {
  const member = simMemberOf(still, name);
  if (member?.life !== 'up' || member.status === undefined) return false;
  const { voters } = member.status;
  const reached = still.slots.filter(
    ({ life, status, actor }) =>
      life === 'up' && status && voters.includes(status.id) && isLinked(still, member.actor, actor),
  );
  return reached.length * 2 > voters.length;
}

const isOf = (call: Call, event: { readonly client: number; readonly call: number }): boolean =>
  event.client === call.actor && event.call === call.event.call;

const proposalOf = (call: Call, run: Witness) =>
  run.trace('request-proposed').findLast(({ event }) => isOf(call, event));

function isTrueReason(
  reason: FailureReason,
  call: Call,
  still: WitnessSnapshot,
  run: Witness,
): boolean {
  if (reason.type === 'error')
    return (
      outputOf(call.event.process, 'stderr', run).includes(reason.text) ||
      run
        .trace('request-answered')
        .some(({ event }) => isOf(call, event) && event.message === reason.text)
    );
  const member = simMemberOf(still, reason.member);
  if (member === undefined) return false;
  const leader = 'leader' in reason ? simMemberOf(still, reason.leader) : undefined;
  switch (reason.type) {
    case 'down':
      return isDown(member);
    case 'frozen':
      return member.life === 'frozen';
    case 'unreachable':
      return !isLinked(still, call.actor, member.actor);
    case 'no-quorum':
      return member.life === 'up' && !reachesMajority(still, member.name);
    case 'no-leader':
      return member.life === 'up' && !member.status?.lead;
    case 'slow-disk':
      return Math.max(member.busyUntil.wal, member.busyUntil.backend) > still.at;
    case 'leader-unreachable':
      return (
        leader !== undefined &&
        leader.status?.id === member.status?.lead &&
        (leader.life !== 'up' || !isLinked(still, member.actor, leader.actor))
      );
    case 'forward-lost': {
      const proposal = proposalOf(call, run);
      if (leader === undefined || proposal?.actor !== member.actor) return false;
      const sent = run.sentBy(member.actor, 'MsgProp').find(({ at }) => at >= proposal.at);
      const hasArrived = upTo(run.endedOn(member.actor, leader.actor), still.at).some(
        ({ event }) => event.type === 'message-delivered' && event.sent === sent?.id,
      );
      // A wiped member has no ID.
      const isRecipient = leader.status === undefined || leader.status.id === proposal.event.to;
      return proposal.event.forwarded && isRecipient && !hasArrived;
    }
  }
}

function isTrueKind(kind: FailureKind, call: Call, code: number, run: Witness): boolean {
  if (kind === 'stopped' || code > SIGNALED) return kind === 'stopped' && code > SIGNALED;
  const stderr = outputOf(call.event.process, 'stderr', run);
  switch (kind) {
    case 'timed-out':
      return /deadline exceeded|timed out/.test(stderr);
    case 'canceled':
      return call.event.method.endsWith('/Watch');
    case 'rejected':
      return run.trace('request-answered').some(({ event }) => isOf(call, event) && event.code > 0);
    case 'refused':
    case 'disconnected':
      return run
        .trace('call-failed')
        .some(
          ({ event }) =>
            isOf(call, event) && (event.reason === 'broken') === (kind === 'disconnected'),
        );
  }
}

/** The item's event is the opening of the call, or else the application of its write. */
export function isTrueFailure(fact: RequestFailureEvent, item: FeedItem, run: Witness): boolean {
  const request = run.trace('applied').find(({ id }) => id === item.id)?.event.request;
  const proposal = run.trace('request-proposed').find(({ event }) => event.request === request);
  const call = run
    .trace('call-opened')
    .find((each) => (proposal ? isOf(each, proposal.event) : each.id === item.id));
  const exit = run
    .trace('process-exited')
    .find(({ event }) => event.process === call?.event.process);
  if (call === undefined || exit === undefined || exit.event.code === 0) return false;
  if (!isTrueKind(fact.kind, call, exit.event.code, run)) return false;
  const { reason } = fact;
  if (reason && !run.stills(exit.at).some((still) => isTrueReason(reason, call, still, run)))
    return false;
  if (fact.type === 'request-failed') return exit.at === item.at;
  const written = proposalOf(call, run)?.event.request;
  // The witness knows the future, in which a lost write must not be applied either.
  const applied = run.trace('applied').find(({ event }) => event.request === written);
  const isTrueFate =
    fact.fate === 'lost' ? !applied : applied !== undefined && applied.at <= item.at;
  return exit.at <= item.at && isTrueFate;
}
