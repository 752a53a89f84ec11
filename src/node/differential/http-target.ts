/**
 * Target for a local HTTP server. Preserves the order and case of headers and the exact body text.
 */

import { Agent, request as httpRequest, type ClientRequest, type IncomingMessage } from 'node:http';
import { TargetStoppedError, type DifferentialTarget } from '#node/differential/target.ts';
import type { TargetResponse, RequestOperation } from '#node/differential/operation.ts';

/** Timeout for requests that should complete. etcd's own timeout is 7 s. */
const RESPONSE_TIMEOUT_MILLIS = 12_000;
/** Time for a stream to settle before the next step and before it is read. */
const SETTLE_MILLIS = 300;

const sleep = (millis: number): Promise<void> => new Promise((done) => setTimeout(done, millis));

interface Transfer {
  readonly client: ClientRequest;
  readonly chunks: Buffer[];
  response: IncomingMessage | undefined;
  outcome: TargetResponse['outcome'];
  /** Resolves when the transfer completes or fails. */
  readonly ended: Promise<void>;
}

const pairs = (flat: readonly string[]): string[] =>
  flat.flatMap((name, i) => (i % 2 === 0 ? [`${name}: ${flat[i + 1] ?? ''}`] : []));

function toResponse(transfer: Transfer): TargetResponse {
  const { response, chunks, outcome } = transfer;
  if (response === undefined)
    return { outcome: outcome === 'ended' ? 'broken' : outcome, status: 0, headers: [], body: '' };
  // Node requests keep-alive, which Go does not echo. Go only sends the header when it closes the
  // connection.
  const headers = [...pairs(response.rawHeaders), ...pairs(response.rawTrailers)];
  return {
    outcome,
    status: response.statusCode ?? 0,
    headers,
    body: Buffer.concat(chunks).toString('utf8'),
  };
}

/** HTTP client for one server. Mutable; owns its connections. */
export class HttpTarget implements DifferentialTarget {
  readonly #host: string;
  readonly #port: number;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 16 });
  readonly #streams = new Map<string, Transfer>();

  constructor(host: string, port: number) {
    this.#host = host;
    this.#port = port;
  }

  #begin({
    method,
    path,
    headers,
    body,
  }: Pick<RequestOperation, 'method' | 'path' | 'headers' | 'body'>): Transfer {
    const own = new Set(headers.map(([name]) => name.toLowerCase()));
    const defaults: readonly (readonly [string, string])[] = [
      // The simulated member uses etcd's default port.
      ['Host', '127.0.0.1:2379'],
      ['User-Agent', 'curl/7.88.1'],
      ['Accept', '*/*'],
      ...(body === undefined
        ? []
        : [
            ['Content-Length', `${Buffer.byteLength(body)}`] as const,
            ['Content-Type', 'application/x-www-form-urlencoded'] as const,
          ]),
    ];
    const all = [...defaults.filter(([name]) => !own.has(name.toLowerCase())), ...headers];
    const client = httpRequest({
      host: this.#host,
      port: this.#port,
      agent: this.#agent,
      method,
      path,
      headers: all.flat(),
      setHost: false,
    });
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const transfer: Transfer = { client, chunks: [], response: undefined, outcome: 'open', ended };
    const end = (outcome: TargetResponse['outcome']): void => {
      if (transfer.outcome === 'open') transfer.outcome = outcome;
      resolve();
    };
    client.on('response', (response) => {
      transfer.response = response;
      response.on('data', (chunk: Buffer) => transfer.chunks.push(chunk));
      response.on('end', () => end(response.complete ? 'ended' : 'broken'));
      response.on('error', () => end('broken'));
    });
    client.on('error', () => end('broken'));
    client.end(body);
    return transfer;
  }

  async ask(request: RequestOperation): Promise<TargetResponse> {
    const answer = await this.attempt(request);
    if (answer.outcome === 'broken' && !(await this.#isAlive()))
      throw new TargetStoppedError('the server has stopped');
    return answer;
  }

  /** Sends a request without checking whether the server is still alive if it fails. */
  protected async attempt(request: RequestOperation): Promise<TargetResponse> {
    const transfer = this.#begin(request);
    const look = request.lookMillis ?? RESPONSE_TIMEOUT_MILLIS;
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([transfer.ended, new Promise((done) => (timer = setTimeout(done, look)))]);
    clearTimeout(timer);
    const answer = toResponse(transfer);
    if (answer.outcome === 'open') {
      // Give the server time to notice the disconnect and undo the call's effects.
      transfer.client.destroy();
      await sleep(SETTLE_MILLIS);
    }
    return answer;
  }

  async #isAlive(): Promise<boolean> {
    await sleep(SETTLE_MILLIS);
    const probe = this.#begin({ method: 'GET', path: '/version', headers: [], body: undefined });
    await probe.ended;
    return probe.response !== undefined;
  }

  async open(name: string, path: string, body: string): Promise<void> {
    this.#streams.set(name, this.#begin({ method: 'POST', path, headers: [], body }));
    await sleep(SETTLE_MILLIS);
  }

  async close(name: string): Promise<TargetResponse> {
    await sleep(SETTLE_MILLIS);
    const transfer = this.#streams.get(name);
    this.#streams.delete(name);
    if (transfer === undefined) throw new Error(`no stream ${name}`);
    const answer = toResponse(transfer);
    transfer.client.destroy();
    return answer;
  }

  pass(millis: number): Promise<void> {
    return sleep(millis);
  }

  dispose(): Promise<void> {
    for (const { client } of this.#streams.values()) client.destroy();
    this.#agent.destroy();
    return Promise.resolve();
  }
}
