/** What a visitor has done at least once, and the action that the first screen suggests next. */

import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { isVoter, shownLeaderOf } from '#protocol/member-roles.ts';

export type Suggestion =
  | 'put'
  | 'kill'
  | 'restart'
  | 'restoreQuorum'
  | 'partition'
  | 'putAgain'
  | 'heal'
  | 'course';

type ClusterFrame = Pick<Frame, 'headline' | 'members' | 'links' | 'partition' | 'isRewound'>;

/** Waits for the response, because the point of a put is to watch it complete. */
const completesPut = ({ fact }: FeedItem): boolean =>
  fact.type === 'answered' && fact.ok && /^put\b/.test(fact.label);

const isCut = ({ partition, links }: ClusterFrame): boolean =>
  partition.length > 0 || links.some(({ cut }) => cut);

const hasStoppedMember = ({ members }: ClusterFrame): boolean =>
  members.some((member) => isDown(member) && member.incarnation > 0 && member.isLost !== true);

/** Suggests a write that the minority misses, once the majority has a leader, and then healing. */
function suggestionWhileCut(
  { partition, members }: ClusterFrame,
  leader: MemberView,
): Suggestion | undefined {
  const voters = members.filter(isVoter);
  const majority = partition.find(
    (side) => voters.filter(({ name }) => side.includes(name)).length >= majorityOf(voters.length),
  );
  if (majority === undefined) return 'heal';
  if (!majority.includes(leader.name)) return undefined;
  const cutOff = members.filter(({ name, life }) => life === 'up' && !majority.includes(name));
  const isCurrent = ({ revision }: MemberView): boolean => revision >= leader.revision;
  return cutOff.length > 0 && cutOff.every(isCurrent) ? 'putAgain' : 'heal';
}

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
  const leader = shownLeaderOf(frame.members);
  if (frame.isRewound) return undefined;
  if (frame.headline.type === 'no-leader' && frame.headline.rescue.length > 0)
    return 'restoreQuorum';
  if (leader?.leadsWithoutQuorum !== false) return undefined;
  if (next === 'put') return next;
  if (next === undefined) return isCut(frame) || hasStoppedMember(frame) ? undefined : 'course';
  if (isCut(frame)) return suggestionWhileCut(frame, leader);
  if (hasStoppedMember(frame)) return 'restart';
  const voters = frame.members.filter(isVoter);
  if (voters.length < 3 || voters.some(({ life }) => life !== 'up')) return undefined;
  if (next === 'kill') return next;
  // A restarted member serves no clients until its publish entry commits. A split could lose it.
  const isCatchingUp = voters.some(
    (each) => each.incarnation > 1 && each.applied < leader.lastIndex,
  );
  return isCatchingUp ? undefined : 'partition';
}
