/** Lists the runs that the browser stores, and lets the user open, rename and delete them. */

import { useRef, useState, type JSX } from 'react';
import { flushSync } from 'react-dom';
import { englishRuns } from '#i18n/en/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { RunFiles } from '#web/features/runs/RunFiles.tsx';
import { RunRow } from '#web/features/runs/RunRow.tsx';
import { RunsToolbar } from '#web/features/runs/RunsToolbar.tsx';
import { keyOf } from '#web/features/runs/run-order.ts';
import { runTitle } from '#web/features/runs/run-text.ts';
import { useRunFilter } from '#web/features/runs/use-run-filter.ts';
import { useSavedRuns } from '#web/features/runs/use-saved-runs.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { focusNeighbor } from '#web/shared/components/DeleteQuestion.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { usePlans } from '#web/shared/hooks/use-plans.ts';
import '#web/features/runs/runs.css';

/** Rows that are rendered at a time, because hundreds would slow down opening and filtering. */
const PORTION = 30;
/** With more runs, the dialog has a fixed height, so that filtering does not move the field. */
const SHORT_LIST_MAX = 4;

/** The result of the latest change. A failure is shown in the row `key`, or else above the list. */
interface Outcome {
  readonly key?: string;
  readonly text: string;
  readonly hasFailed?: boolean;
  /** The ID of a version that has become the current one. Its row shows the text. */
  readonly returnedTo?: string;
}

/** The control that was used is gone, and the list may be scrolled far down. */
const takeFocus = (element: HTMLElement | null): void => element?.focus();

export function RunsDialog(): JSX.Element {
  const { header } = useMessages();
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const { renameRun, deleteRun, deleteUnnamedRuns, returnToVersion } = useActions();
  const { runs, hasFailed, refresh } = useSavedRuns();
  const plans = usePlans() ?? [];
  const filter = useRunFilter(runs);
  const list = useRef<HTMLUListElement>(null);
  const [shownMax, setShownMax] = useState(PORTION);
  const [outcome, setOutcome] = useState<Outcome>();
  const problem = outcome?.hasFailed === true ? outcome : undefined;
  const report = (change: Promise<Outcome>, failure: Outcome): void => {
    setOutcome(undefined);
    void change.then(setOutcome, () => setOutcome({ ...failure, hasFailed: true }));
  };
  const rename = (run: SavedRun, name: string): void => {
    filter.keep(run);
    const gone = messages.failed.gone(runTitle(run, messages, language));
    report(
      renameRun(run.id, name).then((result) => {
        if (result === 'taken')
          return { key: keyOf(run), text: messages.failed.taken(name), hasFailed: true };
        return result ? { text: messages.renamed(name) } : { text: gone, hasFailed: true };
      }),
      { key: keyOf(run), text: messages.failed.rename },
    );
  };
  /** @param run the listed run, which is `version` or has it as an earlier one */
  const remove = (run: SavedRun, version: SavedRun, row: HTMLElement | null): void => {
    // The focused button is about to disappear, and so is its row unless it is this tab's.
    if (version !== run) row?.parentElement?.closest('li')?.focus();
    else if (run.openIn === 'this-tab') row?.focus();
    else if (filter.matches.length === 1) list.current?.focus();
    else focusNeighbor(row);
    const text = messages.deleted(runTitle(version, messages, language));
    report(
      deleteRun(version.id).then(() => ({ text })),
      { key: keyOf(run), text: messages.failed.delete },
    );
  };
  const returnTo = (run: SavedRun, version: SavedRun): void => {
    filter.keep(run);
    filter.keep(version);
    report(
      returnToVersion(version.id).then((isStored) =>
        isStored
          ? { text: messages.versions.returned, returnedTo: version.id }
          : { text: messages.failed.versionGone, hasFailed: true },
      ),
      { key: keyOf(run), text: messages.failed.return },
    );
  };
  const resultOf = (run: SavedRun): JSX.Element | undefined => {
    if (problem?.key === keyOf(run))
      return (
        <Card padding="compact" tone="danger" role="alert">
          {problem.text}
        </Card>
      );
    if (outcome?.returnedTo !== run.id || run.standing !== undefined) return undefined;
    return (
      <Card ref={takeFocus} padding="compact" tabIndex={-1}>
        {outcome.text}
      </Card>
    );
  };
  const removeUnnamed = (ids: readonly string[]): void => {
    list.current?.focus({ preventScroll: true });
    report(
      deleteUnnamedRuns(ids).then((count) => ({ text: messages.unnamed.deleted(count) })),
      { text: messages.failed.deleteUnnamed },
    );
  };
  const showMore = (): void => {
    flushSync(() => setShownMax(shownMax + PORTION));
    list.current?.querySelectorAll<HTMLElement>(':scope > li')[shownMax]?.focus();
  };
  return (
    <Dialog title={header.runs} isTall={runs !== undefined && runs.length > SHORT_LIST_MAX}>
      <p>{messages.retention}</p>
      <RunFiles showsResult />
      {hasFailed && (
        <Card padding="compact" tone="danger" role="alert">
          {messages.failed.list}{' '}
          <Button variant="link" size="inline" onClick={() => void refresh()}>
            {messages.retry}
          </Button>
        </Card>
      )}
      {runs === undefined && !hasFailed && <p className="quiet">{messages.loading}</p>}
      {runs !== undefined && (
        <RunsToolbar
          runs={runs}
          matches={filter.matches}
          filter={filter.text}
          onFilter={(text) => {
            filter.setText(text);
            setShownMax(PORTION);
          }}
          onDeleteUnnamed={removeUnnamed}
        />
      )}
      {problem !== undefined && problem.key === undefined && (
        <div ref={takeFocus} tabIndex={-1}>
          <Card padding="compact" tone="danger" role="alert">
            {problem.text}
          </Card>
        </div>
      )}
      <ul ref={list} tabIndex={-1} aria-label={header.runs}>
        {filter.matches.slice(0, shownMax).map((run) => (
          <RunRow
            key={keyOf(run)}
            run={run}
            plans={plans}
            hasSuccessor={
              runs?.some(
                ({ standing }) => standing?.type === 'separate' && standing.current === run.name,
              ) === true
            }
            result={resultOf(run)}
            onRename={(name) => rename(run, name)}
            onDelete={(version, row) => remove(run, version, row)}
            onReturn={(version) => returnTo(run, version)}
          />
        ))}
      </ul>
      {filter.matches.length > shownMax && (
        <Button onClick={showMore}>{messages.showMore(filter.matches.length - shownMax)}</Button>
      )}
      {filter.text !== '' && (
        <p className="quiet" aria-live="polite">
          {messages.matches(filter.matches.length)}
        </p>
      )}
      <p className="visually-hidden" role="status">
        {problem === undefined && outcome?.returnedTo === undefined && outcome?.text}
      </p>
    </Dialog>
  );
}
