/**
 * The rules that a lesson step teaches or names. They take only the room that its text leaves in
 * the step card. Without such room, the name of one rule labels the scrubber.
 */

import { useState, type JSX } from 'react';
import { createPortal } from 'react-dom';
import { englishRules } from '#i18n/en/rules.ts';
import { isAtStepEnd, type LessonView } from '#protocol/lesson.ts';
import { RAFT_RULES } from '#protocol/raft-rules.ts';
import { ruleQueryOf, stepRules } from '#protocol/step-ending.ts';
import { GrowingCard } from '#web/features/course/rules/GrowingCard.tsx';
import { learnedRules, rulesBefore } from '#web/features/course/rules/taught-rules.ts';
import { AppliedRules, RuleLine } from '#web/features/rules/AppliedRules.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import {
  useActions,
  useAppState,
  useLayout,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

/** The height of the heading and of a rule of three lines, in px. */
const ROOM_MIN = 108;

interface LessonRulesProps {
  readonly lesson: LessonView;
  /** The place above the scrubber, if the step has one. */
  readonly caption: HTMLElement | null;
}

export function LessonRules({ lesson, caption }: LessonRulesProps): JSX.Element {
  const messages = useMessages(englishRules);
  const { explainer } = useActions();
  const course = useAppState((state) => state.course);
  const [room, { height }] = useSize<HTMLDivElement>();
  const [isOpen, setOpen] = useState(false);
  const { added = [], earlier = [] } = lesson.guided?.rules ?? {};
  const ending = lesson.guided?.ending;
  const named = stepRules(added, ending);
  const known = new Set([
    ...learnedRules(course.lessons),
    ...rulesBefore(lesson.name, course.path),
    ...earlier,
    ...named,
  ]);
  const among = RAFT_RULES.filter((rule) => known.has(rule));
  const query = { ...(ending && ruleQueryOf(ending)), among };
  const activity = useLiveQuery(`rules ${query.since}`, () => explainer.ruleActivity(query));
  const isOver = useAppState(({ frame }) => isAtStepEnd(lesson, frame?.now));
  const isRecap = isOver && added.length > 0;
  const applied = activity?.recent.filter(({ rule }) => named.includes(rule)) ?? [];
  const lit = named.filter((rule) => applied.some((each) => each.rule === rule));
  // A step that teaches a rule lists it even if no member had to apply it.
  const rules = named.filter((rule) => lit.includes(rule) || (isOver && added.includes(rule)));
  const hasRoom = height >= ROOM_MIN;
  // New rules are worth scrolling to, but a projector cannot scroll.
  const overflows = !useLayout().largeText && isRecap;
  return (
    <div ref={room} className="lesson-rules">
      {(hasRoom || overflows) && among.length > 0 && (
        <div data-overflows={overflows}>
          <p>
            <span>{rules.length > 0 && (isRecap ? messages.added : messages.inUse)}</span>
            <Button variant="link" onClick={() => setOpen(true)}>
              {messages.open(among.length)}
            </Button>
          </p>
          <ul>
            {rules.map((rule) => (
              <li
                key={rule}
                className="rule-line"
                data-lit={lit.includes(rule) ? 'now' : 'recently'}
              >
                <RuleLine rule={rule} applied={applied} />
              </li>
            ))}
          </ul>
        </div>
      )}
      {!hasRoom &&
        caption &&
        createPortal(<AppliedRules applied={applied} limit={1} isBrief />, caption)}
      {isOpen &&
        createPortal(
          <Dialog title={messages.title} isWide onClose={() => setOpen(false)}>
            <GrowingCard learned={among} activity={activity}>
              <span className="rule-links">
                <PageLink to={{ page: 'course', path: 'rules' }}>{messages.openPage}</PageLink>
              </span>
            </GrowingCard>
          </Dialog>,
          // Outside the step card's type, but inside the page's zoom and touch sizes.
          document.querySelector('.page') ?? document.body,
        )}
    </div>
  );
}
