/**
 * Notices about storage, links and failures, with their actions. They appear one at a time, in
 * place of the introduction.
 */

import { useEffect, useMemo, useState, type JSX, type ReactNode } from 'react';
import { isBugReport } from '#protocol/bug-report.ts';
import type { Notice } from '#protocol/controller.ts';
import { FOLLOW_PARAMETER } from '#protocol/follow-parameter.ts';
import { decidingMember } from '#web/store/actions/takeover-actions.ts';
import { OpenFileButton } from '#web/features/share/OpenFile.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';
import { sensitiveInRunFile } from '#web/store/run-file-content.ts';
import { offeredStoredRun } from '#web/store/standing-notices.ts';
import type { BadParameter, NoticeState, PlaygroundState } from '#web/store/state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import { hasLesson } from '#web/store/actions/lesson-actions.ts';
import { newestNotice } from '#web/app/layout/parts/newest-notice.ts';

function CopyReport({ report }: { readonly report: string }): JSX.Element {
  const messages = useMessages();
  const { copy, copied } = useCopy();
  const isSensitive = useMemo(() => sensitiveInRunFile(report).length > 0, [report]);
  return (
    <Button onClick={() => copy(report)}>
      {copied === report
        ? messages.notices.copied
        : isSensitive
          ? messages.notices.copySensitiveReport
          : messages.notices.copyReport}
    </Button>
  );
}

function ErrorBar({ children }: { readonly children: ReactNode }): JSX.Element {
  return <ErrorNotice className="notice notice-grave">{children}</ErrorNotice>;
}

/** How long the "restored" notice is shown. */
const READ_MILLIS = 20_000;

const isSevere = ({ notice }: NoticeState): boolean =>
  notice.type === 'stored-run-broken' || notice.type === 'bad-link' || isBugReport(notice);

/** Notices that offer the Runs dialog. */
const RUNS_NOTICES: ReadonlySet<Notice['type']> = new Set([
  'storage-full',
  'stored-run-broken',
  'run-taken',
  'run-missing',
  'run-unavailable',
] as const);

function NoticeBar({ entry }: { readonly entry: NoticeState }): JSX.Element {
  const messages = useMessages();
  const { dismissNotice, show, goToBranch, bringBack, listRuns } = useActions();
  const { notice, id } = entry;
  useEffect(() => {
    if (notice.type !== 'restored') return undefined;
    const timer = window.setTimeout(() => dismissNotice(id), READ_MILLIS);
    return () => {
      window.clearTimeout(timer);
    };
  }, [notice, id, dismissNotice]);
  useEffect(() => {
    if (offeredStoredRun(notice) === undefined) return undefined;
    // Listing withdraws the offer if another tab has deleted the run in the meantime.
    const check = (): void => void listRuns().catch(() => undefined);
    window.addEventListener('focus', check);
    return () => window.removeEventListener('focus', check);
  }, [notice, listRuns]);
  const content = (
    <>
      <p>{messages.notices.text(notice)}</p>
      {RUNS_NOTICES.has(notice.type) && (
        <Button onClick={() => show('runs')}>{messages.notices.showRuns}</Button>
      )}
      {(notice.type === 'branched' || notice.type === 'undone') && (
        <Button
          onClick={() => {
            dismissNotice(id);
            // Return to where the user left the branch, not to its end.
            goToBranch(notice.left, notice.type === 'branched' ? notice.at : undefined);
          }}
        >
          {messages.notices.goBackTo(notice.left)}
        </Button>
      )}
      {(notice.type === 'replaced' || notice.type === 'experiment-kept') && (
        <Button
          onClick={() => {
            dismissNotice(id);
            bringBack(notice.left);
          }}
        >
          {messages.notices.bringBack(notice.type !== 'replaced' || notice.back)}
        </Button>
      )}
      {isBugReport(notice) && <CopyReport report={notice.report} />}
      <Button actsOnce variant="text" onClick={() => dismissNotice(id)}>
        {messages.notices.dismiss}
      </Button>
    </>
  );
  if (isSevere(entry)) return <ErrorBar>{content}</ErrorBar>;
  return (
    <div className="notice" role="status">
      {content}
    </div>
  );
}

