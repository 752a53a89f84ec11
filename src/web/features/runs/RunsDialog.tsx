/** Lists the runs that the browser stores, and lets the user open, rename and delete them. */

import { useState, type JSX } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import { SAVED_BYTES_MAX, UNNAMED_RUNS_MAX, type SavedRun } from '#protocol/saved-runs.ts';
import { RunRow } from '#web/features/runs/RunRow.tsx';
import { runTitle } from '#web/features/runs/run-text.ts';
import { useSavedRuns } from '#web/features/runs/use-saved-runs.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import '#web/features/runs/runs.css';

/** The result of the latest change. A failure is shown in its run's row. */
interface Outcome {
  readonly key: string;
  readonly text: string;
  readonly hasFailed: boolean;
}

/** This tab's row stays, and keeps the focus, when its run gets a new ID or is replaced. */
const keyOf = ({ id, openIn }: SavedRun): string => (openIn === 'this-tab' ? openIn : id);

export function RunsDialog(): JSX.Element {
  const { header } = useMessages();
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const { renameRun, deleteRun } = useActions();
  const { runs, hasFailed, refresh } = useSavedRuns();
  const [outcome, setOutcome] = useState<Outcome>();
  const report = (run: SavedRun, change: Promise<unknown>, done: string, failed: string): void => {
    const key = keyOf(run);
    setOutcome(undefined);
    void change
      .then(
        () => setOutcome({ key, text: done, hasFailed: false }),
        () => setOutcome({ key, text: failed, hasFailed: true }),
      )
      .then(refresh);
  };
  const rename = (run: SavedRun, name: string): void =>
    report(run, renameRun(run.id, name), messages.renamed(name), messages.failed.rename);
  const remove = (run: SavedRun, row: HTMLElement | null): void => {
    // The focused button is about to disappear, and so is its row unless it is this tab's.
    const next =
      run.openIn === 'this-tab' ? row : (row?.nextElementSibling ?? row?.previousElementSibling);
    if (next instanceof HTMLElement) next.focus();
    const done = messages.deleted(runTitle(run, messages, language));
    report(run, deleteRun(run.id), done, messages.failed.delete);
  };
  return (
    <Dialog title={header.runs}>
      <p>{messages.retention(UNNAMED_RUNS_MAX, formatByteSize(SAVED_BYTES_MAX))}</p>
      {hasFailed && (
        <Card padding="compact" tone="danger" role="alert">
          {messages.failed.list}{' '}
          <Button variant="link" size="inline" onClick={() => void refresh()}>
            {messages.retry}
          </Button>
        </Card>
      )}
      {runs === undefined && !hasFailed && <p className="quiet">{messages.loading}</p>}
      <ul aria-label={header.runs}>
        {runs?.map((run) => (
          <RunRow
            key={keyOf(run)}
            run={run}
            problem={outcome?.hasFailed && outcome.key === keyOf(run) ? outcome.text : undefined}
            onRename={(name) => rename(run, name)}
            onDelete={(row) => remove(run, row)}
          />
        ))}
      </ul>
      <p className="visually-hidden" role="status">
        {outcome?.hasFailed === false && outcome.text}
      </p>
    </Dialog>
  );
}
