/**
 * Explains voters' responses to a candidate, using Raft events and the messages that carried them.
 */

import { NO_NODE } from '#base/brand.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isRaft, isTrace, type IndexedEvent, type RaftOf } from '#runtime/explain/event-index.ts';
import {
  eventReason,
  idName,
  deliveryOf,
  nameOf,
  simMemberAt,
  stateReason,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import {
  cutBefore,
  lastLeaderMessage,
  processStatusAt,
  lossOf,
} from '#runtime/explain/connectivity.ts';
import { choiceReason, whyChosen } from '#runtime/explain/user-choice.ts';
import type { BallotReason, WhyReason } from '#protocol/explain/why.ts';

type Ballot = RaftOf<'vote-cast' | 'vote-rejected' | 'vote-ignored-in-lease'>;
export const BALLOTS = ['vote-cast', 'vote-rejected', 'vote-ignored-in-lease'] as const;

/** Explains each voter's response to a campaign that started at trace position `from`. */
export function ballotsOf(
  context: ExplainContext,
  candidate: SimMember,
  from: number,
  pre: boolean,
): readonly WhyReason[] {
  const id = candidate.status?.id;
  const message = pre ? 'MsgPreVote' : 'MsgVote';
  const voters = votersOf(context, candidate).slots.filter((slot) => slot !== candidate);
  return voters.flatMap((voter): readonly WhyReason[] => {
    const names = { voter: voter.name, candidate: candidate.name };
    const said = context.index
      .between(from, context.end)
      .findLast(
        (known) =>
          known.actor === voter.actor &&
          isRaft(known, BALLOTS) &&
          known.raft.peer === id &&
          known.raft.message === message,
      );
    if (said !== undefined && isRaft(said, BALLOTS)) {
      const granted = said.raft.type === 'vote-cast';
      const chosen = whyChosen(context, said);
      const isIgnored = said.raft.type === 'vote-ignored-in-lease';
      return [
        eventReason(
          { type: 'ballot', ...names, granted, pre, ...(isIgnored && { isIgnored }) },
          said,
        ),
        ...(chosen === undefined ? whyRefused(context, said, said.raft) : [chosen]),
      ];
    }
    const ignored = context.index.lastChoice(
      context.end,
      ({ known, event, sent }) =>
        known.place >= from &&
        event.from === candidate.actor &&
        event.to === voter.actor &&
        sent?.message === message,
    );
    if (ignored?.does === 'ignore') return [choiceReason(context, ignored)];
    const { reason, known } = unanswered(context, candidate, voter, from, message);
    return [stateReason(context, { type: 'no-ballot', ...names, reason }, known)];
  });
}

/** Explains why a voter has not responded to a campaign that started at trace position `from`. */
function unanswered(
  context: ExplainContext,
  candidate: SimMember,
  voter: SimMember,
  from: number,
  message: string,
): { readonly reason: BallotReason; readonly known: IndexedEvent | undefined } {
  const { life, known } = processStatusAt(context, voter.actor, context.end);
  if (life !== 'up') return { reason: life, known };
  for (const way of [
    [candidate.actor, voter.actor],
    [voter.actor, candidate.actor],
  ] as const) {
    const cut = cutBefore(context, ...way, context.end);
    if (cut.cut) return { reason: 'cut', known: cut.known };
  }
  const asked = context.index.lastTrace(
    context.end,
    ['message-sent'],
    (event, each) =>
      each.place >= from &&
      each.actor === candidate.actor &&
      event.message === message &&
      event.to === voter.status?.id,
  )?.known;
  const journey = asked === undefined ? undefined : deliveryOf(context, asked);
  // A candidate only requests votes once its own vote is durable.
  if (journey === undefined) return { reason: 'not-asked', known: undefined };
  if (journey.end === undefined) return { reason: 'on-the-way', known: asked };
  const { event, known: ended } = journey.end;
  return { reason: event.type === 'message-lost' ? lossOf(event) : 'unknown', known: ended };
}

/**
 * Explains a rejected vote: the voter already voted this term, has a newer log, or is still in
 * contact with a leader.
 */
export function whyRefused(
  context: ExplainContext,
  known: IndexedEvent,
  event: Ballot,
): readonly WhyReason[] {
  const voter = nameOf(context, known.actor);
  const candidate = idName(context, event.peer);
  if (event.type === 'vote-cast') return [];
  if (event.type === 'vote-ignored-in-lease' || event.reason === 'follows-a-leader') {
    const heard = lastLeaderMessage(context, known.actor, known.place);
    const from =
      heard !== undefined && isTrace(heard, ['message-delivered'])
        ? nameOf(context, heard.trace.from)
        : undefined;
    const leader =
      event.type === 'vote-ignored-in-lease' && event.lead !== NO_NODE
        ? idName(context, event.lead)
        : from;
    // Omit the duration if it exceeds the election timeout. For a voter that was frozen meanwhile,
    // only its own clock is meaningful.
    const passed = heard === undefined ? Infinity : known.at - heard.at;
    const micros =
      from === leader && passed < (simMemberAt(context, known.actor)?.config.electionMicros ?? 0)
        ? passed
        : undefined;
    const fact = { type: 'in-lease', voter, leader, micros } as const;
    const isRejected = event.type === 'vote-rejected';
    return [stateReason(context, { ...fact, ...(isRejected && { isRejected }) }, heard, known)];
  }
  switch (event.reason) {
    case 'voted-for-other': {
      const votedFor = idName(context, event.vote);
      const own = votedFor === voter;
      const actorNames = own
        ? context.index.lastRaft(
            known.place,
            known.actor,
            ['became-candidate'],
            (each) => each.term === event.term,
          )?.known
        : context.index.lastRaft(
            known.place,
            known.actor,
            ['vote-cast'],
            (each) => each.message === 'MsgVote' && each.term === event.term,
          )?.known;
      return [eventReason({ type: 'voted-for', voter, votedFor, term: event.term }, actorNames)];
    }
    case 'log-not-up-to-date':
      return [comparedLogs(context, known, event)];
    case 'lower-term':
      return [eventReason({ type: 'older-term', from: candidate, own: event.term }, known)];
  }
}

function comparedLogs(context: ExplainContext, known: IndexedEvent, event: Ballot): WhyReason {
  const [own, theirs] = [
    { index: event.index, term: event.logTerm },
    { index: event.peerIndex, term: event.peerLogTerm },
  ];
  const behind = theirs.term < own.term || (theirs.term === own.term && theirs.index < own.index);
  const names = { voter: nameOf(context, known.actor), candidate: idName(context, event.peer) };
  return stateReason(
    context,
    { type: 'compared-logs', ...names, own, theirs, behind },
    known,
    known,
  );
}

/** Explains a granted vote. */
export function whyGranted(
  context: ExplainContext,
  known: IndexedEvent,
  event: RaftOf<'vote-cast'>,
): readonly WhyReason[] {
  return [comparedLogs(context, known, event)];
}
