/** Decides what pasted text means. The page and the tutorial tests both go through here. */

import { excerptNote, type TerminalNote } from '#base/notes/terminal-note.ts';
import { withoutLineNumbers } from '#terminal/paste/line-numbers.ts';
import {
  afterPrompt,
  isOtherLanguage,
  mentionsRemoval,
  startsCommand,
  type IsKnown,
} from '#terminal/paste/line-shapes.ts';
import { findRiskyRepair } from '#terminal/paste/removals.ts';
import { CommandRepair } from '#terminal/paste/repair.ts';
import { isHarmless, readAsRootSession } from '#terminal/paste/root-prompt.ts';
import {
  repairInput,
  splitCommands,
  type PastedCommand,
  type Split,
} from '#terminal/paste/split-commands.ts';
import { interactiveCommand, typedInput } from '#terminal/paste/typed-input.ts';
import { SCRIPT_LENGTH_MAX } from '#terminal/shell/parse.ts';
import { onOneLine } from '#base/text/shell-quote.ts';

/** The state of the terminal that receives a paste. */
export interface PasteTarget {
  /** Also receives `$NAME`, for which it returns whether the variable is set. */
  readonly isKnown: IsKnown;
  /** Returns whether a word is a function or an alias. */
  readonly isDefined?: IsKnown;
  /** The command that is waiting for keyboard input. */
  readonly reader?: string | undefined;
  /** The lines of a command that the user has not finished. */
  readonly unfinished?: string | undefined;
}

type Names = Required<Pick<PasteTarget, 'isKnown' | 'isDefined'>>;

export interface Paste {
  /** Text for the input line, which runs only when the user presses Enter. */
  readonly draft?: string;
  /** Lines for the reader. */
  readonly input: readonly string[];
  readonly commands: readonly PastedCommand[];
  readonly notes: readonly TerminalNote[];
}

const NOTHING: Paste = { input: [], commands: [], notes: [] };
const NOT_COMMANDS: Paste = { ...NOTHING, notes: [{ id: 'not-commands', lines: ['cat > FILE'] }] };

const isFilled = (line: string): boolean => line.trim() !== '';

/** Adds the functions, aliases and variables that the text defines. */
function withDefinitions(text: string, { isKnown, isDefined }: PasteTarget): Names {
  const found = text.matchAll(/\bfunction\s+([\w.:-]+)|(?<![\w.:-])([\w.:-]+)(?: *\(\)|(=))/g);
  const hasAliases = /\balias\s/.test(text);
  const names = new Set(
    [...found].flatMap(([, declared, name = declared, equals]) =>
      equals === undefined ? [name] : hasAliases ? [name, `$${name}`] : [`$${name}`],
    ),
  );
  return {
    isKnown: (name) => names.has(name) || isKnown(name),
    isDefined: (name) => (names.has(name) && !name.startsWith('$')) || isDefined?.(name) === true,
  };
}

/** Stops before a risky repair. The later commands may rely on that one, so they do not run. */
function toPaste({ commands, skipped, notes }: Split, { isDefined }: Names): Paste {
  const risky = findRiskyRepair(commands, isDefined);
  const end = risky < 0 ? commands.length : risky;
  const held = commands.slice(end).map(({ text, input }) => [text, ...input].join('\n'));
  const reasons = [...new Set(skipped.map(({ id }) => id))];
  const skips = reasons.map((id) =>
    excerptNote(
      id,
      skipped.flatMap((one) => (one.id === id ? [one.line] : [])),
    ),
  );
  return {
    input: [],
    commands: commands.slice(0, end).map(({ text, input }) => ({ text, input })),
    notes: [...skips, ...notes, ...(held.length > 0 ? [excerptNote('repair-not-run', held)] : [])],
  };
}

