/** One run in the Runs dialog. */

import { useId, useRef, useState, type JSX } from 'react';
import { flushSync } from 'react-dom';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import { englishRuns } from '#i18n/en/runs.ts';
import { usesRun } from '#protocol/course/plan.ts';
import { RUN_NAME_MAX, type SavedRun } from '#protocol/saved-runs.ts';
import { planTitle } from '#web/features/runs/plan-text.ts';
import { copyNote, runFacts, runNotes, runTitle } from '#web/features/runs/run-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { DeleteQuestion } from '#web/shared/components/DeleteQuestion.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { usePlans } from '#web/shared/hooks/use-plans.ts';

function Description({ run }: { readonly run: SavedRun }): JSX.Element {
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const copy = copyNote(run, messages);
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
      {copy !== undefined && <p className="quiet">{copy}</p>}
      {run.details?.lastAction !== undefined && (
        <p className="quiet saved-run-action">
          {messages.lastAction} <code>{run.details.lastAction}</code>
        </p>
      )}
      {runNotes(run, messages).map((note) => (
        <p key={note} className="saved-run-note">
          {note}
        </p>
      ))}
    </>
  );
}

/** Offers the link of the open example or lesson, which a name could not save. */
function LessonLinkOffer(): JSX.Element {
  const { share } = useMessages();
  const messages = useMessages(englishRuns);
  const { lessonLink } = useActions();
  const link = useAppState(({ lesson }) => lesson?.name && lessonLink(lesson.name, 0));
  const isRun = useAppState(({ lesson }) => lesson?.run !== undefined);
  if (isRun) return <p>{messages.presented}</p>;
  if (!link) return <p>{messages.useFile}</p>;
  return (
    <>
      <p>{messages.useLink}</p>
      <CopyButton label={share.copyLink} text={link} />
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
  const files = useMessages(englishRunFiles);
  const { openSavedRun } = useActions();
  const users = usePlans().plans.filter((plan) => usesRun(plan, run.name));
  const id = useId();
  const row = useRef<HTMLLIElement>(null);
  const deleteButton = useRef<HTMLButtonElement>(null);
  const [asking, setAsking] = useState<'delete' | 'clear-name'>();
  /** Changes to put the run's name back into the field. */
  const [fieldKey, setFieldKey] = useState(0);
  const isCurrent = run.openIn === 'this-tab';
  const canDelete = run.isStored && run.openIn !== 'other-tab';
  // Real keys stay only while their run has a name or is open.
  const needsName = run.hasRealData && run.openIn === undefined;
  const keepsRun = asking === 'clear-name' && !needsName;
  const open = (): void => {
    // Closing the dialog before it is removed returns the focus to the control that opened it.
    row.current?.closest('dialog')?.close();
    openSavedRun(run.id);
  };
  const rename = (name: string): void => {
    if (name === '' && (needsName || users.length > 0)) return setAsking('clear-name');
    if (asking === 'clear-name') setAsking(undefined);
    onRename(name);
  };
  const answer = (agreed: boolean): void => {
    setAsking(undefined);
    if (agreed && !keepsRun) return onDelete(row.current);
    if (asking === 'delete') return deleteButton.current?.focus();
    if (agreed) {
      row.current?.focus();
      return onRename('');
    }
    flushSync(() => setFieldKey(fieldKey + 1));
    row.current?.querySelector('input')?.focus();
  };
  const question = isCurrent ? `${messages.confirm} ${messages.replaced}` : messages.confirm;
  const nameQuestion = needsName ? messages.confirmClearName : messages.confirmUnname;
  const titles = users.map((plan) => planTitle(plan, files));
  const warning = users.length > 0 ? `${messages.usedBy(titles)} ` : '';
  return (
    <li ref={row} className="saved-run" tabIndex={-1} aria-current={isCurrent}>
      <Stack gap={2} id={id} className="saved-run-text">
        <Description run={run} />
      </Stack>
      <Row align="end" wrap={run.isUnchangedLesson === true} role="group" aria-labelledby={id}>
        {run.isUnchangedLesson ? (
          <LessonLinkOffer />
        ) : (
          <NameField
            key={fieldKey}
            label={messages.name}
            name={run.name}
            maxLength={RUN_NAME_MAX}
            grows
            onName={rename}
          />
        )}
        {run.openIn === undefined && <Button onClick={open}>{messages.open}</Button>}
        {canDelete && (
          <Button
            actsOnce
            ref={deleteButton}
            variant="text"
            aria-expanded={asking === 'delete'}
            onClick={() => setAsking('delete')}
          >
            {messages.delete}
          </Button>
        )}
      </Row>
      {asking !== undefined && (canDelete || keepsRun) && (
        <DeleteQuestion
          question={warning + (asking === 'delete' ? question : nameQuestion)}
          cancelText={messages.cancel}
          confirmText={keepsRun ? messages.unname : messages.deleteRun}
          onAnswer={answer}
        />
      )}
      {problem !== undefined && (
        <Card padding="compact" tone="danger" role="alert">
          {problem}
        </Card>
      )}
    </li>
  );
}
