/**
 * Bounded terminal scrollback that joins output chunks into lines. Lines are stored in blocks, so
 * adding one changes and rerenders only the last block, however long the scrollback is.
 */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { onOneLine } from '#base/text/shell-quote.ts';

/** `input` is a typed line, and `click` is a command echoed for a UI action. */
export type TerminalLineKind = 'input' | 'click' | 'output' | 'error' | 'note';

export interface TerminalLine {
  readonly id: number;
  readonly kind: TerminalLineKind;
  readonly text: string;
  /** Prompt shown before a typed line. */
  readonly prompt: string;
  /** Set on the lines of a command that has several. */
  readonly part?: 'continued' | 'last';
  /** Replaces the text in a `note`, so that it follows the page's language. */
  readonly note?: TerminalNote;
}

/** A run of consecutive lines. */
export interface TerminalBlock {
  readonly id: number;
  readonly lines: readonly TerminalLine[];
}

export interface TerminalState {
  readonly blocks: readonly TerminalBlock[];
  readonly nextId: number;
  /** Whether a foreground program is running. */
  readonly busy: boolean;
  /** Whether that program is reading a password, which must not be shown or remembered. */
  readonly isEchoOff: boolean;
  /** Whether the last line is unterminated. */
  readonly open: boolean;
  /** Incomplete escape sequence from the previous chunk. */
  readonly held: string;
  /** Exit code of the last command, or undefined before the first one. */
  readonly code: number | undefined;
  /** Input history, oldest first. */
  readonly typed: readonly string[];
  /** Prompt that names the current endpoint. Empty until the endpoint is known. */
  readonly prompt: string;
  /** Whether the last input was incomplete and the next line continues it. */
  readonly goesOn: boolean;
  /** Whether the page opened this terminal for a watch or the like, and only it has typed there. */
  readonly isReusable: boolean;
}

/** Maximum scrollback length. Older lines are dropped a block at a time. */
export const TERMINAL_LINES_MAX = 10_000;
export const BLOCK_LINES = 100;
const BLOCKS_MAX = TERMINAL_LINES_MAX / BLOCK_LINES;
const TYPED_MAX = 500;

export const EMPTY_TERMINAL: TerminalState = {
  blocks: [],
  nextId: 1,
  busy: false,
  isEchoOff: false,
  open: false,
  held: '',
  code: undefined,
  typed: [],
  prompt: '',
  goesOn: false,
  isReusable: false,
};

type NewLine = Pick<TerminalLine, 'kind' | 'text' | 'note' | 'part'> & { readonly prompt?: string };

function appended(state: TerminalState, lines: readonly NewLine[]): TerminalState {
  const blocks = [...state.blocks];
  let id = state.nextId;
  for (let from = 0; from < lines.length;) {
    const last = blocks.at(-1);
    const room = last === undefined ? 0 : BLOCK_LINES - last.lines.length;
    const open = last !== undefined && room > 0 ? (blocks.pop() ?? last) : { id, lines: [] };
    const made = lines
      .slice(from, from + (room > 0 ? room : BLOCK_LINES))
      .map((line) => ({ ...line, id: id++, prompt: line.prompt ?? '' }));
    blocks.push({ id: open.id, lines: [...open.lines, ...made] });
    from += made.length;
  }
  return { ...state, blocks: blocks.slice(-BLOCKS_MAX), nextId: id };
}

/* eslint-disable no-control-regex */
const CLEAR = /\u001b\[[23]J|\u001bc/g;
const CODE =
  /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|[ -/]*[0-Z\\^-~])/g;
/**
 * Matches an incomplete trailing escape sequence, or a carriage return that may be part of CRLF.
 */
const INCOMPLETE_CODE = /(?:\r|\u001b(?:\[[0-?]*[ -/]*|\][^\u0007\u001b]*\u001b?|[ -/]*))$/;
const UNSEEN = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g;
/* eslint-enable no-control-regex */

/** Maximum length of an incomplete escape sequence. Longer ones are discarded. */
const CODE_MAX = 200;

interface ParsedOutput {
  /** Whether the screen was cleared before this text. */
  readonly clears: boolean;
  readonly text: string;
  /** Incomplete suffix to prepend to the next chunk. */
  readonly held: string;
}

/** Parses a chunk of output. Codes other than clear screen and carriage return are stripped. */
function parseTerminalOutput(text: string): ParsedOutput {
  const begun = INCOMPLETE_CODE.exec(text)?.[0] ?? '';
  const held = begun.length > CODE_MAX ? '' : begun;
  const whole = text.slice(0, text.length - begun.length);
  const pieces = whole.split(CLEAR);
  return {
    clears: pieces.length > 1,
    text: (pieces.at(-1) ?? '').replace(CODE, '').replace(UNSEEN, ''),
    held,
  };
}

/** Applies carriage returns, so that text after each one overwrites the start of the line. */
const applyCarriageReturns = (line: string): string =>
  line.includes('\r')
    ? line.split('\r').reduce((seen, part) => part + seen.slice(part.length))
    : line;

