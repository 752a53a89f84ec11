/**
 * In etcd 3.6, `--experimental-X` became `--X` or a feature gate, and both spellings work until
 * 3.7. This module maps them to the 3.5 names used to launch a member, and produces etcd's warnings
 * and errors.
 */

import { featureGatesOf, flagOfGate, type FeatureGate } from '#etcd/api/settings/gates.ts';
import { EXTRA_SETTINGS } from '#etcd/api/settings/table.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { FLAGS_RENAMED_IN_3_6 } from '#terminal/etcd-flags/flag-table.ts';
import { isTrue, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { readGates } from '#terminal/etcd-flags/feature-gates.ts';

/** Renamed flags that log no deprecation warning. */
const SILENT = new Set(['peer-skip-client-san-verification']);

const UNARY = 'warning-unary-request-duration';

/** Formats a deprecation warning. etcd's wording varies slightly between flags. */
function deprecation(old: string, name: string): string {
  const v = /hash-check|tracing/.test(old) ? '' : 'v';
  const instead = name.includes('tracing')
    ? `--${name}`
    : name === 'compaction-sleep-interval'
      ? `'${name}'`
      : `'--${name}'`;
  return `--${old} is deprecated in ${v}3.6 and will be decommissioned in ${v}3.7. Use ${instead} instead.`;
}

/**
 * Returns the values under their 3.5 names, along with etcd's warnings.
 * @throws ServerStartError
 */
export function normalizeStableFlags(
  given: FlagValues,
  profile: string,
): {
  readonly values: FlagValues;
  readonly warnings: readonly string[];
} {
  const values = new Map(given);
  const warnings: string[] = [];
  for (const name of FLAGS_RENAMED_IN_3_6) {
    const old = `experimental-${name}`;
    const value = values.get(name);
    if (value !== undefined && values.has(old))
      throw new ServerStartError(
        'verify',
        `cannot set --${old} and --${name} at the same time, please use --${name} only`,
      );
    if (values.has(old) && !SILENT.has(name)) warnings.push(deprecation(old, name));
    if (value === undefined) continue;
    values.delete(name);
    values.set(old, value);
  }
  if (given.has(`experimental-${UNARY}`)) {
    if (given.has(UNARY))
      throw new ServerStartError(
        'verify',
        `both --experimental-${UNARY} and --${UNARY} flags are set. Use only --${UNARY}`,
      );
    warnings.push(
      `--experimental-${UNARY} is deprecated, and will be decommissioned in v3.7. Use --${UNARY} instead.`,
    );
  }
  const learners = values.get('max-learners');
  if (learners !== undefined) values.set('experimental-max-learners', learners);
  values.delete('max-learners');
  applyFeatureGates(values, warnings, featureGatesOf(profile));
  if (given.has('max-snapshots'))
    warnings.push('--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.');
  if (given.has('v2-deprecation'))
    warnings.push(
      '--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.',
    );
  return { values, warnings };
}

function applyFeatureGates(
  values: Map<string, string>,
  warnings: string[],
  gates: readonly FeatureGate[],
): void {
  for (const gate of gates)
    if (values.has(flagOfGate(gate)) && /hash-check|txn-mode/.test(flagOfGate(gate)))
      warnings.push(deprecation(flagOfGate(gate), `feature-gates=${gate.name}=true`));
  for (const [definition, isOn] of readGates(values.get('feature-gates') ?? '', gates)) {
    const gate = definition.name;
    const flag = flagOfGate(definition);
    const old = values.get(flag);
    if (old !== undefined)
      throw new ServerStartError(
        'verify',
        `cannot specify both flags: --${flag}=${isTrue(old)} and --feature-gates=${gate}=${isOn} at the same time, please just use --feature-gates=${gate}=${isOn}`,
      );
    values.set(flag, String(isOn));
  }
  values.delete('feature-gates');
  const isOn = (field: FeatureGate['field']): boolean =>
    isTrue(values.get(EXTRA_SETTINGS[field].flag) ?? '');
  if (isOn('leaseCheckpointPersist') && !isOn('leaseCheckpoint'))
    throw new ServerStartError(
      'verify',
      'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint',
    );
}
