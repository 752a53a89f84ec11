/**
 * Why somebody asked for votes, got or did not get one, won, stepped down. From the core's own reasons and the messages
 * that carried them.
 */

import { nodeId } from '#base/brand.ts';
import { isRaft, isTrace, type Known, type RaftOf } from '#runtime/why/event-index.ts';
import {
  about,
  happened,
  idName,
  majorityOf,
  nameOf,
  slotAt,
  slotOfId,
  state,
  ticksToMicros,
  votersOf,
  type Inquiry,
} from '#runtime/why/inquiry.ts';
import { lastHeard, silenceOf } from '#runtime/why/reach.ts';
import { BALLOTS } from '#runtime/why/ballots.ts';
import { sentKind } from '#runtime/frame/message-text.ts';
import type { SilenceReason, WhyReason } from '#protocol/why/why.ts';

/** Why a member called an election: its timer, what it last heard, and why no more came. */
export function whyCampaign(q: Inquiry, actor: number, place: number): readonly WhyReason[] {
  const member = nameOf(q, actor);
  const started = q.index.lastRaft(place, actor, ['election-started']);
  if (started === undefined) return [];
  const { known, event } = started;
  if (event.reason !== 'timeout') {
    const by = event.reason === 'transfer' ? 'leader' : 'visitor';
    const asked = q.index.get(known.cause);
    return [about({ type: 'asked-to-campaign', member, by }, asked ?? known)];
  }
  const told = q.index.itemOf(known.id)?.fact;
  const time =
    told?.type === 'election-timeout'
      ? { micros: told.afterMicros, skipped: told.skipped }
      : { micros: ticksToMicros(q, event.ticks), skipped: false };
  const timed = about({ type: 'timed-out', member, ticks: event.ticks, ...time }, known);
  return [timed, ...whySilent(q, actor, known)];
}

/** What a member had last heard of a leader when an event came, or has now, and why no more came. */
export function whySilent(q: Inquiry, actor: number, when: Known | undefined): readonly WhyReason[] {
  const member = nameOf(q, actor);
  const place = when?.place ?? q.end;
  const heard = lastHeard(q, actor, place);
  const began = q.index.lastTrace(place, ['member-started'], (event) => event.member === actor)?.known;
  if (began !== undefined && (heard === undefined || heard.place < began.place))
    return [state(q, { type: 'never-heard', member }, began, when)];
  // Who began before everything that is remembered may have heard of one.
  if (heard === undefined || !isTrace(heard, ['message-delivered'])) return [];
  const speaker = heard.trace.from;
  const leader = nameOf(q, speaker);
  const last = state(q, { type: 'last-heard', member, leader, before: (when?.at ?? q.now) - heard.at }, heard, when);
  const { reason, known } = silenceOf(q, speaker, actor, place);
  const silent = (why: SilenceReason, since: Known | undefined): readonly WhyReason[] => [
    last,
    state(q, { type: 'silent', member: leader, to: member, reason: why }, since, when),
    ...happened(q, since),
  ];
  if (reason !== 'unknown') return silent(reason, known);
  const stopped = q.index.lastRaft(place, speaker, ['became-follower', 'became-candidate', 'became-pre-candidate', 'became-leader']);
  return stopped === undefined || stopped.event.type === 'became-leader' ? [last] : silent('not-leading', stopped.known);
}

/** Voters by the configuration that a member had when an event of it came. */
function countAt(q: Inquiry, { actor, place }: Known): number {
  const slot = slotAt(q, actor);
  return slot === undefined ? 0 : votersOf(q, slot, place).count;
}

/** A win with what is known of the instant at which it came. */
export interface Win {
  readonly q: Inquiry;
  readonly known: Known;
}

/**
 * The event that made somebody leader of a term; where the trace is forgotten, its instant is played again for that.
 * @param winner whose win it is: where a rule is broken, a term may have two. Undefined: whoever won last
 */
export async function winOf(q: Inquiry, term: number, winner?: number): Promise<Win | undefined> {
  const find = (at: Inquiry): Known | undefined =>
    at.index.lastOf(
      at.end,
      ['became-leader'],
      (known) => isRaft(known, ['became-leader']) && known.raft.term === term && (winner === undefined || known.actor === winner),
    );
  const here = find(q);
  if (here !== undefined) return { q, known: here };
  const band = q.run.tape.items.find((item) => item.type === 'term' && item.term === term);
  const at = band?.type === 'term' ? band.leaderFrom : undefined;
  const then = at === undefined || at > q.now ? undefined : await q.earlier(at);
  const known = then && find(then);
  return then && known && { q: then, known };
}

