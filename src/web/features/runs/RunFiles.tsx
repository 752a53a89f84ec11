/** Saves all named runs and lecture plans as one file, and opens run files. */

import { useState, type JSX } from 'react';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import { isEditedOnBoth, type NamedRunsFile, type RunProgress } from '#protocol/shared-run.ts';
import { restoredText } from '#web/features/runs/plan-text.ts';
import { RunsProgress } from '#web/features/runs/RunsProgress.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import '#web/features/runs/runs.css';

type Saving =
  | { readonly type: 'working' | 'failed' }
  | { readonly type: 'asking' | 'saved'; readonly named: NamedRunsFile };

function Problems({ lines }: { readonly lines: readonly string[] }): JSX.Element | undefined {
  if (lines.length === 0) return undefined;
  return (
    <ErrorNotice>
      {lines.map((line, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- Two runs can have the same name.
        <p key={i}>{line}</p>
      ))}
    </ErrorNotice>
  );
}

interface ChangesProps {
  readonly lines: readonly string[];
  readonly tone?: 'warning';
}

function Changes({ lines, ...look }: ChangesProps): JSX.Element | undefined {
  if (lines.length === 0) return undefined;
  return (
    <Card padding="compact" aria-live="polite" className="run-files-changes" {...look}>
      {[...new Set(lines)].map((text) => (
        <p key={text}>{text}</p>
      ))}
    </Card>
  );
}

interface RunFilesProps {
  /** Adding files opens the Runs dialog, so only its controls show the result. */
  readonly showsResult?: boolean;
}

export function RunFiles({ showsResult = false }: RunFilesProps): JSX.Element {
  const messages = useMessages(englishRunFiles);
  const { files, notices } = useMessages();
  const { exportNamedRuns } = useActions();
  const latest = useAppState((state) => state.addedRuns);
  const adding = useAppState((state) => state.addingRuns);
  const [exported, setExported] = useState<RunProgress>();
  // Only the result of the last action is shown.
  const opened = useAppState((state) => state.addedRuns ?? state.unopened);
  const [last, setLast] = useState<{ saving: Saving; after: typeof opened }>();
  if (last !== undefined && opened !== undefined && last.after !== opened) setLast(undefined);
  const saving = adding ? undefined : last?.saving;
  const added = showsResult && saving === undefined && !adding ? latest : undefined;
  const show = (next: Saving): void => setLast({ saving: next, after: opened });
  const download = (named: NamedRunsFile): void => {
    if (named.count + named.planCount > 0)
      saveFile('etcd-playground-runs.json', named.file, 'application/json');
    show({ type: 'saved', named });
  };
  const save = (): void => {
    if (saving?.type === 'working') return;
    if (saving?.type === 'asking') return download(saving.named);
    show({ type: 'working' });
    setExported(undefined);
    exportNamedRuns(setExported).then(
      (named) => (named.sensitive.length > 0 ? show({ type: 'asking', named }) : download(named)),
      () => show({ type: 'failed' }),
    );
  };
  const problems = (): readonly string[] => {
    if (saving?.type === 'failed') return [messages.failed];
    if (saving?.type === 'saved')
      return saving.named.skipped.map(({ name, reason }) => messages.skipped[reason](name));
    if (saving?.type === 'asking')
      return [
        ...saving.named.sensitive.flatMap(({ name, kinds }) =>
          kinds.map((kind) => messages.sensitive[kind](name)),
        ),
        messages.notEncrypted,
      ];
    return (added?.failed ?? []).map(({ name, reason }) =>
      messages.notAdded(
        name,
        typeof reason === 'string' ? messages.reasons[reason] : files.reason(reason),
      ),
    );
  };
  const changes = (areSeparate: boolean): readonly string[] => [
    ...(added?.changes ?? [])
      .filter((change) => isEditedOnBoth(change) === areSeparate)
      .map((change) => notices.text({ type: 'run-named', change })),
    ...(added?.plans ?? [])
      .filter(({ type }) => (type === 'forked') === areSeparate)
      .map((plan) => restoredText(plan, messages)),
  ];
  return (
    <Stack gap={8}>
      <Row wrap>
        <Button onClick={save}>
          {saving?.type === 'asking' ? messages.saveAnyway : messages.save}
        </Button>
        {saving?.type === 'asking' && (
          <Button onClick={() => setLast(undefined)}>{messages.cancel}</Button>
        )}
        <FileButton label={messages.open} />
        <span aria-live="polite">
          {adding && messages.restoring}
          {saving?.type === 'working' && messages.working}
          {saving?.type === 'saved' &&
            messages.saved(saving.named.count, saving.named.skipped.length, saving.named.planCount)}
          {added &&
            messages.added(added.added, added.known, added.failed.length, added.versions ?? 0)}
        </span>
      </Row>
      {adding && <RunsProgress label={messages.restoring} progress={adding} />}
      {saving?.type === 'working' && exported && (
        <RunsProgress label={messages.working} progress={exported} />
      )}
      <Changes lines={changes(true)} tone="warning" />
      <Changes lines={changes(false)} />
      <Problems lines={problems()} />
    </Stack>
  );
}
