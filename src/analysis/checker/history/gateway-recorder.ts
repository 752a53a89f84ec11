/** Records calls to the JSON gateway, such as curl's, as the gRPC calls that they stand for. */

import { toRequest } from '#analysis/checker/history/decode.ts';
import type { History } from '#analysis/checker/history/operations.ts';
import {
  HistoryRecorder,
  type HistoryHooks,
  type MemberRules,
  type SavedRecorder,
} from '#analysis/checker/history/recorder.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { Code } from '#etcd/api/errors.ts';
import { messageFromJson } from '#etcd/api/json/decode.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { jsonValues } from '#etcd/api/json/scan.ts';
import { LeaseService, type Method } from '#etcd/api/rpc.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';

/** The routes that read or change keys and leases. */
const ROUTE = /^\/v3(?:beta)?\/(?:kv|lease|watch|lock|election)[^?]*/;
const STREAM_RESULT = /^\{"result":(.*)\}\n$/s;

export interface SavedGateway {
  readonly recorder: SavedRecorder;
  readonly paths: readonly (readonly [string, string])[];
}

function encoded(method: Method, part: 'request' | 'response', json: string): Bytes | undefined {
  const decoded = messageFromJson(method[`${part}Type`], json);
  return decoded.type === 'ok' ? method[part].encode(decoded.message).finish() : undefined;
}

function* grpcEvents(method: Method, event: ClientCallEvent): Generator<ClientCallEvent> {
  if (event.type === 'open') {
    for (const [i, json] of jsonValues(fromUtf8(event.body)).entries()) {
      const body = encoded(method, 'request', json);
      if (body === undefined) return;
      yield i === 0 ? { ...event, method: method.path, body } : { type: 'send', body };
    }
  } else if (event.type === 'http-head') {
    if (event.status !== 200) yield { type: 'end', code: Code.Unknown, message: '' };
  } else if (event.type === 'http-body') {
    // A member sends each message in one piece.
    const text = fromUtf8(event.body);
    const json = method.kind === 'unary' ? text : STREAM_RESULT.exec(text)?.[1];
    const body = json ? encoded(method, 'response', json) : undefined;
    if (body !== undefined) yield { type: 'message', body };
    if (event.last) yield { type: 'end', code: 0, message: '' };
  } else yield event;
}

/** Returns the lease that a gateway call revokes, if it does. */
export function revokedLease(
  event: Extract<ClientCallEvent, { type: 'open' }>,
): bigint | undefined {
  const method = gatewayMethod(ROUTE.exec(event.target ?? '')?.[0] ?? '');
  if (method?.path !== LeaseService.LeaseRevoke.path) return undefined;
  const body = encoded(method, 'request', fromUtf8(event.body));
  const request = body && toRequest(method.path, body);
  return request?.type === 'lease-revoke' ? request.id : undefined;
}

/** Mutable. One per run. */
export class GatewayRecorder {
  readonly #recorder: HistoryRecorder;
  /** The path of each open call. */
  readonly #paths: Map<string, string>;

  /** @param keeps see {@link HistoryRecorder} */
  constructor(
    hooks: HistoryHooks,
    saved: SavedGateway | undefined,
    keeps = false,
    rules?: MemberRules,
  ) {
    this.#recorder = new HistoryRecorder(hooks, keeps, rules);
    this.#paths = new Map(saved?.paths);
    if (saved !== undefined) this.#recorder.load(saved.recorder);
  }

  history(): History {
    return this.#recorder.history();
  }

  save(): SavedGateway {
    return { recorder: this.#recorder.save(), paths: [...this.#paths] };
  }

  record(name: string, call: number, event: ClientCallEvent, at: number): void {
    if (event.type === 'open' ? event.method !== 'POST' : this.#paths.size === 0) return;
    const key = `${name}#${call}`;
    const path = event.type === 'open' ? ROUTE.exec(event.target ?? '')?.[0] : this.#paths.get(key);
    const method = path === undefined ? undefined : gatewayMethod(path);
    if (path === undefined || method === undefined) return;
    for (const each of grpcEvents(method, event)) {
      if (each.type === 'open') this.#paths.set(key, path);
      else if (each.type !== 'send' && each.type !== 'message') this.#paths.delete(key);
      this.#recorder.hear({ name }, call, each, at);
    }
  }
}
