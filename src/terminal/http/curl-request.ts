/** Builds curl's request and its `-v` output. */

import type { HttpVersion } from '#base/text/http-syntax.ts';
import { base64 } from '#base/text/base64.ts';
import { encodeLossless, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import type { Connection, ProgramEffect } from '#terminal/program.ts';
import type { CurlOptions } from '#terminal/http/curl-options.ts';
import { err, type CurlState, type Header } from '#terminal/http/curl-state.ts';
import { handshakeLines } from '#terminal/http/curl-tls.ts';
import { credentialsOf, withQuery, type Url } from '#terminal/http/url.ts';

const VERSION = 'curl/7.88.1';
/**
 * For `-v`, a connection counts as established if it has not been refused when this timer fires.
 */
export const CONNECTED_TIMER = 2;
const CONNECTED_MICROS = 100_000;

/**
 * Sends the request.
 * @param connection The connection type for the URL's scheme.
 */
export function open(
  state: CurlState,
  url: Url,
  connection: Connection,
): { readonly state: CurlState; readonly effects: readonly ProgramEffect[] } {
  const { options } = state;
  const data = state.asGet ? undefined : options.data;
  const hasBody = data !== undefined && !options.get;
  const body = hasBody ? encodeLossless(data) : EMPTY_BYTES;
  const method = options.method ?? (options.head ? 'HEAD' : hasBody ? 'POST' : 'GET');
  const target =
    options.get && data !== undefined && state.redirects === 0
      ? withQuery(url.target, data)
      : url.target;
  const user = options.user ?? credentialsOf(state.place.url);
  const rawVersion = state.version === '2' && !url.isSecure ? '1.1' : state.version;
  const headers = requestHeaders(
    { ...options, user },
    url.host,
    hasBody ? body : undefined,
    rawVersion,
  );
  const [, dialed = url.endpoint] =
    options.resolved?.findLast(([name]) => name === url.endpoint) ?? [];
  const call = state.call + 1;
  const { number } = state.connection;
  const isReused = state.connection.endpoint === url.endpoint;
  const connected = {
    number: isReused || state.connection.endpoint === undefined ? number : number + 1,
    endpoint: url.endpoint,
  };
  const sent: CurlState = {
    ...state,
    ...url,
    connection: connected,
    target,
    method,
    call,
    status: 0,
    headers: [],
    uploaded: body.length,
  };
  const lines = headers.map(([k, v]) => `> ${k}: ${v}\r\n`).join('');
  const request = `> ${method} ${target} HTTP/${url.isSecure ? '2' : '1.1'}\r\n${lines}> \r\n${bytesLine(sent, '}', body.length)}`;
  const said = isReused
    ? `* Re-using existing connection #${number} with host ${hostOf(url.endpoint)}\n`
    : `*   Trying ${addressOf(url.endpoint)}:${portOf(url.endpoint)}...\n`;
  const stands = `* Connected to ${hostOf(url.endpoint)} (${addressOf(url.endpoint)}) port ${portOf(url.endpoint)} (#${connected.number})\n${url.isSecure ? handshakeLines(options.cacert) : ''}`;
  const auth =
    user === undefined ? '' : `* Server auth using Basic with user '${user.replace(/:.*/s, '')}'\n`;
  return {
    state: { ...sent, unsaid: options.verbose ? (isReused ? '' : stands) + auth + request : '' },
    effects: [
      ...(options.verbose
        ? [
            err(said),
            { type: 'timer', timer: CONNECTED_TIMER, afterMicros: CONNECTED_MICROS } as const,
          ]
        : []),
      {
        type: 'open-http',
        call,
        endpoint: url.isSecure ? `https://${url.endpoint}` : dialed,
        method,
        target,
        headers,
        body,
        connection,
        ...(rawVersion !== undefined && { rawVersion }),
      },
    ],
  };
}

/** Returns the `-v` line for data that is not shown on the terminal. */
export const bytesLine = (
  { terminal, place, options }: CurlState,
  mark: string,
  length: number,
): string =>
  options.verbose && length > 0 && (!terminal || place.discard || place.output !== undefined)
    ? `${mark} [${length} bytes data]\n`
    : '';
export const hostOf = (endpoint: string): string =>
  endpoint.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
export const portOf = (endpoint: string): string => /(?<!\d)\d+$/.exec(endpoint)?.[0] ?? '';
export const addressOf = (endpoint: string): string =>
  hostOf(endpoint) === 'localhost' ? '127.0.0.1' : hostOf(endpoint);

/** Returns what curl sends of a header's value. Over HTTP/1, that includes a final line break. */
function sentValue(value: string, version: HttpVersion | undefined): string {
  if (version === undefined) return value.trim();
  const text = value.trimStart();
  return (version === '2' ? text.replace(/\r.*/s, '') : text).replace(/(?<! ) +$/, '');
}

function requestHeaders(
  options: CurlOptions,
  host: string,
  body: Bytes | undefined,
  version: HttpVersion | undefined,
): readonly Header[] {
  // `Name:` removes a header, and `Name;` sends it without a value.
  const own = options.headers.flatMap((line) => {
    const [, name, value, semicolon] = /^([^:;]+)(?::(.*)|(;)\s*)$/s.exec(line) ?? [];
    if (name === undefined) return [];
    return [
      {
        name,
        value: sentValue(value ?? '', version),
        isSent: semicolon !== undefined || value?.trim() !== '',
      },
    ];
  });
  const unlessGiven = (name: string, value: string | undefined): readonly Header[] =>
    value === undefined ||
    value === '' ||
    own.some((each) => each.name.toLowerCase() === name.toLowerCase())
      ? []
      : [[name, value]];
  const sent = own.filter(({ isSent }) => isSent).map(({ name, value }): Header => [name, value]);
  const isHost = ([name]: Header): boolean => name.toLowerCase() === 'host';
  const isRaw = version !== undefined;
  const hosts = sent.filter(isHost).map(([name, value]): Header => [name, value.trim()]);
  const isChunked =
    isRaw && sent.some((header) => /^transfer-encoding,.*chunked/i.test(header.join()));
  const { user, agent = VERSION, referer, cookies } = options;
  return [
    ...unlessGiven('Host', host),
    ...(isRaw ? hosts.slice(0, 1) : hosts),
    ...unlessGiven('Authorization', user && `Basic ${base64(encodeLossless(user))}`),
    ...unlessGiven('User-Agent', agent),
    ...unlessGiven('Accept', '*/*'),
    ...unlessGiven('Referer', referer),
    ...unlessGiven('Cookie', cookies?.join(';')),
    ...sent.filter((header) => !isHost(header)),
    ...(body !== undefined
      ? [
          ...unlessGiven('Content-Length', isChunked ? undefined : String(body.length)),
          ...unlessGiven('Content-Type', 'application/x-www-form-urlencoded'),
        ]
      : []),
  ];
}
