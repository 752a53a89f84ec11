import type { JSX, ReactNode } from 'react';
import { isDown } from '#base/process-status.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { isRowOf } from '#web/features/course/panels/members.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface MemberRowProps {
  readonly member: MemberView;
  readonly highlights: readonly LessonHighlight[];
  readonly children: ReactNode;
}

/** A table row that starts with a member's name. */
export function MemberRow({ member, highlights, children }: MemberRowProps): JSX.Element {
  const messages = useMessages(englishLessonPanels);
  // During a takeover a phone hides the cluster, so the row stands in for the member.
  const isTakeover = useAppState((state) => state.takeover !== undefined);
  const isShown = (highlight: LessonHighlight): boolean =>
    isRowOf(highlight, member) ||
    (isTakeover && highlight.kind === 'member' && highlight.name === member.name);
  return (
    <tr data-down={isDown(member) || undefined} {...highlightProps(highlights, isShown)}>
      <th scope="row">
        {member.name}
        {isDown(member) && <span className="visually-hidden"> {messages.down}</span>}
      </th>
      {children}
    </tr>
  );
}