/** Why a member leads a term: the votes, and why it asked for them. */
export function whyLeads(q: Inquiry, won: Known): readonly WhyReason[] {
  const asked = q.index.lastRaft(won.place, won.actor, ['became-candidate']);
  const counted = q.index.lastRaft(
    won.place,
    won.actor,
    ['votes-counted'],
    (event, known) => event.message === 'MsgVoteResp' && known.place > (asked?.known.place ?? -1),
  );
  const of = countAt(q, won);
  const majority =
    counted === undefined || of === 0
      ? []
      : [about({ type: 'majority', have: counted.event.granted, needed: majorityOf(of), of }, counted.known)];
  const received = q.index.between(asked?.known.place ?? won.place, won.place).flatMap((known) =>
    known.actor === won.actor && isRaft(known, ['vote-received']) && known.raft.message === 'MsgVoteResp'
      ? [
          about(
            {
              type: 'ballot',
              voter: idName(q, known.raft.peer),
              candidate: nameOf(q, won.actor),
              granted: !known.raft.rejected,
              pre: false,
            },
            castBehind(q, known),
          ),
        ]
      : [],
  );
  return [...majority, ...received, ...whyCampaign(q, won.actor, asked?.known.place ?? won.place)];
}

/** The event at which a vote that was received was given. */
function castBehind(q: Inquiry, received: Known): Known {
  const delivered = q.index.get(received.cause);
  if (delivered === undefined || !isTrace(delivered, ['message-delivered'])) return received;
  const candidate = slotAt(q, received.actor)?.status?.id;
  return q.index.lastRaft(delivered.place, delivered.trace.from, BALLOTS, (event) => event.peer === candidate)?.known ?? received;
}

/** Why a member became a candidate: the pre-vote that it won, and why it asked. */
export function whyCandidate(q: Inquiry, known: Known): readonly WhyReason[] {
  const counted = q.index.lastRaft(
    known.place,
    known.actor,
    ['votes-counted'],
    (event) => event.message === 'MsgPreVoteResp' && event.result === 'won',
  );
  const isOwn = counted !== undefined && counted.known.cause === known.cause;
  const voters = countAt(q, known);
  const won =
    isOwn && voters > 0
      ? [about({ type: 'pre-vote-won', member: nameOf(q, known.actor), granted: counted.event.granted, voters }, counted.known)]
      : [];
  return [...won, ...whyCampaign(q, known.actor, known.place)];
}

/** Why a leader leads no more. */
export function whySteppedDown(q: Inquiry, known: Known, event: RaftOf<'became-follower'>): readonly WhyReason[] {
  if (event.reason === 'quorum-not-active') {
    const check = q.index.lastRaft(known.place, known.actor, ['quorum-not-active']);
    const leader = slotAt(q, known.actor);
    if (check === undefined || leader === undefined) return [];
    const voters = votersOf(q, leader, known.place);
    // A learner that was heard does not count.
    const heard = check.event.active.map((id) => idName(q, id));
    const active = heard.filter((name) => name !== leader.name && voters.slots.some((slot) => slot.name === name));
    const silent = voters.slots
      .filter((slot) => slot !== leader && !active.includes(slot.name))
      .map((slot) => {
        const silence = silenceOf(q, slot.actor, known.actor, known.place);
        return state(q, { type: 'silent', member: slot.name, to: leader.name, reason: silence.reason }, silence.known, known);
      });
    const facts = { type: 'quorum-check', member: leader.name, active, needed: majorityOf(voters.count), of: voters.count } as const;
    return [about(facts, check.known), ...silent];
  }
  return whyNewerTerm(q, known);
}

/** Whose newer term ended a role, and why it has one. */
export function whyNewerTerm(q: Inquiry, known: Known): readonly WhyReason[] {
  const higher = q.index.lastRaft(known.place, known.actor, ['higher-term-received']);
  if (higher === undefined || higher.known.cause !== known.cause) return [];
  const { peer, messageTerm, term } = higher.event;
  const delivered = q.index.get(higher.known.cause);
  const sent = delivered !== undefined && isTrace(delivered, ['message-delivered']) ? q.index.get(delivered.trace.sent) : undefined;
  const kind = sent !== undefined && isTrace(sent, ['message-sent']) ? sentKind(sent.trace) : undefined;
  const reason = about({ type: 'newer-term', from: idName(q, peer), term: messageTerm, own: term, kind }, higher.known);
  const other = slotOfId(q, nodeId(peer));
  if (other === undefined) return [reason];
  const role = q.index.lastRaft(known.place, other.actor, ['became-candidate', 'became-leader'], (event) => event.term === messageTerm);
  return [reason, ...happened(q, role?.known), ...(role === undefined ? [] : whyCampaign(q, other.actor, role.known.place))];
}
