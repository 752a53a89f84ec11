/** A file whose lines are to be run. */

import { kindText, detectFileType } from '#base/files/kind.ts';
import { problemText } from '#base/files/problem.ts';
import type { Bytes } from '#base/bytes.ts';

export type GivenScript =
  | { readonly type: 'ok'; readonly text: string }
  | { readonly type: 'error'; readonly message: string };

/**
 * The text of a scenario file; what is none is refused with what it was taken for, in English.
 * @param lessons whether one may be a lesson
 */
export function readScript(file: Bytes, { lessons }: { readonly lessons: boolean }): GivenScript {
  const given = detectFileType(file);
  if (given.type === 'script' || (lessons && given.type === 'lesson'))
    return { type: 'ok', text: given.text };
  if (given.type === 'problem') return { type: 'error', message: problemText(given.problem) };
  const kind =
    given.type === 'other'
      ? kindText(given.kind)
      : given.type === 'run'
        ? 'a saved run, which the page opens'
        : 'a lesson';
  return { type: 'error', message: `not a scenario: it looks like ${kind}` };
}