/** Appends `text` to the last line. */
function extended(state: TerminalState, text: string): TerminalState {
  const block = state.blocks.at(-1);
  const line = block?.lines.at(-1);
  if (block === undefined || line === undefined) return state;
  const lines = [
    ...block.lines.slice(0, -1),
    { ...line, text: applyCarriageReturns(line.text + text) },
  ];
  return { ...state, blocks: [...state.blocks.slice(0, -1), { ...block, lines }] };
}

/** Adds a typed or clicked command. Multiline text is split into separate lines. */
export function withEntered(
  state: TerminalState,
  text: string,
  kind: 'input' | 'click',
): TerminalState {
  const recalled = onOneLine(text);
  const typed =
    kind === 'input' && text.trim() !== '' && state.typed.at(-1) !== recalled
      ? [...state.typed, recalled].slice(-TYPED_MAX)
      : state.typed;
  const promptAt = (at: number): string =>
    state.busy ? '' : state.goesOn || at > 0 ? '>' : state.prompt;
  const lines = text.split('\n').map((piece, at, { length }): NewLine => ({
    kind,
    text: piece,
    prompt: promptAt(at),
    ...(length > 1 && { part: at === length - 1 ? 'last' : 'continued' }),
  }));
  const isReusable = state.isReusable && text.trim() === '';
  return { ...appended({ ...state, open: false }, lines), typed, isReusable };
}

/** Merges the history entries of an incomplete command and the line that continued it. */
export function withJoined(state: TerminalState, start: string, line: string): TerminalState {
  const { typed } = state;
  const [first, second] = [onOneLine(start), onOneLine(line)];
  // Later lines may have been typed ahead. A blank or repeated line has no entry.
  const pair = typed.findLastIndex((entry, at) => entry === first && typed[at + 1] === second);
  const at = pair < 0 ? typed.lastIndexOf(first) : pair;
  if (at < 0) return state;
  const whole = onOneLine(`${start}\n${line}`);
  const entries = typed[at - 1] === whole ? [] : [whole];
  return { ...state, typed: typed.toSpliced(at, pair < 0 ? 1 : 2, ...entries) };
}

export const withNote = (state: TerminalState, note: TerminalNote): TerminalState =>
  appended({ ...state, open: false }, [{ kind: 'note', text: '', note }]);

/** Hides the prompt. Stepping back and forth does not repeat the note. */
export function withRunning(state: TerminalState, note: TerminalNote | undefined): TerminalState {
  const isNew =
    note !== undefined && JSON.stringify(note) !== JSON.stringify(lastLine(state)?.note);
  return { ...(isNew ? withNote(state, note) : state), busy: true };
}

/** Adds a chunk of output, which may start or end mid-line. */
export function withOutput(before: TerminalState, printed: string, stderr: boolean): TerminalState {
  const { clears, text, held } = parseTerminalOutput(before.held + printed);
  const state = {
    ...before,
    held,
    ...(clears ? { blocks: EMPTY_TERMINAL.blocks, open: false } : {}),
  };
  if (text === '') return state;
  const kind: TerminalLineKind = stderr ? 'error' : 'output';
  const open = !text.endsWith('\n');
  const pieces = (open ? text : text.slice(0, -1))
    .split('\n')
    .map((piece) => ({ kind, text: piece }));
  const goesOn = state.open && lastLine(state)?.kind === kind;
  const [first, ...rest] = pieces;
  const seen = (lines: readonly NewLine[]): readonly NewLine[] =>
    lines.map((line) => ({ ...line, text: applyCarriageReturns(line.text) }));
  const next = goesOn
    ? appended(extended(state, first?.text ?? ''), seen(rest))
    : appended(state, seen(pieces));
  return { ...next, open };
}

const lastLine = (state: TerminalState): TerminalLine | undefined =>
  state.blocks.at(-1)?.lines.at(-1);

/** Returns all lines, oldest first. */
export const linesOf = (state: TerminalState): readonly TerminalLine[] =>
  state.blocks.flatMap((block) => block.lines);

/** Returns a command's output so far as one string. */
export function outputText(state: TerminalState): string {
  return linesOf(state)
    .filter((line) => line.kind === 'output' || line.kind === 'error')
    .map((line) => line.text)
    .join('\n');
}

/** Returns the commands and output in the scrollback. */
export function transcriptText(state: TerminalState): string {
  return linesOf(state)
    .filter(({ kind }) => kind !== 'note')
    .map(({ prompt, text }) => (prompt === '' ? text : `${prompt} ${text}`))
    .join('\n');
}

/** Returns the most recent history line containing `text`, after skipping `skip` matches. */
export function searchInputHistory(
  typed: readonly string[],
  text: string,
  skip: number,
): string | undefined {
  return text === '' ? undefined : typed.filter((line) => line.includes(text)).at(-1 - skip);
}
