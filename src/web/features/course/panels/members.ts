/** The members that the panels show. */

import { isDown } from '#base/process-status.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

const NONE: readonly MemberView[] = [];

export const useMembers = (): readonly MemberView[] =>
  useAppState((state) => state.frame?.members ?? NONE);

export const isRowOf = ({ kind, name }: LessonHighlight, member: MemberView): boolean =>
  kind === 'row' && (name === undefined || name === member.name);

/** Returns the leader, unless it is stale, or else the most up-to-date running member. */
export function sourceMember(members: readonly MemberView[]): MemberView | undefined {
  const running = members.filter((member) => !isDown(member));
  const leader = running.find(
    ({ role, life, leadsWithoutQuorum }) =>
      role === 'leader' && life === 'up' && !leadsWithoutQuorum,
  );
  return leader ?? running.toSorted((a, b) => b.applied - a.applied)[0];
}

/** Returns the name of the member that panels read from, or undefined if none is running. */
export const useSourceMember = (): string | undefined =>
  useAppState(({ frame }) => sourceMember(frame?.members ?? NONE)?.name);
