/** Turns ended faults into reasons, using the sentences of their events. */

import { groupBy } from '#base/group-by.ts';
import type { Fault } from '#runtime/explain/ended-faults.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { summarizeLinks, summarizeMembers, summarizeTimers } from '#protocol/summarize-action.ts';

export const happened = (item: FeedItem): WhyReason => ({
  fact: { type: 'happened', item },
  event: item.id,
  at: item.at,
  of: undefined,
});

/** Leaves out the settings of an event that had already ended. */
function withOwnSettings([item, faults]: readonly [FeedItem, readonly Fault[]]): FeedItem {
  const setting = faults.map((each) => each.setting).join(' ');
  return 'setting' in item.fact ? { ...item, fact: { ...item.fact, setting } } : item;
}

/** Folds the faults of one command as Events does. Exits are merged when they are worded. */
function folded(
  items: readonly [FeedItem, ...FeedItem[]],
  history: readonly FeedItem[],
  lineOf: (command: number) => string,
): readonly FeedItem[] {
  const [first] = items;
  const { cause } = first;
  const settings = items.flatMap(({ fact }) => ('setting' in fact ? fact.setting.split(' ') : []));
  const fact =
    first.fact.type === 'frozen'
      ? summarizeMembers({ results: [...items] })
      : first.fact.type === 'timer-set'
        ? summarizeTimers({ results: [...items] })
        : summarizeLinks(
            { line: lineOf(cause), results: history.filter((each) => each.cause === cause) },
            [...new Set(settings)].join(' '),
          );
  return fact === undefined ? items : [{ ...first, fact }];
}

/**
 * Returns one reason for each command that caused some of the faults.
 * @param history the changes to faults so far
 */
export function faultReasons(
  faults: readonly Fault[],
  history: readonly FeedItem[],
  lineOf: (command: number) => string,
): readonly WhyReason[] {
  const items = [...groupBy(faults, ({ item }) => item)].map(withOwnSettings);
  const byCommand = groupBy(items, (item) => {
    const { fact, cause } = item;
    // Separate commands can leave timers aligned.
    if (fact.type === 'timer-set') return `${fact.ticks} ticks`;
    return fact.type === 'link-changed' || fact.type === 'frozen' ? cause : item;
  });
  return [...byCommand.values()].flatMap((each) => folded(each, history, lineOf)).map(happened);
}
