/**
 * Resolves a client's endpoint to a member by its client URLs or, for plain HTTP, its peer URLs.
 * localhost and 127.0.0.1 count as the same host.
 */

import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { metricsUrlsOf } from '#etcd/server/contract/settings.ts';

const LOCAL = new Set(['', 'localhost', '127.0.0.1', '[::1]', '0.0.0.0']);

/**
 * Normalizes an endpoint to `host:port`, defaulting to the local host. Returns undefined if it is
 * neither an address nor an HTTP(S) URL.
 */
function normalizeEndpoint(endpoint: string): string | undefined {
  const [, name, port] =
    /^(?:(?:https?|unix|unixs):\/\/)?(\[[0-9a-fA-F:]+\]|[^/:@\s]*):(\d{1,5})\/*$/.exec(
      endpoint.trim(),
    ) ?? [];
  if (name === undefined || port === undefined) return undefined;
  const host = name.toLowerCase().replace(/\.$/, '');
  return `${LOCAL.has(host) ? '127.0.0.1' : host}:${port}`;
}

/**
 * Returns whether a member listens on or advertises the endpoint. An https endpoint only matches an
 * https URL.
 */
export function listensAt(config: MemberConfig, endpoint: string): boolean {
  const wanted = normalizeEndpoint(endpoint);
  const isSecure = endpoint.startsWith('https://');
  const urls = [
    ...config.clientUrls,
    ...config.peerUrls,
    ...config.listenClientUrls,
    ...config.listenPeerUrls,
    ...metricsUrlsOf(config),
  ];
  return (
    wanted !== undefined &&
    urls.some(
      (url) => normalizeEndpoint(url) === wanted && (!isSecure || url.startsWith('https://')),
    )
  );
}

/** Returns the host of an endpoint or URL, without brackets. */
export const hostOf = (endpoint: string): string =>
  endpoint
    .replace(/^[a-z]+:\/\//, '')
    .replace(/:\d+\/*$/, '')
    .replace(/^\[(.*)\]$/, '$1');

/** Finds the member URL that matches an endpoint, preferring listen URLs to advertised ones. */
export function urlAt(
  {
    listenClientUrls,
    listenPeerUrls,
    clientUrls,
    peerUrls,
    settings = {},
  }: Pick<
    MemberConfig,
    'listenClientUrls' | 'listenPeerUrls' | 'clientUrls' | 'peerUrls' | 'settings'
  >,
  endpoint: string,
): { readonly url: string; readonly kind: 'client' | 'peer' | 'metrics' } | undefined {
  const wanted = normalizeEndpoint(endpoint);
  const all = [
    ...listenClientUrls.map((url) => ({ url, kind: 'client' }) as const),
    ...listenPeerUrls.map((url) => ({ url, kind: 'peer' }) as const),
    ...clientUrls.map((url) => ({ url, kind: 'client' }) as const),
    ...peerUrls.map((url) => ({ url, kind: 'peer' }) as const),
    ...metricsUrlsOf({ settings }).map((url) => ({ url, kind: 'metrics' }) as const),
  ];
  return all.find(({ url }) => normalizeEndpoint(url) === wanted);
}

/** A member's addresses and the simulator's start count at its last start. */
interface Listener {
  readonly actor: number;
  readonly config: MemberConfig;
  readonly startedAs: number;
}

/**
 * Returns the number of the member at an endpoint, or 0 if there is none. If several match, the
 * most recently started one wins.
 */
export function memberAt(listeners: readonly Listener[], endpoint: string): number {
  let best: Listener | undefined;
  for (const one of listeners)
    if (listensAt(one.config, endpoint) && (best === undefined || one.startedAs > best.startedAs))
      best = one;
  return best?.actor ?? 0;
}
