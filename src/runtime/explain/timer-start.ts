/** Finds what last reset a member's election timer. */

import { NO_NODE } from '#base/brand.ts';
import { lastLeaderMessage } from '#runtime/explain/connectivity.ts';
import { idName, nameOf, ticksToMicros, type ExplainContext } from '#runtime/explain/context.ts';
import {
  isRaft,
  isTrace,
  type EventMatch,
  type IndexedEvent,
  type RaftOf,
} from '#runtime/explain/event-index.ts';
import { clockRateAt } from '#runtime/explain/observed-faults.ts';
import type { TimerStart } from '#protocol/explain/election-facts.ts';

const NEW_TERM = ['became-follower', 'became-candidate'] as const;

/** Returns whether a delivered message is known to have had an older term than its recipient. */
export function hadOlderTerm({ index }: ExplainContext, delivered: IndexedEvent): boolean {
  if (!isTrace(delivered, ['message-delivered'])) return false;
  const sent = index.get(delivered.trace.sent)?.trace;
  const own = index.lastRaft(delivered.place, delivered.trace.to, NEW_TERM)?.event.term;
  return sent?.type === 'message-sent' && own !== undefined && sent.term < own;
}

/** Returns the last leader message that could reset a member's timer. */
export function lastAcceptedMessage(
  context: ExplainContext,
  actor: number,
  place: number,
): IndexedEvent | undefined {
  let heard = lastLeaderMessage(context, actor, place);
  while (heard !== undefined && hadOlderTerm(context, heard))
    heard = lastLeaderMessage(context, actor, heard.place);
  return heard;
}

/** Describes the role change for which a member drew a new timeout. */
function startOfDraw(
  context: ExplainContext,
  { actor, place, at }: IndexedEvent,
): TimerStart | undefined {
  const role = context.index.between(place + 1, place + 2)[0]?.raft;
  if (role?.type === 'became-candidate') return { by: 'campaign', at };
  if (role?.type !== 'became-follower') return undefined;
  if (role.reason === 'started') return { by: 'startup', at };
  if (role.lead !== NO_NODE) return { by: 'leader', peer: idName(context, role.lead), at };
  const higher = context.index.lastRaft(place, actor, ['higher-term-received']);
  return role.reason === 'higher-term' && higher?.event.messageTerm === role.term
    ? { by: 'higher-term', peer: idName(context, higher.event.peer), at }
    : { by: 'follower', at };
}

function lastReset(
  context: ExplainContext,
  { actor, place }: IndexedEvent,
): TimerStart | undefined {
  const { index } = context;
  // Whether a role change resets the timer depends on the run's rules, so go by the draws.
  const [last] = [
    lastAcceptedMessage(context, actor, place),
    index.lastRaft(place, actor, ['election-timeout-drawn'])?.known,
    index.lastRaft(place, actor, ['vote-cast'], ({ message }) => message === 'MsgVote')?.known,
    index.lastRaft(place, actor, ['election-started'], ({ reason }) => reason === 'timeout')?.known,
    index.lastTrace(place, ['timer-set'], ({ member }) => member === actor)?.known,
  ]
    .filter((known) => known !== undefined)
    .sort((a, b) => b.place - a.place);
  if (last === undefined) return undefined;
  const { at } = last;
  if (isTrace(last, ['message-delivered']))
    return { by: 'leader', peer: nameOf(context, last.trace.from), at };
  if (isTrace(last, ['timer-set'])) return { by: 'user', at };
  if (isRaft(last, ['vote-cast'])) return { by: 'vote', peer: idName(context, last.raft.peer), at };
  return isRaft(last, ['election-started']) ? { by: 'campaign', at } : startOfDraw(context, last);
}

/**
 * Returns the start of a timer that ran out. The trace does not record that a member handled a
 * heartbeat, so a start counts only if it agrees with the number of ticks.
 */
export function timerStartOf(
  context: ExplainContext,
  { known, event }: EventMatch<RaftOf<'election-started'>>,
): TimerStart | undefined {
  const start = lastReset(context, known);
  if (start === undefined || start.by === 'startup') return start;
  const rate = clockRateAt(context, known.actor, known.place);
  const ticks = ((known.at - start.at) * rate) / ticksToMicros(context, 1);
  return ticks >= event.ticks - 1 && ticks <= event.ticks ? start : undefined;
}
