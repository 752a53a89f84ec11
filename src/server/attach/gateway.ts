/** Connects Node to a real cluster. */

import { gatewayMethod } from '#api/json/gateway.ts';
import type { AskGateway } from '#real/gateway.ts';
import { RealClusterReader } from '#real/real-cluster.ts';
import type { User } from '#real/session.ts';
import { commonNameOf, type Access } from '#server/attach/access.ts';
import { askOverHttp } from '#server/attach/http.ts';

/**
 * Calls etcd's API over gRPC, and pages such as `/metrics` over HTTP. A call that cannot be delivered over gRPC is sent
 * to the JSON gateway instead. That works behind an HTTP-only proxy, and otherwise yields a precise error code.
 */
export function gatewayAsker(access: Access = {}): AskGateway {
  return async (question) => {
    const method = gatewayMethod(question.path);
    if (method === undefined) return askOverHttp(question, access);
    // Loaded on demand, so that grpc-js does not slow down every start of the command.
    const { askOverGrpc } = await import('#server/attach/grpc.ts');
    return (await askOverGrpc(method, question, access)) ?? askOverHttp(question, access);
  };
}

/** A reader that sends its requests from this process. @param mayWrite allows requests that change the cluster */
export const readerFrom = (urls: readonly string[], access?: Access, user?: User, mayWrite?: boolean): RealClusterReader =>
  new RealClusterReader(urls, gatewayAsker(access), user, mayWrite, commonNameOf(access));
