/** Terminal line editing: history, history search, completion and shell shortcuts. */

import {
  useLayoutEffect,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { flushSync } from 'react-dom';
import { EMPTY_LINE, lineOf, withRecalled, withShown } from '#web/store/drafts.ts';
import { takeTypedAhead } from '#web/shared/commands/terminal-keys.ts';
import { searchInputHistory } from '#web/store/terminal/terminal-history.ts';
import { withBreakMarks, withFieldEdit } from '#web/features/terminal/line-breaks.ts';
import { usePaste } from '#web/features/terminal/use-paste.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { useActions, usePage, useAppState } from '#web/shared/hooks/playground-context.ts';
import { textStart } from '#base/text/shorten.ts';

/** History search state: the query and the number of newer matches skipped. */
interface Search {
  readonly text: string;
  readonly skip: number;
}

/** A key on the touch key bar. */
export type BarKey = 'tab' | 'interrupt' | 'up' | 'down' | 'left' | 'right';

export interface LineEditor {
  readonly value: string;
  /** Whether the line is a password, which has no history and no completion. */
  readonly isHidden: boolean;
  /** Query of the active history search, if any. */
  readonly searching: string | undefined;
  /** Completion candidates shown after Tab. */
  readonly choices: readonly string[];
  readonly setValue: (value: string) => void;
  readonly onKeyDown: (event: KeyboardEvent<HTMLInputElement>) => void;
  readonly onPaste: (event: ClipboardEvent<HTMLInputElement>) => void;
  readonly onCopy: (event: ClipboardEvent<HTMLInputElement>) => void;
  /** Handles a key from the touch key bar. */
  readonly press: (key: BarKey) => void;
}

/** Returns the longest common prefix. */
function commonPrefix(words: readonly string[]): string {
  const [first = '', ...rest] = words;
  let length = first.length;
  for (const word of rest) while (!word.startsWith(first.slice(0, length))) length--;
  return textStart(first, length);
}

/** Moves the caret by `by` characters. */
function moveCaret(input: HTMLInputElement | null, by: number): void {
  if (input === null) return;
  const at = Math.min(input.value.length, Math.max(0, (input.selectionStart ?? 0) + by));
  input.focus({ preventScroll: true });
  input.setSelectionRange(at, at);
}

/**
 * Manages line editing for one terminal.
 * @param input the terminal's input element
 */
export function useLineEditor(
  terminal: string,
  input: RefObject<HTMLInputElement | null>,
): LineEditor {
  const { type, endInput, interrupt, clearTerminal, complete, editLine } = useActions();
  const { playground } = usePage();
  const busy = useAppState((state) => screenOf(state.terminals, terminal).busy);
  const goesOn = useAppState((state) => screenOf(state.terminals, terminal).goesOn);
  const isHidden = useAppState((state) => screenOf(state.terminals, terminal).isEchoOff);
  const value = useAppState(({ drafts }) => lineOf(drafts, terminal).text);
  const [search, setSearch] = useState<Search>();
  // A search that is still open would show the password as its query.
  if (isHidden && search !== undefined) setSearch(undefined);
  const [choices, setChoices] = useState<readonly string[]>([]);
  const { onPaste, afterPastes, endLine } = usePaste(terminal);
  useLayoutEffect(() => {
    const { terminals, drafts } = playground.store.getState();
    const ahead = terminals.active === terminal ? takeTypedAhead() : '';
    if (ahead === '') return;
    const lines = (lineOf(drafts, terminal).text + ahead).split('\n');
    const text = lines.pop() ?? '';
    for (const line of lines) type(terminal, line);
    editLine(terminal, () => ({ ...EMPTY_LINE, text }));
  }, [playground, terminal, type, editLine]);
  const typed = (): readonly string[] =>
    screenOf(playground.store.getState().terminals, terminal).typed;
  const set = (text: string): void => {
    editLine(terminal, (line) => ({ ...line, text }));
    setChoices([]);
  };
  const recall = (step: -1 | 1): void => {
    if (isHidden) return;
    editLine(terminal, (line) => withRecalled(line, typed(), step));
    setChoices([]);
  };
  const find = (text: string, skip: number): void => {
    if (isHidden) return;
    const found = searchInputHistory(typed(), text, skip);
    if (found !== undefined || text === '') setSearch({ text, skip });
    else setSearch({ text, skip: Math.max(0, skip - 1) });
    if (found === undefined) return;
    editLine(terminal, (line) => withShown(line, typed().lastIndexOf(found), found));
    setChoices([]);
  };
  const stop = (): void => {
    endLine(value);
    setChoices([]);
    setSearch(undefined);
    if (busy || goesOn) interrupt(terminal);
  };
  const tab = async (cursor: number): Promise<void> => {
    if (isHidden) return;
    const { from, words } = await complete(terminal, value, cursor);
    const [only] = words;
    // Discard the completion if the user has typed in the meantime.
    if (only === undefined || input.current?.value !== withBreakMarks(value)) return;
    const start = words.length === 1 ? only : commonPrefix(words);
    const rest = value.slice(cursor);
    const needsSpace = words.length === 1 && !/[/=]$/.test(only) && !rest.startsWith(' ');
    const completed = value.slice(0, from) + start + (needsSpace ? ' ' : '');
    // A new value moves the caret to the end, so it must be rendered first.
    flushSync(() => set(completed + rest));
    if (rest !== '') input.current.setSelectionRange(completed.length, completed.length);
    setChoices(words.length === 1 ? [] : words);
  };
  const enter = (): void => {
    const line = value;
    endLine(line);
    setChoices([]);
    setSearch(undefined);
    afterPastes(line, (pasted) => type(terminal, pasted));
  };
  const onControl = (event: KeyboardEvent<HTMLInputElement>): void => {
    const selecting = event.currentTarget.selectionStart !== event.currentTarget.selectionEnd;
    const act: Readonly<Record<string, () => void>> = {
      c: stop,
      l: () => clearTerminal(terminal),
      u: () => set(''),
      r: () => find(search?.text ?? value, search === undefined ? 0 : search.skip + 1),
      d: () => {
        afterPastes(value, (line) => {
          if (line === '' && busy) endInput(terminal);
        });
      },
    };
    const chosen = act[event.key];
    if (chosen === undefined || (event.key === 'c' && selecting)) return;
    event.preventDefault();
    chosen();
  };
  const onSearchKey = (event: KeyboardEvent<HTMLInputElement>): boolean => {
    if (search === undefined) return false;
    if (event.key === 'Escape') {
      setSearch(undefined);
      event.stopPropagation();
    } else if (event.key === 'Backspace') find(search.text.slice(0, -1), 0);
    else if (event.key.length === 1) find(search.text + event.key, 0);
    else {
      setSearch(undefined);
      return false;
    }
    event.preventDefault();
    return true;
  };
  return {
    value: withBreakMarks(value),
    isHidden,
    searching: search?.text,
    choices,
    setValue: (edited) => set(withFieldEdit(value, edited)),
    onKeyDown: (event) => {
      if (event.ctrlKey) return onControl(event);
      if (onSearchKey(event)) return;
      if (event.key === 'Enter') enter();
      else if (event.key === 'ArrowUp') recall(-1);
      else if (event.key === 'ArrowDown') recall(1);
      // On an empty line, let Tab move focus to avoid a keyboard trap.
      else if (event.key === 'Tab' && !event.shiftKey && value !== '')
        void tab(event.currentTarget.selectionStart ?? value.length);
      else return;
      event.preventDefault();
    },
    onPaste,
    onCopy: (event) => {
      const { selectionStart, selectionEnd } = event.currentTarget;
      const selected = value.slice(selectionStart ?? 0, selectionEnd ?? 0);
      if (!selected.includes('\n')) return;
      event.preventDefault();
      event.clipboardData.setData('text/plain', selected);
    },
    press: (key) => {
      if (key === 'tab') void tab(input.current?.selectionStart ?? value.length);
      else if (key === 'interrupt') stop();
      else if (key === 'left' || key === 'right') moveCaret(input.current, key === 'left' ? -1 : 1);
      else recall(key === 'up' ? -1 : 1);
    },
  };
}