function ReloadButton(): JSX.Element {
  return <Button onClick={() => window.location.reload()}>{useMessages().notices.reload}</Button>;
}

/** Returns the effect of a reload. A lesson, an embed or a linked run reopens from its address. */
function runAfterReload(state: PlaygroundState): 'kept' | 'lost' | 'reopened' {
  if (state.frame === undefined || state.mode === 'embed' || hasLesson(state)) return 'reopened';
  if (state.address?.source !== undefined) return 'reopened';
  return state.frame.run.storage === 'browser' ? 'kept' : 'lost';
}

function UpdateBar(): JSX.Element {
  const messages = useMessages();
  const { setUpdate } = useActions();
  const outcome = useAppState(runAfterReload);
  return (
    <div className="notice" role="status">
      <p>{messages.notices.update[outcome]}</p>
      <ReloadButton />
      <Button actsOnce variant="text" onClick={() => setUpdate('none')}>
        {messages.notices.dismiss}
      </Button>
    </div>
  );
}

function UnopenedBar({ name, reason }: NonNullable<PlaygroundState['unopened']>): JSX.Element {
  const { files, notices } = useMessages();
  const { dismissUnopened } = useActions();
  // The file may need the newer version.
  const outcome = useAppState((state) =>
    state.update === 'ready' ? runAfterReload(state) : undefined,
  );
  return (
    <ErrorBar>
      <p>
        {files.notOpened(name, reason)}
        {outcome !== undefined && `\n${notices.update[outcome]}`}
      </p>
      {outcome !== undefined && <ReloadButton />}
      <Button actsOnce variant="text" onClick={dismissUnopened}>
        {notices.dismiss}
      </Button>
    </ErrorBar>
  );
}

function DivertedBar(): JSX.Element {
  const { notices } = useMessages();
  const { setUpdate } = useActions();
  const isEmbedded = useAppState((state) => state.mode === 'embed');
  const follow = (): void => {
    const url = new URL(location.href);
    url.searchParams.set(FOLLOW_PARAMETER, '1');
    // Sign-in pages refuse to appear in a frame.
    window.open(url, isEmbedded ? '_blank' : '_self');
  };
  return (
    <div className="notice" role="status">
      <p>{isEmbedded ? notices.divertedEmbed : notices.diverted}</p>
      <Button onClick={follow}>{notices.follow}</Button>
      <Button actsOnce variant="text" onClick={() => setUpdate('none')}>
        {notices.dismiss}
      </Button>
    </div>
  );
}

/** Unlike an {@link ErrorBar}, it stays on the page, because `Dialog` shows this failure itself. */
function LoadFailureBar(): JSX.Element {
  const messages = useMessages();
  const { setLoadFailed } = useActions();
  return (
    <div className="notice notice-grave" role="alert">
      <p>{messages.failedPart.notLoaded}</p>
      <ReloadButton />
      <Button actsOnce variant="text" onClick={() => setLoadFailed(false)}>
        {messages.notices.dismiss}
      </Button>
    </div>
  );
}

/** Characters of a name or value from a link that are shown. */
const QUOTED_MAX = 60;

function BadParameterBar({ name, value, problem }: BadParameter): JSX.Element {
  const messages = useMessages();
  const { setBadParameter, navigate } = useActions();
  const list = name.endsWith('scenario') ? 'examples' : 'course';
  const isChecking = useAppState((state) => state.update === 'checking');
  if (isChecking && problem !== 'port' && problem !== 'file' && problem !== 'unknown')
    return (
      <div className="notice" role="status">
        <p>{messages.notices.awaitingUpdate}</p>
        <Button actsOnce variant="text" onClick={() => setBadParameter(undefined)}>
          {messages.notices.dismiss}
        </Button>
      </div>
    );
  return (
    <ErrorBar>
      <p>
        {messages.notices.badParameter[problem](
          name.slice(0, QUOTED_MAX),
          value.slice(0, QUOTED_MAX),
        )}
      </p>
      {problem === 'file' && <OpenFileButton />}
      {problem !== 'port' && problem !== 'page' && problem !== 'file' && (
        <Button
          onClick={() => {
            setBadParameter(undefined);
            navigate({ page: list });
          }}
        >
          {messages.notices.browse[list]}
        </Button>
      )}
      <Button actsOnce variant="text" onClick={() => setBadParameter(undefined)}>
        {messages.notices.dismiss}
      </Button>
    </ErrorBar>
  );
}

