/** File system access for scripts. */

import type { FileResponse, FileRequest } from '#terminal/file-request.ts';
import { Exit, fail, type IoResult, type IoRequest } from '#terminal/etcdctl/script.ts';

/** Performs a file operation and waits for the result. */
export function* requestFile(request: FileRequest): Generator<IoRequest, FileResponse, IoResult> {
  const answer = yield { type: 'file', request };
  return answer.type === 'file'
    ? answer.answer
    : fail(Exit.Error, `internal: ${answer.type} instead of the answer about a file`);
}
