/** The controls of a task, and the feedback on an attempt. */

import { useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { distinctCommands } from '#web/features/course/action-command.ts';
import { Prose } from '#web/features/course/card/Prose.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface Props {
  readonly lesson: LessonView;
}

export function TaskActions({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { attemptTask } = useActions();
  const actions = lesson.guided?.actions ?? [];
  if (actions.length === 0) return undefined;
  const commands = distinctCommands(actions);
  return (
    <ol className="lesson-answers lesson-actions" aria-label={messages.actions}>
      {actions.map(({ label, lines, isUsed, verdict, turns }, i) => {
        const isAvailable = lesson.phase === 'doing' && !isUsed;
        return (
          <li key={i}>
            <Button
              actsOnce
              variant="plain"
              data-state={verdict && String(verdict === 'right')}
              aria-disabled={!isAvailable}
              onClick={() => isAvailable && attemptTask(lines)}
            >
              {verdict !== undefined && (
                <span
                  className="lesson-mark"
                  role="img"
                  aria-label={verdict === 'right' ? messages.used : messages.wrongAction}
                >
                  {verdict === 'right' ? '✓' : '✕'}
                </span>
              )}
              <span>
                <Sentence text={label} />
                {commands[i]?.map((command, at) => (
                  <code key={at} className="lesson-command">
                    <CommandLine line={command} />
                  </code>
                ))}
              </span>
              {!isAvailable && turns.length > 0 && (
                <small className="lesson-turns">{messages.turns(turns)}</small>
              )}
              {isAvailable && <kbd aria-hidden>{i + 1}</kbd>}
            </Button>
          </li>
        );
      })}
    </ol>
  );
}

export function TaskFeedback({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { goToStep } = useActions();
  const feedback = lesson.guided?.feedback;
  if (lesson.phase === 'mistake') {
    const text = feedback?.type === 'mistake' ? feedback.text : undefined;
    return (
      <Card padding="compact" tone="danger" gap={8} className="lesson-mistake">
        {text === undefined ? (
          <p>{messages.feedback[feedback?.type ?? 'mistake']}</p>
        ) : (
          <Prose text={text} />
        )}
        <Button size="large" variant="primary" onClick={() => goToStep(lesson.stepIndex)}>
          {messages.tryAgain}
        </Button>
      </Card>
    );
  }
  if (feedback === undefined || lesson.phase !== 'doing') return undefined;
  return (
    <p className={feedback.type === 'progress' ? 'lesson-reached' : 'lesson-idea'}>
      {messages.feedback[feedback.type]}{' '}
      {feedback.type === 'refused' && <code lang="en">{feedback.message}</code>}
    </p>
  );
}

function CommandField({ isReady }: { readonly isReady: boolean }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { attemptTask } = useActions();
  const [line, setLine] = useState('');
  const canRun = isReady && line.trim() !== '';
  return (
    <Row
      as="form"
      gap={6}
      align="stretch"
      wrap
      className="lesson-typed"
      onSubmit={(event) => {
        event.preventDefault();
        if (!canRun) return;
        attemptTask([line.trim()]);
        // The line stays, so that a typo can be fixed. Typing replaces it.
        event.currentTarget.querySelector('input')?.select();
      }}
    >
      <input
        className="mono"
        aria-label={messages.command}
        placeholder="etcdctl …"
        value={line}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just opened the field
        autoFocus
        {...VERBATIM}
        onChange={({ target }) => setLine(target.value)}
      />
      <Button actsOnce type="submit" aria-disabled={!canRun}>
        {messages.run}
      </Button>
    </Row>
  );
}

/** Offers a hint, the solution and, in a guided lesson, a field for a command. */
export function TaskHelp({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { showWay } = useActions();
  const isTaken = useAppState((state) => state.takeover !== undefined);
  const [hasHint, setHasHint] = useState(false);
  const [hasField, setHasField] = useState(false);
  const { phase, hint, guided } = lesson;
  const isReady = phase === 'doing';
  if (phase === 'standing' || phase === 'mistake') return undefined;
  return (
    <Stack className="lesson-help">
      <Row gap={6} wrap className="lesson-buttons">
        {hint !== undefined && (
          <Button aria-expanded={hasHint} onClick={() => setHasHint(!hasHint)}>
            {messages.hint}
          </Button>
        )}
        <Button aria-disabled={!isReady} onClick={() => isReady && showWay()}>
          {messages.showSolution}
        </Button>
        {guided !== undefined && !isTaken && (
          <Button aria-expanded={hasField} onClick={() => setHasField(!hasField)}>
            {messages.typeCommand}
          </Button>
        )}
      </Row>
      <div className="lesson-revealed" aria-live="polite">
        {hasHint && hint !== undefined && <Prose text={hint} />}
      </div>
      {hasField && <CommandField isReady={isReady} />}
    </Stack>
  );
}
