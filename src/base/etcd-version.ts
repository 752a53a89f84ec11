/** The releases of etcd that are modelled, by the names that people choose them by. */

/** Oldest first. */
export const PROFILES = ['3.4.23', '3.5', '3.6'] as const;
export type EtcdVersion = (typeof PROFILES)[number];

/** What programs of a release say of themselves. */
export interface Release {
  readonly version: string;
  /** Of the API: the binary's major and minor number. */
  readonly api: string;
}

const RELEASES: Readonly<Record<EtcdVersion, Release>> = {
  '3.4.23': { version: '3.4.23', api: '3.4' },
  '3.5': { version: '3.5.16', api: '3.5' },
  '3.6': { version: '3.6.14', api: '3.6' },
};

/** What is chosen where nothing is said. */
export const DEFAULT_PROFILE: EtcdVersion = '3.5';

/** A name from outside; undefined if there is no such profile. */
export const profileOf = (name: unknown): EtcdVersion | undefined =>
  PROFILES.find((profile) => profile === name);

/** The release that a version belongs to, such as `3.6`, `v3.6.14` or `3.6.2`; patches are not told apart. */
export function profileOfVersion(version: string): EtcdVersion | undefined {
  const [, api] = /^v?(3\.\d+)(?:\.\d+)?$/.exec(version) ?? [];
  return PROFILES.find((profile) => RELEASES[profile].api === api);
}

/** @param profile a name that was checked before; any other is the default */
export const releaseOf = (profile: string): Release =>
  RELEASES[profileOf(profile) ?? DEFAULT_PROFILE];

/** Whether a release is another one or newer. @param profile as for {@link releaseOf} */
export const isFrom = (profile: string, first: EtcdVersion): boolean =>
  PROFILES.indexOf(profileOf(profile) ?? DEFAULT_PROFILE) >= PROFILES.indexOf(first);

/** What may stand after `--profile`, as a sentence. */
export const PROFILE_CHOICE = `${PROFILES.slice(0, -1).join(', ')} or ${PROFILES.at(-1) ?? ''}`;
