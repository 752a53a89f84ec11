import type { JSX } from 'react';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { englishTerminalNotes } from '#i18n/en/terminal-notes.ts';
import { noteSentence } from '#i18n/note-sentence.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Shows the terminal's own advice, set apart from the output of programs. */
export function NoteLine({ note }: { readonly note: TerminalNote }): JSX.Element {
  const templates = useMessages(englishTerminalNotes);
  return (
    <div className="tline tline-note" role="note">
      <p>
        <RichTextView spans={noteSentence(note, templates)} wraps />
      </p>
      {note.lines?.map((line, at) => (
        <div key={at} translate="no">
          <CommandLine line={line} />
        </div>
      ))}
    </div>
  );
}
