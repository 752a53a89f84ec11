/** Turns ended faults into reasons, using the sentences of their events. */

import { groupBy } from '#base/group-by.ts';
import type { Fault } from '#runtime/explain/ended-faults.ts';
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

export const happened = (item: FeedItem): WhyReason => reasonAt(item, { type: 'happened', item });

/** Leaves out the settings of an event that had already ended. */
function withOwnSettings([item, faults]: readonly [FeedItem, readonly Fault[]]): FeedItem {
  const setting = faults.map((each) => each.setting).join(' ');
  return 'setting' in item.fact ? { ...item, fact: { ...item.fact, setting } } : item;
}

/** Returns the same key for both directions of a link, if one command changed them alike. */
function linkKey(item: FeedItem): unknown {
  const { fact, cause } = item;
  if (fact.type !== 'link-changed') return item;
  return JSON.stringify([cause, [fact.from, fact.to].toSorted(), fact.setting]);
}

function bothDirections([item, reverse]: readonly [FeedItem, ...FeedItem[]]): FeedItem {
  if (item.fact.type !== 'link-changed' || reverse === undefined) return item;
  const { from, to, setting } = item.fact;
  return {
    ...item,
    fact: { type: 'action', kind: 'links', ends: [from, to], isAll: false, setting },
  };
}

export function faultReasons(faults: readonly Fault[]): readonly WhyReason[] {
  const items = [...groupBy(faults, ({ item }) => item)].map(withOwnSettings);
  const links = items.filter(({ fact }) => fact.type === 'link-changed');
  if (links.length <= LINK_FAULTS_MAX)
    return [...groupBy(items, linkKey).values()].map(bothDirections).map(happened);
  return items.flatMap((item) => {
    if (item === links[0]) return reasonAt(item, { type: 'link-faults', count: links.length });
    return links.includes(item) ? [] : happened(item);
  });
}
