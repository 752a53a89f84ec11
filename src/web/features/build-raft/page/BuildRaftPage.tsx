/** The Build Raft page. Shows the student's own code, or a separate copy from a link or a file. */

import { useCallback, useEffect, useState, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { WORK_KEY } from '#web/features/build-raft/saved/saved-work.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CODE_FRAGMENT } from '#web/store/navigation/route.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useFragment } from '#web/shared/hooks/use-fragment.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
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
  saved,
  leave,
}: Pick<CopyProps, 'leave'> & { readonly saved: OpenedFailure }): JSX.Element {
  const { shared } = useMessages(englishWorkbench);
  const { failure, source, fileName } = saved;
  const lastFailure = { test: failure.test, seed: failure.seed };
  const [session] = useState(() =>
    copySession({ code: source ?? '', step: stageOfFailure(failure), lastFailure, saved }),
  );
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

function LinkedWorkbench({
  fragment,
  leave,
}: Pick<CopyProps, 'leave'> & { readonly fragment: string }): JSX.Element | undefined {
  const { shared } = useMessages(englishWorkbench);
  const [opened, setOpened] = useState<Session | Extract<LinkedCode, { type: 'error' }>>();
  useEffect(() => {
    void decodeCodeLink(fragment).then((link) =>
      setOpened(link.type === 'ok' ? copySession(link) : link),
    );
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
  const [file, setFile] = useState<{ saved: OpenedFailure; fragment: string; count: number }>();
  if (file !== undefined && file.fragment !== fragment) setFile(undefined);
  const open = useCallback(
    (saved: OpenedFailure) =>
      setFile((last) => ({ saved, fragment, count: (last?.count ?? 0) + 1 })),
    [fragment],
  );
  const isLink = fragment.startsWith(CODE_FRAGMENT);
  const leave = (): void => {
    setFile(undefined);
    // The page's own address has no fragment.
    if (isLink) navigate({ page: 'build-raft' });
  };
  const workbench = isLink ? (
    <LinkedWorkbench key={fragment} fragment={fragment} leave={leave} />
  ) : (
    <Workbench session={ownSession} />
  );
  return (
    <OpenFailure value={open}>
      <h1 className="visually-hidden">{title}</h1>
      {file === undefined ? (
        workbench
      ) : (
        <FailureFromFile key={file.count} saved={file.saved} leave={leave} />
      )}
    </OpenFailure>
  );
}
