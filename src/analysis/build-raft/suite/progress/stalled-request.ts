/** Works out where a request is stuck in a healthy group. It has no influence on the verdict. */

import { excessiveMatch, whyRejected } from '#analysis/build-raft/rules/causes/exchanges.ts';
import { firstOf, messageOf, senderOf } from '#analysis/build-raft/rules/causes/history.ts';
import { isEmpty, receivesSnapshot } from '#analysis/build-raft/rules/causes/messages.ts';
import { stalledSnapshot } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { neverSaved } from '#analysis/build-raft/rules/causes/unsaved-entries.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import {
  indexOfRequest,
  type HealthyGroup,
} from '#analysis/build-raft/suite/progress/healthy-group.ts';
import {
  missingElectionField,
  missingReplicationField,
} from '#analysis/build-raft/suite/progress/missing-field.ts';
import { electionFacts } from '#analysis/build-raft/suite/progress/stalled-election.ts';
import { assertDefined } from '#base/assert.ts';
import type { ClientRequest } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact, Violation } from '#protocol/build-raft/verdict.ts';

/** This many similar messages in a row show that the leader is stuck. */
const REPEATS = 20;

/** Returns the last index up to which a member's log agrees with the leader's. */
function agreedIndex(member: Member, leader: Member): number {
  const { log } = leader.state.persistent;
  return member.state.persistent.log.findLastIndex(({ term }, index) => log[index]?.term === term);
}

function whyBehind(
  group: HealthyGroup,
  member: Member,
  leader: Member,
  agreed: number,
): readonly Fact[] {
  const { cluster } = group;
  const calls = group.calls();
  const last = calls.findLast((call) => call.member === leader.id);
  if (last === undefined) return [];
  const own = calls.filter((call) => call.member === member.id);
  const reply = calls.findLast(
    ({ member: id, event }) =>
      id === leader.id && event.type === 'message' && event.from === member.id,
  );
  const request = reply && senderOf(cluster, reply);
  const previous = (call: HandlerRan): unknown => messageOf(call)?.['prevLogIndex'];
  const recent = own.filter((call) => messageOf(call) !== undefined).slice(-REPEATS);
  const always = (test: (call: HandlerRan) => boolean): boolean =>
    recent.length === REPEATS && recent.every(test);
  const isRepeated = request && always((call) => previous(call) === previous(request));
  const values = { member: member.id, count: REPEATS };
  return firstOf(
    excessiveMatch(cluster, last, member.id),
    stalledSnapshot(last, member.id, agreed, own.findLast(receivesSnapshot)),
    reply && isRepeated ? whyRejected(cluster, { request, reply }) : [],
    always(isEmpty) ? [fact('entries-not-sent', last, values)] : [],
  );
}

/** Describes why a member has not applied the entry at `index` of the leader's log. */
function lagOf(group: HealthyGroup, member: Member, leader: Member, index: number): Fact[] {
  const agreed = agreedIndex(member, leader);
  const { commitIndex, lastApplied } = member.state.volatile;
  const values = { member: member.id, leader: leader.id, index };
  const last = group.calls().findLast((call) => call.member === member.id);
  const event = last?.id;
  if (agreed < index)
    return [
      { kind: 'follower-behind', values: { ...values, agreed }, event },
      ...whyBehind(group, member, leader, agreed),
    ];
  if (commitIndex >= index)
    return [{ kind: 'committed-not-applied', values: { ...values, lastApplied }, event }];
  const kind = member === leader ? 'replicated-not-committed' : 'commit-not-learned';
  const unsaved =
    last && member === leader ? neverSaved(group.cluster, last, member.id, index) : [];
  return [{ kind, values: { ...values, commitIndex }, event }, ...unsaved];
}

/** Finds a copy that the leader's matchIndex omits, if that leaves it short of a majority. */
function unrecordedCopy(group: HealthyGroup, leader: Member, index: number): WordedFact[] {
  const { commitIndex, matchIndex: recorded } = leader.state.volatile;
  const counted = Object.entries(recorded).filter(
    ([id, at]) => id !== leader.id && typeof at === 'number' && at >= index,
  );
  if (commitIndex >= index || group.isMajority(counted.length + 1)) return [];
  for (const member of group.members) {
    const matchIndex = recorded[member.id];
    if (
      typeof matchIndex !== 'number' ||
      matchIndex >= index ||
      agreedIndex(member, leader) < index
    )
      continue;
    const reply = group
      .calls()
      .findLast(
        ({ member: receiver, event }) =>
          receiver === leader.id && event.type === 'message' && event.from === member.id,
      );
    if (reply !== undefined)
      return [fact('copy-not-recorded', reply, { member: member.id, index, matchIndex })];
  }
  return [];
}

const didNothing = ({ before, after, effects }: HandlerRan): boolean =>
  effects.length === 0 && JSON.stringify(before) === JSON.stringify(after);

const wasAnswered = (group: HealthyGroup, { clientId, seq }: ClientRequest, since = 0): boolean =>
  group
    .calls()
    .filter(({ id }) => id >= since)
    .some(({ effects }) =>
      effects.some(
        (one) =>
          one.type === 'reply' && one.reply.ok && one.clientId === clientId && one.seq === seq,
      ),
    );

