/** Explains a repair or restart: the fault that it ended, and why no election followed. */

import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  feedReasons,
  leaderOf,
  nameOf,
  simMemberNamed,
  simMembers,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { reachOf, whyCampaignsFailed } from '#runtime/explain/failed-campaigns.ts';
import { healedFaults, previousHeal, type NetworkFault } from '#runtime/explain/healed-faults.ts';
import { whyReplaced, leadershipsUpTo, type Leadership } from '#runtime/explain/leader-loss.ts';
import { campaignsIn } from '#runtime/feed/campaigns.ts';
import type { LeaderLoss } from '#protocol/explain/election-facts.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

/** Returns the leadership that began before a repair, if it continues at the displayed time. */
function keptLeadership(context: ExplainContext, repair: IndexedEvent): Leadership | undefined {
  const current = leadershipsUpTo(context, context.now).at(-1);
  if (
    current === undefined ||
    current.from >= repair.at ||
    leaderOf(context)?.name !== current.leader
  )
    return undefined;
  // A member with a higher term is about to depose the leader.
  const isOutdated = simMembers(context).some(({ status }) => (status?.term ?? 0) > current.term);
  return isOutdated ? undefined : current;
}

/** A longer list of faults, as after a change to every link, explains nothing. */
const FAULTS_MAX = 6;

function faultReasons(context: ExplainContext, faults: readonly NetworkFault[]): WhyReason[] {
  const changes = [...new Set(faults.map(({ known }) => known))].sort((a, b) => a.place - b.place);
  return changes.length > FAULTS_MAX ? [] : changes.flatMap((known) => feedReasons(context, known));
}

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

/** Returns the exits of the members that the same action as a repair restarted. */
function restartedExits(context: ExplainContext, repair: IndexedEvent): readonly IndexedEvent[] {
  const { index } = context;
  return index
    .between(repair.place, index.endAt(repair.at))
    .flatMap((known) =>
      isTrace(known, ['member-started'])
        ? (processStatusAt(context, known.trace.member, known.place).known ?? [])
        : [],
    );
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

/** Returns how a member lost its leadership, if the cause was loss or delay that a heal ended. */
function replacedByLinks(
  context: ExplainContext,
  member: string,
  faults: readonly NetworkFault[],
  heal: IndexedEvent,
): readonly WhyReason[] {
  const blamed = whyReplaced(context, member, heal).flatMap(({ fact }) =>
    fact.type === 'leader-lost' ? (fact.faults ?? []) : [],
  );
  const causes = faults.filter(({ obstacle: own }) =>
    blamed.some((one) => one.type === own?.type && one.from === own.from && one.to === own.to),
  );
  const starts = causes.map(({ since, unclearUntil = since }) => unclearUntil);
  return replacedSince(context, member, Math.min(...starts), heal);
}

/** Lists the election or the failed pre-votes that the healed faults caused, or else the faults. */
function outlastedCut(
  context: ExplainContext,
  heal: IndexedEvent,
  { from }: Leadership,
): readonly WhyReason[] {
  const { index } = context;
  const faults = healedFaults(context, heal);
  const cutAt = new Map(
    simMembers(context).map(({ name, actor }) => [name, cutOffSince(context, actor, heal.place)]),
  );
  // A long fault may have begun before the trace does.
  const unseen = index.since > 0 && previousHeal(context, heal) === 0 ? 0 : heal.place;
  const since = Math.min(unseen, ...faults.map((fault) => fault.since), ...cutAt.values());
  const campaigns = campaignsIn(index.itemsBetween(Math.max(since, index.endAt(from)), heal.place));
  const effects = [
    ...[...cutAt].flatMap(([name, place]) => {
      const election = replacedByLinks(context, name, faults, heal);
      return election.length > 0 ? election : replacedSince(context, name, place, heal);
    }),
    ...whyCampaignsFailed(
      context,
      campaigns.filter(({ term }) => term === undefined),
      heal,
    ),
  ];
  return effects.length > 0 ? effects : faultReasons(context, faults);
}

/** Lists a member's exit, the election that it caused, and other exits that left no quorum. */
function outlastedExit(
  context: ExplainContext,
  start: IndexedEvent,
  actor: number,
  { leader }: Leadership,
): readonly WhyReason[] {
  const exitOf = (member: number): IndexedEvent | undefined =>
    processStatusAt(context, member, start.place).known;
  const exit = exitOf(actor);
  const leading = simMemberNamed(context, leader);
  const reach = leading && reachOf(context, leading.actor, start.place);
  const down = reach === undefined || reach.hasQuorum ? [] : reach.down;
  const replaced = (since: number | undefined): readonly WhyReason[] =>
    since === undefined ? [] : replacedSince(context, nameOf(context, actor), since, start);
  const hasLoss = (reasons: readonly WhyReason[], ...kinds: readonly LeaderLoss[]): boolean =>
    reasons.some(({ fact }) => fact.type === 'leader-lost' && kinds.includes(fact.how));
  // A leader that shuts down transfers its leadership before it exits.
  const began = context.index.lastTrace(
    start.place,
    ['member-started'],
    ({ member }) => member === actor,
  );
  const lifetime = replaced(began?.known.place ?? -1);
  const election = hasLoss(lifetime, 'shut-down') ? lifetime : replaced(exit?.place);
  return [
    ...election,
    ...(hasLoss(election, 'shut-down', 'crashed') ? [] : feedReasons(context, exit)),
    ...simMembers(context)
      .filter(({ name }) => down.includes(name))
      .flatMap((slot) => feedReasons(context, exitOf(slot.actor))),
  ];
}

/** Lists the faults that a repair ended, and their effects if the leader outlasted them. */
export function whyRepaired(context: ExplainContext, repair: IndexedEvent): readonly WhyReason[] {
  const kept = keptLeadership(context, repair);
  const started = isTrace(repair, ['member-started']) ? repair.trace.member : undefined;
  const tell = (faults: readonly IndexedEvent[]): readonly WhyReason[] =>
    faults.flatMap((known) => feedReasons(context, known));
  if (kept === undefined)
    return started === undefined
      ? [
          ...faultReasons(context, healedFaults(context, repair)),
          ...tell(restartedExits(context, repair)),
        ]
      : feedReasons(context, processStatusAt(context, started, repair.place).known);
  const outlasted =
    started === undefined
      ? [...outlastedCut(context, repair, kept), ...tell(restartedExits(context, repair))]
      : outlastedExit(context, repair, started, kept);
  const { leader, term } = kept;
  // The faults that a heal ended may be too many to list.
  return outlasted.length === 0 && started !== undefined
    ? []
    : [...outlasted, stateReason(context, { type: 'leader-kept', leader, term })];
}
