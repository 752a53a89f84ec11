/** Collects the commands and changes that share a row in Events with an event. */

import type { ExplainContext } from '#runtime/explain/context.ts';
import { changesFaults } from '#runtime/explain/ended-faults.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { continuesRepair } from '#protocol/repair-commands.ts';

export interface RepairChanges {
  /** The event before which all faults were still active. */
  readonly start: IndexedEvent;
  /** Empty if a program, and not a `play` command, started a member. */
  readonly commands: readonly FeedItem[];
  readonly changes: readonly FeedItem[];
  /** The crashes of members that could not start. */
  readonly failures: readonly FeedItem[];
}

const lineOf = ({ fact }: FeedItem): string => (fact.type === 'command' ? fact.line : '');

/** No action has enough commands to take longer, in virtual µs. */
const ACTION_MICROS = 100_000;

/** Returns the commands of the action that includes the command with this ID. */
function commandsWith(items: readonly FeedItem[], id: number): readonly FeedItem[] {
  let action: FeedItem[] = [];
  for (const command of items.filter((item) => lineOf(item).startsWith('play '))) {
    const last = action.at(-1);
    if (
      last !== undefined &&
      !continuesRepair(lineOf(last), lineOf(command), command.at - last.at)
    ) {
      if (action.some((each) => each.id === id)) break;
      action = [];
    }
    action.push(command);
  }
  return action.some((each) => each.id === id) ? action : [];
}

const isFailureOf = (crash: FeedItem, start: FeedItem): boolean =>
  crash.fact.type === 'crashed' &&
  start.fact.type === 'started' &&
  crash.member === start.member &&
  crash.at === start.at &&
  crash.seq > start.seq;

export function repairChanges(
  { index, end, run }: ExplainContext,
  known: IndexedEvent,
  item: FeedItem,
): RepairChanges {
  const nearby = index.itemsBetween(
    index.endAt(known.at - ACTION_MICROS),
    Math.min(end, index.endAt(known.at + ACTION_MICROS)),
  );
  const own = nearby.find((each) => isFailureOf(item, each)) ?? item;
  const commands = commandsWith(nearby, own.cause);
  // Only the run's own feed knows whether the network had anything to heal.
  const isNeedless = ({ id, fact }: FeedItem): boolean =>
    fact.type === 'healed' &&
    id !== item.id &&
    run.recentFacts.some((each) => each.id === item.id) &&
    !run.recentFacts.some((each) => each.id === id);
  const results = nearby.filter(
    (each) => each === own || commands.some(({ id }) => id === each.cause),
  );
  const failures = nearby.filter((each) => results.some((start) => isFailureOf(each, start)));
  const hasFailed = (start: FeedItem): boolean => failures.some((each) => isFailureOf(each, start));
  return {
    start: index.get((commands[0] ?? own).id) ?? known,
    commands,
    changes: results.filter(
      (each) =>
        changesFaults(each) && !isNeedless(each) && !hasFailed(each) && !failures.includes(each),
    ),
    failures,
  };
}