/** Wall-clock milliseconds after which startup counts as slow. */
const LONG_START = 10_000;

/** Returns whether startup is taking unusually long. */
function useLongStart(): boolean {
  const opening = useAppState((state) => state.phase === 'opening');
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), LONG_START);
    return () => clearTimeout(timer);
  }, []);
  return opening && isLong;
}

function SlowStart(): JSX.Element {
  const messages = useMessages();
  return (
    <div className="notice" role="status">
      <p>{messages.slowStart}</p>
      <Button onClick={() => window.location.reload()}>{messages.tryAgain}</Button>
    </div>
  );
}

export function PausedBar(): JSX.Element {
  const { transport } = useMessages();
  const { play } = useActions();
  const member = useAppState(decidingMember);
  return (
    <div className="notice" role="status">
      <p>{member === undefined ? transport.needsTime : transport.needsDecision(member)}</p>
      {member === undefined && (
        <Button variant="primary" onClick={play}>
          {transport.run}
        </Button>
      )}
    </div>
  );
}

const NO_NOTICES: readonly NoticeState[] = [];

/** Returns the most severe notice, preferring the newest, or undefined if there is none. */
export function useNotice(): JSX.Element | undefined {
  const messages = useMessages();
  // Notices about the run wait until it is shown again.
  const showsRun = useAppState((state) => state.route.page === 'playground');
  const notices = useAppState((state) => (showsRun ? state.notices : NO_NOTICES));
  // A lesson or a takeover pauses time on purpose, and says so itself. A presenter steps
  // through requests, and a notice for each one would resize the picture.
  const needsTime = useAppState(
    (state) =>
      state.needsTime &&
      state.lesson === undefined &&
      state.takeover === undefined &&
      !layoutOptionsOf(state).hasAudience,
  );
  const update = useAppState((state) => state.update);
  const unopened = useAppState((state) => state.unopened);
  const failure = useAppState((state) => (state.phase === 'failed' ? state.failure : undefined));
  const hasStarted = useAppState((state) => state.frame !== undefined);
  const loadFailed = useAppState((state) => state.loadFailed);
  const badParameter = useAppState((state) => state.badParameter);
  const isLessonOpening = useAppState((state) => state.lessonOpening !== undefined);
  const slow = useLongStart();
  if (failure !== undefined)
    return (
      <ErrorBar>
        <p>{(hasStarted ? messages.notices.runFailed : messages.notices.openFailed)(failure)}</p>
        <ReloadButton />
        <CopyReport report={failure} />
      </ErrorBar>
    );
  // A failed download can be the reason why a file did not open.
  if (unopened !== undefined && !loadFailed) return <UnopenedBar {...unopened} />;
  // A redirect also makes downloads fail, and a reload would not help.
  if (update === 'diverted') return <DivertedBar />;
  if (loadFailed) return <LoadFailureBar />;
  // A link or stored run that did not open may need the newer version.
  if (update === 'ready') return <UpdateBar />;
  if (slow) return <SlowStart />;
  const grave = notices.findLast(isSevere);
  if (grave === undefined && badParameter !== undefined)
    return <BadParameterBar {...badParameter} />;
  const first = grave ?? newestNotice(notices, isLessonOpening);
  const isUrgent = grave !== undefined || first?.notice.type === 'no-free-terminal';
  if (!isUrgent && needsTime && showsRun) return <PausedBar />;
  return first === undefined ? undefined : <NoticeBar key={first.id} entry={first} />;
}
