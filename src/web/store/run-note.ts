/** The note that travels with a shared run, as its `note` view option. */

import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the text as one line, or undefined if it is blank. */
export function plainNote(text = ''): string | undefined {
  // A link cannot encode half of a surrogate pair.
  const line = text.replaceAll(/[\s\p{Cc}\p{Cs}\p{Bidi_Control}]+/gu, ' ').trim();
  return line === '' ? undefined : line;
}

/** Returns the note that the user passes on with the run. */
export const outgoingNote = ({ noteDraft, senderNote }: PlaygroundState): string | undefined =>
  plainNote(noteDraft ?? senderNote);
