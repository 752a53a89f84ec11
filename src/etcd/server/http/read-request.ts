/**
 * Reads a request as Go's net/http does before any handler runs. The checks are in the order of its
 * `readRequest`, which decides the response to a request with several mistakes.
 */

import { NO_EVENT } from '#base/brand.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { isHeaderValue, isHttpToken } from '#base/text/http-syntax.ts';
import { Code } from '#etcd/api/errors.ts';
import { CERTIFICATE_MARK } from '#etcd/server/contract/step.ts';
import { sendHttpResponse, type Header } from '#etcd/server/responses/http-head.ts';
import { headerOf, type HttpItem } from '#etcd/server/responses/http-request.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { decodePath } from '#etcd/v2store/form.ts';

export type Refusal =
  | { readonly type: 'bad-request'; readonly detail?: string }
  | { readonly type: 'unsupported-encoding' }
  | { readonly type: 'expectation-failed' }
  /** The connection is closed, or the HTTP/2 stream is reset. */
  | { readonly type: 'reset' }
  /** The server waits for the rest of the body, which never comes. */
  | { readonly type: 'incomplete' };

export const BAD_REQUEST: Refusal = { type: 'bad-request' };

const HOST = /^[\w!$%&'()*+,.:;=[\]~-]*$/;
const LENGTH_MAX = 2n ** 63n - 1n;

const isLength = (text: string): boolean => /^\d+$/.test(text) && BigInt(text) <= LENGTH_MAX;
const trimBlanks = (text: string): string => text.replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '');
/** The simulator adds this header, so it was not on the wire. */
const isMark = ([name]: Header): boolean => name === CERTIFICATE_MARK;

const valuesOf = (headers: readonly Header[], name: string): readonly string[] =>
  headers.flatMap(([key, value]) => (key.toLowerCase() === name ? [value] : []));

/**
 * Parses the lines that the headers are on the wire, where a line break in a value starts another
 * header, or ends them all. Returns undefined if a line is malformed.
 */
function readHeaderLines(sent: readonly Header[]): readonly Header[] | undefined {
  const headers: [string, string][] = [];
  const text = sent.map(([name, value]) => `${name}: ${value}\r\n`).join('');
  for (const line of text.split(/\r?\n/)) {
    if (line === '') break;
    if (!isHeaderValue(line)) return undefined;
    const [, name, value = ''] = /^([^:]*):(.*)$/s.exec(line) ?? [];
    const last = headers.at(-1);
    if (/^[ \t]/.test(line)) {
      if (last === undefined) return undefined;
      last[1] += ` ${trimBlanks(line)}`;
    } else if (name !== undefined && isHttpToken(name.replaceAll(' ', '')))
      headers.push([name, trimBlanks(value)]);
    else return undefined;
  }
  return headers;
}

/** Checks the headers that say where the body ends. */
function checkFraming(headers: readonly Header[]): Refusal | undefined {
  const encodings = valuesOf(headers, 'transfer-encoding');
  const isChunked = encodings.length > 0;
  if (isChunked && encodings.join().toLowerCase() !== 'chunked')
    return { type: 'unsupported-encoding' };
  const [length = '', ...others] = valuesOf(headers, 'content-length');
  if (others.some((other) => other !== length) || !(length === '' || isLength(length)))
    return BAD_REQUEST;
  const trailers = isChunked ? valuesOf(headers, 'trailer').join().split(',') : [];
  return trailers.some((name) => /^\s*(?:content-length|transfer-encoding|trailer)\s*$/i.test(name))
    ? BAD_REQUEST
    : undefined;
}

function checkHeaders(headers: readonly Header[], needsHost: boolean): Refusal | undefined {
  const refuse = (detail: string): Refusal => ({ type: 'bad-request', detail });
  const [host, another] = valuesOf(headers, 'host');
  if (another !== undefined) return BAD_REQUEST;
  if (host === undefined && needsHost) return refuse('missing required Host header');
  if (host !== undefined && !HOST.test(host)) return refuse('malformed Host header');
  if (!headers.every(([name]) => isHttpToken(name))) return refuse('invalid header name');
  return /^$|(?:^|[ \t,])100-continue(?:$|[ \t,])/i.test(headerOf({ headers }, 'expect'))
    ? undefined
    : { type: 'expectation-failed' };
}

