/** The members that the panels show. */

import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

const NONE: readonly MemberView[] = [];

export const useMembers = (): readonly MemberView[] =>
  useAppState((state) => state.frame?.members ?? NONE);

/** Returns whether a member has no process. A frozen member still has its memory. */
export const isDown = ({ life }: MemberView): boolean => life === 'dead' || life === 'crashed';

export const isRowOf = ({ kind, name }: LessonHighlight, member: MemberView): boolean =>
  kind === 'row' && (name === undefined || name === member.name);
