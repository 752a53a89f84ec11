/**
 * Explains campaigns and step-downs, using Raft events and the messages that
 * carried them.
 */

import { nodeId } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import { isRaft, isTrace, type IndexedEvent, type RaftOf } from '#runtime/explain/event-index.ts';
import {
  eventReason,
  feedReasons,
  idName,
  nameOf,
  simMemberAt,
  simMemberOfId,
  stateReason,
  ticksToMicros,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { lastLeaderMessage, silenceOf } from '#runtime/explain/connectivity.ts';
import {
  leadershipsUpTo,
  lossReason,
  quorumLoss,
  whyReplaced,
} from '#runtime/explain/leader-loss.ts';
import { missedHeartbeats } from '#runtime/explain/lost-contact.ts';
import { hadOlderTerm, timerStartOf } from '#runtime/explain/timer-start.ts';
import { sentKind } from '#runtime/frame/message-text.ts';
import { whyChosen } from '#runtime/explain/user-choice.ts';
import type { SilenceReason, WhyReason } from '#protocol/explain/why.ts';

/**
 * Explains why a member started an election: its timeout, its last contact with a leader, and why
 * that contact stopped.
 */
export function whyCampaign(
  context: ExplainContext,
  actor: number,
  place: number,
): readonly WhyReason[] {
  const member = nameOf(context, actor);
  const started = context.index.lastRaft(place, actor, ['election-started']);
  if (started === undefined) return [];
  const { known, event } = started;
  if (event.reason !== 'timeout') {
    const by = event.reason === 'transfer' ? 'leader' : 'user';
    const asked = context.index.get(known.cause);
    return [eventReason({ type: 'asked-to-campaign', member, by }, asked ?? known)];
  }
  const feedFact = context.index.itemOf(known.id)?.fact;
  const time =
    feedFact?.type === 'election-timeout'
      ? { micros: feedFact.afterMicros, skipped: feedFact.skipped }
      : { micros: ticksToMicros(context, event.ticks), skipped: false };
  const start = timerStartOf(context, started);
  const elapsed = start === undefined ? time.micros : known.at - start.at;
  const skew = Math.abs(elapsed - time.micros) > ticksToMicros(context, 1) && { elapsed };
  const timed = eventReason(
    { type: 'timed-out', member, ticks: event.ticks, ...time, ...skew, start },
    known,
  );
  return [timed, ...whySilent(context, actor, known)];
}

/** Explains a member's last contact with a leader, as of `when` or now, and why it stopped. */
export function whySilent(
  context: ExplainContext,
  actor: number,
  when: IndexedEvent | undefined,
): readonly WhyReason[] {
  const member = nameOf(context, actor);
  const place = when?.place ?? context.end;
  const heard = lastLeaderMessage(context, actor, place);
  const began = context.index.lastTrace(
    place,
    ['member-started'],
    (event) => event.member === actor,
  )?.known;
  const led = context.index.lastRaft(place, actor, ['became-leader', 'quorum-not-active'])?.known;
  // The last leader that it knew was the member itself.
  if (led !== undefined && led.place > Math.max(heard?.place ?? -1, began?.place ?? -1)) {
    const fell = context.index
      .between(led.place, place)
      .find((known) => known.actor === actor && isRaft(known, ['became-follower']));
    return feedReasons(context, fell);
  }
  if (began !== undefined && (heard === undefined || heard.place < began.place))
    return [stateReason(context, { type: 'never-heard', member }, began, when)];
  // A member that started before the retained trace may have had contact with a leader.
  if (heard === undefined || !isTrace(heard, ['message-delivered'])) return [];
  const speaker = heard.trace.from;
  const leader = nameOf(context, speaker);
  const last = stateReason(
    context,
    {
      type: 'last-heard',
      member,
      leader,
      before: (when?.at ?? context.now) - heard.at,
      hadOlderTerm: hadOlderTerm(context, heard),
    },
    heard,
    when,
  );
  const { reason, known } = silenceOf(context, speaker, actor, place);
  const silent = (why: SilenceReason, since: IndexedEvent | undefined): readonly WhyReason[] => [
    last,
    stateReason(context, { type: 'silent', member: leader, to: member, reason: why }, since, when),
    ...feedReasons(context, since),
  ];
  const cause = isVague(reason) && when !== undefined && whyUnheard(context, speaker, when);
  if (cause) return [cause, last];
  if (reason !== 'unknown') return silent(reason, known);
  const stopped = context.index.lastRaft(place, speaker, [
    'became-follower',
    'became-candidate',
    'became-pre-candidate',
    'became-leader',
  ]);
  return stopped === undefined || stopped.event.type === 'became-leader'
    ? [last]
    : silent('not-leading', stopped.known);
}

const isVague = (reason: SilenceReason): boolean => reason === 'unknown' || reason === 'lost';

/** Names the fault for which a member timed out although its leader was running. */
function whyUnheard(
  context: ExplainContext,
  speaker: number,
  timeout: IndexedEvent,
): WhyReason | undefined {
  const led = leadershipsUpTo(context, timeout.at).at(-1);
  if (led?.leader !== nameOf(context, speaker) || (led.to ?? Infinity) < timeout.at)
    return undefined;
  const fault = missedHeartbeats(context, speaker, timeout.actor, timeout);
  if (fault === undefined) return undefined;
  const { member, known = timeout } = fault;
  return lossReason(led.leader, led.term, {
    how: 'unheard',
    known,
    peers: [member],
    faults: [fault],
  });
}

/** Returns the number of voters in a member's configuration at the time of one of its events. */
export function voterCountAt(context: ExplainContext, { actor, place }: IndexedEvent): number {
  const slot = simMemberAt(context, actor);
  return slot === undefined ? 0 : votersOf(context, slot, place).count;
}

/** An election win and a context that contains it. */
export interface ElectionWin {
  readonly q: ExplainContext;
  readonly known: IndexedEvent;
}

/**
 * Finds the event that elected a term's leader, replaying that time if the trace is no longer
 * retained.
 * @param winner the member to look for, since a term can have two leaders when a rule is broken.
 * Defaults to the last winner.
 */
export async function winOf(
  context: ExplainContext,
  term: number,
  winner?: number,
): Promise<ElectionWin | undefined> {
  const find = (at: ExplainContext): IndexedEvent | undefined =>
    at.index.lastOf(
      at.end,
      ['became-leader'],
      (known) =>
        isRaft(known, ['became-leader']) &&
        known.raft.term === term &&
        (winner === undefined || known.actor === winner),
    );
  const here = find(context);
  if (here !== undefined) return { q: context, known: here };
  const band = context.run.timeline.items.find(
    (item) => item.type === 'term' && item.term === term && item.leader !== undefined,
  );
  const at = band?.type === 'term' ? band.leaderFrom : undefined;
  const then = at === undefined || at > context.now ? undefined : await context.earlier(at);
  const known = then && find(then);
  return then && known && { q: then, known };
}

/** Explains why a member became a candidate: the pre-vote that it won and why it campaigned. */
export function whyCandidate(context: ExplainContext, known: IndexedEvent): readonly WhyReason[] {
  const counted = context.index.lastRaft(
    known.place,
    known.actor,
    ['votes-counted'],
    (event) => event.message === 'MsgPreVoteResp' && event.result === 'won',
  );
  const followsPreVote = counted !== undefined && counted.known.cause === known.cause;
  const voters = voterCountAt(context, known);
  const won =
    followsPreVote && voters > 0
      ? [
          eventReason(
            {
              type: 'pre-vote-won',
              member: nameOf(context, known.actor),
              granted: counted.event.granted,
              voters,
            },
            counted.known,
          ),
        ]
      : [];
  const chosen = whyChosen(context, known);
  return [
    ...(chosen === undefined ? won : [chosen]),
    ...whyCampaign(context, known.actor, known.place),
  ];
}

/** Explains why a leader stepped down. */
export function whySteppedDown(
  context: ExplainContext,
  known: IndexedEvent,
  event: RaftOf<'became-follower'>,
): readonly WhyReason[] {
  if (event.reason === 'quorum-not-active') {
    const check = context.index.lastRaft(known.place, known.actor, ['quorum-not-active']);
    const leader = simMemberAt(context, known.actor);
    if (check === undefined || leader === undefined) return [];
    const loss = quorumLoss(context, known);
    const cause = lossReason(leader.name, event.term, loss);
    if (loss.how === 'forced') return [cause];
    const voters = votersOf(context, leader, known.place);
    // Active learners do not count toward the quorum.
    const heard = check.event.active.map((id) => idName(context, id));
    const active = heard.filter(
      (name) => name !== leader.name && voters.slots.some((slot) => slot.name === name),
    );
    const silent = voters.slots
      .filter((slot) => slot !== leader && !active.includes(slot.name))
      .map((slot) => {
        const silence = silenceOf(context, slot.actor, known.actor, known.place);
        return stateReason(
          context,
          { type: 'silent', member: slot.name, to: leader.name, reason: silence.reason },
          silence.known,
          known,
        );
      });
    const facts = {
      type: 'quorum-check',
      member: leader.name,
      active,
      needed: majorityOf(voters.count),
      of: voters.count,
    } as const;
    const [, ...successor] = whyReplaced(context, leader.name, known);
    const count = eventReason(facts, check.known);
    const hasGap = silent.some(({ fact }) => fact.type === 'silent' && isVague(fact.reason));
    return [
      ...(hasGap && 'faults' in cause.fact ? [cause, count] : [count, ...silent]),
      ...successor,
    ];
  }
  return whyNewerTerm(context, known);
}

/** Explains why a member rejected a stale leader's message, and who started the later term. */
export function whyLeaderRefused(
  context: ExplainContext,
  known: IndexedEvent,
  { peer, term }: RaftOf<'lower-term-rejected'>,
): readonly WhyReason[] {
  const started = context.index.last(
    known.place,
    ({ raft }) =>
      (raft?.type === 'became-leader' || raft?.type === 'became-candidate') && raft.term === term,
  );
  return [
    eventReason({ type: 'older-term', from: idName(context, peer), own: term }, known),
    ...feedReasons(context, started),
  ];
}

/** Explains which member's higher term forced a role change, and why it had that term. */
export function whyNewerTerm(context: ExplainContext, known: IndexedEvent): readonly WhyReason[] {
  const higher = context.index.lastRaft(known.place, known.actor, ['higher-term-received']);
  if (higher === undefined || higher.known.cause !== known.cause) return [];
  const { peer, messageTerm, term } = higher.event;
  const delivered = context.index.get(higher.known.cause);
  const sent =
    delivered !== undefined && isTrace(delivered, ['message-delivered'])
      ? context.index.get(delivered.trace.sent)
      : undefined;
  const kind =
    sent !== undefined && isTrace(sent, ['message-sent']) ? sentKind(sent.trace) : undefined;
  const reason = eventReason(
    { type: 'newer-term', from: idName(context, peer), term: messageTerm, own: term, kind },
    higher.known,
  );
  const other = simMemberOfId(context, nodeId(peer));
  if (other === undefined) return [reason];
  const role = context.index.lastRaft(
    known.place,
    other.actor,
    ['became-candidate', 'became-leader'],
    (event) => event.term === messageTerm,
  );
  const refusal =
    sent !== undefined && kind === 'append-nack'
      ? context.index.lastRaft(
          sent.place,
          other.actor,
          ['lower-term-rejected'],
          (event) =>
            event.term === messageTerm && simMemberOfId(context, event.peer)?.actor === known.actor,
        )
      : undefined;
  const hasLed = leadershipsUpTo(context, known.at).some(({ to }) => to === known.at);
  const replaced = hasLed ? whyReplaced(context, nameOf(context, known.actor), known) : [];
  if (replaced.length > 0) {
    const thawed = context.index.lastTrace(
      known.place,
      ['member-thawed'],
      ({ member }, { at }) => member === known.actor && at > (replaced[0]?.at ?? at),
    );
    return [
      ...replaced,
      ...feedReasons(context, thawed?.known),
      ...feedReasons(context, refusal?.known),
      reason,
    ];
  }
  return [
    ...feedReasons(context, refusal?.known),
    reason,
    ...feedReasons(context, role?.known),
    ...(role === undefined ? [] : whyCampaign(context, other.actor, role.known.place)),
  ];
}
