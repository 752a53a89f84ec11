/** URL helpers for HTTP requests: parsing, redirect resolution and percent-encoding. */

import { goHttpStatusText } from '#etcd/api/json/gateway.ts';
import { decodeLossless, encodeLossless } from '#base/bytes.ts';

export interface Url {
  /** `host:port`, always including the port. */
  readonly endpoint: string;
  /** The value of the Host header. */
  readonly host: string;
  /** Path and query, starting with `/`. */
  readonly target: string;
  /** Whether the scheme is https. */
  readonly isSecure: boolean;
}

export type UrlResult =
  | { readonly type: 'ok'; readonly url: Url }
  | { readonly type: 'error'; readonly reason: 'malformed' | 'scheme'; readonly scheme: string };

const SCHEMES = ['http', 'https'];

/** Parses a URL. `http://` is optional. */
export function parseUrl(text: string, { keepsDots = false } = {}): UrlResult {
  const scheme = /^([a-z][a-z0-9+.-]*):\/\//i.exec(text)?.[1]?.toLowerCase();
  if (scheme !== undefined && !SCHEMES.includes(scheme))
    return { type: 'error', reason: 'scheme', scheme };
  const rest = scheme === undefined ? text : text.slice(scheme.length + 3);
  const match =
    /^(?:[^/?#@]*@)?(\[[0-9a-fA-F:.]+\]|[^/?#:\s]+)(?::(\d{1,5}))?([/?][^#\s]*)?(?:#.*)?$/.exec(
      rest,
    );
  if (match === null) return { type: 'error', reason: 'malformed', scheme: scheme ?? '' };
  const [, name = '', port, tail = '/'] = match;
  const target = tail.startsWith('/') ? tail : `/${tail}`;
  return {
    type: 'ok',
    url: {
      endpoint: `${name}:${port ?? (scheme === 'https' ? '443' : '80')}`,
      host: port === undefined ? name : `${name}:${port}`,
      target: keepsDots ? target : withoutDots(target),
      isSecure: scheme === 'https',
    },
  };
}

/** Resolves `.` and `..` in the path, as curl does before sending it. */
function withoutDots(target: string): string {
  const cut = target.indexOf('?');
  const path = cut < 0 ? target : target.slice(0, cut);
  const query = target.slice(path.length);
  const out: string[] = [];
  const parts = path.split('/').slice(1);
  for (const [i, part] of parts.entries()) {
    const last = i === parts.length - 1;
    if (part === '..') out.pop();
    if (part !== '.' && part !== '..') out.push(part);
    else if (last) out.push('');
  }
  return `/${out.join('/')}${query}`;
}

const placeOf = ({ endpoint, host, isSecure }: Url): Omit<Url, 'target'> => ({
  endpoint,
  host,
  isSecure,
});

/** Resolves a Location header. */
export function redirectTarget(from: Url, location: string): UrlResult {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(location)) return parseUrl(location);
  const base = from.target.replace(/[?#].*/, '').replace(/(?<![^/])[^/]*$/, '');
  return {
    type: 'ok',
    url: { ...placeOf(from), target: location.startsWith('/') ? location : base + location },
  };
}

/** Percent-encodes everything but letters, digits and `-._~`. A space becomes `+`. */
export function formEncode(text: string): string {
  let out = '';
  for (const byte of encodeLossless(text)) {
    const ch = String.fromCharCode(byte);
    out += /[A-Za-z0-9._~-]/.test(ch) ? ch : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return out.replaceAll('%20', '+');
}

/** Returns the decoded `user:password` of a URL, if it has one. */
export function credentialsOf(url: string): string | undefined {
  const [, given] = /^(?:[a-z][a-z0-9+.-]*:\/\/)?([^/?#@]+)@/i.exec(url) ?? [];
  const decoded = given?.replaceAll(/(?:%[\da-f]{2})+/gi, (run) =>
    decodeLossless(Uint8Array.from(run.slice(1).split('%'), (hex) => Number.parseInt(hex, 16))),
  );
  return decoded === undefined || given?.includes(':') === true ? decoded : `${decoded}:`;
}

/** Adds a query to a target. */
export const withQuery = (target: string, query: string): string =>
  query === '' ? target : `${target}${target.includes('?') ? '&' : '?'}${query}`;

/** Formats a status line like Go's HTTP server. */
export const statusLine = (status: number, reason = goHttpStatusText(status)): string =>
  `HTTP/1.1 ${status} ${reason || `status code ${status}`}`;
