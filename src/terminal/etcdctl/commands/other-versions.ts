/**
 * Builds notes about commands and flags that exist only in a different release, for users following
 * a guide written for that release.
 */

import { commandAt, type Command, type Invocation } from '#terminal/etcdctl/command.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import type { Serializable } from '#base/serializable.ts';
import { PROFILES_DEFAULT_FIRST, releaseOf, type EtcdVersion } from '#base/etcd-version.ts';

/** A program's command tree for each release. */
type CommandTreesByRelease = Readonly<Record<EtcdVersion, Command>>;

const api = (profile: string): string => releaseOf(profile).api;

/**
 * Explains how to get the missing feature.
 * @param move The equivalent command in this release, if any.
 */
const availabilityHint = (other: EtcdVersion, profile: string, move: string | undefined): string =>
  move === undefined
    ? `is of etcd ${api(other)}, and this cluster runs ${api(profile)}: \`play new --profile ${other}\` makes one that has it\n`
    : `is of etcd ${api(other)}; in ${api(profile)} it is \`${move}\`\n`;

/**
 * @param words The arguments after the program's name.
 * @param moved Replacements for moved commands, keyed by command path.
 * @returns '' if this release has the command or no release does.
 */
export function missingCommandNote(
  releases: CommandTreesByRelease,
  profile: EtcdVersion,
  words: readonly string[],
  moved: Readonly<Record<string, string>> = {},
): string {
  const path = words.filter((word) => !word.startsWith('-'));
  for (let length = 1; length <= path.length; length++) {
    const part = path.slice(0, length);
    if (commandAt(releases[profile], part) !== undefined) continue;
    const other = otherWith(releases, (root) => commandAt(root, part) !== undefined);
    return other === undefined
      ? ''
      : `note: \`${releases[profile].name} ${part.join(' ')}\` ${availabilityHint(other, profile, moved[part.join(' ')])}`;
  }
  return '';
}

/**
 * Returns a note about an unknown flag that exists in a different release.
 * @returns '' if no release has the flag, or undefined if the problem is not an unknown flag.
 */
export function missingFlagNote(
  releases: CommandTreesByRelease,
  globalsOf: (profile: EtcdVersion) => readonly FlagSpec[],
  profile: EtcdVersion,
  found: Invocation,
): string | undefined {
  if (found.type !== 'help') return undefined;
  const name = /^Error: unknown flag: --([\w-]+)/.exec(found.stderr)?.[1];
  if (name === undefined) return undefined;
  const hasIt = (flags: readonly FlagSpec[] = []): boolean =>
    flags.some((flag) => flag.name === name);
  const local = otherWith(releases, (root) => hasIt(commandAt(root, found.path)?.flags));
  const other = local ?? PROFILES_DEFAULT_FIRST.find((each) => hasIt(globalsOf(each)));
  if (other === undefined) return '';
  const owner = local === undefined ? releases[profile].name : found.path.join(' ');
  return `note: \`--${name}\` of \`${owner}\` ${availabilityHint(other, profile, undefined)}`;
}

/** Finds a release that satisfies `has`, preferring the default release. */
const otherWith = (
  releases: CommandTreesByRelease,
  has: (root: Command) => boolean,
): EtcdVersion | undefined => PROFILES_DEFAULT_FIRST.find((profile) => has(releases[profile]));

/** Returns the release that a running command was started with. */
export function profileOfState(state: Serializable): string {
  const start =
    typeof state === 'object' && state !== null && 'start' in state ? state.start : undefined;
  return typeof start === 'object' &&
    start !== null &&
    'profile' in start &&
    typeof start.profile === 'string'
    ? start.profile
    : '';
}
