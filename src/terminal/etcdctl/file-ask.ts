/** File system access for scripts. */

import type { FileAnswer, FileRequest } from '#terminal/file-request.ts';
import { Exit, fail, type IoResult, type IoRequest } from '#terminal/etcdctl/script.ts';

/** Performs a file operation and waits for the result. */
export function* file(request: FileRequest): Generator<IoRequest, FileAnswer, IoResult> {
  const answer = yield { type: 'file', request };
  return answer.type === 'file'
    ? answer.answer
    : fail(Exit.Error, `internal: ${answer.type} instead of the answer about a file`);
}
