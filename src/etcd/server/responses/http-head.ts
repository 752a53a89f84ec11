/**
 * Frames HTTP responses as Go's server and etcd's handlers do: header order, date, and
 * Content-Length or chunked encoding.
 */

import type { EventId } from '#base/brand.ts';
import { EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import { civilDate } from '#base/calendar.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { wallMillis } from '#etcd/server/contract/wall-clock.ts';

export type Header = readonly [name: string, value: string];

const DAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const two = (n: number): string => `${n}`.padStart(2, '0');

/**
 * Formats an HTTP date, such as `Mon, 01 Jan 2024 00:00:00 GMT`.
 * @param millis non-negative Unix milliseconds
 */
export function httpDate(millis: number): string {
  const seconds = Math.floor(millis / 1000);
  const days = Math.floor(seconds / 86_400);
  const rest = seconds % 86_400;
  const { year, month, day } = civilDate(days);
  const time = `${two(Math.floor(rest / 3600))}:${two(Math.floor(rest / 60) % 60)}:${two(rest % 60)}`;
  return `${DAYS[days % 7] ?? ''}, ${two(day)} ${MONTHS[month - 1] ?? ''} ${year} ${time} GMT`;
}

/** Headers added to every response on the client port. */
export const CORS: readonly Header[] = [
  ['Access-Control-Allow-Headers', 'accept, content-type, authorization'],
  ['Access-Control-Allow-Methods', 'POST, GET, OPTIONS, PUT, DELETE'],
  ['Access-Control-Allow-Origin', '*'],
];

/** Go's server sets Content-Length if the response fits in this buffer, and chunks it otherwise. */
const BUFFER_BYTES = 2048;

/** Status, headers and encoding options of a response. */
export interface Framing {
  readonly status: number;
  /** Set explicitly by the handler; sent sorted by name. */
  readonly headers?: readonly Header[];
  /** Content type that Go sniffs when the handler sets none. Sent as the last header. */
  readonly detected?: string;
  /** Whether the handler sets Content-Length itself, regardless of size. */
  readonly tellsLength?: boolean;
  /** Forces chunked encoding, regardless of size. */
  readonly chunked?: boolean;
  /** The peer port adds no CORS headers. */
  readonly isPeer?: boolean;
  /** A response to HEAD has no body. */
  readonly isHead?: boolean;
}

/**
 * Sends a response's status and headers.
 * @param length the body length, or undefined for chunked encoding
 */
export function sendHead(
  server: ServerState,
  id: CallId,
  framing: Framing,
  length: number | undefined,
  event: EventId,
): void {
  const { status, headers = [], detected, isPeer = false, tellsLength = false } = framing;
  const now = wallMillis(server);
  const said: readonly Header[] = tellsLength
    ? [...headers, ['Content-Length', `${length ?? 0}`]]
    : headers;
  server.out.reply(
    {
      type: 'http-head',
      id,
      status,
      headers: [
        ...(isPeer ? said : [...CORS, ...said]).toSorted(([a], [b]) =>
          a < b ? -1 : a > b ? 1 : 0,
        ),
        ['Date', httpDate(now)],
        // Omit the length for a status without a body, and for HEAD if the response would be
        // chunked or a redirect page.
        ...(tellsLength ||
        status === 204 ||
        (framing.isHead === true && (status === 301 || length === undefined))
          ? []
          : [
              length === undefined
                ? (['Transfer-Encoding', 'chunked'] as const)
                : (['Content-Length', `${length}`] as const),
            ]),
        ...(detected === undefined ? [] : [['Content-Type', detected] as const]),
      ],
    },
    event,
  );
}

/** Sends a complete response. */
export function sendHttpResponse(
  server: ServerState,
  id: CallId,
  framing: Framing,
  body: string | Bytes,
  event: EventId,
): void {
  const bytes = typeof body === 'string' ? utf8(body) : body;
  const isChunked =
    framing.tellsLength !== true && (framing.chunked === true || bytes.length > BUFFER_BYTES);
  sendHead(server, id, framing, isChunked ? undefined : bytes.length, event);
  server.out.reply(
    { type: 'http-body', id, body: framing.isHead === true ? EMPTY_BYTES : bytes, last: true },
    event,
  );
}

/** Sends a plain-text error, as Go's http.Error does. */
export function sendPlainError(
  server: ServerState,
  id: CallId,
  framing: Framing,
  text: string,
  event: EventId,
): void {
  const headers: readonly Header[] = [
    ...(framing.headers ?? []),
    ['Content-Type', 'text/plain; charset=utf-8'],
    ['X-Content-Type-Options', 'nosniff'],
  ];
  sendHttpResponse(server, id, { ...framing, headers }, `${text}\n`, event);
}
