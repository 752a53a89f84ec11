/** The etcd releases that the simulator models, identified by profile name. */

import { elementAt } from '#base/assert.ts';

/** Oldest first. */
export const PROFILES = ['3.4.23', '3.5', '3.6', '3.7'] as const;
export type EtcdVersion = (typeof PROFILES)[number];

/**
 * What it takes to offer a release and configure a cluster of it. The page loads this at startup,
 * so all other differences are in src/etcd/api/releases/rules.ts.
 */
export interface Release {
  /** The version that the binaries report. */
  readonly version: string;
  /** API version: the binary's major and minor version. */
  readonly api: string;
  /** Whether the v2 API exists: `--enable-v2` on the server, and `ETCDCTL_API=2` in etcdctl. */
  readonly hasV2: boolean;
  /** The default of `--pre-vote`. */
  readonly preVote: boolean;
  /** The default of `--snapshot-count`. */
  readonly snapshotCount: number;
}

const RELEASES = {
  '3.4.23': { version: '3.4.23', api: '3.4', hasV2: true, preVote: false, snapshotCount: 100_000 },
  '3.5': { version: '3.5.16', api: '3.5', hasV2: true, preVote: true, snapshotCount: 100_000 },
  '3.6': { version: '3.6.14', api: '3.6', hasV2: false, preVote: true, snapshotCount: 10_000 },
  '3.7': { version: '3.7.1', api: '3.7', hasV2: false, preVote: true, snapshotCount: 10_000 },
} as const satisfies Readonly<Record<EtcdVersion, Release>>;

/** The short or the full name of a release, as a user may write it. */
export type EtcdVersionName = (typeof RELEASES)[EtcdVersion]['api' | 'version'];

const namesOf = (profile: EtcdVersion): readonly EtcdVersionName[] => [
  RELEASES[profile].api,
  RELEASES[profile].version,
];

export const VERSION_NAMES = PROFILES.flatMap(namesOf);

const PROFILES_BY_NAME: ReadonlyMap<unknown, EtcdVersion> = new Map(
  PROFILES.flatMap((profile) => namesOf(profile).map((name) => [name, profile] as const)),
);

export const DEFAULT_PROFILE: EtcdVersion = '3.5';

/** The default, then the newer releases, then the older ones. */
export const PROFILES_DEFAULT_FIRST: readonly EtcdVersion[] = [
  ...PROFILES.slice(PROFILES.indexOf(DEFAULT_PROFILE)),
  ...PROFILES.slice(0, PROFILES.indexOf(DEFAULT_PROFILE)),
];

/** Parses a release's short or full name. Store only the result, which is the same for both. */
export const profileOf = (name: unknown): EtcdVersion | undefined => PROFILES_BY_NAME.get(name);

/**
 * Returns the profile for a version such as `3.6`, `v3.6.14` or `3.6.2`. The patch number is
 * ignored.
 */
export function profileOfVersion(version: string): EtcdVersion | undefined {
  const [, api] = /^v?(3\.\d+)(?:\.\d+)?$/.exec(version) ?? [];
  return profileOf(api);
}

type ByProfile<T> = Readonly<Record<EtcdVersion, T>>;

/** Builds a table with an entry for each release. */
export const byProfile = <T>(entry: (profile: EtcdVersion) => T): ByProfile<T> =>
  // fromEntries loses the type of the keys.
  Object.fromEntries(PROFILES.map((profile) => [profile, entry(profile)])) as ByProfile<T>;

/** Returns a release's entry. An unknown profile name falls back to the default. */
export const forProfile = <T>(table: ByProfile<T>, profile: string): T =>
  table[profileOf(profile) ?? DEFAULT_PROFILE];

export const releaseOf = (profile: string): Release => forProfile<Release>(RELEASES, profile);

/** The valid values of `--profile`, formatted for use in a sentence. */
export const PROFILE_CHOICES_TEXT = `${PROFILES.slice(0, -1).join(', ')} or ${elementAt(PROFILES, PROFILES.length - 1)}`;
