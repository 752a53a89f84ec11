/** Reads one pasted command, which may span several lines. */

import { elementAt } from '#base/assert.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { CommandRepair } from '#terminal/paste/repair.ts';
import { readCommand } from '#terminal/shell/parse.ts';

export interface CommandText {
  readonly text: string;
  /** The index of the first line after the command. */
  readonly next: number;
  readonly isComplete: boolean;
  /** The command as bash would read it, if it was repaired. */
  readonly original: string | undefined;
  readonly notes: readonly TerminalNote[];
}

/** The prompts of bash and zsh for the later lines of a command, such as `>` and `heredoc>`. */
const SECONDARY_PROMPT =
  /^(?:(?:heredoc|d?quote|for|while|if|then|else|pipe|cmdand|function) ?)*>(?: |$)/;
const OPTION = /^\s*(?:--?|[–—])[a-z]/i;
const LACKS_URL = /^\s*(?:curl|http)(?:\s+-?\w+)*\s*$/;

function read(
  start: string,
  lines: readonly string[],
  first: number,
  hasPrompts: boolean,
): CommandText {
  const repair = new CommandRepair();
  let next = first + 1;
  let isRepaired = false;
  const withoutPrompt = (line: string): string =>
    hasPrompts ? line.replace(SECONDARY_PROMPT, '') : line;
  /** Blogs often add a blank line after a backslash, or wrap a request before its URL. */
  const continued = (line: string): string => {
    if (!repair.isInCode) return line;
    const following = lines[next] ?? '';
    const hasGap =
      line.endsWith('\\') && following.trim() === '' && OPTION.test(lines[next + 1] ?? '');
    const isCut = LACKS_URL.test(line) && /^\s*<?https?:/.test(following);
    if (hasGap || isCut) repair.notes.push({ id: 'fixed-continuation' });
    if (hasGap) next++;
    isRepaired ||= hasGap;
    return isCut ? `${line} \\` : line;
  };
  const repairLine = (line: string): string => {
    const text = continued(repair.line(line));
    isRepaired ||= text !== line;
    return text;
  };
  function* repaired(): Generator<string> {
    yield repairLine(start);
    for (let line = lines[next]; line !== undefined; line = lines[next]) {
      if (hasPrompts && !SECONDARY_PROMPT.test(line)) return;
      next++;
      yield repairLine(withoutPrompt(line));
    }
  }
  function* unrepaired(): Generator<string> {
    yield start;
    for (let at = first + 1; at < lines.length; at++) yield withoutPrompt(elementAt(lines, at));
  }
  const { source, error } = readCommand(repaired());
  return {
    text: source,
    next,
    isComplete: error === undefined,
    original: isRepaired ? readCommand(unrepaired()).source : undefined,
    notes: repair.notes,
  };
}

/**
 * Reads and repairs the command that starts on line `first`.
 * @param start that line without its prompt
 */
export function commandText(start: string, lines: readonly string[], first: number): CommandText {
  const prompted = start === lines[first] ? undefined : read(start, lines, first, true);
  return prompted?.isComplete === true ? prompted : read(start, lines, first, false);
}
