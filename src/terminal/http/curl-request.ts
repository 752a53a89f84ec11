/** Builds curl's request and its `-v` output. */

import { base64 } from '#base/text/base64.ts';
import { encodeLossless, EMPTY_BYTES, decodeLossless, type Bytes } from '#base/bytes.ts';
import type { Connection, ProgramEffect } from '#terminal/program.ts';
import type { CurlOptions } from '#terminal/http/curl-options.ts';
import { err, type CurlState, type Header } from '#terminal/http/curl-state.ts';
import { handshakeLines } from '#terminal/http/curl-tls.ts';
import { withQuery, type Url } from '#terminal/http/url.ts';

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
  const data =
    options.data === undefined || state.asGet ? undefined : inputText(state) + options.data;
  const hasBody = data !== undefined && !options.get;
  const body = hasBody ? encodeLossless(data) : EMPTY_BYTES;
  const method = options.method ?? (options.head ? 'HEAD' : hasBody ? 'POST' : 'GET');
  const target =
    options.get && data !== undefined && state.redirects === 0
      ? withQuery(url.target, data)
      : url.target;
  const headers = requestHeaders(options, url.host, body, hasBody);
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
    options.user === undefined
      ? ''
      : `* Server auth using Basic with user '${options.user.replace(/:.*/s, '')}'\n`;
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
        endpoint: `${url.isSecure ? 'https://' : ''}${url.endpoint}`,
        method,
        target,
        headers,
        body,
        connection,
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

function requestHeaders(
  options: CurlOptions,
  host: string,
  body: Bytes,
  hasBody: boolean,
): readonly Header[] {
  const own = options.headers.flatMap((line): readonly Header[] => {
    const cut = line.indexOf(':');
    return cut <= 0 ? [] : [[line.slice(0, cut).trim(), line.slice(cut + 1).trim()]];
  });
  const defaults: readonly Header[] = [
    ['Host', host],
    ...(options.user === undefined
      ? []
      : [['Authorization', `Basic ${base64(encodeLossless(options.user))}`] as const]),
    ['User-Agent', VERSION],
    ['Accept', '*/*'],
    ...(hasBody
      ? [
          ['Content-Length', String(body.length)] as const,
          ['Content-Type', 'application/x-www-form-urlencoded'] as const,
        ]
      : []),
  ];
  const named = new Set(own.map(([k]) => k.toLowerCase()));
  return [
    ...defaults.filter(([k]) => !named.has(k.toLowerCase())),
    ...own.filter(([, v]) => v !== ''),
  ];
}

/** Returns the input with line endings removed, except with `--data-binary`. */
const inputText = (state: CurlState): string => {
  const text = decodeLossless(state.input);
  return state.options.dataBinary ? text : text.replace(/[\r\n]/g, '');
};
