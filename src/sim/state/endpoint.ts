/**
 * Which member a client's endpoint means: client URLs of the members and, for plain HTTP, their peer URLs, with
 * localhost and 127.0.0.1 as one host.
 */

import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { metricsUrlsOf } from '#etcd/server/contract/settings.ts';

const LOCAL = new Set(['', 'localhost', '127.0.0.1', '[::1]', '0.0.0.0']);

/** `host:port` in one form, without a host this machine's; undefined if it is neither an address nor an http(s) URL. */
function normalise(endpoint: string): string | undefined {
  const match = /^(?:(?:https?|unix|unixs):\/\/)?(\[[0-9a-fA-F:]+\]|[^/:@\s]*):(\d{1,5})\/*$/.exec(
    endpoint.trim(),
  );
  if (match === null) return undefined;
  const host = (match[1] ?? '').toLowerCase().replace(/\.$/, '');
  return `${LOCAL.has(host) ? '127.0.0.1' : host}:${match[2] ?? ''}`;
}

/**
 * Whether a member's process answers there: it listens, or has told others so. Nobody answers to https who was not told
 * to speak it.
 */
export function listensAt(config: MemberConfig, endpoint: string): boolean {
  const wanted = normalise(endpoint);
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
    urls.some((url) => normalise(url) === wanted && (!isSecure || url.startsWith('https://')))
  );
}

/** Host of an endpoint or URL, without brackets. */
export const hostOf = (endpoint: string): string =>
  endpoint
    .replace(/^[a-z]+:\/\//, '')
    .replace(/:\d+\/*$/, '')
    .replace(/^\[(.*)\]$/, '$1');

/** Which of a member's URLs an endpoint means: one where it listens before one that it only tells. */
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
  const wanted = normalise(endpoint);
  const all = [
    ...listenClientUrls.map((url) => ({ url, kind: 'client' }) as const),
    ...listenPeerUrls.map((url) => ({ url, kind: 'peer' }) as const),
    ...clientUrls.map((url) => ({ url, kind: 'client' }) as const),
    ...peerUrls.map((url) => ({ url, kind: 'peer' }) as const),
    ...metricsUrlsOf({ settings }).map((url) => ({ url, kind: 'metrics' }) as const),
  ];
  return all.find(({ url }) => normalise(url) === wanted);
}

/** A place that a member has, and when it was started last: a counter over the world's starts. */
interface Listener {
  readonly actor: number;
  readonly config: MemberConfig;
  readonly startedAs: number;
}

/**
 * Number of the member that listens there, 0 if nobody does. Of several that had the address the one that was started
 * last has it.
 */
export function memberAt(listeners: readonly Listener[], endpoint: string): number {
  let best: Listener | undefined;
  for (const one of listeners)
    if (listensAt(one.config, endpoint) && (best === undefined || one.startedAs > best.startedAs))
      best = one;
  return best?.actor ?? 0;
}
