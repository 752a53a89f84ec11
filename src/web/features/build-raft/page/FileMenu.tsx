/** The menu that downloads, uploads, shares and replaces the code. It also takes dropped files. */

import { useEffect, useEffectEvent, useRef, useState, type JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { MenuList } from '#web/shared/menu/MenuList.tsx';
import { downloadCode, type FileNotice } from '#web/features/build-raft/page/Notices.tsx';
import { ReplaceDialog } from '#web/features/build-raft/page/ReplaceDialog.tsx';
import { backupsOf } from '#web/features/build-raft/saved/backups.ts';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { CODE_EXTENSIONS, readCodeFile } from '#web/features/build-raft/saved/code-file.ts';
import { encodeCodeLink } from '#web/features/build-raft/saved/code-link.ts';
import { skeletonFor } from '#web/features/build-raft/steps/step-code.ts';

interface Replacement {
  readonly text: string;
  readonly code: string;
  readonly step?: Stage;
}

async function shareCode(code: string, step: Stage): Promise<FileNotice> {
  const fragment = await encodeCodeLink(code, step);
  if (fragment === undefined) return { type: 'tooLongForLink', code };
  // The current query may contain the secret for the client ports.
  const query = formatRoute('', { page: 'build-raft' });
  const address = `${location.origin}${location.pathname}${query}${fragment}`;
  try {
    await navigator.clipboard.writeText(address);
    return { type: 'linkCopied', code, address };
  } catch {
    return { type: 'linkReady', code, address };
  }
}

function intercept(event: DragEvent): void {
  if (event.dataTransfer?.types.includes('Files') !== true) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Takes a dropped file before the editor inserts it or the playground opens it. */
function useDroppedFile(onFile: (file: File) => void): void {
  const onDrop = useEffectEvent((event: DragEvent) => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    intercept(event);
    onFile(file);
  });
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    window.addEventListener('dragover', intercept, options);
    window.addEventListener('drop', onDrop, options);
    return () => listening.abort();
  }, []);
}

interface FileMenuProps {
  readonly session: Session;
  readonly onNotice: (notice: FileNotice) => void;
}

export function FileMenu({ session, onNotice }: FileMenuProps): JSX.Element {
  const { file, replace } = useMessages(englishWorkbench);
  const work = useStore(session.work.store);
  const [isOpen, setOpen] = useState(false);
  const [asked, setAsked] = useState<Replacement>();
  const menu = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [input, setInput] = useState<HTMLInputElement | null>(null);
  const upload = async (chosen: File): Promise<void> => {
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
          {item(file.share, () => void shareCode(session.codeOf(work), step).then(onNotice))}
          {step !== 1 &&
            item(file.useReference, () =>
              setAsked({ text: replace.withReference(step), code: skeletonFor(step) }),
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
        onChange={({ target }) => {
          const chosen = target.files?.[0];
          if (chosen !== undefined) void upload(chosen);
          target.value = '';
        }}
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
