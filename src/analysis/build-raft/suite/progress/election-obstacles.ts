/** Finds the member that keeps an election from starting or from succeeding. */

import { actsAsLeader, callWithId, timeoutSet } from '#analysis/build-raft/rules/causes/history.ts';
import { misreportedLog } from '#analysis/build-raft/rules/causes/misreports.ts';
import { extraOf, leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import { supports } from '#analysis/build-raft/rules/causes/votes.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { HealthyGroup } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { elementAt } from '#base/assert.ts';
import type { RaftMessage } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

/** A member may rightly turn down candidates for one election timeout after a heartbeat. */
const LONG_SILENCE_MS = 10_000;
/** This many messages in a row show that a member keeps sending them. */
const REPEATS = 3;

const setsTimer = ({ effects }: HandlerRan): boolean =>
  effects.some(({ type }) => type === 'setTimer');

/** Finds a member without any timer. */
export function idleMember({ members, cluster }: HealthyGroup): WordedFact[] {
  const member = members.find(({ timers }) => timers.size === 0)?.id;
  const calls = cluster.events
    .filter((one) => one.type === 'handler')
    .filter((one) => one.member === member);
  const call = calls.at(-1);
  return call === undefined
    ? []
    : [fact('no-timer', call, { member: call.member }), ...lastTimer(calls)];
}

/** Finds the call that left a member without a timer. */
function lastTimer(calls: readonly HandlerRan[]): WordedFact[] {
  const since = calls.slice(calls.findLastIndex(setsTimer) + 1);
  const start = since.findLast(({ event }) => event.type === 'start');
  if (start) return [fact('started-without-timer', start, { member: start.member })];
  const resigned = since.find(
    ({ before, after }) => before.volatile.role === 'leader' && after.volatile.role !== 'leader',
  );
  const call = since.findLast(({ event }) => event.type === 'timer');
  if (resigned && call?.after.volatile.role !== 'candidate')
    return [fact('resigned-without-timer', resigned, { member: resigned.member })];
  return call?.event.type === 'timer'
    ? [fact('timer-not-renewed', call, { member: call.member, name: call.event.name })]
    : [];
}

const isExpiry = ({ event }: HandlerRan, name: string): boolean =>
  event.type === 'timer' && event.name === name;

/** Finds a member whose messages put off another one's timer. The group must have no leader. */
export function straySender(group: HealthyGroup): WordedFact[] {
  const calls = group.calls();
  const call = calls.findLast((one) => one.event.type === 'message' && setsTimer(one));
  const sent = calls.find(({ id }) => id === call?.cause);
  if (call?.event.type !== 'message' || sent?.event.type !== 'timer') return [];
  if (sent.after.volatile.role === 'leader') return [];
  const values = { member: sent.member, receiver: call.member, type: call.event.message.type };
  const latest = calls
    .filter(
      ({ member, event }) =>
        member === call.member &&
        event.type === 'message' &&
        event.from === sent.member &&
        event.message.type === values.type,
    )
    .slice(-REPEATS);
  if (latest.filter(setsTimer).length < REPEATS) return [];
  const resigned = group.cluster.events
    .filter((one) => one.type === 'handler')
    .findLast((one) => one.member === sent.member && one.before.volatile.role === 'leader');
  const { name } = sent.event;
  const keepsSending = fact('follower-keeps-sending', sent, values);
  let origin: HandlerRan | undefined = sent;
  while (origin !== undefined && isExpiry(origin, name) && origin.id > (resigned?.id ?? Infinity))
    origin = callWithId(group.cluster, origin.cause);
  const isLeftRunning =
    resigned !== undefined &&
    origin !== undefined &&
    origin.id <= resigned.id &&
    resigned.after.volatile.role !== 'leader' &&
    !resigned.effects.some((effect) => 'name' in effect && effect.name === name);
  return isLeftRunning
    ? [keepsSending, fact('timer-outlived-leader', resigned, { member: sent.member, name })]
    : [keepsSending];
}

/** Finds a member that keeps asking for something, such as pre-votes, and never campaigns. */
export function fruitlessSender(group: HealthyGroup, calls: readonly HandlerRan[]): WordedFact[] {
  const sends = calls.flatMap((call) => {
    if (call.event.type !== 'timer' || call.after.volatile.role === 'leader') return [];
    const send = call.effects.find((effect) => effect.type === 'send');
    return send === undefined ? [] : [{ call, member: call.member, type: send.message.type }];
  });
  const last = sends.at(-1);
  if (last === undefined) return [];
  const { call, member, type } = last;
  const count = sends.filter((send) => send.member === member && send.type === type).length;
  if (count < 2) return [];
  const requests = sends.filter((send) => send.type === type).map((send) => send.call);
  return [
    fact('asks-without-campaign', call, { member, type, count }),
    ...refusalWithoutLeader(group, requests, type),
  ];
}

/** A reply may have one flag for votes and another for pre-votes. */
function deniesVote(message: RaftMessage): boolean {
  const flags = Object.entries(message).flatMap(([key, value]) =>
    /grant/i.test(key) ? [value] : [],
  );
  return flags.includes(false) && !flags.includes(true);
}

/**
 * A reply may be queued, so silence counts only if the sender has asked again, and the member has
 * sent it nothing since but requests of the same type.
 */
function refuses(
  calls: readonly HandlerRan[],
  call: HandlerRan,
  sender: string,
  type: string,
): boolean {
  const sends = call.effects.filter((effect) => effect.type === 'send');
  if (sends.length > 0) return sends.every(({ message }) => deniesVote(message));
  const later = calls.filter(({ id, member }) => member === call.member && id > call.id);
  return (
    later.some(
      ({ event }) =>
        event.type === 'message' && event.from === sender && event.message.type === type,
    ) &&
    !later.some(({ effects }) =>
      effects.some(
        (effect) => effect.type === 'send' && effect.to === sender && effect.message.type !== type,
      ),
    )
  );
}

/** Finds a member that turns down an up-to-date sender long after its leader went silent. */
function refusalWithoutLeader(
  { cluster }: HealthyGroup,
  requests: readonly HandlerRan[],
  type: string,
): WordedFact[] {
  const calls = cluster.events.filter((one) => one.type === 'handler');
  const senders = new Map(
    requests.map((call): [number | undefined, HandlerRan] => [call.id, call]),
  );
  const refusal = calls.findLast((call) => {
    const sent = senders.get(call.cause);
    if (sent === undefined || call.event.type !== 'message') return false;
    if (call.event.message.type !== type || !refuses(calls, call, sent.member, type)) return false;
    const [[index, term], [ownIndex, ownTerm]] = [lastEntryOf(sent), lastEntryOf(call)];
    const isCurrent = sent.after.persistent.currentTerm >= call.before.persistent.currentTerm;
    return isCurrent && (term - ownTerm || index - ownIndex) >= 0;
  });
  if (refusal?.event.type !== 'message') return [];
  const { member } = refusal;
  const leaders = new Set<number | undefined>(calls.filter(actsAsLeader).map(({ id }) => id));
  const own = calls.filter((call) => call.member === member && call.id <= refusal.id);
  const heard = own.findLast(({ event, cause }) => event.type === 'message' && leaders.has(cause));
  if (heard === undefined || refusal.at - heard.at < LONG_SILENCE_MS) return [];
  const seconds = Math.floor((refusal.at - heard.at) / 1000);
  const flags = own.slice(own.indexOf(heard)).map(({ after }) => new Map(leavesOf(extraOf(after))));
  const field = [...elementAt(flags, 0).keys()].find(
    (path) => /leader/i.test(path) && flags.every((one) => one.get(path) === true),
  );
  return [
    fact('refused-without-leader', refusal, { member, type, sender: refusal.event.from, seconds }),
    ...(field === undefined ? [] : [fact('leader-remembered', heard, { member, field })]),
  ];
}

/** Finds a timer that starts every election, and that is always set to the same time. */
export function fixedTimeout(starts: readonly HandlerRan[]): WordedFact[] {
  const last = starts.at(-1);
  if (last?.event.type !== 'timer' || !starts.some(({ id }) => id === last.cause)) return [];
  const { name } = last.event;
  const times = new Set(starts.map((call) => timeoutSet(call, name)));
  const [ms] = times;
  return times.size === 1 && ms !== undefined ? [fact('fixed-timeout', last, { name, ms })] : [];
}

/** Explains why a follower's timer expired although it had a leader. */
export function earlyTimeout(
  calls: readonly HandlerRan[],
  expired: HandlerRan,
  leader: string,
): WordedFact[] {
  const { member, event } = expired;
  const set = calls.find(({ id }) => id === expired.cause);
  if (event.type !== 'timer' || set === undefined) return [];
  // A timer that expires without an election counts ticks, and no message needs to reset it.
  if (
    isExpiry(set, event.name) &&
    set.after.persistent.currentTerm === set.before.persistent.currentTerm
  )
    return [];
  const isFromLeader = (call: HandlerRan): boolean =>
    call.member === member && call.event.type === 'message' && call.event.from === leader;
  const since = calls.filter(({ id }) => id > set.id && id < expired.id);
  const values = { member, leader, name: event.name };
  const count = since.filter(isFromLeader).length;
  if (count > 1) return [fact('timer-not-reset', expired, { ...values, count })];
  const hasSent = since.some(
    (call) =>
      call.member === leader &&
      call.effects.some((effect) => effect.type === 'send' && effect.to === member),
  );
  return count === 0 && !hasSent && isFromLeader(set)
    ? [fact('leader-silent', expired, values)]
    : [];
}

function lastEntryOf({ after }: HandlerRan): readonly [index: number, term: number] {
  const { log } = after.persistent;
  return [log.length - 1, elementAt(log, log.length - 1).term];
}

/**
 * Finds a member that could have voted for the only candidate of a term.
 * @param inTerm the calls that ended in that term
 */
export function refusedVote(inTerm: readonly HandlerRan[], start: HandlerRan): WordedFact[] {
  const { member: candidate } = start;
  const [lastIndex, lastTerm] = lastEntryOf(start);
  for (const call of inTerm) {
    const { member, event, before } = call;
    const { currentTerm: term, votedFor } = call.after.persistent;
    if (event.type !== 'message' || call.cause !== start.id) continue;
    if (inTerm.some((one) => one.member === member && supports(one, candidate))) continue;
    if (
      votedFor !== null &&
      votedFor === before.persistent.votedFor &&
      before.persistent.currentTerm < term
    )
      return [fact('vote-carried-over', call, { member, term, votedFor })];
    const [voterIndex, voterTerm] = lastEntryOf(call);
    if (votedFor !== null || (voterTerm - lastTerm || voterIndex - lastIndex) > 0) continue;
    const logs = { lastIndex, lastTerm, voterIndex, voterTerm };
    const withheld = fact('vote-withheld', call, { member, candidate, term, ...logs });
    return [withheld, ...misreportedLog(call, start)];
  }
  return [];
}

/** Finds a member that keeps its term on a vote request, if no member ever adopts such a term. */
export function ignoredTerm(calls: readonly HandlerRan[]): WordedFact[] {
  const campaigns = new Map<number | undefined, number>();
  let ignored: WordedFact[] = [];
  for (const call of calls) {
    const { member, event, before, after } = call;
    const [old, term] = [before.persistent.currentTerm, after.persistent.currentTerm];
    // A pre-vote does not raise the term of its sender, and need not raise that of its receiver.
    if (term > old && after.volatile.role === 'candidate') campaigns.set(call.id, term);
    const sentTerm = campaigns.get(call.cause) ?? 0;
    if (event.type !== 'message' || event.message['term'] !== sentTerm || sentTerm <= old) continue;
    if (term > old) return [];
    ignored = [fact('term-ignored', call, { member, sender: event.from, sentTerm, term })];
  }
  return ignored;
}
