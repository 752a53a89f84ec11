/** Messages about saving, files and links, shown above the editor. */

import { type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import type { FailureFileProblem } from '#protocol/build-raft/failure-file.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { UnsavedWarning } from '#web/shared/components/UnsavedWarning.tsx';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { CODE_KIB_MAX } from '#web/features/build-raft/saved/code-link.ts';

/** A notice with `code` applies only to that version, and closes when the code changes. */
export type FileNotice =
  | {
      readonly type: 'replaced';
      readonly code: string;
      readonly before: { readonly code: string; readonly step: Stage };
    }
  | { readonly type: 'tooLongForLink'; readonly code: string }
  | {
      readonly type: 'linkCopied' | 'linkReady';
      readonly code: string;
      readonly address: string;
      readonly hasFailure: boolean;
    }
  | { readonly type: 'badFailure'; readonly name: string; readonly problem: FailureFileProblem }
  | { readonly type: 'wrongType' | 'tooLarge' | 'unreadable'; readonly name: string };

/** The type keeps browsers from adding `.txt` to the name. */
export const downloadCode = ({ work, codeOf }: Session): void =>
  saveFile('raft.ts', codeOf(work.store.getState()), 'application/octet-stream');

export function UnsavedNotice({ session }: { readonly session: Session }): JSX.Element | undefined {
  const { notices, file } = useMessages(englishWorkbench);
  if (!useStore(session.work.store, (work) => work.isUnsaved)) return undefined;
  return (
    <UnsavedWarning className="raft-notice raft-notice-grave" text={notices.unsaved}>
      <Button onClick={() => downloadCode(session)}>{file.download}</Button>
    </UnsavedWarning>
  );
}

interface NoticeProps {
  readonly notice: FileNotice;
  readonly session: Session;
  readonly onDismiss: () => void;
}

function NoticeBody({ notice, session, onDismiss }: NoticeProps): JSX.Element {
  const { notices, replace } = useMessages(englishWorkbench);
  switch (notice.type) {
    case 'replaced': {
      const undo = (): void => {
        session.replaceCode(notice.before.code, notice.before.step);
        onDismiss();
      };
      return (
        <>
          <p>{replace.done}</p>
          <Button onClick={undo}>{replace.undo}</Button>
        </>
      );
    }
    case 'linkCopied':
    case 'linkReady':
      return (
        <>
          <p>
            {notices[notice.type]} {notice.hasFailure && notices.linkHasFailure}
          </p>
          <input
            type="text"
            readOnly
            aria-label={notices.link}
            value={notice.address}
            onFocus={({ target }) => target.select()}
          />
        </>
      );
    case 'tooLongForLink':
      return <p>{notices.tooLongForLink}</p>;
    case 'badFailure':
      return <p>{notices.badFailure[notice.problem](notice.name)}</p>;
    case 'tooLarge':
      return <p>{notices.tooLarge(notice.name, CODE_KIB_MAX)}</p>;
    case 'wrongType':
    case 'unreadable':
      return <p>{notices[notice.type](notice.name)}</p>;
  }
}

export function FileNoticeBar(props: NoticeProps): JSX.Element {
  const { dismiss } = useMessages(englishWorkbench).notices;
  const { notice } = props;
  const content = (
    <>
      <NoticeBody {...props} />
      <Button actsOnce variant="icon" aria-label={dismiss} onClick={props.onDismiss}>
        ×
      </Button>
    </>
  );
  return 'name' in notice || notice.type === 'tooLongForLink' ? (
    <ErrorNotice className="raft-notice raft-notice-grave" error={notice}>
      {content}
    </ErrorNotice>
  ) : (
    <div className="raft-notice">{content}</div>
  );
}
