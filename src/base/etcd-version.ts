/** The etcd releases that the simulator models, identified by profile name. */

import { elementAt } from '#base/assert.ts';

/** Oldest first. */
export const PROFILES = ['3.4.23', '3.5', '3.6'] as const;
export type EtcdVersion = (typeof PROFILES)[number];

/** The version strings that a release's binaries report. */
export interface Release {
  readonly version: string;
  /** API version: the binary's major and minor version. */
  readonly api: string;
}

const RELEASES: Readonly<Record<EtcdVersion, Release>> = {
  '3.4.23': { version: '3.4.23', api: '3.4' },
  '3.5': { version: '3.5.16', api: '3.5' },
  '3.6': { version: '3.6.14', api: '3.6' },
};

export const DEFAULT_PROFILE: EtcdVersion = '3.5';

/** Validates a profile name. Returns undefined if it is unknown. */
export const profileOf = (name: unknown): EtcdVersion | undefined =>
  PROFILES.find((profile) => profile === name);

/**
 * Returns the profile for a version such as `3.6`, `v3.6.14` or `3.6.2`. The patch number is
 * ignored.
 */
export function profileOfVersion(version: string): EtcdVersion | undefined {
  const [, api] = /^v?(3\.\d+)(?:\.\d+)?$/.exec(version) ?? [];
  return PROFILES.find((profile) => RELEASES[profile].api === api);
}

/** @param profile a validated profile name; unknown names fall back to the default */
export const releaseOf = (profile: string): Release =>
  RELEASES[profileOf(profile) ?? DEFAULT_PROFILE];

/**
 * Returns whether `profile` is `first` or newer.
 * @param profile see {@link releaseOf}
 */
export const isAtLeastVersion = (profile: string, first: EtcdVersion): boolean =>
  PROFILES.indexOf(profileOf(profile) ?? DEFAULT_PROFILE) >= PROFILES.indexOf(first);

/** The valid values of `--profile`, formatted for use in a sentence. */
export const PROFILE_CHOICES_TEXT = `${PROFILES.slice(0, -1).join(', ')} or ${elementAt(PROFILES, PROFILES.length - 1)}`;
