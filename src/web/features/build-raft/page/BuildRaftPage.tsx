/** The Build Raft page. Shows the student's own code, or a separate copy from a link or a file. */

import { useCallback, useEffect, useReducer, useState, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { WORK_KEY } from '#web/features/build-raft/saved/saved-work.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CODE_FRAGMENT } from '#web/store/navigation/route.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useFragment } from '#web/shared/hooks/use-fragment.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import { createEntryMemory } from '#web/features/build-raft/page/entry-memory.ts';
import { OpenFailure, type OpenedFailure } from '#web/features/build-raft/page/opened-failure.ts';
import { ReplayOnly } from '#web/features/build-raft/page/ReplayOnly.tsx';
import { stageOfFailure } from '#web/features/build-raft/saved/saved-failure.ts';
import { useSolutionRunner } from '#web/features/build-raft/use-solution-runner.ts';
import { ReplaceDialog } from '#web/features/build-raft/page/ReplaceDialog.tsx';
import { createSession, type Session } from '#web/features/build-raft/saved/session.ts';
import { Workbench } from '#web/features/build-raft/page/Workbench.tsx';
import {
  decodeCodeLink,
  type LinkedCode,
  type SharedCode,
} from '#web/features/build-raft/saved/code-link.ts';
import { createCopyStore, createWorkStore } from '#web/features/build-raft/saved/work-store.ts';
import { skeletonFor, STARTERS } from '#web/features/build-raft/steps/step-code.ts';
import { currentAddress } from '#web/shared/history-entry.ts';
import '#web/features/build-raft/page/workbench.css';

const work = createWorkStore(() => window.localStorage);

window.addEventListener('storage', ({ key }) => {
  if (key === WORK_KEY || key === null) work.refresh();
});
window.addEventListener('beforeunload', (event) => {
  const { isUnsaved, code } = work.store.getState();
  if (isUnsaved && code !== undefined) event.preventDefault();
});

/**
 * The session for the student's own code. It belongs to the tab instead of a run, so that results
 * and unsaved code survive a visit to a lesson or a link.
 */
const ownSession = createSession(work, skeletonFor, STARTERS);

const copySession = ({ code, step, lastFailure, saved }: SharedCode): Session =>
  createSession(createCopyStore({ code, step, lastFailure }, saved), skeletonFor, STARTERS);

interface FileCopy {
  readonly saved: OpenedFailure;
  readonly session: Session;
}

function copyOfFile(saved: OpenedFailure): FileCopy {
  const { failure, source: code = '' } = saved;
  const lastFailure = { test: failure.test, seed: failure.seed };
  const step = stageOfFailure(failure);
  return { saved, session: copySession({ code, step, lastFailure, saved }) };
}

/** Copies keep their edits and results while the user follows a link and comes back. */
const linkCopies = createEntryMemory<Session>('linkCopy');
const fileCopies = createEntryMemory<FileCopy>('fileCopy');

interface CopyProps {
  readonly session: Session;
  /** The failure file that the code came from. Otherwise it came from a link. */
  readonly fileName?: string;
  readonly leave: () => void;
}

function SharedCopy({ session, fileName, leave }: CopyProps): JSX.Element {
  const { shared, replace } = useMessages(englishWorkbench);
  const runner = useSolutionRunner();
  const isUntested = useStore(session.store, ({ check }) => check.type === 'none');
  const namesFailure = useStore(session.work.store, (copy) => copy.lastFailure !== undefined);
  const [isAsking, setAsking] = useState(false);
  useEffect(() => session.cancel, [session]);
  const keep = (): void => {
    const copy = session.work.store.getState();
    ownSession.replaceCode(session.codeOf(copy), copy.step);
    leave();
  };
  return (
    <Workbench session={session} isCopy>
      <div className="raft-notice raft-shared" role="note">
        <p>
          <strong>{fileName ?? shared.title}</strong>{' '}
          {fileName === undefined ? shared.explained : shared.fromFile}
        </p>
        {isUntested && namesFailure && (
          <Button variant="primary" onClick={() => session.runTests(runner)}>
            {shared.reproduce}
          </Button>
        )}
        <Button onClick={() => setAsking(true)}>{shared.keep}</Button>
        <Button onClick={leave}>{shared.back}</Button>
        {isAsking && (
          <ReplaceDialog
            session={ownSession}
            code={session.codeOf(session.work.store.getState())}
            text={replace.withCopy}
            onReplace={keep}
            onClose={() => setAsking(false)}
          />
        )}
      </div>
    </Workbench>
  );
}

function FailureFromFile({
  saved: { source, fileName },
  session,
  leave,
}: FileCopy & Pick<CopyProps, 'leave'>): JSX.Element {
  const { shared } = useMessages(englishWorkbench);
  if (source !== undefined)
    return <SharedCopy session={session} fileName={fileName} leave={leave} />;
  return (
    <ReplayOnly session={session}>
      <div className="raft-notice raft-shared" role="note">
        <p>
          <strong>{fileName}</strong> {shared.withoutSource}
        </p>
        <Button onClick={leave}>{shared.back}</Button>
      </div>
    </ReplayOnly>
  );
}

function ClosedFileNotice({ leave }: Pick<CopyProps, 'leave'>): JSX.Element {
  const { shared, notices } = useMessages(englishWorkbench);
  return (
    <div className="raft-notice raft-notice-grave">
      <p role="alert">{shared.fileClosed}</p>
      <Button variant="icon" aria-label={notices.dismiss} onClick={leave}>
        ×
      </Button>
    </div>
  );
}

function LinkedWorkbench({
  fragment,
  leave,
}: Pick<CopyProps, 'leave'> & { readonly fragment: string }): JSX.Element | undefined {
  const { shared } = useMessages(englishWorkbench);
  const [opened, setOpened] = useState<
    Session | Extract<LinkedCode, { type: 'error' }> | undefined
  >(linkCopies.get);
  useEffect(() => {
    if (linkCopies.get() !== undefined) return;
    void decodeCodeLink(fragment).then((link) => {
      if (link.type !== 'ok') return setOpened(link);
      const session = copySession(link);
      if (currentAddress().hash === fragment) linkCopies.set(session);
      setOpened(session);
    });
  }, [fragment]);
  if (opened === undefined) return undefined;
  if (!('problem' in opened)) return <SharedCopy session={opened} leave={leave} />;
  return (
    <Workbench session={ownSession}>
      <p className="raft-notice raft-notice-grave" role="alert">
        {shared[opened.problem]}
      </p>
    </Workbench>
  );
}

export function BuildRaftPage(): JSX.Element {
  const title = useMessages().navigation.pages['build-raft'];
  usePageTitle(title);
  const fragment = useFragment();
  const { navigate } = useActions();
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const open = useCallback((saved: OpenedFailure) => {
    fileCopies.set(copyOfFile(saved));
    renderAgain();
  }, []);
  // `useFragment` renders again whenever the history entry changes.
  const [file, fileId] = [fileCopies.get(), fileCopies.id()];
  const isLink = fragment.startsWith(CODE_FRAGMENT);
  const leave = (): void => {
    fileCopies.set(undefined);
    renderAgain();
    // The page's own address has no fragment.
    if (isLink) navigate({ page: 'build-raft' });
  };
  const workbench = isLink ? (
    <LinkedWorkbench key={fragment} fragment={fragment} leave={leave} />
  ) : (
    <Workbench session={ownSession}>
      {fileId !== undefined && <ClosedFileNotice leave={leave} />}
    </Workbench>
  );
  return (
    <OpenFailure value={open}>
      <h1 className="visually-hidden">{title}</h1>
      {file === undefined ? workbench : <FailureFromFile key={fileId} {...file} leave={leave} />}
    </OpenFailure>
  );
}
