/** The HTTP control port, through which a test in any language controls a headless cluster. */

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

import { errorMessage } from '#base/error-message.ts';
import { ownValue } from '#base/text/own-value.ts';
import type { ControlActions } from '#node/server/control/actions.ts';
import { ControlError } from '#node/server/control/cluster-control.ts';

const HOST = '127.0.0.1';
const SECRET_BYTES = 16;
const BODY_BYTES_MAX = 64 * 1024;
const READ_ONLY = ['leader', 'status'];

export interface ControlPort {
  /** `http://127.0.0.1:PORT/SECRET` */
  readonly url: string;
  /** Answers the requests in progress, then closes the port. Stop the cluster first. */
  close(): Promise<void>;
}

class HttpError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Returns the name of the requested action, if the request may be served. */
function authorize({ url = '', headers, socket }: IncomingMessage, secret: string): string {
  // Sec-Fetch-Mode does not identify a browser, because Node's fetch sends it too.
  if (headers.origin !== undefined || headers['sec-fetch-site'] !== undefined)
    throw new HttpError(403, 'web pages cannot use the control port');
  // Accept only loopback names, to prevent DNS rebinding.
  if (![HOST, 'localhost'].some((name) => headers.host === `${name}:${socket.localPort}`))
    throw new HttpError(403, `the Host header must be ${HOST}:${socket.localPort}`);
  const [path = ''] = url.split('?');
  const [, first = '', ...rest] = path.split('/');
  const [given, known] = [Buffer.from(first), Buffer.from(secret)];
  if (given.length !== known.length || !timingSafeEqual(given, known))
    throw new HttpError(403, 'the secret is wrong: use the address in ETCD_PLAYGROUND_CONTROL');
  return rest.join('/');
}

async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  // Reads an oversized body to its end, because many clients cannot receive a response before that.
  request.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= BODY_BYTES_MAX) chunks.push(chunk);
  });
  await once(request, 'end');
  if (bytes > BODY_BYTES_MAX)
    throw new HttpError(413, `the body has ${bytes} bytes, but the limit is ${BODY_BYTES_MAX}`);
  return Buffer.concat(chunks).toString().trim();
}

function respond(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' });
  response.end(`${JSON.stringify(body)}\n`);
}

function respondWithError(response: ServerResponse, error: unknown): void {
  const status =
    error instanceof HttpError ? error.status : error instanceof ControlError ? 400 : 500;
  const message = errorMessage(error);
  respond(response, status, { ok: false, error: message });
}

/** Opens the control port on a free loopback port. */
export async function openControlPort(actions: ControlActions): Promise<ControlPort> {
  const secret = randomBytes(SECRET_BYTES).toString('hex');
  const routes: Readonly<Record<string, (body: string) => Promise<object>>> = { ...actions };
  /** Resolve when the response of a running action has been sent. */
  const running = new Set<Promise<void>>();

  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const name = authorize(request, secret);
    const action = ownValue(routes, name);
    if (action === undefined) {
      const known = Object.keys(routes).join(', /');
      throw new HttpError(404, `there is no endpoint /${name}. The endpoints are /${known}.`);
    }
    const method = READ_ONLY.includes(name) ? 'GET' : 'POST';
    if (request.method !== method) {
      response.setHeader('Allow', method);
      throw new HttpError(405, `/${name} needs ${method}, got ${request.method}`);
    }
    const closed = new Promise<void>((resolve) => response.once('close', resolve));
    const body = await readBody(request);
    running.add(closed);
    void closed.then(() => running.delete(closed));
    respond(response, 200, { ok: true, ...(await action(body)) });
  };

  // Closing idle connections would race with a client that reuses one.
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    serve(request, response).catch((error: unknown) => respondWithError(response, error));
  });
  await once(server.listen(0, HOST), 'listening');
  // The address of a TCP server is never a string.
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://${HOST}:${port}/${secret}`,
    close: async () => {
      await Promise.all(running);
      const closed = once(server.close(), 'close');
      server.closeAllConnections();
      await closed;
    },
  };
}
