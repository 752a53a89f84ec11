/** The parts of Go's net/url that the v2 client needs. */

import { assertDefined } from '#base/assert.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { encodeLossless } from '#base/bytes.ts';

/** An endpoint of the v2 client. */
export type Endpoint = {
  /** The URL as given, without a trailing slash. Used as the prefix in messages and requests. */
  readonly base: string;
  readonly scheme: string;
  /** The `host:port` to connect to. */
  readonly address: string;
};

export type EndpointResult =
  | { readonly type: 'ok'; readonly endpoint: Endpoint }
  | { readonly type: 'error'; readonly message: string };

/**
 * Parses an endpoint. As in Go, a bare `host:port` parses as a URL if the host is a name, but is an
 * error if it is numeric.
 */
export function parseEndpoint(text: string): EndpointResult {
  const error = (why: string): EndpointResult => ({
    type: 'error',
    message: `parse ${goQuote(text)}: ${why}`,
  });
  if (text.startsWith(':')) return error('missing protocol scheme');
  const scheme = /^([a-zA-Z][a-zA-Z0-9+.-]*):/.exec(text)?.[1];
  if (scheme === undefined && /^[^/]*:/.test(text))
    return error('first path segment in URL cannot contain colon');
  const full = scheme === undefined ? `http://${text}` : text;
  const match = /^[^:]+:\/\/([^/?#]*)/.exec(full);
  const authority = match?.[1]?.replace(/^.*@/, '') ?? '';
  const port = /:([^:\]]*)$/.exec(authority)?.[1];
  if (port !== undefined && !/^\d*$/.test(port))
    return error(`invalid port ${goQuote(`:${port}`)} after host`);
  const host =
    port === undefined ? authority : authority.slice(0, authority.length - port.length - 1);
  return {
    type: 'ok',
    endpoint: {
      base: full.replace(/(?<!\/)\/+$/, ''),
      scheme: (scheme ?? 'http').toLowerCase(),
      address: `${host}:${port === undefined || port === '' ? '80' : port}`,
    },
  };
}

const escapeBytes = (text: string, keep: RegExp): string => {
  let out = '';
  for (const byte of encodeLossless(text)) {
    const ch = String.fromCharCode(byte);
    out += keep.test(ch) ? ch : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return out;
};

/** Escapes a URL path as Go does. */
export const escapePath = (path: string): string => escapeBytes(path, /[A-Za-z0-9\-_.~$&+,/:;=@]/);
const escapeQuery = (text: string): string =>
  escapeBytes(text, /[A-Za-z0-9\-_.~ ]/).replaceAll(' ', '+');

/** Encodes a query sorted by name, like Go's url.Values.Encode. */
export const encodeValues = (values: Readonly<Record<string, string>>): string =>
  Object.keys(values)
    .toSorted()
    .map((k) => `${escapeQuery(k)}=${escapeQuery(assertDefined(values[k], k))}`)
    .join('&');

/** Returns the cleaned path of a key under `/v2/keys`, keeping any trailing slash. */
export function keyPath(key: string): string {
  const path = `/v2/keys${key === '' || key.startsWith('/') ? key : `/${key}`}`;
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  const clean = `/${parts.join('/')}`;
  return path.endsWith('/') && clean !== '/' ? `${clean}/` : clean;
}
