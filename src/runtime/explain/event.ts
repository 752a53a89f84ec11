/** Explains a trace event with type-specific reasons and its causal chain. */

import { isDown } from '#base/process-status.ts';
import {
  eventReason,
  feedReasons,
  idName,
  deliveryOf,
  deliveryReason,
  nameOf,
  simMemberAt,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import {
  isTrace,
  type IndexedEvent,
  type IndexedRaftEvent,
  type IndexedTraceEvent,
} from '#runtime/explain/event-index.ts';
import {
  whyCandidate,
  whyCampaign,
  whyLeaderRefused,
  whyNewerTerm,
  whySteppedDown,
} from '#runtime/explain/election.ts';
import { whyGranted, whyRefused } from '#runtime/explain/ballots.ts';
import { restartReasons } from '#runtime/explain/disk.ts';
import { whyLost } from '#runtime/explain/message.ts';
import {
  whyAppendRefused,
  whyCommitted,
  whyConflict,
  whySnapshot,
} from '#runtime/explain/replication.ts';
import { whyWatchEnded } from '#runtime/explain/data.ts';
import { choiceReason, whyChosen } from '#runtime/explain/user-choice.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

/** Maximum length of a causal chain. */
const CHAIN_MAX = 14;

/** Returns the reasons specific to the event's type. */
export function eventReasons(context: ExplainContext, known: IndexedEvent): readonly WhyReason[] {
  return known.raft === undefined ? traceReasons(context, known) : raftReasons(context, known);
}

function raftReasons(context: ExplainContext, known: IndexedRaftEvent): readonly WhyReason[] {
  const { raft } = known;
  const chosen = whyChosen(context, known);
  if (chosen !== undefined) return [chosen];
  switch (raft.type) {
    case 'election-started':
      return whyCampaign(context, known.actor, known.place + 1);
    case 'became-pre-candidate':
      return whyCampaign(context, known.actor, known.place);
    case 'became-candidate':
      return whyCandidate(context, known);
    case 'became-follower':
      return raft.reason === 'higher-term' || raft.reason === 'quorum-not-active'
        ? whySteppedDown(context, known, raft)
        : whyNewerTerm(context, known);
    case 'vote-cast':
      return whyGranted(context, known, raft);
    case 'vote-rejected':
    case 'vote-ignored-in-lease':
      return whyRefused(context, known, raft);
    case 'lower-term-rejected':
      return whyLeaderRefused(context, known, raft);
    case 'commit-advanced':
      if (raft.reason === 'quorum')
        return whyCommitted(context, { known, event: raft }, raft.index);
      return [];
    case 'append-rejected':
    case 'append-rejection-received':
      return whyAppendRefused(context, known);
    case 'conflict-found':
      return whyConflict(context, known, raft);
    case 'snapshot-sent':
      return whySnapshot(context, known, raft);
    case 'leader-found': {
      const won = context.index.last(
        known.place,
        (each) => each.raft?.type === 'became-leader' && each.raft.term === raft.term,
      );
      return [
        eventReason(
          {
            type: 'follows',
            member: nameOf(context, known.actor),
            leader: idName(context, raft.leader),
            term: raft.term,
          },
          known,
        ),
        ...feedReasons(context, won),
      ];
    }
    default:
      return [];
  }
}

function traceReasons(context: ExplainContext, known: IndexedTraceEvent): readonly WhyReason[] {
  const event = known.trace;
  switch (event.type) {
    case 'message-lost': {
      const sent = context.index.get(event.sent);
      const journey = sent === undefined ? undefined : deliveryOf(context, sent);
      return journey === undefined ? [] : whyLost(context, journey);
    }
    case 'message-delivered': {
      // The leader's view of an acknowledgment that the user sent without storing the entries.
      const choice = context.index.lastChoice(
        known.place,
        (each) => each.event.to === event.from && each.does === 'acknowledge',
      );
      return choice && context.index.itemOf(known.id)?.isChosen
        ? [choiceReason(context, choice)]
        : [];
    }
    case 'watch-cancelled':
      return whyWatchEnded(context, known);
    case 'member-crashed':
      return [
        eventReason(
          { type: 'crash', member: nameOf(context, event.member), reason: event.reason },
          known,
        ),
        ...diskProblems(context, event.member),
      ];
    case 'member-stopped':
      return [eventReason({ type: 'removed', member: nameOf(context, event.member) }, known)];
    case 'member-wiped':
      return diskProblems(context, event.member);
    default:
      return [];
  }
}

/** Explains why a member that is still stopped cannot restart. */
function diskProblems(context: ExplainContext, actor: number): readonly WhyReason[] {
  const slot = simMemberAt(context, actor);
  return slot !== undefined && isDown(slot)
    ? restartReasons(context, slot).filter(({ fact }) => fact.type === 'disk-unusable')
    : [];
}

/**
 * Returns an event's causal chain, nearest first. It consists of feed items and the messages
 * between them.
 */
export function chainOf(context: ExplainContext, root: IndexedEvent): readonly WhyReason[] {
  const chain: WhyReason[] = [];
  const seen = new Set<number>([root.id]);
  let from: IndexedEvent = root;
  for (
    let known = context.index.get(root.cause);
    known !== undefined && chain.length < CHAIN_MAX;
    known = context.index.get(known.cause)
  ) {
    if (seen.has(known.id)) break;
    seen.add(known.id);
    chain.push(...linkOf(context, known, from));
    from = known;
  }
  return chain;
}

/** Converts a cause to a chain link. A message appears once, at its send event. */
function linkOf(
  context: ExplainContext,
  known: IndexedEvent,
  effect: IndexedEvent,
): readonly WhyReason[] {
  if (isTrace(known, ['message-sent'])) {
    const journey = deliveryOf(context, known);
    return journey === undefined ? [] : [deliveryReason(context, journey)];
  }
  if (isTrace(known, ['message-delivered'])) return [];
  // Collapse the events of one decision into a single link, using the one that appears in the feed.
  const own = feedReasons(context, known);
  if (own.length > 0 || known.cause === effect.id) return own;
  const twin = context.index
    .between(known.place - 6, known.place + 7)
    .find(
      (each) =>
        each.cause === known.cause &&
        each.cause !== 0 &&
        each.actor === known.actor &&
        context.index.itemOf(each.id) !== undefined &&
        each.place <= known.place,
    );
  return feedReasons(context, twin);
}
