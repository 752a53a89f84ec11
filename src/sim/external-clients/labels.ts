/**
 * UI labels for external clients and their requests. Other clients are labeled by their command
 * line, which these lack.
 */

import { messageFromJson } from '#etcd/api/json/decode.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { KVService, methodByPath } from '#etcd/api/rpc.ts';
import { WireError } from '#etcd/api/wire.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { readExternalInput, type ExternalRequest } from '#sim/external-clients/input.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** Longer input is not decoded a second time for a label. */
const DATA_CHARS_MAX = 16 * 1024;
const VERBS: ReadonlyMap<string, string> = new Map([
  [KVService.Put.path, 'put'],
  [KVService.Range.path, 'get'],
  [KVService.RangeStream.path, 'get --stream'],
  [KVService.DeleteRange.path, 'del'],
]);

/**
 * Returns the remote port and user agent, such as `:51234 grpc-go/1.26.0`, or undefined for other
 * programs.
 */
export function externalActivity([program, , agent = '', address = '']: readonly string[]):
  | string
  | undefined {
  return program === EXTERNAL_PROGRAM
    ? `${address.slice(address.lastIndexOf(':'))} ${agent}`.trim()
    : undefined;
}

/**
 * Returns an etcdctl-style label, such as `put foo bar`, if the command opens exactly one external
 * call.
 */
export function externalRequestLabel(command: SimCommand): string | undefined {
  if (
    command.type !== 'stdin' ||
    !command.data.startsWith('{"') ||
    command.data.length > DATA_CHARS_MAX
  )
    return undefined;
  const inputs = command.data.trimEnd().split('\n').map(readExternalInput);
  const [request, another] = inputs.filter((input) => input?.do === 'call' || input?.do === 'http');
  return request === undefined || another !== undefined ? undefined : labelOf(request);
}

/** Returns a gRPC or HTTP request's etcdctl-style label, or else its method. */
export function labelOf(request: ExternalRequest): string | undefined {
  if (request.do === 'call') return callLabel(request.method, request.body);
  const fallback = `${request.method} ${request.target}`;
  const method = gatewayMethod(request.target);
  const verb = VERBS.get(method?.path ?? '');
  if (method === undefined || verb === undefined) return fallback;
  const read = messageFromJson(method.requestType, fromUtf8(request.body));
  return read.type === 'ok' ? withKeyAndValue(verb, read.message) : fallback;
}

/** Returns a gRPC call's etcdctl-style label, or else its method name. */
export function callLabel(path: string, body: Bytes): string | undefined {
  const fallback = path.split('/').at(-1);
  const method = methodByPath(path);
  const verb = VERBS.get(path);
  if (method === undefined || verb === undefined) return fallback;
  try {
    return withKeyAndValue(verb, method.request.decode(body));
  } catch (error) {
    if (error instanceof WireError) return fallback;
    throw error;
  }
}

function withKeyAndValue(verb: string, message: unknown): string {
  // The request of one of the methods in `VERBS`.
  const { key, value } = message as { readonly key?: Uint8Array; readonly value?: Uint8Array };
  return [
    verb,
    ...[key, value].flatMap((bytes) =>
      bytes === undefined || bytes.length === 0 ? [] : fromUtf8(bytes),
    ),
  ].join(' ');
}
