/** One run in the Runs dialog. */

import { useId, useLayoutEffect, useRef, useState, type JSX } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import { RUN_NAME_MAX, type SavedRun } from '#protocol/saved-runs.ts';
import { runFacts, runNotes, runTitle } from '#web/features/runs/run-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useEscape } from '#web/shared/hooks/use-escape.ts';

interface DeleteQuestionProps {
  readonly isCurrent: boolean;
  readonly onAnswer: (agreed: boolean) => void;
}

function DeleteQuestion({ isCurrent, onAnswer }: DeleteQuestionProps): JSX.Element {
  const messages = useMessages(englishRuns);
  const id = useId();
  const cancel = useRef<HTMLButtonElement>(null);
  // Cancel gets the focus, so a key that is still held down cannot confirm.
  useLayoutEffect(() => cancel.current?.focus(), []);
  useEscape(() => onAnswer(false));
  return (
    <Card padding="compact" tone="danger" gap={8} role="group" aria-labelledby={id}>
      <p id={id}>
        {messages.confirm} {isCurrent && messages.replaced}
      </p>
      <Row justify="end" wrap>
        <Button ref={cancel} onClick={() => onAnswer(false)}>
          {messages.cancel}
        </Button>
        <Button variant="danger" onClick={() => onAnswer(true)}>
          {messages.deleteRun}
        </Button>
      </Row>
    </Card>
  );
}

function Description({ run }: { readonly run: SavedRun }): JSX.Element {
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  return (
    <>
      <p>
        <strong>{runTitle(run, messages, language)}</strong>{' '}
        {run.openIn !== undefined && (
          <span className="quiet unbroken">{messages.openIn[run.openIn]}</span>
        )}
      </p>
      <p className="quiet">
        {runFacts(run, messages, language).map((fact) => (
          <span key={fact} className="saved-run-fact">
            {fact}
          </span>
        ))}
      </p>
      {runNotes(run, messages).map((note) => (
        <p key={note} className="saved-run-note">
          {note}
        </p>
      ))}
    </>
  );
}

interface RunRowProps {
  readonly run: SavedRun;
  /** Why the latest change to this run failed. */
  readonly problem: string | undefined;
  readonly onRename: (name: string) => void;
  readonly onDelete: (row: HTMLElement | null) => void;
}

export function RunRow({ run, problem, onRename, onDelete }: RunRowProps): JSX.Element {
  const messages = useMessages(englishRuns);
  const { openSavedRun } = useActions();
  const id = useId();
  const row = useRef<HTMLLIElement>(null);
  const deleteButton = useRef<HTMLButtonElement>(null);
  const [isAsking, setAsking] = useState(false);
  const isCurrent = run.openIn === 'this-tab';
  const canDelete = run.isStored && run.openIn !== 'other-tab';
  const open = (): void => {
    // Closing the dialog before it is removed returns the focus to the control that opened it.
    row.current?.closest('dialog')?.close();
    openSavedRun(run.id);
  };
  const answer = (agreed: boolean): void => {
    setAsking(false);
    if (agreed) onDelete(row.current);
    else deleteButton.current?.focus();
  };
  return (
    <li ref={row} className="saved-run" tabIndex={-1} aria-current={isCurrent}>
      <Stack gap={2} id={id} className="saved-run-text">
        <Description run={run} />
      </Stack>
      <Row align="end" role="group" aria-labelledby={id}>
        <NameField
          label={messages.name}
          name={run.name}
          maxLength={RUN_NAME_MAX}
          grows
          onName={onRename}
        />
        {run.openIn === undefined && <Button onClick={open}>{messages.open}</Button>}
        {canDelete && (
          <Button
            ref={deleteButton}
            variant="text"
            aria-expanded={isAsking}
            onClick={() => setAsking(true)}
          >
            {messages.delete}
          </Button>
        )}
      </Row>
      {isAsking && canDelete && <DeleteQuestion isCurrent={isCurrent} onAnswer={answer} />}
      {problem !== undefined && (
        <Card padding="compact" tone="danger" role="alert">
          {problem}
        </Card>
      )}
    </li>
  );
}
