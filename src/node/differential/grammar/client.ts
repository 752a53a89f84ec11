/** One connection that sends generated requests to a simulated member, as a real client would. */

import { assert, assertDefined } from '#base/assert.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { messageFromJson } from '#etcd/api/json/decode.ts';
import { messageToJson } from '#etcd/api/json/encode.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { jsonValues } from '#etcd/api/json/scan.ts';
import { KVService, WatchService, type Method } from '#etcd/api/rpc.ts';
import { substituteCaptures, type Captures } from '#node/differential/compare.ts';
import type { RequestOperation } from '#node/differential/operation.ts';
import { encodeExternalInput, type ExternalInput } from '#sim/external-clients/input.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** Chooses how each request travels. */
export interface Routing {
  usesGateway(): boolean;
  opensWatchStream(): boolean;
  /** Whether a range is sent as KV.RangeStream. By default, none is. */
  streamsRange?(): boolean;
}

/** Long input is split, because the size of a command is limited. */
const PIECE_CHARS = 30_000;

/** Mutable. */
export class GrammarClient {
  readonly name: string;
  readonly #sim: Simulator;
  readonly #routing: Routing;
  readonly #captures: Captures;
  readonly #calls = new Map<number, Pick<RequestOperation, 'capture'> & { method: Method }>();
  #inputs: ExternalInput[] = [];
  #lastCall = 0;
  #watchStream: number | undefined;

  /** @param captures tokens and IDs, shared by all clients */
  constructor(
    sim: Simulator,
    name: string,
    endpoint: string,
    routing: Routing,
    captures: Captures,
  ) {
    this.name = name;
    this.#sim = sim;
    this.#routing = routing;
    this.#captures = captures;
    const argv = [EXTERNAL_PROGRAM, endpoint];
    sim.submit({
      type: 'start',
      process: name,
      client: name,
      argv,
      env: {},
      stdin: undefined,
      columns: 0,
    });
  }

  /** Queues a request. It is made as root unless it has its own token. */
  queue({ path, body = '', headers, capture }: RequestOperation): void {
    const routed = gatewayMethod(path);
    if (routed === undefined) return;
    const json = substituteCaptures(body, this.#captures);
    const [header] = headers;
    const token = header
      ? substituteCaptures(header[1], this.#captures)
      : this.#captures.get('root');
    if (capture === undefined && this.#routing.usesGateway()) {
      this.#inputs.push({
        do: 'http',
        call: ++this.#lastCall,
        method: 'POST',
        target: path,
        headers: token === undefined ? [] : [['Authorization', token]],
        body: utf8(json),
      });
      return;
    }
    const isStreamed = routed === KVService.Range && this.#routing.streamsRange?.() === true;
    const method: Method = isStreamed ? KVService.RangeStream : routed;
    const isWatch = method.path === WatchService.Watch.path;
    let call = isWatch && !this.#routing.opensWatchStream() ? this.#watchStream : undefined;
    for (const message of encodeMessages(method, json)) {
      if (call !== undefined) {
        this.#inputs.push({ do: 'message', call, body: message });
        continue;
      }
      call = ++this.#lastCall;
      if (isWatch) this.#watchStream = call;
      this.#calls.set(call, { method, ...(capture && { capture }) });
      this.#inputs.push({
        do: 'call',
        call,
        method: method.path,
        body: message,
        ...(isWatch && { open: true }),
        ...(token !== undefined && { token }),
      });
    }
  }

  /** Sends everything that is queued in one step. */
  flush(): void {
    const text = this.#inputs.map(encodeExternalInput).join('');
    this.#inputs = [];
    for (let at = 0; at < text.length; at += PIECE_CHARS) {
      const data = text.slice(at, at + PIECE_CHARS);
      const result = this.#sim.submit({ type: 'stdin', process: this.name, data, end: false });
      assert(result.type === 'ok', () => `input of ${this.name}: ${JSON.stringify(result)}`);
    }
  }

  hear(call: number, event: ClientCallEvent): void {
    if (event.type === 'end' || event.type === 'broken' || event.type === 'refused') {
      if (call === this.#watchStream) this.#watchStream = undefined;
      return;
    }
    if (event.type !== 'message' && event.type !== 'http-body') return;
    if (event.body.length > 0) this.#inputs.push({ do: 'take', call, bytes: event.body.length });
    if (event.type === 'http-body') return;
    const { method, capture } = assertDefined(this.#calls.get(call), 'an open call');
    if (capture === undefined) return;
    const response = method.response.decode(event.body);
    assert(typeof response === 'object' && response !== null, 'a response is a message');
    const found = new RegExp(capture.pattern).exec(messageToJson(method.responseType, response));
    if (found?.[1] !== undefined) this.#captures.add(capture.name, found[1]);
  }
}

/** Leaves out messages that have no gRPC form, such as those with an unresolved capture. */
const encodeMessages = (method: Method, json: string): readonly Bytes[] =>
  jsonValues(json).flatMap((text) => {
    const decoded = messageFromJson(method.requestType, text);
    return decoded.type === 'ok' ? [method.request.encode(decoded.message).finish()] : [];
  });
