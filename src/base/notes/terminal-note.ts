import type { ClientNoteId } from '#base/notes/client-notes.ts';
import type { PasteNoteId } from '#base/notes/paste-notes.ts';
import type { ServerNoteId } from '#base/notes/server-notes.ts';
import { shorten } from '#base/text/shorten.ts';

export type NoteId = ClientNoteId | PasteNoteId | ServerNoteId;

/**
 * The terminal's own advice to its user. It is not part of a program's output, so it never reaches
 * pipes, scenarios or traces. Its sentence is in the `terminal-notes` catalog.
 */
export interface TerminalNote {
  readonly id: NoteId;
  /** Fills the sentence's placeholders. */
  readonly values?: Readonly<Record<string, string | number>>;
  /** Shown verbatim below the sentence, such as the commands to type instead. */
  readonly lines?: readonly string[];
}

const SAMPLE = { lines: 3, columns: 300 };
/** Commands that did not run are there to be copied. */
const COMMANDS = { lines: 30, columns: 3000 };

/** Returns a note that quotes the first of the user's lines, with their number as `count`. */
export function excerptNote(id: NoteId, all: readonly string[]): TerminalNote {
  const limit = ['paste-waits', 'paste-dropped', 'repair-not-run'].includes(id) ? COMMANDS : SAMPLE;
  const lines = all.slice(0, limit.lines).map((line) => shorten(line, limit.columns));
  return {
    id,
    values: { count: all.length },
    lines: all.length > lines.length ? [...lines, '…'] : lines,
  };
}
