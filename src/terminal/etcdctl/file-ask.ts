/** Asking for something to be done with the machine's files. */

import type { FileAnswer, FileRequest } from '#terminal/file-request.ts';
import { Exit, fail, type IoResult, type IoRequest } from '#terminal/etcdctl/script.ts';

/** Does something with a file and waits for how it went. */
export function* file(request: FileRequest): Generator<IoRequest, FileAnswer, IoResult> {
  const answer = yield { type: 'file', request };
  return answer.type === 'file'
    ? answer.answer
    : fail(Exit.Error, `internal: ${answer.type} instead of the answer about a file`);
}
