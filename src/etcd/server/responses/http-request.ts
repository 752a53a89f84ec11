/** Parsed HTTP requests, and responses shared by all handlers. */

import type { EventId } from '#base/brand.ts';
import type { InboxItem } from '#etcd/server/contract/step.ts';
import { sendPlainError, type Framing, type Header } from '#etcd/server/responses/http-head.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

export type HttpItem = Extract<InboxItem, { type: 'http' }>;

export interface ParsedHttpRequest {
  readonly item: HttpItem;
  readonly event: EventId;
  /** Percent-decoded path. */
  readonly path: string;
  /** Query string including `?`, or ''. */
  readonly query: string;
  readonly isPeer: boolean;
}

/**
 * Returns a request header's value, or '' if it is absent.
 * @param name the lowercase header name
 */
export const headerOf = ({ headers }: Pick<HttpItem, 'headers'>, name: string): string =>
  headers.find(([key]) => key.toLowerCase() === name)?.[1] ?? '';

export const framingOf = (
  { item, isPeer }: ParsedHttpRequest,
  status: number,
  headers: readonly Header[] = [],
): Framing => ({
  status,
  headers,
  isPeer,
  isHead: item.method === 'HEAD',
});

/** Responds with 405 if the method is not allowed, and returns whether it did. */
export function rejectUnlessMethod(
  server: ServerState,
  ask: ParsedHttpRequest,
  ...allowed: readonly string[]
): boolean {
  if (allowed.includes(ask.item.method)) return false;
  sendPlainError(
    server,
    ask.item.id,
    framingOf(ask, 405, [['Allow', allowed.join(',')]]),
    'Method Not Allowed',
    ask.event,
  );
  return true;
}
