/**
 * Server API for pages that show remote clusters. Attaching requires the secret from the printed
 * URL, and each attached cluster gets its own secret.
 */

import { randomBytes } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';

import * as v from 'valibot';

import type { Bytes } from '#base/bytes.ts';
import { errorMessage } from '#base/error-message.ts';
import {
  ATTACH_PATH,
  ATTACHED_PATH,
  parseWithBytes,
  QUERY_MIB_MAX,
  stringifyWithBytes,
  type AttachResponse,
  type AttachQuery,
} from '#protocol/remote.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { handleRemoteQuery, type RemotePageQuery } from '#runtime/remote/handle-query.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { checkPageAccess } from '#node/server/page/access.ts';

const REQUEST_BYTES_MAX = QUERY_MIB_MAX * 1024 * 1024;
/** The oldest attached cluster is dropped when this limit is exceeded. */
const CLUSTERS_MAX = 16;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const bytes = v.custom<Bytes>((given) => given instanceof Uint8Array);
const asked = {
  member: v.pipe(v.string(), v.maxLength(100)),
  key: bytes,
  rangeEnd: bytes,
  limit: count,
};
const querySchema = v.variant('type', [
  v.object({ type: v.literal('look') }),
  v.object({ type: v.literal('copy'), member: asked.member, prefix: bytes }),
  v.object({
    type: v.literal('range'),
    ...asked,
    revision: count,
    keysOnly: v.optional(v.boolean()),
  }),
  v.object({ type: v.literal('changes'), ...asked, before: count, from: v.optional(count) }),
  v.object({
    type: v.literal('leases'),
    member: asked.member,
    offset: v.optional(count),
    asked: v.optional(count),
  }),
  v.object({ type: v.literal('auth'), member: asked.member, offset: v.optional(count) }),
  v.object({ type: v.literal('watchers') }),
  v.object({ type: v.literal('line'), line: v.string(), agreed: v.boolean() }),
]) satisfies v.GenericSchema<unknown, RemotePageQuery>;

const attachQuerySchema = v.object({
  endpoints: v.string(),
  user: v.string(),
  password: v.string(),
  ca: v.string(),
  cert: v.string(),
  key: v.string(),
}) satisfies v.GenericSchema<unknown, AttachQuery>;

function read<T extends v.GenericSchema>(schema: T, text: string): v.InferOutput<T> | undefined {
  try {
    const found = v.safeParse(schema, parseWithBytes(text));
    return found.success ? found.output : undefined;
  } catch {
    return undefined;
  }
}

/** Reads the request body. Returns undefined if it exceeds the size limit. */
async function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  const parts: Buffer[] = [];
  let size = 0;
  // A request stream without an encoding yields buffers.
  for await (const part of request as AsyncIterable<Buffer>) {
    size += part.length;
    // Keep reading, because a browser that cannot finish sending does not read the response.
    if (size <= REQUEST_BYTES_MAX) parts.push(part);
  }
  return size > REQUEST_BYTES_MAX ? undefined : Buffer.concat(parts).toString();
}

function reject(response: ServerResponse, status: number, message: string): void {
  response
    .writeHead(status, { 'content-type': 'text/plain', connection: 'close' })
    .end(`${message}\n`);
}

interface AttachOptions {
  /** Secret from the printed URL, required to attach a cluster. */
  readonly secret: string;
  /** @throws Error if a certificate or key is invalid */
  readonly readerOf: (query: AttachQuery) => RemoteClusterReader;
}

/** Handles requests from pages and keeps track of the attached clusters. Mutable. */
export class RemoteClusterHandler {
  readonly #readers = new Map<string, RemoteClusterReader>();
  readonly #attaching: AttachOptions | undefined;

  /** @param attaching if undefined, pages cannot attach clusters */
  constructor(attaching?: AttachOptions) {
    this.#attaching = attaching;
  }

  /** Registers a cluster and returns the secret that grants access to it. */
  add(reader: RemoteClusterReader): string {
    const secret = randomBytes(16).toString('hex');
    this.#readers.set(secret, reader);
    const [oldest] = this.#readers.keys();
    if (this.#readers.size > CLUSTERS_MAX && oldest !== undefined) this.#readers.delete(oldest);
    return secret;
  }

  /** Handles a request. Returns false if it is not for this API. */
  readonly answer = (request: IncomingMessage, response: ServerResponse): boolean => {
    const path = request.url?.split('?')[0];
    if (
      request.method !== 'POST' ||
      (path !== ATTACHED_PATH && (path !== ATTACH_PATH || this.#attaching === undefined))
    )
      return false;
    // The page has disconnected.
    this.#answer(request, response, path).catch(() => response.destroy());
    return true;
  };

  async #answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<void> {
    const secrets =
      path === ATTACH_PATH ? [this.#attaching?.secret ?? ''] : Array.from(this.#readers.keys());
    const refusals = secrets.map((secret) => checkPageAccess(request, secret, path));
    const at = refusals.indexOf(undefined);
    if (at === -1) {
      const { status, message } = refusals[0] ?? {
        status: '403',
        message: 'no cluster is attached',
      };
      return reject(response, Number.parseInt(status, 10), message);
    }
    const text = await bodyOf(request);
    if (text === undefined)
      return reject(response, 413, `the request exceeds the limit of ${QUERY_MIB_MAX} MiB`);
    const found = path === ATTACH_PATH ? this.#attach(text) : this.#ask(secrets[at] ?? '', text);
    if (found === undefined) return reject(response, 400, 'not understood');
    response
      .writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' })
      .end(stringifyWithBytes(await found));
  }

  #ask(secret: string, text: string): Promise<unknown> | undefined {
    const query = read(querySchema, text);
    const reader = this.#readers.get(secret);
    return query === undefined || reader === undefined
      ? undefined
      : handleRemoteQuery(reader, query);
  }

  #attach(text: string): AttachResponse | undefined {
    const query = read(attachQuerySchema, text);
    if (query === undefined || this.#attaching === undefined) return undefined;
    try {
      readEndpoints(query.endpoints, query);
    } catch (error) {
      return { type: 'error', problem: 'address', detail: errorMessage(error) };
    }
    try {
      return { type: 'ok', secret: this.add(this.#attaching.readerOf(query)) };
    } catch (error) {
      return { type: 'error', problem: 'certificate', detail: errorMessage(error) };
    }
  }
}
