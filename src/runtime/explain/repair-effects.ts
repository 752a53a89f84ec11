/** Finds the effects of repaired faults that explain why the leader outlasted the repair. */

import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  feedReasons,
  simMemberNamed,
  simMembers,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { Fault } from '#runtime/explain/ended-faults.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { reachOf, whyCampaignsFailed } from '#runtime/explain/failed-campaigns.ts';
import { whyReplaced, type Leadership } from '#runtime/explain/leader-loss.ts';
import { campaignsIn } from '#runtime/feed/campaigns.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';

/** An event that is older than the trace is placed at its start. */
const placeOf = ({ index }: ExplainContext, { id }: FeedItem): number => index.get(id)?.place ?? 0;

/** Returns the position from which a member was cut off from a quorum without a break. */
function cutOffSince(context: ExplainContext, actor: number, place: number): number {
  let since = place;
  for (;;) {
    const { hasQuorum, cut } = reachOf(context, actor, since);
    if (hasQuorum || cut.length === 0) return since;
    const change = context.index.lastTrace(since, ['network-partitioned', 'link-changed']);
    if (change === undefined) return 0;
    since = change.known.place;
  }
}

/** Returns how a member lost its leadership, if its successor was elected after a position. */
function replacedSince(
  context: ExplainContext,
  member: string,
  since: number,
  repair: IndexedEvent,
): readonly WhyReason[] {
  const won = context.index.lastOf(repair.place, ['became-leader'], () => true);
  return won !== undefined && won.place > since ? whyReplaced(context, member, repair) : [];
}

/** Returns the position from which the healed loss or delay could have unseated a leader. */
function blamedSince(
  context: ExplainContext,
  member: string,
  faults: readonly Fault[],
  heal: IndexedEvent,
): number {
  const blamed = whyReplaced(context, member, heal).flatMap(({ fact }) =>
    fact.type === 'leader-lost' ? (fact.faults ?? []) : [],
  );
  const causes = faults.filter(({ obstacle: own }) =>
    blamed.some((one) => one.type === own?.type && one.from === own.from && one.to === own.to),
  );
  return Math.min(
    ...causes.map(({ began, unclearUntil = began }) => placeOf(context, unclearUntil)),
  );
}

/** Lists the election and the failed pre-votes that network faults caused. */
export function networkEffects(
  context: ExplainContext,
  faults: readonly Fault[],
  heal: IndexedEvent,
  kept: Leadership,
): readonly WhyReason[] {
  const { index } = context;
  const cutAt = new Map(
    simMembers(context).map(({ name, actor }) => [name, cutOffSince(context, actor, heal.place)]),
  );
  const elections = [...cutAt].flatMap(([name, place]) =>
    replacedSince(context, name, Math.min(place, blamedSince(context, name, faults, heal)), heal),
  );
  const since = Math.min(...faults.map(({ began }) => placeOf(context, began)), ...cutAt.values());
  const preVotes = campaignsIn(
    index.itemsBetween(Math.max(since, index.endAt(kept.from)), heal.place),
  ).filter(({ term }) => term === undefined);
  return [...elections, ...whyCampaignsFailed(context, preVotes, heal)];
}

/** Lists the election that a member's exit or freeze caused. */
export function processEffects(
  context: ExplainContext,
  exit: FeedItem,
  repair: IndexedEvent,
): readonly WhyReason[] {
  const slot = exit.member === undefined ? undefined : simMemberNamed(context, exit.member);
  if (slot === undefined) return [];
  // A leader that shuts down transfers its leadership before it exits.
  const started = context.index.lastTrace(
    repair.place,
    ['member-started'],
    ({ member }) => member === slot.actor,
  );
  const lifetime = replacedSince(context, slot.name, started?.known.place ?? -1, repair);
  return lifetime.some(({ fact }) => fact.type === 'leader-lost' && fact.how === 'shut-down')
    ? lifetime
    : replacedSince(context, slot.name, placeOf(context, exit), repair);
}

/** Lists the other exits that left no quorum, so that no election could succeed. */
export function quorumExits(
  context: ExplainContext,
  repair: IndexedEvent,
  { leader }: Leadership,
  named: readonly (string | undefined)[],
): readonly WhyReason[] {
  const leading = simMemberNamed(context, leader);
  const reach = leading && reachOf(context, leading.actor, repair.place);
  return simMembers(context)
    .filter(
      ({ name }) =>
        reach?.hasQuorum === false && reach.down.includes(name) && !named.includes(name),
    )
    .flatMap(({ actor }) =>
      feedReasons(context, processStatusAt(context, actor, repair.place).known),
    );
}