/** Finds a leader that does not answer the repeats of a request whose first reply was lost. */
function unansweredRepeats(
  group: HealthyGroup,
  receipts: readonly HandlerRan[],
  index: number,
): Fact[] {
  const repeats = receipts.filter(({ before }) => before.volatile.lastApplied >= index);
  const [first] = repeats;
  if (first === undefined || repeats.length < 2) return [];
  if (
    repeats.some(
      ({ event }) => event.type === 'request' && wasAnswered(group, event.request, first.id),
    )
  )
    return [];
  const { member: leader } = first;
  const wasAnsweredOnce = group.cluster.events
    .filter((one) => one.type === 'handler')
    .some(
      ({ effects }) =>
        effects.some((one) => one.type === 'apply' && one.index === index) &&
        effects.some((one) => one.type === 'reply' && one.reply.ok),
    );
  return wasAnsweredOnce
    ? [fact('repeat-unanswered', first, { leader, count: repeats.length })]
    : [];
}

/** Follows a request through the leader to the first stage that it did not pass. */
function traceRequest(
  group: HealthyGroup,
  leader: Member,
  attempts: readonly ClientRequest[],
): Fact[] {
  const { log } = leader.state.persistent;
  const receipts = group
    .calls()
    .filter(
      ({ member, event }) =>
        member === leader.id && event.type === 'request' && attempts.includes(event.request),
    );
  const received = receipts.at(-1);
  // The latest attempt may have had no time to commit, so follow the earliest unanswered one. A
  // leader that commits one entry behind answers each attempt after the client has given up on it.
  const logged = attempts.filter((attempt) => indexOfRequest(log, attempt) > 0);
  const followed = logged.find((attempt) => !wasAnswered(group, attempt)) ?? logged[0];
  const index = followed && indexOfRequest(log, followed);
  const values = { leader: leader.id };
  if (index === undefined) {
    const isRead = attempts.some(({ operation }) => operation.type === 'get');
    if (received !== undefined && receipts.every(didNothing) && !isRead)
      return [fact('request-ignored', received, values)];
    const { commitIndex } = leader.state.volatile;
    const term = leader.state.persistent.currentTerm;
    const readKind = log[commitIndex]?.term === term ? 'read-unanswered' : 'read-before-commit';
    const kind = isRead ? readKind : 'request-not-appended';
    return [{ kind, values: { ...values, term }, event: received?.id }];
  }
  if (leader.state.volatile.lastApplied >= index)
    return [
      { kind: 'applied-not-answered', values: { ...values, index }, event: received?.id },
      ...unansweredRepeats(group, receipts, index),
    ];
  const behind = group.members.filter((member) => agreedIndex(member, leader) < index);
  const isReplicated = group.isMajority(group.members.length - behind.length);
  const missing = leader.state.volatile.commitIndex < index ? missingReplicationField(group) : [];
  if (!isReplicated) return [...lagOf(group, behind[0] ?? leader, leader, index), ...missing];
  return [
    ...lagOf(group, leader, leader, index),
    ...unrecordedCopy(group, leader, index),
    ...missing,
  ];
}

function violationOf(facts: readonly Fact[]): Violation {
  const valuesOf = (...names: string[]) => [
    ...new Set(facts.flatMap(({ values }) => names.map((name) => values[name]))),
  ];
  return {
    rule: 'request-liveness',
    facts,
    members: valuesOf('member', 'leader').filter((value) => typeof value === 'string'),
    indexes: valuesOf('index').filter((value) => typeof value === 'number'),
  };
}

export function stalledRequest(group: HealthyGroup, client: string, seconds: number): Violation {
  const { events, step } = group.cluster;
  const invoked = events
    .filter((event) => event.type === 'invoke')
    .filter(({ request }) => request.clientId === client)
    // Before step 5, the client is a new one, and each of its requests is an attempt.
    .slice(step >= 5 ? -1 : 0);
  const { id: event, request } = assertDefined(invoked[0], `request of ${client}`);
  const { type: operation, key } = request.operation;
  const values = { client, operation, key, seconds, group: group.ids.toSorted().join(', ') };
  const leader = group.leadership() && group.latestLeader();
  const attempts = invoked.map((attempt) => attempt.request);
  return violationOf([
    { kind: 'request-stalled', values, event },
    ...(leader === undefined
      ? [...electionFacts(group), ...missingElectionField(group)]
      : traceRequest(group, leader, attempts)),
  ]);
}

export function unappliedWrite(group: HealthyGroup, member: Member, index: number): Violation {
  const leader = assertDefined(group.latestLeader(), 'leader');
  const event = group.calls().find(({ after }) => after.volatile.commitIndex >= index)?.id;
  return violationOf([
    { kind: 'write-not-applied', values: { member: member.id, index }, event },
    ...lagOf(group, member, leader, index),
    ...(member.state.volatile.commitIndex < index ? missingReplicationField(group) : []),
  ]);
}
