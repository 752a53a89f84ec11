/** One group's marks, which can be dragged, toggled, or moved with the arrow keys. */

import { useRef, type JSX, type KeyboardEvent, type PointerEvent } from 'react';
import {
  firstMembers,
  pushed,
  toggled,
  type Group,
} from '#web/features/course/panels/majorities/groups.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

interface MarkRowProps {
  readonly label: string;
  readonly mark: string;
  readonly size: number;
  readonly group: Group;
  readonly onChange: (group: Group) => void;
}

const DIRECTIONS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };
/** How far a pointer may move, in pixels, for its press to count as a click. */
const CLICK_SLACK = 8;

export function MarkRow({ label, mark, size, group, onChange }: MarkRowProps): JSX.Element {
  const row = useRef<HTMLDivElement>(null);
  const press = useRef({ group, x: 0, isDrag: false });

  const drag = ({ currentTarget, pointerId, clientX }: PointerEvent, member: number): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const distance = clientX - press.current.x;
    if (Math.abs(distance) > CLICK_SLACK) press.current.isDrag = true;
    const to = member + Math.round(distance / boxInWindow(currentTarget).width);
    onChange(pushed(press.current.group, member, to, size).group);
  };
  const nudge = (event: KeyboardEvent, member: number): void => {
    const direction = DIRECTIONS[event.key];
    if (direction === undefined || event.altKey || event.metaKey) return;
    // Elsewhere in a lesson, the arrows change the step.
    event.preventDefault();
    event.stopPropagation();
    const moved = pushed(group, member, member + direction, size);
    onChange(moved.group);
    const focused = group.includes(member) ? moved.at : member + direction;
    row.current?.querySelectorAll('button')[focused - 1]?.focus();
  };

  return (
    <div ref={row} className="majority-row" role="group" aria-label={label}>
      {firstMembers(size).map((member) => (
        <Button
          key={member}
          variant="plain"
          className="majority-slot"
          aria-label={`etcd-${member}`}
          aria-pressed={group.includes(member)}
          onPointerDown={({ currentTarget, pointerId, clientX }) => {
            currentTarget.setPointerCapture(pointerId);
            press.current = { group, x: clientX, isDrag: false };
          }}
          onPointerMove={(event) => drag(event, member)}
          onKeyDown={(event) => nudge(event, member)}
          onClick={({ detail }) => {
            // A click from the keyboard has no detail, and never ends a drag.
            if (detail === 0 || !press.current.isDrag) onChange(toggled(group, member));
          }}
        >
          <span>+</span>
        </Button>
      ))}
      {group.map((member, i) => (
        <div
          // A mark keeps its place in the group as it moves, so that it slides.
          key={`${group.length}-${i}`}
          className="majority-mark"
          aria-hidden
          data-joins-left={group.includes(member - 1)}
          data-joins-right={group.includes(member + 1)}
          style={{ width: `${100 / size}%`, left: `${((member - 1) * 100) / size}%` }}
        >
          <span>{mark}</span>
        </div>
      ))}
    </div>
  );
}
