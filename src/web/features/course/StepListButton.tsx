/** Opens the list of a lesson's steps, from which the learner can jump to any of them. */

import { useEffect, useRef, useState, type JSX, type ReactNode } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { hasTaken } from '#web/store/saved/lesson-progress.ts';

interface StepListProps {
  readonly lesson: LessonView;
  readonly onClose: () => void;
}

function StepList({ lesson, onClose }: StepListProps): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { goToStep } = useActions();
  const saved = useAppState(({ course }) => course.lessons[lesson.name]);
  const current = useRef<HTMLButtonElement>(null);
  // This runs after the dialog's own effect has opened it.
  useEffect(() => current.current?.focus(), []);
  return (
    <Dialog title={messages.steps} onClose={onClose}>
      <ol className="lesson-steps">
        {lesson.outline.map(({ type, text }, index) => {
          const isCurrent = index === lesson.stepIndex;
          return (
            <li key={index}>
              <Button
                ref={isCurrent ? current : undefined}
                variant="menuItem"
                aria-current={isCurrent ? 'step' : undefined}
                onClick={() => {
                  onClose();
                  if (!isCurrent) goToStep(index);
                }}
              >
                <b>{`${index + 1}. ${messages.kinds[type]}`}</b> <Sentence text={text} />
                {saved && hasTaken(saved, index) && (
                  <span role="img" aria-label={messages.taken}>
                    ✓
                  </span>
                )}
              </Button>
            </li>
          );
        })}
      </ol>
    </Dialog>
  );
}

interface StepListButtonProps {
  readonly lesson: LessonView;
  readonly className: string;
  /** Names a button that has no text. */
  readonly label?: string;
  readonly children: ReactNode;
}

export function StepListButton({
  lesson,
  className,
  label,
  children,
}: StepListButtonProps): JSX.Element {
  const messages = useMessages(englishPlayer);
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    // The button cannot take the focus while the dialog is open.
    flushSync(() => setOpen(false));
    button.current?.focus();
  };
  return (
    <>
      <Button
        ref={button}
        variant="plain"
        className={className}
        title={messages.steps}
        aria-label={label}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        {children}
      </Button>
      {/* The header's styles must not reach the dialog. */}
      {isOpen && createPortal(<StepList lesson={lesson} onClose={close} />, document.body)}
    </>
  );
}