const hasValidPath = ({ target }: HttpItem): boolean =>
  decodePath(target.replace(/\?.*/s, '')) !== undefined;

function readHttp1(item: HttpItem, needsHost: boolean): HttpItem | Refusal {
  // etcd's connection multiplexer finds no protocol version after the second space.
  if (/[ \n]/.test(item.method)) return { type: 'reset' };
  const headers = readHeaderLines(item.headers.filter((header) => !isMark(header)));
  if (!isHttpToken(item.method) || !hasValidPath(item) || headers === undefined) return BAD_REQUEST;
  const refusal = checkFraming(headers) ?? checkHeaders(headers, needsHost);
  if (refusal !== undefined) return refusal;
  const length =
    headerOf({ headers }, 'transfer-encoding') === ''
      ? Number(headerOf({ headers }, 'content-length'))
      : item.body.length;
  if (length > item.body.length) return { type: 'incomplete' };
  const body = item.body.subarray(0, length);
  return { ...item, headers: [...headers, ...item.headers.filter(isMark)], body };
}

function readHttp2(item: HttpItem): HttpItem | Refusal {
  const length = headerOf(item, 'content-length');
  const isMalformed =
    /^(?:CONNECT)?$|\s/.test(item.method) ||
    !hasValidPath(item) ||
    !item.headers.every(
      (header) => isMark(header) || (isHttpToken(header[0]) && isHeaderValue(header[1])),
    ) ||
    (length !== '' && (isLength(length) ? Number(length) : 0) < item.body.length);
  return isMalformed ? { type: 'reset' } : item;
}

/** Returns the request that handlers get, which needs no second reading, or why there is none. */
export function readRequest(sent: HttpItem): HttpItem | Refusal {
  const { rawVersion, ...item } = sent;
  if (rawVersion === undefined) return sent;
  return rawVersion === '2' ? readHttp2(item) : readHttp1(item, rawVersion === '1.1');
}

/** Returns the part of the body that the member acts on, which is what the safety checks need. */
export function bodyAsRead(sent: Omit<HttpItem, 'cause'>): Bytes {
  if (sent.rawVersion === undefined) return sent.body;
  const read = readRequest({ ...sent, cause: NO_EVENT });
  return read.type === 'http' ? read.body : sent.body;
}

const CLOSE: Header = ['Connection', 'close'];

/** Responds to a request that reaches no handler. */
export function refuseRequest(server: ServerState, item: HttpItem, refusal: Refusal): void {
  const { id, cause } = item;
  // Go writes these responses directly to the connection, without a date or a length.
  const sendRaw = (head: { status: number; reason?: string }, text: string): void => {
    const headers: readonly Header[] = [['Content-Type', 'text/plain; charset=utf-8'], CLOSE];
    server.out.reply({ type: 'http-head', id, ...head, headers }, cause);
    server.out.reply({ type: 'http-body', id, body: utf8(text), last: true }, cause);
  };
  switch (refusal.type) {
    case 'bad-request': {
      if (refusal.detail === undefined) return sendRaw({ status: 400 }, '400 Bad Request');
      const reason = `Bad Request: ${refusal.detail}`;
      return sendRaw({ status: 400, reason }, `400 ${reason}`);
    }
    case 'unsupported-encoding':
      return sendRaw({ status: 501 }, 'Unsupported transfer encoding');
    case 'expectation-failed': {
      // As on the peer port, no handler adds CORS headers.
      const framing = { status: 417, headers: [CLOSE], isPeer: true };
      const isHead = item.method === 'HEAD';
      return sendHttpResponse(server, id, { ...framing, isHead, chunked: isHead }, '', cause);
    }
    case 'reset': {
      const message = 'malformed HTTP request';
      return server.out.reply({ type: 'end', id, code: Code.Internal, message }, cause);
    }
    case 'incomplete':
      return;
  }
}
