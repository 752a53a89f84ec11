/** etcd's validation of individually well-formed flags (embed.Config.Validate). */

import { processRules } from '#etcd/api/releases/rules.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { isTrue, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { formatDuration } from '#base/text/go-duration.ts';
import { goQuote } from '#base/text/go-quote.ts';

const CHECKPOINT = 'experimental-enable-lease-checkpoint';
const PERSIST = 'experimental-enable-lease-checkpoint-persist';

function checkTls(values: FlagValues): void {
  const [min = '', max = '', ciphers = ''] = [
    'tls-min-version',
    'tls-max-version',
    'cipher-suites',
  ].map((name) => values.get(name));
  const unknown = [min, max].find((version) => !['', 'TLS1.2', 'TLS1.3'].includes(version));
  if (unknown !== undefined)
    throw new ServerStartError(
      'verify',
      `unexpected TLS version ${goQuote(unknown)} (must be one of: TLS1.2, TLS1.3)`,
    );
  if (max !== '' && min > max)
    throw new ServerStartError(
      'verify',
      `min version (${min}) is greater than max version (${max})`,
    );
  if (min === 'TLS1.3' && ciphers !== '')
    throw new ServerStartError(
      'verify',
      'cipher suites cannot be configured when only TLS1.3 is enabled',
    );
}

function checkListeners(values: FlagValues, prefix: string): void {
  const clients = (values.get('listen-client-urls') ?? 'http://localhost:2379').split(',');
  const shared = values
    .get('listen-client-http-urls')
    ?.split(',')
    .find((url) => clients.includes(url));
  if (shared !== undefined)
    throw new ServerStartError(
      'fatal',
      `cannot bind both ${prefix}-urls and ${prefix}-http-urls on the same url ${shared}`,
    );
}

/**
 * @param values Flag values under their 3.5 names.
 * @returns Warnings.
 * @throws ServerStartError
 */
export function checkFlags(values: FlagValues, profile: string): readonly string[] {
  const { checksFlagCombinations, hasFeatureGates, listenFlagPrefix } = processRules(profile);
  if (!checksFlagCombinations) return [];
  const isOn = (name: string): boolean => isTrue(values.get(name) ?? '');
  if (isOn(PERSIST) && !isOn(CHECKPOINT))
    throw new ServerStartError('verify', `setting ${PERSIST} requires ${CHECKPOINT}`);
  const span = parseDuration(values.get('experimental-compact-hash-check-time') ?? '');
  if (span.type === 'ok' && span.nanos <= 0)
    throw new ServerStartError(
      'verify',
      `--${hasFeatureGates ? '' : 'experimental-'}compact-hash-check-time must be >0 (set to ${formatDuration(span.nanos)})`,
    );
  checkTls(values);
  checkListeners(values, listenFlagPrefix);
  if (isOn(PERSIST) || !isOn(CHECKPOINT)) return [];
  return [
    `Detected that checkpointing is enabled without persistence. Consider enabling ${hasFeatureGates ? 'feature gate LeaseCheckpointPersist' : PERSIST}`,
  ];
}
