/** Verifies the record of a request: its ending, its reason and the outcome of its write. */

import { fromUtf8 } from '#base/bytes.ts';
import { isDown, isRunning } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type {
  DownCause,
  FailureKind,
  Obstacle,
  RequestRecord,
  WriteResult,
} from '#protocol/request-record.ts';
import {
  isCut,
  simMemberOf,
  upTo,
  type RecordedTraceEvent,
  type SimMemberSnapshot,
  type Witness,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';

type Call = RecordedTraceEvent<'call-opened'>;

/** Exit codes above this mean that a signal ended the process. */
const SIGNALED = 128;
/** A healthy disk finishes a write within this time. */
const SLOW_DISK_MICROS = 15_000;
const NO_LEASE = 'etcdserver: requested lease not found';

export const outputOf = (process: string, stream: 'stdout' | 'stderr', run: Witness): string =>
  run
    .trace('process-output')
    .filter(({ event }) => event.process === process && event.stderr === (stream === 'stderr'))
    .map(({ event }) => fromUtf8(event.data))
    .join('');

const isLinked = (still: WitnessSnapshot, a: number, b: number): boolean =>
  !isCut(still, a, b) && !isCut(still, b, a);

/** Returns whether most of a member's voters meet a condition. */
function isMajority(
  still: WitnessSnapshot,
  member: SimMemberSnapshot,
  holds: (voter: SimMemberSnapshot) => boolean,
): boolean {
  const voters = member.status?.voters ?? [];
  const found = still.slots.filter(
    (slot) => slot.status && voters.includes(slot.status.id) && holds(slot),
  );
  return found.length * 2 > voters.length;
}

/** Returns whether a member is up, and exchanges messages with most of its voters. */
export function reachesMajority(still: WitnessSnapshot, name: string): boolean {
  const member = simMemberOf(still, name);
  return (
    member?.life === 'up' &&
    isMajority(
      still,
      member,
      ({ life, actor }) => life === 'up' && isLinked(still, member.actor, actor),
    )
  );
}

const isOf = (call: Call, event: { readonly client: number; readonly call: number }): boolean =>
  event.client === call.actor && event.call === call.event.call;

const proposalOf = (call: Call, run: Witness) =>
  run.trace('request-proposed').findLast(({ event }) => isOf(call, event));

const answerOf = (call: Call, run: Witness) =>
  run.trace('request-answered').findLast(({ event }) => isOf(call, event));

/**
 * Returns whether any member has applied a member's removal. One that was down at the time knows
 * nothing of it. Absence from a member list proves nothing, because that list may be out of date.
 */
export const wasRemoved = ({ ended, status }: SimMemberSnapshot, still: WitnessSnapshot): boolean =>
  ended === 'removed' ||
  (status !== undefined &&
    still.slots.some(({ databases = {} }) =>
      Object.values(databases).some(({ database }) =>
        database?.removed.some((id) => BigInt(`0x${id}`) === status.id),
      ),
    ));

function isTrueCause(cause: DownCause, member: SimMemberSnapshot, still: WitnessSnapshot): boolean {
  const { life, ended, disk, begun } = member;
  if (cause === 'stopped') return life === 'dead' && ended !== 'removed';
  if (cause === 'crashed') return life === 'crashed' || ended === 'crash-point';
  if (cause === 'removed') return wasRemoved(member, still);
  if (cause === 'wiped') return begun.length === 0;
  return (
    life === 'crashed' && { corrupt: disk.isCorrupt, full: disk.full, fsync: disk.failFsync }[cause]
  );
}

/** Returns whether a member has begun to serve clients since its last start. */
function isServing({ actor }: SimMemberSnapshot, at: number, run: Witness): boolean {
  const start = upTo(run.trace('member-started'), at).findLast(
    ({ event }) => event.member === actor,
  );
  return upTo(run.trace('log'), at).some(
    (line) =>
      line.actor === actor &&
      line.place > (start?.place ?? 0) &&
      line.event.message.startsWith('serving client'),
  );
}

/** Returns whether a forwarded write had not arrived by a time. */
function isForwardLost(
  call: Call,
  member: SimMemberSnapshot,
  leader: SimMemberSnapshot,
  at: number,
  run: Witness,
): boolean {
  const proposal = proposalOf(call, run);
  if (proposal?.actor !== member.actor) return false;
  const sent = run.sentBy(member.actor, 'MsgProp').find((each) => each.at >= proposal.at);
  const hasArrived = upTo(run.endedOn(member.actor, leader.actor), at).some(
    ({ event }) => event.type === 'message-delivered' && event.sent === sent?.id,
  );
  // A wiped member has no ID.
  const isRecipient =
    leader.status === undefined || leader.status.id === (sent?.event.to ?? proposal.event.to);
  return (proposal.event.forwarded || sent !== undefined) && isRecipient && !hasArrived;
}

/** A request from its start until it ended, or until it was said to be waiting. */
interface Period {
  readonly call: Call;
  readonly stills: readonly WitnessSnapshot[];
  readonly end: number;
}

function isTrueOfLink(
  { type, from, to }: Extract<Obstacle, { readonly from: string }>,
  still: WitnessSnapshot,
  run: Witness,
): boolean {
  const [sender, receiver] = [run.actorNamed(from), run.actorNamed(to)];
  if (type === 'cut-link') return isCut(still, sender, receiver);
  return (type === 'lossy-link' ? still.lossy : still.slow).has(`${sender}>${receiver}`);
}

/** Returns whether a process, disk, clock or link had a fault. */
export function isActiveFault(fault: Obstacle, still: WitnessSnapshot, run: Witness): boolean {
  if ('from' in fault) return isTrueOfLink(fault, still, run);
  const member = 'member' in fault ? simMemberOf(still, fault.member) : undefined;
  if (member === undefined) return false;
  switch (fault.type) {
    case 'down':
      return isDown(member) && isTrueCause(fault.cause, member, still);
    case 'frozen':
      return member.life === 'frozen';
    case 'slow-disk':
      return (['wal', 'backend'] as const).some(
        (target) =>
          Math.max(member.latency[target].maxMicros, member.busyUntil[target] - still.at) >
          SLOW_DISK_MICROS,
      );
    case 'clock-rate':
      return member.clock.rate !== 1 && member.clock.rate === (fault.rate ?? member.clock.rate);
    default:
      return false;
  }
}

function isTrueOfMember(
  reason: Extract<Obstacle, { readonly member: string }>,
  still: WitnessSnapshot,
  { call, stills, end }: Period,
  run: Witness,
): boolean {
  const member = simMemberOf(still, reason.member);
  if (member === undefined) return false;
  const leader = 'leader' in reason ? simMemberOf(still, reason.leader) : undefined;
  const hasLed = (): boolean =>
    upTo(run.core('became-leader'), end).some(({ actor }) => actor === member.actor);
  if ('isLeader' in reason && reason.isLeader && !hasLed()) return false;
  switch (reason.type) {
    case 'down':
    case 'frozen':
    case 'slow-disk':
    case 'clock-rate':
      return isActiveFault(reason, still, run);
    case 'unreachable':
      return !isLinked(still, call.actor, member.actor);
    case 'not-serving':
      return member.life === 'up' && !isServing(member, still.at, run);
    case 'majority-down':
      return member.status !== undefined && !isMajority(still, member, isRunning);
    case 'cut-off':
      return (
        isMajority(still, member, isRunning) &&
        !isMajority(
          still,
          member,
          (each) => isRunning(each) && isLinked(still, member.actor, each.actor),
        )
      );
    case 'no-quorum':
      return member.life === 'up' && !reachesMajority(still, member.name);
    case 'no-leader':
      return member.life === 'up' && !member.status?.lead;
    case 'leader-changed':
      return member.status?.term !== stills[0]?.slots[member.actor - 1]?.status?.term;
    case 'over-quota':
      return run.trace('applied').some(({ event }) => event.what === 'alarm');
    case 'leader-unreachable':
      return (
        leader !== undefined &&
        leader.status?.id === member.status?.lead &&
        (leader.life !== 'up' || !isLinked(still, member.actor, leader.actor))
      );
    case 'forward-lost':
      return leader !== undefined && isForwardLost(call, member, leader, end, run);
  }
}

const callWithId = (id: number, run: Witness): Call | undefined =>
  run.trace('call-opened').find((each) => each.id === id);

const callsLike = (call: Call, run: Witness): readonly Call[] =>
  run.trace('call-opened').filter(({ event }) => event.process === call.event.process);

const exitOf = (call: Call, run: Witness) =>
  run.trace('process-exited').find(({ event }) => event.process === call.event.process);

/**
 * Returns whether a request had faced an obstacle by a time.
 * @param opened the event that opened one of its calls
 */
export function isTrueObstacle(
  reason: Obstacle,
  opened: number,
  at: number,
  run: Witness,
): boolean {
  const call = callWithId(opened, run);
  if (call === undefined) return false;
  if (reason.type === 'error')
    return (
      outputOf(call.event.process, 'stderr', run).includes(reason.text) ||
      answerOf(call, run)?.event.message === reason.text ||
      (reason.text === NO_LEASE && foundNoLease(call, run))
    );
  const end = Math.min(at, exitOf(call, run)?.at ?? Infinity);
  const stills = run.stillsBetween((callsLike(call, run)[0] ?? call).at, end);
  const period = { call, stills, end };
  return stills.some((still) =>
    'from' in reason
      ? isTrueOfLink(reason, still, run)
      : isTrueOfMember(reason, still, period, run),
  );
}

/** Returns whether a keep-alive was answered, and etcdctl then reported its lease as gone. */
const foundNoLease = (call: Call, run: Witness): boolean =>
  call.event.method.endsWith('/LeaseKeepAlive') &&
  answerOf(call, run) !== undefined &&
  (outputOf(call.event.process, 'stderr', run).includes(NO_LEASE) ||
    outputOf(call.event.process, 'stdout', run).includes('expired or revoked'));

function isTrueKind(kind: FailureKind, call: Call, code: number, run: Witness): boolean {
  if (kind === 'stopped' || code > SIGNALED) return kind === 'stopped' && code > SIGNALED;
  const stderr = outputOf(call.event.process, 'stderr', run);
  switch (kind) {
    case 'timed-out':
      return /deadline exceeded|timed out/.test(stderr);
    case 'canceled':
      return call.event.method.endsWith('/Watch');
    case 'rejected':
      return (
        foundNoLease(call, run) ||
        run.trace('request-answered').some(({ event }) => isOf(call, event) && event.code > 0)
      );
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

/** The witness knows the future, in which a write that is given up must not be applied either. */
function isTrueResult(
  { type }: WriteResult,
  calls: readonly Call[],
  at: number,
  run: Witness,
): boolean {
  const proposals = run
    .trace('request-proposed')
    .filter(({ event }) => calls.some((call) => isOf(call, event)));
  const applied = run
    .trace('applied')
    .find(({ event }) => proposals.some((each) => each.event.request === event.request));
  if (type === 'committed') return applied !== undefined && applied.at <= at;
  return applied === undefined && (type === 'unlogged' || proposals.length > 0);
}

/** Returns whether a member had applied a later revision when the read was served. */
function isTrueStaleRead(latest: number, call: Call, at: number, run: Witness): boolean {
  const answer = answerOf(call, run);
  return (
    answer?.event.code === 0 &&
    answer.at <= at &&
    answer.event.revision < latest &&
    upTo(run.trace('applied'), answer.at).some(({ event }) => event.revision >= latest)
  );
}

/** The item's event is the opening of the call. */
export function isTrueFailure(fact: RequestRecord, item: FeedItem, run: Witness): boolean {
  const call = callWithId(item.id, run);
  if (call === undefined || call.at > item.at) return false;
  if (fact.type === 'read-stale') return isTrueStaleRead(fact.latest, call, item.at, run);
  if (fact.reason && !isTrueObstacle(fact.reason, item.id, item.at, run)) return false;
  const exit = exitOf(call, run);
  if (!('kind' in fact)) return item.at <= (exit?.at ?? Infinity);
  if (exit === undefined || (exit.event.code === 0 && !foundNoLease(call, run))) return false;
  if (!isTrueKind(fact.kind, call, exit.event.code, run)) return false;
  if (fact.type === 'request-failed') return exit.at === item.at;
  return exit.at <= item.at && isTrueResult(fact.result, callsLike(call, run), item.at, run);
}
