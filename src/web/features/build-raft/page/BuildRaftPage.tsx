/** The Build Raft page. Shows the student's own code, or a separate copy of the code in a link. */

import { useEffect, useState, type JSX } from 'react';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { WORK_KEY } from '#web/features/build-raft/saved/saved-work.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CODE_FRAGMENT } from '#web/store/navigation/route.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useFragment } from '#web/shared/hooks/use-fragment.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';
import { ReplaceDialog } from '#web/features/build-raft/page/ReplaceDialog.tsx';
import { createSession, type Session } from '#web/features/build-raft/saved/session.ts';
import { Workbench } from '#web/features/build-raft/page/Workbench.tsx';
import { decodeCodeLink, type LinkedCode } from '#web/features/build-raft/saved/code-link.ts';
import { createCopyStore, createWorkStore } from '#web/features/build-raft/saved/work-store.ts';
import { skeletonFor } from '#web/features/build-raft/steps/step-code.ts';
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
const ownSession = createSession(work, skeletonFor);

function SharedCopy({ session }: { readonly session: Session }): JSX.Element {
  const { shared, replace } = useMessages(englishWorkbench);
  const { navigate } = useActions();
  const [isAsking, setAsking] = useState(false);
  useEffect(() => session.cancel, [session]);
  // The page's own address has no fragment.
  const leave = (): void => navigate({ page: 'build-raft' });
  const keep = (): void => {
    const copy = session.work.store.getState();
    ownSession.replaceCode(session.codeOf(copy), copy.step);
    leave();
  };
  return (
    <Workbench session={session} isCopy>
      <div className="raft-notice raft-shared" role="note">
        <p>
          <strong>{shared.title}</strong> {shared.explained}
        </p>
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

function LinkedWorkbench({ fragment }: { readonly fragment: string }): JSX.Element | undefined {
  const { shared } = useMessages(englishWorkbench);
  const [opened, setOpened] = useState<Session | Extract<LinkedCode, { type: 'error' }>>();
  useEffect(() => {
    void decodeCodeLink(fragment).then((link) =>
      setOpened(
        link.type === 'ok'
          ? createSession(createCopyStore({ code: link.code, step: link.step }), skeletonFor)
          : link,
      ),
    );
  }, [fragment]);
  if (opened === undefined) return undefined;
  if (!('problem' in opened)) return <SharedCopy session={opened} />;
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
  return (
    <>
      <h1 className="visually-hidden">{title}</h1>
      {fragment.startsWith(CODE_FRAGMENT) ? (
        <LinkedWorkbench key={fragment} fragment={fragment} />
      ) : (
        <Workbench session={ownSession} />
      )}
    </>
  );
}
