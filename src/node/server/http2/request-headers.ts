/** Detects malformed requests (RFC 9113, sections 8.2 and 8.3) as far as etcd's servers do. */

import { isHeaderValue, isHttpToken } from '#base/text/http-syntax.ts';
import type { Field } from '#node/server/http2/hpack.ts';

/** Header values by name. A repeated header keeps its first value. */
export type Headers = ReadonlyMap<string, string>;

const REQUIRED = [':method', ':scheme', ':path'];
const PSEUDO_HEADERS: ReadonlySet<string> = new Set([...REQUIRED, ':authority']);
const HTTP1_ONLY = ['keep-alive', 'proxy-connection', 'transfer-encoding', 'upgrade'];

/**
 * Returns the headers of a request, or undefined if it is malformed.
 * @param isSecure with TLS, etcd uses Go's HTTP server, which is stricter than its gRPC server
 */
export function readRequestHeaders(
  fields: readonly Field[],
  isSecure: boolean,
): Headers | undefined {
  const headers = new Map<string, string>();
  let hasRegularHeader = false;
  for (const [name, value] of fields) {
    const isRepeated = headers.has(name);
    const isPseudo = PSEUDO_HEADERS.has(name);
    const isValidName = isPseudo
      ? !hasRegularHeader && !isRepeated
      : isHttpToken(name) && name === name.toLowerCase();
    if (!isValidName || !isHeaderValue(value)) return undefined;
    hasRegularHeader ||= !isPseudo;
    if (!isRepeated) headers.set(name, value);
  }
  return headers.has('connection') || (isSecure && !satisfiesHttpServer(headers))
    ? undefined
    : headers;
}

const satisfiesHttpServer = (headers: Headers): boolean =>
  REQUIRED.every((name) => headers.has(name)) &&
  !HTTP1_ONLY.some((name) => headers.has(name)) &&
  ['', 'trailers'].includes(headers.get('te') ?? '');
