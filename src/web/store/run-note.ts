/** The note that travels with a shared run, or with a link to an example or a lesson step. */

import { textStart } from '#base/text/shorten.ts';
import { NOTE_MAX } from '#protocol/shared-run.ts';
import { NOTE_FRAGMENT } from '#web/store/navigation/route.ts';
import type { LessonNote, PlaygroundState } from '#web/store/state.ts';

/** Returns the text as one line, or undefined if it is blank. */
export function plainNote(text = ''): string | undefined {
  // A link cannot encode half of a surrogate pair.
  const line = text.replaceAll(/[\s\p{Cc}\p{Cs}\p{Bidi_Control}]+/gu, ' ').trim();
  return line === '' ? undefined : line;
}

/** Returns the notes of the open lesson, or undefined if a run is shown instead. */
export function lessonNoteOf({
  lesson,
  detour,
  lessonNote,
}: PlaygroundState): LessonNote | undefined {
  const name = (lesson ?? detour?.lesson)?.name;
  if (name === undefined) return undefined;
  return lessonNote?.lesson === name ? lessonNote : { lesson: name };
}

/** Returns the note that came with the run or the lesson, until the user dismisses it. */
export const receivedNote = (state: PlaygroundState): string | undefined =>
  lessonNoteOf(state)?.received ?? state.senderNote;

/** Returns the text of the note's field in the Share dialog. */
export const typedNote = (state: PlaygroundState): string =>
  lessonNoteOf(state)?.own ?? state.ownNote ?? receivedNote(state) ?? '';

/** Returns the note that the user passes on. */
export const outgoingNote = (state: PlaygroundState): string | undefined =>
  plainNote(typedNote(state));

/** Returns the end of a lesson's link. A fragment keeps the note from the site's server. */
export const noteFragment = (note: string | undefined): string =>
  note === undefined ? '' : NOTE_FRAGMENT + encodeURIComponent(note);

export function noteInFragment(hash: string): string | undefined {
  const text = hash.startsWith(NOTE_FRAGMENT) && new URLSearchParams(hash.slice(1)).get('note');
  return text ? plainNote(textStart(text, NOTE_MAX)) : undefined;
}
