/** What a visitor has done at least once, and the action that the first screen suggests next. */

import { isDown } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { isVoter, shownLeaderOf } from '#protocol/member-roles.ts';

export type Suggestion = 'put' | 'kill' | 'restart' | 'partition' | 'heal';

type ClusterFrame = Pick<Frame, 'members' | 'links' | 'partition' | 'isRewound'>;

/** Waits for the response, because the point of a put is to watch it complete. */
const completesPut = ({ fact }: FeedItem): boolean =>
  fact.type === 'answered' && fact.ok && /^put\b/.test(fact.label);

const isCut = ({ partition, links }: ClusterFrame): boolean =>
  partition.length > 0 || links.some(({ cut }) => cut);

const hasStoppedMember = ({ members }: ClusterFrame): boolean =>
  members.some((member) => isDown(member) && member.incarnation > 0 && member.isLost !== true);

/**
 * Adds new milestones, or returns the same array if there are none.
 * @param frame undefined in a lesson, whose faults are not the visitor's own
 */
export function withMilestones(
  seen: readonly string[],
  items: readonly FeedItem[],
  frame: ClusterFrame | undefined,
): readonly string[] {
  const reached: Suggestion[] = items.some(completesPut) ? ['put'] : [];
  if (frame !== undefined && !frame.isRewound) {
    if (hasStoppedMember(frame)) reached.push('kill');
    if (isCut(frame)) reached.push('partition');
    else if (seen.includes('partition')) reached.push('heal');
  }
  const added = reached.filter((milestone) => !seen.includes(milestone));
  return added.length === 0 ? seen : [...seen, ...added];
}

/**
 * Suggests nothing while an election is there to watch, and a fault only if the cluster survives
 * it.
 */
export function suggestionFor(
  seen: readonly string[],
  frame: ClusterFrame,
): Suggestion | undefined {
  const next = (['put', 'kill', 'heal'] as const).find((each) => !seen.includes(each));
  if (frame.isRewound || shownLeaderOf(frame.members)?.leadsWithoutQuorum !== false)
    return undefined;
  if (next === undefined || next === 'put') return next;
  if (isCut(frame)) return 'heal';
  if (hasStoppedMember(frame)) return 'restart';
  const voters = frame.members.filter(isVoter);
  if (voters.length < 3 || voters.some(({ life }) => life !== 'up')) return undefined;
  return next === 'kill' ? 'kill' : 'partition';
}
