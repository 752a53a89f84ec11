/**
 * Member URL validation (client/pkg/types, NewURLs): Go's url.Parse followed by etcd's own rules,
 * with the same error messages.
 */

import { goQuote } from '#base/text/go-quote.ts';

export type UrlsResult =
  | { readonly ok: true; readonly urls: readonly string[] }
  | { readonly ok: false; readonly message: string };

/**
 * Returns Go's parse error for a URL, or '' if there is none. Covers plausible member URLs, not all
 * of RFC 3986.
 */
function goParseError(text: string): string {
  if (/[\u0000-\u001f\u007f]/.test(text)) return 'net/url: invalid control character in URL';
  if (text.startsWith(':')) return 'missing protocol scheme';
  const scheme = /^([a-zA-Z][a-zA-Z0-9+.-]*):/.exec(text)?.[1];
  if (scheme === undefined)
    return /^[^/]*:/.test(text) ? 'first path segment in URL cannot contain colon' : '';
  const host = /^[^:]*:\/\/([^/?#]*)/.exec(text)?.[1];
  if (host === undefined) return '';
  const bad = /%(?![0-9a-fA-F]{2}).{0,2}/.exec(host)?.[0];
  if (bad !== undefined) return `invalid URL escape ${goQuote(bad)}`;
  const odd = /[ "<>\\^`{|}]/.exec(host)?.[0];
  if (odd !== undefined) return `invalid character ${goQuote(odd)} in host name`;
  const port = /:[^:\]]*$/.exec(host)?.[0];
  return port !== undefined && !/^:\d*$/.test(port)
    ? `invalid port ${goQuote(port)} after host`
    : '';
}

function validateUrl(text: string): string {
  const problem = goParseError(text);
  if (problem !== '') return `parse ${goQuote(text)}: ${problem}`;
  const [, scheme = '', host = '', path = ''] =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)/.exec(text) ?? [];
  if (!['http', 'https', 'unix', 'unixs'].includes(scheme.toLowerCase()))
    return `URL scheme must be http, https, unix, or unixs: ${text}`;
  if (!/^(?:[^:[\]]*|\[[^[\]]*\]):\d*$/.test(host))
    return `URL address does not have the form "host:port": ${text}`;
  return path === '' ? '' : `URL must not contain a path: ${text}`;
}

/** Returns etcd's error for the first invalid URL, or undefined if all are valid. */
export function findUrlError(texts: readonly string[]): string | undefined {
  const result = parseUrls(texts);
  return result.ok ? undefined : result.message;
}

/** Validates and sorts URLs. */
export function parseUrls(texts: readonly string[]): UrlsResult {
  if (texts.length === 0) return { ok: false, message: 'no valid URLs given' };
  const urls: string[] = [];
  for (const text of texts) {
    const url = text.trim();
    const message = validateUrl(url);
    if (message !== '') return { ok: false, message };
    // Go lowercases the scheme.
    urls.push(url.replace(/^[^:]*/, (scheme) => scheme.toLowerCase()));
  }
  return { ok: true, urls: urls.sort() };
}

/** Returns a client URL's host and port, in the form that `--endpoints` accepts. */
export const endpointOf = (url: string): string =>
  url.replace(/^https?:\/\//, '').replace(/\/$/, '');
