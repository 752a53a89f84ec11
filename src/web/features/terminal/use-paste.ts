/** Sends pasted text to the simulation worker, which decides what it means. */

import { useRef, type ClipboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';
import { EMPTY_LINE, lineOf } from '#web/store/drafts.ts';

/** Applies the result of a paste to the input line, which may have grown since. */
type Edit = (line: string) => string;

interface Pasting {
  readonly onPaste: (event: ClipboardEvent<HTMLInputElement>) => void;
  /** Calls `act` with the line as it is once earlier pastes are done, since Enter can be faster. */
  readonly afterPastes: (line: string, act: (line: string) => void) => void;
  /** Starts a new line, which earlier pastes do not join. */
  readonly endLine: (line: string) => void;
}

export function usePaste(terminal: string): Pasting {
  const { paste, editLine } = useActions();
  const wholeLine = useAppState(({ drafts }) => lineOf(drafts, terminal).pasted);
  const value = useAppState(({ drafts }) => lineOf(drafts, terminal).text);
  const setLine = (edit: Edit): void =>
    editLine(terminal, (old) => ({ ...old, text: edit(old.text) }));
  const setWholeLine = (pasted: string | undefined): void =>
    editLine(terminal, (old) => ({ ...old, pasted }));
  const pending = useRef<Promise<Edit>>(undefined);
  const isWhole = useRef(false);
  const lineNumber = useRef(0);

  const onPaste: Pasting['onPaste'] = (event) => {
    const { selectionStart, selectionEnd } = event.currentTarget;
    const pasted = event.clipboardData.getData('text');
    if (pasted === '') return;
    const after = value.slice(selectionEnd ?? value.length);
    const inserted = after === '' ? pasted : pasted.replace(/\r?\n$/, '');
    const before = value.slice(0, selectionStart ?? value.length);
    // This edits a recalled command of several lines, which must still wait for Enter.
    if ((before + after).includes('\n')) {
      if (!/[\r\n]/.test(pasted)) return;
      event.preventDefault();
      setLine(() => before + inserted.replace(/\r\n?/g, '\n') + after);
      return;
    }
    // The user has not confirmed that line, so it must neither run nor take this text as arguments.
    const replacesLine = value !== '' && before === value && wholeLine === value;
    const text = (replacesLine ? '' : before) + inserted + after;
    const isBlock = /[\r\n]/.test(text.trim());
    const shown = isBlock ? '' : text.replace(/[\r\n]/g, '');
    // Otherwise the browser inserts the text, which keeps the caret and the undo history.
    if (replacesLine || /[\r\n]/.test(pasted)) {
      event.preventDefault();
      setLine(() => shown);
    }
    isWhole.current = isBlock || text.endsWith('\n');
    setWholeLine(isWhole.current ? shown : undefined);
    const startedIn = lineNumber.current;
    const done = Promise.resolve(pending.current)
      .then(() => paste(terminal, text))
      // If the worker is lost, the page already says so.
      .catch(() => undefined)
      .then((result): Edit => {
        const draft = result ?? value;
        if (pending.current === done && isWhole.current) setWholeLine(result ?? '');
        const edit: Edit = (line) =>
          line.startsWith(shown) ? draft + line.slice(shown.length) : line;
        if (pending.current === done) pending.current = undefined;
        // The next key must see the new line.
        if (isBlock) flushSync(() => setLine((line) => line || draft));
        else if (startedIn === lineNumber.current) flushSync(() => setLine(edit));
        // An early Enter does not confirm a draft that was made from several lines.
        return isBlock ? (line) => line : edit;
      });
    pending.current = done;
  };

  return {
    onPaste,
    endLine: (line) => {
      lineNumber.current++;
      // Several lines may yet leave a draft in an empty line.
      if (line !== '') isWhole.current = false;
      editLine(terminal, () => EMPTY_LINE);
    },
    afterPastes: (line, act) => {
      if (pending.current === undefined) act(line);
      else void pending.current.then((edit) => act(edit(line)));
    },
  };
}
