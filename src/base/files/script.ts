/** The result of reading a script file. */

import { describeFileType, detectFileType } from '#base/files/file-type.ts';
import { formatFileReadError } from '#base/files/read-error.ts';
import type { Bytes } from '#base/bytes.ts';

export type ReadScriptResult =
  | { readonly type: 'ok'; readonly text: string }
  | { readonly type: 'error'; readonly message: string };

/**
 * Reads a scenario file. Any other file is rejected with an English message that names the detected
 * type.
 * @param lessons whether to accept lessons too
 */
export function readScript(
  file: Bytes,
  { lessons }: { readonly lessons: boolean },
): ReadScriptResult {
  const given = detectFileType(file);
  if (given.type === 'script' || (lessons && given.type === 'lesson'))
    return { type: 'ok', text: given.text };
  if (given.type === 'problem')
    return { type: 'error', message: formatFileReadError(given.problem) };
  const kind =
    given.type === 'other'
      ? describeFileType(given.kind)
      : given.type === 'run'
        ? 'a saved run, which the page opens'
        : 'a lesson';
  return { type: 'error', message: `not a scenario: it looks like ${kind}` };
}
