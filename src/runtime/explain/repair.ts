/** Explains a repair: the faults that it ended, and their effects if the leader outlasted it. */

import { groupBy } from '#base/group-by.ts';
import {
  leaderOf,
  simMembers,
  stateReason,
  type ExplainContext,
  type Explanation,
} from '#runtime/explain/context.ts';
import { faultChanges, mayEndFault, type Fault } from '#runtime/explain/ended-faults.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { leadershipsUpTo, type Leadership } from '#runtime/explain/leader-loss.ts';
import { repairChanges, type RepairChanges } from '#runtime/explain/repair-changes.ts';
import { networkEffects, processEffects, quorumExits } from '#runtime/explain/repair-effects.ts';
import type { WhyFact, WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';

/** A longer list of link faults, as after a change to every link, explains nothing. */
const LINK_FAULTS_MAX = 6;

const reasonAt = ({ id, at }: FeedItem, fact: WhyFact): WhyReason => ({
  fact,
  event: id,
  at,
  of: undefined,
});

const happened = (item: FeedItem): WhyReason => reasonAt(item, { type: 'happened', item });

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

/** Returns the feed up to a repair's first command. The run's feed outlasts the trace. */
const historyBefore = ({ index, run }: ExplainContext, start: IndexedEvent): FeedItem[] => [
  ...run.recentFacts.filter(({ id, at }) => at <= index.since && index.get(id) === undefined),
  ...index.itemsBetween(0, start.place + 1),
];

/** Gives one reason per event, with only its ended settings, or the number of faulty links. */
function faultReasons(faults: readonly Fault[]): readonly WhyReason[] {
  const items = [...groupBy(faults, ({ item }) => item)].map(([item, own]): FeedItem => {
    const setting = own.map((each) => each.setting).join(' ');
    return 'setting' in item.fact ? { ...item, fact: { ...item.fact, setting } } : item;
  });
  const links = items.flatMap(({ fact }) =>
    fact.type === 'link-changed' ? `${fact.from} ${fact.to}` : [],
  );
  const first = items.find(({ fact }) => fact.type === 'link-changed');
  return items.flatMap((item) => {
    if (links.length <= LINK_FAULTS_MAX || item.fact.type !== 'link-changed') return happened(item);
    return item === first
      ? reasonAt(item, { type: 'link-faults', links: new Set(links).size })
      : [];
  });
}

/** Returns whether a reason about a lost leader already names the fault. */
function restates({ fact, event }: WhyReason, fault: WhyReason): boolean {
  if (fact.type !== 'leader-lost' || fault.fact.type !== 'happened') return false;
  const { item } = fault.fact;
  return fact.how === 'shut-down'
    ? item.member === fact.leader && ['killed', 'stopped'].includes(item.fact.type)
    : event === item.id && !('setting' in item.fact);
}

/** Adds the faults' effects, and ends with the leader that outlasted them. */
function withEffects(
  context: ExplainContext,
  { start, changes }: RepairChanges,
  faults: readonly Fault[],
  reasons: readonly WhyReason[],
  kept: Leadership,
): readonly WhyReason[] {
  const has = (type: string): boolean => changes.some(({ fact }) => fact.type === type);
  const inNetwork = faults.filter(({ item }) => item.member === undefined);
  const exits = faults.filter(
    ({ item, setting }) => setting === undefined && item.fact.type !== 'crash-armed',
  );
  const effects = [
    ...exits.flatMap(({ item }) => processEffects(context, item, start)),
    ...(has('healed') ? networkEffects(context, inNetwork, start, kept) : []),
  ];
  const stillDown = (has('started') ? quorumExits(context, start, kept) : []).filter(
    ({ event }) => !exits.some(({ item }) => item.id === event),
  );
  return [
    ...reasons.map((fault) => effects.find((each) => restates(each, fault)) ?? fault),
    ...effects,
    ...stillDown,
    stateReason(context, { type: 'leader-kept', leader: kept.leader, term: kept.term }),
  ];
}

/**
 * Explains the whole repair that an event belongs to, or returns undefined if it is no repair.
 * @param own the reasons for the event itself, which explain a member that could not start
 */
export function whyRepaired(
  context: ExplainContext,
  known: IndexedEvent,
  item: FeedItem,
  own: readonly WhyReason[],
): Explanation | undefined {
  const { fact } = item;
  const isFirstStart = fact.type === 'started' && fact.incarnation === 1;
  if (isFirstStart || !(mayEndFault(item) || fact.type === 'crashed')) return undefined;
  const repair = repairChanges(context, known, item);
  const { start, commands, changes, failures } = repair;
  const history = historyBefore(context, start).filter((each) => !changes.includes(each));
  const { ended, added, unprecedented } = faultChanges(context.run.sim.options, history, changes);
  const forgotten = context.index.since > 0 ? unprecedented : [];
  const isEmpty = ended.length === 0 && forgotten.length === 0;
  const kept = keptLeadership(context, start);
  const isAlwaysRepair = fact.type === 'healed' || fact.type === 'started';
  if (added.length > 0 || (isEmpty && !isAlwaysRepair)) return undefined;
  if (isEmpty && kept === undefined)
    return { question: { type: 'event', item }, reasons: commands.map(happened), root: known };
  const reasons = [
    ...(forgotten.length > 0 ? [stateReason(context, { type: 'fault-forgotten' })] : []),
    ...commands
      .filter(({ id }) => isEmpty || forgotten.some(({ cause }) => cause === id))
      .map(happened),
    ...faultReasons(ended),
    ...failures.flatMap((failure) => (failure.id === item.id ? own : happened(failure))),
  ];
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
