/**
 * The errors of gateway calls that are open during a graceful shutdown. etcd stops its gRPC server
 * first, so the gateway, which is a gRPC client, reports how its own call ended.
 */

import { Code, type ApiError } from '#etcd/api/errors.ts';
import type { GatewayRelease } from '#etcd/api/json/gateway.ts';

/** The texts are those of grpc-go: 1.26 in etcd 3.4, and a recent version since. */
export function shutdownError(
  gateway: GatewayRelease,
  isSecure: boolean,
  hasResponded: boolean,
): Pick<ApiError, 'code' | 'message'> {
  const isOld = gateway === '3.4';
  if (!isSecure) {
    const message = isOld ? 'transport is closing' : 'error reading from server: EOF';
    return { code: Code.Unavailable, message };
  }
  if (hasResponded)
    return { code: Code.Internal, message: 'server closed the stream without sending trailers' };
  const message = isOld
    ? 'OK: HTTP status code 200; transport: missing content-type field'
    : 'malformed header: missing HTTP content-type';
  return { code: Code.Unknown, message };
}
