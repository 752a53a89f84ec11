/** Explains why an election was needed: what became of the previous leader. */

import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  feedReasons,
  idName,
  nameOf,
  simMemberNamed,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { reachOf } from '#runtime/explain/failed-campaigns.ts';
import { returningMember } from '#runtime/feed/campaigns.ts';
import type { LeaderLoss } from '#protocol/explain/election-facts.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

/** A member's time as leader, in virtual µs. */
export interface Leadership {
  readonly leader: string;
  readonly term: number;
  readonly from: number;
  readonly to: number | undefined;
}

/** Returns the leaders elected up to a time, oldest first. The timeline outlasts the trace. */
export const leadershipsUpTo = (context: ExplainContext, at: number): readonly Leadership[] =>
  context.run.timeline.items.flatMap((item) =>
    item.type === 'term' &&
    item.leader !== undefined &&
    item.leaderFrom !== undefined &&
    item.leaderFrom <= at
      ? [{ leader: item.leader, term: item.term, from: item.leaderFrom, to: item.leaderTo }]
      : [],
  );

const EXITS = [
  'member-killed',
  'member-crashed',
  'crash-point-reached',
  'member-stopped',
  'member-wiped',
] as const;
const EXIT_LOSS: Readonly<Record<(typeof EXITS)[number], LeaderLoss>> = {
  'member-killed': 'killed',
  'member-crashed': 'crashed',
  'crash-point-reached': 'crashed',
  'member-stopped': 'stopped',
  'member-wiped': 'stopped',
};

/** Returns how the leader before a win was lost, or undefined if the trace does not show it. */
export function whyLeaderLost(
  context: ExplainContext,
  { leader, term, from, to = Infinity }: Leadership,
  won: IndexedEvent,
): WhyReason | undefined {
  const { index } = context;
  const actor = simMemberNamed(context, leader)?.actor;
  if (actor === undefined || to < index.since) return undefined;
  const lost = (
    how: LeaderLoss,
    known: IndexedEvent | undefined,
    peers: readonly string[] = [],
  ): WhyReason | undefined =>
    known && eventReason({ type: 'leader-lost', leader, term, how, peers }, known);
  const began =
    index.lastRaft(won.place, actor, ['became-leader'])?.known.place ?? index.endAt(from);
  const end = index
    .between(began, won.place)
    .find((known) =>
      isTrace(known, EXITS)
        ? known.trace.member === actor
        : known.actor === actor && isRaft(known, ['became-follower']),
    );
  const ended = end?.place ?? won.place;

  const config = index.lastRaft(ended, actor, ['switched-to-configuration']);
  if (config?.event.config.voters.every((id) => idName(context, id) !== leader) === true)
    return lost('removed', config.known);
  const transfer = index.lastOf(
    won.place,
    ['election-started'],
    ({ raft, place }) =>
      place > began &&
      raft?.type === 'election-started' &&
      raft.reason === 'transfer' &&
      raft.term === term,
  );
  if (transfer !== undefined)
    return lost('transferred', transfer, [nameOf(context, transfer.actor)]);

  // A fault that came after the winning campaign had started did not cause it.
  const campaign = index.lastRaft(won.place, won.actor, ['election-started'])?.known;
  if (campaign === undefined || campaign.place < began) return undefined;
  const place = Math.min(ended, campaign.place);
  if (end?.place === place && isTrace(end, EXITS)) return lost(EXIT_LOSS[end.trace.type], end);
  const status = processStatusAt(context, actor, place);
  if (status.life === 'frozen') return lost('frozen', status.known);

  const reach = reachOf(context, actor, place);
  const fell = end?.raft?.type === 'became-follower' ? end.raft : undefined;
  const returned =
    fell?.reason === 'higher-term'
      ? returningMember(index.itemsBetween(began, won.place), reach.voters)
      : undefined;
  if (returned !== undefined) return lost('returning-member', end, [returned]);
  if (
    reach.cutBy !== undefined &&
    (!reach.hasQuorum || reach.cut.includes(nameOf(context, won.actor)))
  )
    return lost('cut', reach.cutBy, reach.cut);
  if (fell?.reason === 'quorum-not-active')
    return lost('quorum-lost', end, reachOf(context, actor, ended).down);
  const higher = index.lastRaft(ended, actor, ['higher-term-received'])?.event;
  return higher !== undefined && higher.messageTerm === fell?.term
    ? lost('deposed', end, [idName(context, higher.peer)])
    : undefined;
}

/** Returns how a former leader was lost and who succeeded it, if that happened before an event. */
export function whyReplaced(
  context: ExplainContext,
  member: string,
  before: IndexedEvent,
): readonly WhyReason[] {
  const [previous, next] = leadershipsUpTo(context, before.at).slice(-2);
  if (
    previous?.leader !== member ||
    next === undefined ||
    next.leader === member ||
    next.term <= previous.term
  )
    return [];
  const won = context.index.lastOf(before.place, ['became-leader'], ({ at }) => at === next.from);
  const lost = won && whyLeaderLost(context, previous, won);
  return lost === undefined ? [] : [lost, ...feedReasons(context, won)];
}
