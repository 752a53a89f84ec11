/** Which flags exist in which releases, including the releases that are not simulated. */

import {
  DEFAULT_PROFILE,
  profileOfVersion,
  PROFILES,
  PROFILES_DEFAULT_FIRST,
  type EtcdVersion,
} from '#base/etcd-version.ts';
import { flagKindOf, type EtcdFlagKind } from '#terminal/etcd-flags/flag-table.ts';
import { hasFeatureGate } from '#terminal/etcd-flags/feature-gates.ts';
import { REMOVED_FLAGS } from '#terminal/etcd-flags/removed-flags.ts';

/** Removed in 3.4. */
const ONLY_33 = /^(?:peer-)?ca-file$/;
/** Added in patch releases, so the tables of the simulated releases do not settle them. */
const BACKPORTED =
  /^(?:tls-m(?:in|ax)-version|listen-client-http-urls|log-format|(?:peer-)?client-(?:cert|key)-file|self-signed-cert-validity|next-cluster-version-compatible|experimental-(?!enable-v2v3|backend-bbolt).*)$/;

export const isBefore34 = (version: string | undefined): boolean =>
  /^3\.[0-3](?:\.|$)/.test(version ?? '');

/** Returns a flag's type in any release, or undefined if no simulated release has the flag. */
export const anyKindOf = (name: string): EtcdFlagKind | undefined =>
  PROFILES.map((profile) => flagKindOf(name, profile)).find((kind) => kind !== undefined);

/** Returns whether etcd certainly rejects the flag, in the given version or else in all of them. */
export function isUndefinedFlag(name: string, version: string | undefined): boolean {
  const profile = profileOfVersion(version ?? '');
  if (ONLY_33.test(name)) return profile !== undefined;
  if (anyKindOf(name) === undefined)
    return (
      name !== 'next-cluster-version-compatible' && name !== 'experimental-set-member-localaddr'
    );
  if (profile === undefined || flagKindOf(name, profile) !== undefined) return false;
  // No patch release brings back a flag that an earlier release had.
  const earlier = PROFILES.slice(0, PROFILES.indexOf(profile));
  const isRemoved =
    REMOVED_FLAGS.has(name) && earlier.some((one) => flagKindOf(name, one) !== undefined);
  return isRemoved || !BACKPORTED.test(name);
}

/**
 * Returns the simulated release for the version or, without one, for the most flags and gates.
 * @param gates the value of `--feature-gates`
 */
export function profileFor(
  version: string | undefined,
  flags: readonly string[],
  gates = '',
): EtcdVersion {
  if (isBefore34(version)) return '3.4.23';
  const gateNames = gates.split(',').map((pair) => pair.replace(/=.*/s, '').trim());
  const missing = (profile: EtcdVersion): number =>
    flags.filter((name) => flagKindOf(name, profile) === undefined).length +
    gateNames.filter((name) => !hasFeatureGate(name, profile)).length;
  const [fitting] = PROFILES_DEFAULT_FIRST.toSorted((a, b) => missing(a) - missing(b));
  return profileOfVersion(version ?? '') ?? fitting ?? DEFAULT_PROFILE;
}
