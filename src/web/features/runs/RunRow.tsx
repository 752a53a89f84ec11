/** One run in the Runs dialog. */

import { useId, useRef, useState, type JSX, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import { englishRuns } from '#i18n/en/runs.ts';
import { usesRun, type Plan } from '#protocol/course/plan.ts';
import { RUN_NAME_MAX, type SavedRun } from '#protocol/saved-runs.ts';
import { planTitle } from '#web/features/runs/plan-text.ts';
import { RunDescription } from '#web/features/runs/RunDescription.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { DeleteQuestion } from '#web/shared/components/DeleteQuestion.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

const TONES = { earlier: 'muted', separate: 'warning' } as const;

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
  readonly plans: readonly Plan[];
  /** Whether a separate edit would take the run's place if it were deleted. */
  readonly hasSuccessor?: boolean;
  /** The result of the latest change to this run or its earlier versions. */
  readonly result?: ReactNode;
  /** Undefined for a version under its run's row. */
  readonly onRename?: (name: string) => void;
  readonly onDelete: (version: SavedRun, row: HTMLElement | null) => void;
  readonly onReturn: (version: SavedRun) => void;
}

/** Renders the versions only while they are shown, because a run may have many. */
function EarlierVersions({ run, plans, onDelete, onReturn }: RunRowProps): JSX.Element | undefined {
  const messages = useMessages(englishRuns);
  const [isOpen, setOpen] = useState(false);
  if (run.earlier === undefined) return undefined;
  return (
    <details
      className="saved-run-versions"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{messages.versions.count(run.earlier.length)}</summary>
      {isOpen && (
        <ul>
          {run.earlier.map((version) => (
            <RunRow key={version.id} run={version} {...{ plans, onDelete, onReturn }} />
          ))}
        </ul>
      )}
    </details>
  );
}

export function RunRow(props: RunRowProps): JSX.Element {
  const { run, plans, result, onRename, onDelete, onReturn } = props;
  const { standing, earlier } = run;
  const isOneVersion = standing !== undefined || props.hasSuccessor === true;
  const messages = useMessages(englishRuns);
  const files = useMessages(englishRunFiles);
  const { openSavedRun } = useActions();
  const users = plans.filter((plan) => standing === undefined && usesRun(plan, run.name));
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
    onRename?.(name);
  };
  const answer = (agreed: boolean): void => {
    setAsking(undefined);
    if (agreed && !keepsRun) return onDelete(run, row.current);
    if (asking === 'delete') return deleteButton.current?.focus();
    if (agreed) {
      row.current?.focus();
      return onRename?.('');
    }
    flushSync(() => setFieldKey(fieldKey + 1));
    row.current?.querySelector('input')?.focus();
  };
  const question = [
    isOneVersion ? messages.versions.confirm : messages.confirm,
    ...(earlier && !isOneVersion ? [messages.versions.deletedToo(earlier.length)] : []),
    ...(isCurrent ? [messages.replaced] : []),
  ].join(' ');
  const returnButton = standing && (
    <Button actsOnce onClick={() => onReturn(run)}>
      {messages.versions.use[standing.type]}
    </Button>
  );
  const nameQuestion = needsName ? messages.confirmClearName : messages.confirmUnname;
  const deleteText = isOneVersion ? messages.versions.delete : messages.deleteRun;
  const titles = users.map((plan) => planTitle(plan, files));
  const warning = users.length > 0 ? `${messages.usedBy(titles)} ` : '';
  return (
    <li ref={row} className="saved-run" tabIndex={-1} aria-current={isCurrent}>
      <Stack gap={2} id={id} className="saved-run-text">
        <RunDescription run={run} />
      </Stack>
      <Row
        align="end"
        wrap={run.isUnchangedLesson === true || !onRename}
        role="group"
        aria-labelledby={id}
      >
        {!onRename ? (
          returnButton
        ) : run.isUnchangedLesson ? (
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
          confirmText={keepsRun ? messages.unname : deleteText}
          onAnswer={answer}
        />
      )}
      {standing && onRename && (
        <Card padding="compact" gap={8} tone={TONES[standing.type]}>
          <p>{messages.versions[standing.type](standing.current)}</p>
          <Row>{returnButton}</Row>
        </Card>
      )}
      {result}
      <EarlierVersions {...props} />
    </li>
  );
}
