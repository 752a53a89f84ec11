/** Milestones that the user has reached, which determine the next hint. */

import type { FeedItem } from '#protocol/feed.ts';

export const MILESTONES = [
  'put',
  'log',
  'kill',
  'restart',
  'cut',
  'minority',
  'heal',
  'pause',
  'step',
  'terminal',
] as const;
export type Milestone = (typeof MILESTONES)[number];

function milestoneOf(item: FeedItem): Milestone | undefined {
  switch (item.fact.type) {
    case 'answered':
      // Wait for the response, because the point of a put is to watch it complete.
      return item.fact.ok && /^put\b/.test(item.fact.label) ? 'put' : undefined;
    case 'killed':
    case 'crash-point':
      return 'kill';
    case 'started':
      return item.fact.incarnation > 1 ? 'restart' : undefined;
    case 'partitioned':
      return 'cut';
    case 'healed':
      return 'heal';
    default:
      return undefined;
  }
}

/** Returns true for a put sent to a member on the smaller side of a partition. */
function isMinorityPut(item: FeedItem, sides: readonly (readonly string[])[]): boolean {
  if (item.fact.type !== 'request' || !/^put\b/.test(item.fact.label) || item.member === undefined)
    return false;
  const { member } = item;
  const own = sides.find((side) => side.includes(member));
  return own !== undefined && sides.some((side) => side.length > own.length);
}

/**
 * Adds the milestones reached by `items`, given the current partition `sides`. Returns the same
 * array if there are no new ones.
 */
export function withFacts(
  seen: readonly Milestone[],
  items: readonly FeedItem[],
  sides: readonly (readonly string[])[],
): readonly Milestone[] {
  return items.reduce<readonly Milestone[]>(
    (known, item) =>
      withMilestone(
        withMilestone(known, milestoneOf(item)),
        isMinorityPut(item, sides) ? 'minority' : undefined,
      ),
    seen,
  );
}

/** Adds a milestone if it is new. */
export function withMilestone(
  seen: readonly Milestone[],
  milestone: Milestone | undefined,
): readonly Milestone[] {
  return milestone === undefined || seen.includes(milestone) ? seen : [...seen, milestone];
}
