/** Connects Node to a real cluster. */

import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import type { GatewayTransport } from '#runtime/remote/gateway.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import type { User } from '#runtime/remote/session.ts';
import { commonNameOf, type Access } from '#node/server/attach/access.ts';
import { askOverHttp } from '#node/server/attach/http.ts';

/**
 * Calls etcd's API over gRPC, and pages such as `/metrics` over HTTP. A call that cannot be
 * delivered over gRPC is sent to the JSON gateway instead. That works behind an HTTP-only proxy,
 * and otherwise yields a precise error code.
 */
export function createNodeGatewayClient(access: Access = {}): GatewayTransport {
  return async (question) => {
    const method = gatewayMethod(question.path);
    if (method === undefined) return askOverHttp(question, access);
    // Loaded on demand, so that grpc-js does not slow down every start of the command.
    const { askOverGrpc } = await import('#node/server/attach/grpc.ts');
    return (await askOverGrpc(method, question, access)) ?? askOverHttp(question, access);
  };
}

/**
 * Creates a reader that sends its requests from this process.
 * @param mayWrite allows requests that modify the cluster
 */
export const createRemoteReader = (
  urls: readonly string[],
  access?: Access,
  user?: User,
  mayWrite?: boolean,
): RemoteClusterReader =>
  new RemoteClusterReader(
    urls,
    createNodeGatewayClient(access),
    user,
    mayWrite,
    commonNameOf(access),
  );