/** Offers the commands after an ambiguous `#` in the input line, if they fit on one line. */
function rootDraft({ commands, notes }: Split): Paste | undefined {
  const texts = commands.map(({ text }) => onOneLine(text).trim());
  if (
    texts.some((text, at) => text.includes('\n') || (at < texts.length - 1 && /#|[&;]$/.test(text)))
  )
    return undefined;
  const line = texts.join('; ');
  return texts.every(isHarmless)
    ? { ...NOTHING, draft: line, notes: [...notes, { id: 'removed-root-prompt' }] }
    : { ...NOTHING, draft: `# ${line}`, notes: [...notes, { id: 'kept-root-prompt' }] };
}

function draftOf(line: string, earlier: readonly string[] = []): Paste {
  const repair = new CommandRepair();
  for (const one of earlier) repair.line(one);
  const known = repair.notes.length;
  return { ...NOTHING, draft: repair.line(line), notes: repair.notes.slice(known) };
}

function forShell(numbered: readonly string[], names: Names): Paste {
  const { isKnown } = names;
  const lines = withoutLineNumbers(
    numbered,
    (line) => afterPrompt(line, isKnown) !== undefined || startsCommand(line, isKnown),
  );
  const root = readAsRootSession(lines, isKnown);
  const asRoot = root && (root.isProven ? toPaste(root, names) : rootDraft(root));
  if (asRoot !== undefined) return asRoot;
  const [first = '', ...others] = lines.filter(isFilled);
  if (others.length === 0) return draftOf(afterPrompt(first, isKnown) ?? first);
  if (!startsCommand(first, isKnown) && isOtherLanguage(`${first}\n`)) return NOT_COMMANDS;
  const split = splitCommands(lines, isKnown, false);
  const isText =
    split.commands.length === 0 && split.skipped.every(({ id }) => id === 'skipped-text');
  return isText ? NOT_COMMANDS : toPaste(split, names);
}

function forReader(lines: readonly string[], reader: string, names: Names): Paste {
  const isEtcdctl = interactiveCommand(reader) !== undefined;
  const [first = ''] = lines;
  if (lines.length === 1) return isEtcdctl ? draftOf(first) : { ...NOTHING, draft: first };
  const { input, next } = typedInput(reader, lines, 0);
  if (next === 0) return { ...NOTHING, input: lines };
  const typed = repairInput(input);
  const typedText = typed.input.join('\n');
  if (typedText !== input.join('\n') && mentionsRemoval(typedText)) {
    const held = excerptNote('repair-not-run', [typedText, ...lines.slice(next)]);
    return { ...NOTHING, notes: [...typed.notes, held] };
  }
  const rest = toPaste(splitCommands(lines.slice(next), names.isKnown, false), names);
  return { input: typed.input, commands: rest.commands, notes: [...typed.notes, ...rest.notes] };
}

/** Reads the paste together with the typed lines, which may have opened a quote. */
function forUnfinished(lines: readonly string[], unfinished: string, names: Names): Paste {
  const typed = unfinished.split('\n');
  if (lines.length === 1) return draftOf(lines[0] ?? '', typed);
  const paste = toPaste(splitCommands([...typed, ...lines], names.isKnown, false), names);
  const [first, ...others] = paste.commands;
  if (first === undefined && paste.notes.some(({ id }) => id === 'repair-not-run')) return paste;
  const rest = first?.text.split('\n').slice(typed.length) ?? [];
  if (first === undefined || rest.length === 0)
    return { ...NOTHING, commands: [{ text: lines.join('\n'), input: [] }] };
  return { ...paste, commands: [{ ...first, text: rest.join('\n') }, ...others] };
}

export function readPaste(text: string, target: PasteTarget): Paste {
  if (text.length > SCRIPT_LENGTH_MAX)
    return { ...NOTHING, notes: [{ id: 'paste-too-long', values: { limit: SCRIPT_LENGTH_MAX } }] };
  const { reader, unfinished } = target;
  const names = withDefinitions(text, target);
  const lines = text
    .replace(/^[\u200b\ufeff]/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\n$/, '')
    .split('\n');
  const paste =
    reader !== undefined
      ? forReader(lines, reader, names)
      : unfinished !== undefined
        ? forUnfinished(lines, unfinished, names)
        : forShell(lines, names);
  // One note of each kind is enough.
  const notes = new Map(paste.notes.toReversed().map((note) => [note.id, note]));
  return { ...paste, notes: [...notes.values()].toReversed() };
}
