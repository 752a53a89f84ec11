/** Explains a repair: the faults that it ended, and their effects if the leader outlasted it. */

import {
  leaderOf,
  simMembers,
  stateReason,
  type ExplainContext,
  type Explanation,
} from '#runtime/explain/context.ts';
import { changesFaults, faultChanges, type Fault } from '#runtime/explain/ended-faults.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { faultReasons, happened } from '#runtime/explain/fault-reasons.ts';
import { leadershipsUpTo, type Leadership } from '#runtime/explain/leader-loss.ts';
import { isHealed, repairChanges, type RepairChanges } from '#runtime/explain/repair-changes.ts';
import { networkEffects, processEffects, quorumExits } from '#runtime/explain/repair-effects.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRepairCommand } from '#protocol/repair-commands.ts';

/** Returns the leadership that began before a repair, if it continues at the displayed time. */
function keptLeadership(context: ExplainContext, repair: IndexedEvent): Leadership | undefined {
  const current = leadershipsUpTo(context, context.now).at(-1);
  if (
    current === undefined ||
    current.from >= repair.at ||
    leaderOf(context)?.name !== current.leader
  )
    return undefined;
  // After a rewind, an election may lie between the displayed time and the repair.
  if (context.index.lastOf(repair.place, ['became-leader'], ({ at }) => at > context.now))
    return undefined;
  // A member with a higher term is about to depose the leader.
  const isOutdated = simMembers(context).some(({ status }) => (status?.term ?? 0) > current.term);
  return isOutdated ? undefined : current;
}

/** Returns whether a reason about a lost leader already names the fault. */
function restates({ fact, event }: WhyReason, fault: WhyReason): boolean {
  if (fact.type !== 'leader-lost' || fault.fact.type !== 'happened') return false;
  const { item } = fault.fact;
  return fact.how === 'shut-down'
    ? item.member === fact.leader && ['killed', 'stopped'].includes(item.fact.type)
    : event === item.id && item.fact.type !== 'action' && !('setting' in item.fact);
}

/** Adds the faults' effects, and ends with the leader that outlasted them. */
function withEffects(
  context: ExplainContext,
  { start, changes, failures }: RepairChanges,
  faults: readonly Fault[],
  reasons: readonly WhyReason[],
  kept: Leadership,
): readonly WhyReason[] {
  const has = (type: string): boolean => changes.some(({ fact }) => fact.type === type);
  const inNetwork = faults.filter(({ item }) => item.member === undefined);
  const exits = faults.filter(
    ({ item, setting }) =>
      setting === undefined && !['crash-armed', 'timer-set'].includes(item.fact.type),
  );
  const effects = [
    ...exits.flatMap(({ item }) => processEffects(context, item, start)),
    ...(has('healed') ? networkEffects(context, inNetwork, start, kept) : []),
  ];
  const named = [...exits.map(({ item }) => item), ...failures].map(({ member }) => member);
  return [
    ...reasons.map((fault) => effects.find((each) => restates(each, fault)) ?? fault),
    ...effects,
    ...(has('started') ? quorumExits(context, start, kept, named) : []),
    stateReason(context, { type: 'leader-kept', leader: kept.leader, term: kept.term }),
  ];
}

/** Shows the commands that ended faults from before the recorded history. */
function forgottenReasons(
  context: ExplainContext,
  { commands }: RepairChanges,
  unprecedented: readonly FeedItem[],
  selected: FeedItem,
): readonly WhyReason[] {
  // Only the run's own feed knows whether the network had anything to heal.
  const rows = [selected, ...context.run.recentFacts];
  const forgotten = unprecedented.filter(
    ({ id, fact }) => fact.type !== 'healed' || rows.some((row) => row.id === id),
  );
  if (context.index.since === 0 || forgotten.length === 0) return [];
  return [
    stateReason(context, { type: 'fault-forgotten' }),
    ...commands.filter(({ id }) => forgotten.some(({ cause }) => cause === id)).map(happened),
  ];
}

/** Names the members that the repair could not bring back, as its row does. */
function unrepairedReasons({ commands: [command], failures }: RepairChanges): readonly WhyReason[] {
  const [first] = failures;
  if (first === undefined || command === undefined) return [];
  const members = failures.flatMap(({ member }) => member ?? []);
  const fact = { type: 'action', kind: 'unrepaired', members } as const;
  return [happened({ ...first, cause: command.id, fact })];
}

/** Returns the line of a command, or '' if it is no longer known. */
function lineOf({ index, run }: ExplainContext, command: number): string {
  const item = index.itemOf(command) ?? run.recentFacts.find(({ id }) => id === command);
  return item?.fact.type === 'command' ? item.fact.line : '';
}

/** Explains the whole repair that an event belongs to, or returns undefined if it is no repair. */
export function whyRepaired(
  context: ExplainContext,
  known: IndexedEvent,
  item: FeedItem,
): Explanation | undefined {
  const { fact } = item;
  const isFirstStart = fact.type === 'started' && fact.incarnation === 1;
  if (!changesFaults(item) || fact.type === 'killed') return undefined;
  const repair = repairChanges(context, known, item);
  const { commands, changes, failures, history } = repair;
  // These have rows of their own, unless everything was repaired.
  const isOwnRow = isFirstStart || fact.type === 'timer-set' || fact.type === 'crashed';
  if (isOwnRow && !commands.some(isRepairCommand)) return undefined;
  if (fact.type === 'crashed' && !failures.includes(item)) return undefined;
  const { ended, added, unprecedented } = faultChanges(
    context.run.sim.options,
    history,
    changes,
    (change) => isHealed(context, change),
  );
  const faults = [
    ...forgottenReasons(context, repair, unprecedented, item),
    ...faultReasons(ended, history, (command) => lineOf(context, command)),
  ];
  const mayEndNothing =
    fact.type === 'healed' || fact.type === 'started' || isHealed(context, item);
  if (added.length > 0 || (faults.length === 0 && !mayEndNothing)) return undefined;

  // An upgrade ends no fault, but kills the member that it restarts. A heal also resets harmless
  // settings.
  const actions = [
    ...commands,
    ...changes.filter((each) => each.fact.type === 'killed' || 'setting' in each.fact),
  ];
  const reasons = [
    ...(faults.length > 0 ? faults : actions.map(happened)),
    ...unrepairedReasons(repair),
  ];
  const kept = keptLeadership(context, repair.start);
  if (faults.length === 0 && kept === undefined)
    return { question: { type: 'event', item }, reasons, root: known };
  const isLoneStart = fact.type === 'started' && commands.length <= 1 && ended.length <= 1;
  return {
    question: {
      type: 'repair',
      keptLeader: kept?.leader,
      started: isLoneStart ? item.member : undefined,
    },
    reasons: kept === undefined ? reasons : withEffects(context, repair, ended, reasons, kept),
    root: known,
  };
}
