/** The result of reading a script file. */

import { kindText, detectFileType } from '#base/files/kind.ts';
import { problemText } from '#base/files/problem.ts';
import type { Bytes } from '#base/bytes.ts';

export type GivenScript =
  | { readonly type: 'ok'; readonly text: string }
  | { readonly type: 'error'; readonly message: string };

/**
 * Reads a scenario file. Any other file is rejected with an English message that names the detected
 * type.
 * @param lessons whether to accept lessons too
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
