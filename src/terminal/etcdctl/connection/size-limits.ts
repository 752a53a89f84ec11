/** The client's limits on the size of a single gRPC message. */

import type { Bytes } from '#base/bytes.ts';
import { Code, type ApiError } from '#etcd/api/errors.ts';
import type { CommandLine } from '#terminal/etcdctl/script.ts';

/** The Go client's request size limit. */
const SEND_BYTES_MAX = 2 << 20;

/** Returns the size limit set by a 3.6 flag. */
function limitOf({ flags }: CommandLine, name: string): number | undefined {
  const bytes = flags[name];
  return typeof bytes === 'bigint' && bytes > 0n ? Number(bytes) : undefined;
}

export function requestSizeError(line: CommandLine, body: Bytes): ApiError | undefined {
  const limit = limitOf(line, 'max-request-bytes') ?? SEND_BYTES_MAX;
  if (body.length <= limit) return undefined;
  const message = `trying to send message larger than max (${body.length} vs. ${limit})`;
  return { code: Code.ResourceExhausted, message, effect: 'definite' };
}

export function responseSizeError(line: CommandLine, body: Bytes): ApiError | undefined {
  const limit = limitOf(line, 'max-recv-bytes') ?? Infinity;
  if (body.length <= limit) return undefined;
  const message = `grpc: received message larger than max (${body.length} vs. ${limit})`;
  return { code: Code.ResourceExhausted, message, effect: 'unknown' };
}
