/** Reads a range through RangeStream, for `get --stream`. */

import type { Bytes } from '#base/bytes.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { RangeRequest, RangeResponse, RangeStreamResponse } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import { requestSizeError, responseSizeError } from '#terminal/etcdctl/connection/size-limits.ts';
import {
  Exit,
  fail,
  formatCallError,
  stop,
  type IoRequest,
  type IoResult,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const STREAM = 1;
const DEADLINE_TIMER = 1;

function failOn(error: ApiError | undefined): void {
  if (error !== undefined) fail(Exit.Error, formatCallError(error));
}

/**
 * Merges the chunks into one response. The command timeout limits the whole stream. Unlike a Range,
 * a failed stream is not retried, and the chunks received so far are discarded.
 */
export function* streamRange(
  ctx: ScriptContext,
  request: RangeRequest,
): Generator<IoRequest, RangeResponse, IoResult> {
  yield* reauthenticate(ctx);
  const body = RangeRequest.encode(request).finish();
  failOn(requestSizeError(ctx, body));
  if (ctx.timeoutMicros <= 0) failOn(ERRORS.DeadlineExceeded);
  ctx.timer(DEADLINE_TIMER, ctx.timeoutMicros);
  ctx.open(STREAM, KVService.RangeStream.path, body);
  // Decoded only at the end, because the phase is replayed for every event.
  const chunks: Bytes[] = [];
  for (;;) {
    const event = yield { type: 'next', lines: false };
    if (event.type === 'signal') stop(event.signal === 'INT' ? 130 : 143, '');
    if (event.type === 'timer') failOn(ERRORS.DeadlineExceeded);
    if (event.type === 'stream') {
      failOn(responseSizeError(ctx, event.body));
      chunks.push(event.body);
    }
    if (event.type === 'stream-end') {
      failOn(event.error);
      const parts = chunks.flatMap(
        (chunk) => RangeStreamResponse.decode(chunk).rangeResponse ?? [],
      );
      // Only the last chunk has the header, `more` and `count`.
      return RangeResponse.create({ ...parts.at(-1), kvs: parts.flatMap(({ kvs }) => kvs) });
    }
  }
}
