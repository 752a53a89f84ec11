import type { JSX, ReactNode } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/features/course/highlight.ts';
import { isDown, isRowOf } from '#web/features/course/panels/members.ts';
import { usePanelMessages } from '#web/features/course/panels/panel-messages.ts';

interface MemberRowProps {
  readonly member: MemberView;
  readonly highlights: readonly LessonHighlight[];
  readonly children: ReactNode;
}

/** A table row that starts with a member's name. */
export function MemberRow({ member, highlights, children }: MemberRowProps): JSX.Element {
  const messages = usePanelMessages();
  return (
    <tr
      data-down={isDown(member) || undefined}
      {...highlightProps(highlights, (highlight) => isRowOf(highlight, member))}
    >
      <th scope="row">
        {member.name}
        {isDown(member) && <span className="visually-hidden"> {messages.down}</span>}
      </th>
      {children}
    </tr>
  );
}
