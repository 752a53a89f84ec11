/** Calls etcd's services through its JSON gateway. */

import { messageFromJson } from '#etcd/api/json/decode.ts';
import { messageToJson } from '#etcd/api/json/encode.ts';
import { GATEWAY_ROUTES } from '#etcd/api/json/gateway.ts';
import type { Method } from '#etcd/api/rpc.ts';
import type { GatewayFailure } from '#runtime/remote/gateway.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

const PATHS: ReadonlyMap<string, string> = new Map(
  Array.from(GATEWAY_ROUTES, ([path, method]) => [method.path, `/v3${path}`]),
);

/** Returns the gateway path for a gRPC method path. */
export const gatewayPathOf = (method: string): string | undefined => PATHS.get(method);

export const toJson = (method: Pick<Method, 'requestType'>, request: object): unknown =>
  JSON.parse(messageToJson(method.requestType, request));

/** Returns undefined if the text does not match the schema. */
export function fromJson<Response>(
  method: Pick<Method<unknown, Response>, 'responseType' | 'response'>,
  text: string,
): Response | undefined {
  const read = messageFromJson(method.responseType, text);
  // Parsed with the schema that the type is generated from.
  return read.type === 'ok' ? (read.message as Response) : undefined;
}

/** Calls a method on the member with the given ID. */
export async function callMember<Request extends object, Response>(
  reader: RemoteClusterReader,
  member: string,
  method: Method<Request, Response>,
  request: Partial<Request> = {},
): Promise<{ readonly trouble: GatewayFailure } | { readonly answer: Response }> {
  const given = await reader.ask(
    member,
    gatewayPathOf(method.path) ?? '',
    toJson(method, method.request.create(request)),
  );
  if (given.type === 'trouble') return { trouble: given };
  const answer = fromJson(method, given.text);
  return answer === undefined
    ? { trouble: { type: 'trouble', kind: 'not-etcd', detail: 'the response is not from etcd' } }
    : { answer };
}

/** Returns the fields shared by all data view responses. */
export const baseDataResponse = (
  member: string,
  trouble?: GatewayFailure,
): { readonly at: number; readonly member: string; readonly error: string | undefined } => ({
  at: 0,
  member,
  error: trouble?.detail,
});
