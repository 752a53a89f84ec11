/** Collects the commands and changes that share a row in Events with an event. */

import type { ExplainContext } from '#runtime/explain/context.ts';
import { LIFE_EVENTS } from '#runtime/explain/connectivity.ts';
import { changesFaults } from '#runtime/explain/ended-faults.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { diskDamageOf } from '#protocol/disk-damage.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { commandsByAction, isRepairCommand } from '#protocol/repair-commands.ts';

export interface RepairChanges {
  /** The event before which all faults were still active. */
  readonly start: IndexedEvent;
  /** Empty if a program, and not a `play` command, started a member. */
  readonly commands: readonly FeedItem[];
  readonly changes: readonly FeedItem[];
  /** The crashes of members that could not start from their disks. */
  readonly failures: readonly FeedItem[];
  /** The earlier changes. The run's feed has some that are older than the trace. */
  readonly history: readonly FeedItem[];
}

/** No action has enough commands to take longer, in virtual µs. */
const ACTION_MICROS = 100_000;

const isFailureOf = (crash: FeedItem, start: FeedItem): boolean =>
  crash.fact.type === 'crashed' &&
  start.fact.type === 'started' &&
  crash.member === start.member &&
  crash.at === start.at &&
  crash.seq > start.seq;

/** Returns whether `play heal --all` caused an event. */
export function isHealed({ index, run }: ExplainContext, { cause }: FeedItem): boolean {
  const command = index.itemOf(cause) ?? run.recentFacts.find(({ id }) => id === cause);
  return command !== undefined && isRepairCommand(command);
}

const FAULT_EVENTS = [
  ...LIFE_EVENTS,
  'crash-point-armed',
  'network-partitioned',
  'network-healed',
  'link-changed',
  'disk-changed',
  'clock-changed',
  'timer-set',
] as const;

export function repairChanges(
  { index, run }: ExplainContext,
  known: IndexedEvent,
  item: FeedItem,
): RepairChanges {
  const nearby = index.itemsBetween(
    index.endAt(known.at - ACTION_MICROS),
    index.endAt(known.at + ACTION_MICROS),
  );
  const own = nearby.find((each) => isFailureOf(item, each)) ?? item;
  const commands =
    commandsByAction(nearby).find((action) => action.some(({ id }) => id === own.cause)) ?? [];
  const caused = nearby.filter(
    (each) => each === own || commands.some(({ id }) => id === each.cause),
  );
  // An upgrade kills each running member first, and gives each its own rows.
  const isUpgrade = caused.some(({ fact }) => fact.type === 'killed');
  const results = isUpgrade ? caused.filter(({ member }) => member === own.member) : caused;
  const crashes = nearby.filter((each) => results.some((start) => isFailureOf(each, start)));
  const hasFailed = (each: FeedItem): boolean =>
    crashes.some((crash) => crash === each || isFailureOf(crash, each));
  const start = index.get((commands[0] ?? own).id) ?? known;
  const older = run.recentFacts.filter(
    (each) => changesFaults(each) && each.at <= index.since && index.get(each.id) === undefined,
  );
  return {
    start,
    commands,
    changes: results.filter((each) => changesFaults(each) && !hasFailed(each)),
    failures: crashes.filter(({ fact }) => fact.type === 'crashed' && diskDamageOf(fact.reason)),
    history: [...older, ...index.itemsOf(FAULT_EVENTS, start.place)],
  };
}
