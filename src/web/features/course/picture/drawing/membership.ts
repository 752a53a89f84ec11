/** Combines a frame's members with the cluster's configuration. */

import { isDown } from '#base/process-status.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { PictureMessages } from '#i18n/en/picture.ts';

/** Returns the members, followed by those that were added but have never started. */
export function withUnstarted(
  members: readonly MemberView[],
  states: MemberStates | undefined,
): readonly MemberView[] {
  if (states === undefined) return members;
  // The configuration can be older than the frame, and still list a new member by its ID.
  const unstarted = [...states.voters, ...states.learners]
    .filter((listed) => !members.some(({ name, id }) => listed === name || listed === id))
    .map((name): MemberView => ({
      ...DEFAULT_MEMBER_VIEW,
      name,
      life: 'dead',
      incarnation: 0,
      term: 0,
      learner: states.learners.includes(name),
    }));
  return [...members, ...unstarted];
}

export const isRemoved = ({ name, ended }: MemberView, states: MemberStates | undefined): boolean =>
  ended === 'removed' || states?.removed.includes(name) === true;

/** Returns whether the running members count different numbers of voters. */
export function isDisputed(members: readonly MemberView[], states: MemberStates): boolean {
  const counts = members
    .filter((each) => !isDown(each) && !isRemoved(each, states))
    .map(({ name }) => states.voterCounts[name] ?? 0);
  return new Set(counts.filter((count) => count > 0)).size > 1;
}

/** Returns the members on each side of a partition. An unlisted member forms its own side. */
export function sidesOf({ members, partition }: Pick<Frame, 'members' | 'partition'>): string[][] {
  if (partition.length < 2) return [];
  const names = members.map(({ name }) => name);
  return [
    ...partition.map((side) => names.filter((name) => side.includes(name))),
    ...names.filter((name) => !partition.flat().includes(name)).map((name) => [name]),
  ].filter((side) => side.length > 0);
}

/** Returns the text of the quorum banner, and whether it reports a healthy cluster. */
export function quorumBanner(
  frame: Pick<Frame, 'members' | 'partition'>,
  states: MemberStates,
  words: PictureMessages,
): { readonly text: string; readonly isEnough: boolean } {
  if (isDisputed(frame.members, states)) return { text: words.disputed, isEnough: false };
  const { voters, quorum } = states;
  const running = frame.members
    .filter(({ name, id, life }) => life === 'up' && (voters.includes(name) || voters.includes(id)))
    .map(({ name }) => name);
  const sides = sidesOf(frame);
  const isSplit =
    running.length >= quorum &&
    sides.length > 0 &&
    sides.every((side) => side.filter((name) => running.includes(name)).length < quorum);
  return {
    text: (isSplit ? words.splitQuorum : words.quorum)(running.length, voters.length, quorum),
    isEnough: running.length >= quorum && !isSplit,
  };
}
