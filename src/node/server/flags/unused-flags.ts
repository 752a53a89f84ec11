/** Finds the etcd flags that have no effect on a headless cluster, and says why. */

import { EXTRA_SETTINGS } from '#etcd/api/settings/table.ts';
import { SHARED_SETTINGS, type FlatSettings } from '#etcd/api/settings/values.ts';
import { settingFlags } from '#terminal/etcd-flags/flag-table.ts';
import type { FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { TLS_FLAGS } from '#node/server/tls/options.ts';

/** Any other flag gets a warning, so a new one cannot be ignored silently. */
const APPLIED: ReadonlySet<string> = new Set([
  ...SHARED_SETTINGS.filter(({ isListedAsNoop }) => isListedAsNoop !== true)
    .flatMap(settingFlags)
    .map(([name]) => name),
  EXTRA_SETTINGS.fastLeaseKeepAlive.flag,
  EXTRA_SETTINGS.priorityRequest.flag,
  ...Object.keys(TLS_FLAGS),
]);

const REASONS: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^name$|-urls$/, "the playground chooses the members' names and addresses"],
  [/^(?:initial-cluster|discovery|force-new-cluster)/, 'the playground creates the cluster'],
  [/-dir$|^unsafe-no-fsync$/, 'the data is kept in memory'],
  [/^peer-/, 'the members use a simulated network'],
  [/^log|-log-|^debug$/, 'the members write no log'],
];

interface Context {
  readonly values: FlagValues;
  readonly settings: FlatSettings;
  readonly isSecure: boolean;
}

/**
 * Returns why a flag has no effect, or undefined if it has one.
 * @param name the flag's name in etcd 3.5
 */
export function whyUnused(
  name: string,
  { values, settings, isSecure }: Context,
): string | undefined {
  if (name === 'v2-deprecation' && settings.skipV2Check === true) return undefined;
  if (!APPLIED.has(name))
    return REASONS.find(([names]) => names.test(name))?.[1] ?? 'not simulated';
  if (name.startsWith('grpc-keepalive-') && isSecure)
    return 'as in etcd, keepalive settings do not apply to a port with TLS';
  if (name === 'auth-token-ttl' && settings.jwtOptions !== undefined)
    return 'the lifetime of a JWT is the ttl option of --auth-token';
  if (name === 'auto-compaction-mode' && settings.autoCompaction === undefined)
    return '--auto-compaction-retention is not set';
  if (name === 'experimental-compact-hash-check-time' && settings.compactHashCheck !== true)
    return 'the compaction hash check is not enabled';
  if (name === 'metrics' && settings.extensiveMetrics !== true && values.get(name) !== 'basic')
    return 'the value is neither basic nor extensive';
  return undefined;
}
