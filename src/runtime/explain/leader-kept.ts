/** Explains a repair that no election followed. */

import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  feedReasons,
  leaderOf,
  simMembers,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { reachOf, whyCampaignsFailed } from '#runtime/explain/failed-campaigns.ts';
import { whyReplaced, leadershipsUpTo } from '#runtime/explain/leader-loss.ts';
import { campaignsIn } from '#runtime/feed/campaigns.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

/** Lists the faults and failed pre-votes that the leader outlasted, if it did. */
export function whyLeaderKept(context: ExplainContext, repair: IndexedEvent): readonly WhyReason[] {
  const { index } = context;
  const current = leadershipsUpTo(context, context.now).at(-1);
  if (
    current === undefined ||
    current.from >= repair.at ||
    leaderOf(context)?.name !== current.leader
  )
    return [];
  const { leader, term, from } = current;
  // A member with a higher term is about to depose the leader.
  if (simMembers(context).some(({ status }) => (status?.term ?? 0) > term)) return [];
  const kills = simMembers(context)
    .flatMap(({ actor }) => processStatusAt(context, actor, repair.place).known ?? [])
    .filter(({ trace }) => trace?.type === 'member-killed');
  const healed = index.lastTrace(repair.place, ['network-healed'])?.known.place ?? 0;
  const items = index.itemsBetween(Math.max(healed, index.endAt(from)), repair.place);
  // The repaired fault may be the one that brought this leader to office.
  const replaced = simMembers(context)
    .filter(({ actor }) =>
      repair.trace?.type === 'member-started'
        ? repair.trace.member === actor
        : !reachOf(context, actor, repair.place).hasQuorum,
    )
    .flatMap(({ name }) => whyReplaced(context, name, repair));
  const outlasted = [
    ...replaced,
    ...kills.flatMap((known) => feedReasons(context, known)),
    ...whyCampaignsFailed(
      context,
      campaignsIn(items).filter((each) => each.term === undefined),
      repair,
    ),
  ];
  return outlasted.length === 0
    ? []
    : [...outlasted, stateReason(context, { type: 'leader-kept', leader, term })];
}
