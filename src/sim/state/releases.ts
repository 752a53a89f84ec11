/**
 * The etcd versions that a cluster's members run. They differ only during an upgrade or downgrade.
 */

import { elementAt } from '#base/assert.ts';
import { PROFILES, type EtcdVersion } from '#base/etcd-version.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { memberConfigs, type RunOptions } from '#sim/run/options.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

interface Members {
  readonly options: RunOptions;
  readonly slots: readonly SimMember[];
}

/** Returns the versions in use, oldest first. */
export const releasesOf = ({ options, slots }: Members): readonly EtcdVersion[] =>
  slots.length === 0
    ? [options.profile]
    : PROFILES.filter((profile) => slots.some(({ config }) => config.profile === profile));

/** Returns a configuration with which to read member files, even if no member has started. */
export const fileReaderConfig = (members: Members & { readonly seed: number }): MemberConfig =>
  members.slots[0]?.config ??
  elementAt(memberConfigs(members.seed, { ...members.options, nodes: 1 }), 0);

/** Returns the version used for shell programs and new members. */
export const newestRelease = (members: Members): EtcdVersion =>
  releasesOf(members).at(-1) ?? members.options.profile;
