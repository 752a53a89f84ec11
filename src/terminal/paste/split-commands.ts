/** Separates the commands in pasted lines from their prompts, comments and sample output. */

import type { PasteNoteId } from '#base/notes/paste-notes.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { commandText } from '#terminal/paste/command-text.ts';
import {
  afterHash,
  afterPrompt,
  isDisguisedOutput,
  looksLikeCommand,
  startsCommand,
  startsWithOption,
  type IsKnown,
} from '#terminal/paste/line-shapes.ts';
import { rejoined } from '#terminal/paste/rejoin.ts';
import { CommandRepair } from '#terminal/paste/repair.ts';
import { typedInput } from '#terminal/paste/typed-input.ts';
import { parseShell } from '#terminal/shell/parse.ts';
import { playWords } from '#terminal/shell/play-words.ts';

export interface PastedCommand {
  readonly text: string;
  /** Lines to type into the command, if it reads them. */
  readonly input: readonly string[];
}

export interface FoundCommand extends PastedCommand {
  /** The indexes of its first line, and of the line after its last. */
  readonly first: number;
  readonly next: number;
  /** The command as bash would read it, if it or its input was repaired. */
  readonly original: string | undefined;
}

export interface Split {
  readonly commands: readonly FoundCommand[];
  readonly skipped: readonly { readonly id: PasteNoteId; readonly line: string }[];
  readonly notes: readonly TerminalNote[];
}

/** With these, a script can notice an unknown command, or make one known. */
const NEEDS_EVERY_LINE =
  /\$\{?(?:\?|PIPESTATUS)|\bset\s+-|\bPATH=|\b(?:source|eval|trap)\s|(?:^|[;&] ?)\. |^#!|\/bin\/\S+ *(?:<|$)/m;

/** Returns the index of the line after a JSON value that starts on line `at`, if there is one. */
function afterJson(lines: readonly string[], at: number): number | undefined {
  if (
    !/^\s*[{[]/.test(lines[at] ?? '') ||
    !/^[\s{[]+"[^"]*"\s?:/.test(lines.slice(at, at + 3).join(''))
  )
    return undefined;
  let next = at + 1;
  while (/^\s*(?:[\]{}[][\s\]{}[,]*$|"[^"$]*"\s?(?:[:,]|$))/.test(lines[next] ?? '')) next++;
  return next;
}

/** Returns whether a line has an effect even though its first word is unknown. */
const hasEffect = (line: string): boolean =>
  /^\s*[a-z][\w.$-]*[\s;]/.test(line) &&
  /[;&|<>`]|\$\(/.test(line) &&
  parseShell(line).type !== 'error';

const hasSyntaxError = (text: string): boolean =>
  parseShell(text).type === 'error' && playWords(text) === undefined;

/** Repairs the lines that are typed into a program, each on its own. */
export function repairInput(lines: readonly string[]): { input: string[]; notes: TerminalNote[] } {
  const notes: TerminalNote[] = [];
  const input = lines.map((line) => {
    const repair = new CommandRepair();
    const text = repair.line(line);
    notes.push(...new Set(repair.notes));
    return text;
  });
  return { input, notes };
}

/**
 * Reads the lines as a script up to the first prompt, and as a transcript from there on.
 * @param isHashPrompt whether a `#` before a command is a root prompt
 */
export function splitCommands(
  lines: readonly string[],
  isKnown: IsKnown,
  isHashPrompt: boolean,
): Split {
  const commands: FoundCommand[] = [];
  const skipped: Split['skipped'][number][] = [];
  const notes: (readonly TerminalNote[])[] = [];
  const needsEveryLine = NEEDS_EVERY_LINE.test(lines.join('\n'));
  /** The last prompt. Once it is known, it also marks a command that the shell lacks. */
  let prompt: string | undefined;
  /** The index of the line after the last skipped options. */
  let optionsEnd: number | undefined;

  const take = (start: string, first: number): number => {
    const command = rejoined(commandText(start, lines, first), lines, isKnown);
    const typed = typedInput(command.text, lines, command.next);
    const { input, notes: inputNotes } = repairInput(typed.input);
    const hasRepairedInput = input.some((line, at) => line !== typed.input[at]);
    const original = command.original ?? (hasRepairedInput ? command.text : undefined);
    commands.push({ text: command.text, input, first, next: typed.next, original });
    notes.push(command.notes, inputNotes, command.isComplete ? [] : [{ id: 'incomplete-paste' }]);
    if (command.isComplete && (prompt !== undefined || !hasSyntaxError(command.text)))
      return typed.next;
    // As in a script, nothing runs after a syntax error.
    return skip('paste-dropped', typed.next, lines.length);
  };
  const skip = (id: PasteNoteId, from: number, next: number): number => {
    for (const line of lines.slice(from, next)) if (line.trim() !== '') skipped.push({ id, line });
    return next;
  };
  const readAt = (line: string, at: number): number => {
    if (/^\s*(?:```\w*\s*)?$/.test(line)) return at + 1;
    // Some sites copy a block's language along with it.
    if (at === 0 && /^(?:ba|z)?sh$/.test(line)) return skip('skipped-text', at, at + 1);
    const hashed = afterHash(line, isKnown);
    const repeated =
      prompt !== undefined && /\w/.test(prompt) && line.startsWith(prompt)
        ? line.slice(prompt.length)
        : undefined;
    const prompted = afterPrompt(line, isKnown) ?? repeated ?? (isHashPrompt ? hashed : undefined);
    if (prompted !== undefined) {
      prompt = line.slice(0, line.length - prompted.length);
      return /^(?:#|$)/.test(prompted) ? at + 1 : take(prompted, at);
    }
    if (hashed !== undefined) return skip('skipped-comments', at, at + 1);
    if (/^\s*#/.test(line))
      return isHashPrompt && /#\s*[a-z]/.test(line) ? skip('skipped-comments', at, at + 1) : at + 1;
    // These could not be joined to their command.
    const isBelowCommand = commands.at(-1)?.next === at || optionsEnd === at;
    if (isBelowCommand && startsWithOption(line)) {
      optionsEnd = at + 1;
      while (lines[optionsEnd - 1]?.trimEnd().endsWith('\\') === true) optionsEnd++;
      return skip('skipped-options', at, optionsEnd);
    }
    if (prompt !== undefined)
      return looksLikeCommand(line, isKnown) ? skip('skipped-unprompted', at, at + 1) : at + 1;
    const isQuoted = line.startsWith('> ') && skipped.at(-1)?.line.startsWith('>') === true;
    if (isQuoted || isDisguisedOutput(commands.at(-1)?.text ?? '', line))
      return skip('skipped-text', at, at + 1);
    const jsonEnd = afterJson(lines, at);
    if (jsonEnd !== undefined) return skip('skipped-text', at, jsonEnd);
    const isName = /^\s*[a-z_][\w.-]*(?:\s|$)/i.test(line);
    // The later lines of an unknown command must not run on their own.
    const isOpen =
      line.endsWith('\\') ||
      (isName && /\s["']/.test(line) && parseShell(line).type === 'incomplete');
    return startsCommand(line, isKnown) || hasEffect(line) || isOpen || (needsEveryLine && isName)
      ? take(line, at)
      : skip('skipped-text', at, at + 1);
  };
  for (let at = 0; at < lines.length;) at = readAt(lines[at] ?? '', at);
  return { commands, skipped, notes: notes.flat() };
}
