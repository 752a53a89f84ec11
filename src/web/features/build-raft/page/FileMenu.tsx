/** The menu that downloads, uploads, shares and replaces the code. It also takes dropped files. */

import { useRef, useState, type ChangeEvent, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { MenuList } from '#web/shared/menu/MenuList.tsx';
import { downloadCode, type FileNotice } from '#web/features/build-raft/page/Notices.tsx';
import { ReplaceDialog } from '#web/features/build-raft/page/ReplaceDialog.tsx';
import { useOpenFailure } from '#web/features/build-raft/page/opened-failure.ts';
import { useDroppedFile } from '#web/features/build-raft/page/use-dropped-file.ts';
import { backupsOf } from '#web/features/build-raft/saved/backups.ts';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import { failureOf, type Session } from '#web/features/build-raft/saved/session.ts';
import { CODE_EXTENSIONS, readCodeFile } from '#web/features/build-raft/saved/code-file.ts';
import { encodeCodeLink } from '#web/features/build-raft/saved/code-link.ts';
import {
  HAS_SOLUTIONS,
  referenceFor,
  skeletonFor,
} from '#web/features/build-raft/steps/step-code.ts';

interface Replacement {
  readonly text: string;
  readonly code: string;
  readonly step?: Stage;
}

/** Throws without a fragment, which leaves the clipboard as it is. */
function addressOf(fragment: string | undefined): string {
  if (fragment === undefined) throw new Error('the code is too long for a link');
  // The current query may contain the secret for the client ports.
  const query = formatRoute('', { page: 'build-raft' });
  return `${location.origin}${location.pathname}${query}${fragment}`;
}

async function shareCode(
  { work, store, codeOf }: Session,
  copy: (text: Promise<string>) => Promise<boolean>,
): Promise<FileNotice> {
  const code = codeOf(work.store.getState());
  const { check } = store.getState();
  // The failure of an earlier version would point to the wrong lines.
  const hasFailure = check.type === 'finished' && failureOf(check)?.source === code;
  const fragment = hasFailure
    ? encodeCodeLink(code, check.step, failureOf(check))
    : encodeCodeLink(code, work.store.getState().step);
  const address = fragment.then(addressOf);
  const isCopied = await copy(address);
  if ((await fragment) === undefined) return { type: 'tooLongForLink', code };
  return { type: isCopied ? 'linkCopied' : 'linkReady', code, address: await address, hasFailure };
}

/** Clears the input, so that the same file can be chosen again. */
function takeFile(
  { target }: ChangeEvent<HTMLInputElement>,
  onFile: (file: File) => unknown,
): void {
  const chosen = target.files?.[0];
  if (chosen !== undefined) onFile(chosen);
  target.value = '';
}

interface FileMenuProps {
  readonly session: Session;
  readonly onNotice: (notice: FileNotice) => void;
}

export function FileMenu({ session, onNotice }: FileMenuProps): JSX.Element {
  const { file, replace } = useMessages(englishWorkbench);
  const { copy } = useActions();
  const work = useStore(session.work.store);
  const [isOpen, setOpen] = useState(false);
  const [asked, setAsked] = useState<Replacement>();
  const menu = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [input, setInput] = useState<HTMLInputElement | null>(null);
  const [failureInput, setFailureInput] = useState<HTMLInputElement | null>(null);
  const openFailure = useOpenFailure(onNotice);
  const upload = async (chosen: File): Promise<void> => {
    if (/\.json$/i.test(chosen.name)) return openFailure(chosen);
    const read = await readCodeFile(chosen);
    if (read.type === 'error') onNotice({ type: read.problem, name: chosen.name });
    else setAsked({ text: replace.withFile(chosen.name), code: read.code });
  };
  useDroppedFile((dropped) => void upload(dropped));
  const close = (isFocusReturned: boolean): void => {
    setOpen(false);
    if (isFocusReturned) button.current?.focus();
  };
  const item = (text: string, run: () => void): JSX.Element => (
    <Button
      key={text}
      role="menuitem"
      variant="menuItem"
      onClick={() => {
        close(true);
        run();
      }}
    >
      {text}
    </Button>
  );
  const { step } = work;
  return (
    <div className="raft-file" ref={menu}>
      <Button
        ref={button}
        variant="text"
        hasArrow
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {file.menu}
      </Button>
      {isOpen && (
        <MenuList label={file.menu} className="context-menu" menu={menu} onClose={close}>
          {item(file.download, () => downloadCode(session))}
          {item(file.upload, () => input?.click())}
          {item(file.openFailure, () => failureInput?.click())}
          {item(file.share, () => void shareCode(session, copy).then(onNotice))}
          {HAS_SOLUTIONS &&
            step !== 1 &&
            item(file.useReference, () =>
              setAsked({ text: replace.withReference(step), code: skeletonFor(step) }),
            )}
          {/* No later skeleton contains these two solutions. */}
          {HAS_SOLUTIONS &&
            (step === 7 || step === 'disk') &&
            item(file.useSolution, () =>
              setAsked({ text: replace.withSolution, code: referenceFor(step) }),
            )}
          {item(file.reset, () =>
            setAsked({ text: replace.withSkeleton, code: skeletonFor(1), step: 1 }),
          )}
          {backupsOf(work).map((code, age) =>
            item(
              age === 0 ? file.restore : file.restoreOlder(age, code.trimEnd().split('\n').length),
              () => session.replaceCode(code),
            ),
          )}
        </MenuList>
      )}
      <input
        ref={setInput}
        type="file"
        hidden
        accept={CODE_EXTENSIONS.join()}
        aria-label={file.upload}
        onChange={(event) => takeFile(event, upload)}
      />
      <input
        ref={setFailureInput}
        type="file"
        hidden
        accept=".json"
        aria-label={file.openFailure}
        onChange={(event) => takeFile(event, openFailure)}
      />
      {asked !== undefined && (
        <ReplaceDialog
          session={session}
          code={asked.code}
          text={asked.text}
          onClose={() => setAsked(undefined)}
          onReplace={() => {
            const before = { code: session.codeOf(work), step };
            session.replaceCode(asked.code, asked.step);
            if (asked.code !== before.code)
              onNotice({ type: 'replaced', code: asked.code, before });
          }}
        />
      )}
    </div>
  );
}
