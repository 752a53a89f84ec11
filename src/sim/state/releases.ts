/** Which releases of etcd a cluster's members run: all one, but while it is upgraded or taken back. */

import { PROFILES, type EtcdVersion } from '#base/etcd-version.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

interface Members {
  readonly options: RunOptions;
  readonly slots: readonly SimMember[];
}

/** Oldest first. */
export const releasesOf = ({ options, slots }: Members): readonly EtcdVersion[] =>
  slots.length === 0
    ? [options.profile]
    : PROFILES.filter((profile) => slots.some(({ config }) => config.profile === profile));

/** What the programs of the machine and new members are of. */
export const newestRelease = (members: Members): EtcdVersion =>
  releasesOf(members).at(-1) ?? members.options.profile;
