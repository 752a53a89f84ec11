/** Parses the cluster discovery flags and rejects conflicting combinations. */

import { processRules } from '#etcd/api/releases/rules.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import type { FlagValues } from '#terminal/etcd-flags/flag-values.ts';

/**
 * Another cluster where members register, through either its v2 API (the token is a URL) or its v3
 * `endpoints`.
 */
export interface Registry {
  readonly type: 'registry';
  readonly token: string;
  readonly endpoints: string | undefined;
  readonly fallback: string;
}

/** A discovery method other than `--initial-cluster`. */
export type Discovery =
  | Registry
  | { readonly type: 'srv'; readonly domain: string; readonly service: string };

const OF_V2 = ['discovery', 'discovery-proxy'];
const OF_V3 = ['token', 'endpoints', 'cert', 'key', 'cacert', 'user', 'password'].map(
  (name) => `discovery-${name}`,
);

function problemOf(text: (name: string) => string, profile: string): string | undefined {
  const { hasV2Proxy, hasV2Discovery, hasV3Discovery } = processRules(profile);
  const has = (name: string): boolean => text(name) !== '';
  if (!hasV2Proxy && text('discovery-fallback') === 'proxy')
    return `v2 proxy is deprecated, and --discovery-fallback can't be configured as "proxy"`;
  if (
    ['initial-cluster', 'discovery', 'discovery-endpoints', 'discovery-srv'].filter(has).length > 1
  )
    return `multiple discovery or bootstrap flags are set. Choose one of "initial-cluster"${hasV2Discovery ? ', "discovery"' : ''}${hasV3Discovery ? ', "discovery-endpoints"' : ''} or "discovery-srv"`;
  if (OF_V2.some(has) && OF_V3.some(has))
    return `both v2 discovery settings (${OF_V2.join(', ')}) and v3 discovery settings (${OF_V3.join(', ')}) are set`;
  if (has('discovery-token') !== has('discovery-endpoints'))
    return 'both --discovery-token and --discovery-endpoints must be set';
  if (has('discovery-endpoints') && text('discovery-endpoints').split(',').includes(''))
    return '--discovery-endpoints must not contain empty endpoints';
  return undefined;
}

/** @throws ServerStartError */
export function discoveryOf(values: FlagValues, profile: string): Discovery | undefined {
  const text = (name: string): string => values.get(name) ?? '';
  const problem = problemOf(text, profile);
  if (problem !== undefined) throw new ServerStartError('verify', problem);
  const token = text('discovery') || text('discovery-token');
  const fallback =
    text('discovery-fallback') || (processRules(profile).hasV2Proxy ? 'proxy' : 'exit');
  if (token !== '')
    return {
      type: 'registry',
      token,
      endpoints: text('discovery-endpoints') || undefined,
      fallback,
    };
  const domain = text('discovery-srv');
  return domain === '' ? undefined : { type: 'srv', domain, service: text('discovery-srv-name') };
}
