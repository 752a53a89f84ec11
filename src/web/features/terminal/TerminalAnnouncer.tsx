/**
 * Announces terminal output to screen readers at a limited rate. Long output is summarized by its
 * line count and last line.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import type { TerminalLine, TerminalState } from '#web/store/terminal/terminal-history.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { usePage, useMessages } from '#web/shared/hooks/playground-context.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { textStart } from '#base/text/shorten.ts';
import { englishTerminalNotes } from '#i18n/en/terminal-notes.ts';
import { noteSentence } from '#i18n/note-sentence.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';

/** Wall-clock interval between announcements, in ms. */
const PAUSE = 1_500;
/** Maximum number of lines read in full. */
const LINES_MAX = 6;
/** Maximum announcement length, in characters. */
const CHARACTERS_MAX = 400;

/** Returns the lines starting at `id`, oldest first. */
function linesSince({ blocks }: TerminalState, id: number): readonly TerminalLine[] {
  const from = blocks.findIndex((block) => (block.lines.at(-1)?.id ?? 0) >= id);
  return from < 0
    ? []
    : blocks.slice(from).flatMap(({ lines }) => lines.filter((line) => line.id >= id));
}

/** Returns short output in full, and otherwise its line count and last line. */
function announcement(lines: readonly TerminalLine[], messages: LocaleMessages): string {
  const printed = lines.filter(
    ({ kind, text }) => (kind === 'output' || kind === 'error') && text.trim() !== '',
  );
  const last = printed.at(-1)?.text ?? '';
  const text = printed.map((line) => line.text).join('\n');
  if (printed.length <= LINES_MAX && text.length <= CHARACTERS_MAX) return text;
  return messages.terminal.manyLines(printed.length, textStart(last, CHARACTERS_MAX));
}

export function TerminalAnnouncer({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages();
  const templates = useMessages(englishTerminalNotes);
  const { playground } = usePage();
  const announced = useRef<number | undefined>(undefined);
  const [said, setSaid] = useState({ number: 0, text: '' });
  useEffect(() => {
    const screen = (): TerminalState => screenOf(playground.store.getState().terminals, name);
    announced.current ??= screen().nextId;
    const timer = window.setInterval(() => {
      const now = screen();
      const lines = linesSince(now, announced.current ?? 0);
      const notes = lines.flatMap(({ note }) =>
        note === undefined
          ? []
          : [toPlainText(noteSentence(note, templates)), ...(note.lines ?? [])],
      );
      const next = [announcement(lines, messages), ...notes].join('\n');
      announced.current = now.nextId;
      if (next !== '') setSaid(({ number }) => ({ number: number + 1, text: next }));
    }, PAUSE);
    return () => {
      window.clearInterval(timer);
    };
  }, [playground, messages, templates, name]);
  return (
    <div className="visually-hidden" role="status" aria-label={messages.terminal.voice}>
      <p key={said.number}>{said.text}</p>
    </div>
  );
}
