/**
 * What another release of a program has and this one lacks: a note that says which, for whoever follows a text about
 * the other one.
 */

import { commandAt, type Command } from '#terminal/etcdctl/command.ts';
import type { Serializable } from '#base/serializable.ts';
import { releaseOf, type EtcdVersion } from '#base/etcd-version.ts';

/** A program as each release has it. */
export type Releases = Readonly<Record<EtcdVersion, Command>>;

const api = (profile: string): string => releaseOf(profile).api;

/** How one gets it. @param move the program that does the same in this release, if there is one */
const way = (other: EtcdVersion, profile: string, move: string | undefined): string =>
  move === undefined
    ? `is of etcd ${api(other)}, and this cluster runs ${api(profile)}: \`play new --profile ${other}\` makes one that has it\n`
    : `is of etcd ${api(other)}; in ${api(profile)} it is \`${move}\`\n`;

/**
 * @param words of the command line behind the program's name
 * @param moved which program has a command now, by the command's path
 * @returns '' if no release has it, or this one does
 */
export function noteOnCommand(
  releases: Releases,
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
      : `note: \`${releases[profile].name} ${part.join(' ')}\` ${way(other, profile, moved[part.join(' ')])}`;
  }
  return '';
}

/** The same for a flag that the command has elsewhere. @param name without its dashes */
export function noteOnFlag(
  releases: Releases,
  profile: EtcdVersion,
  path: readonly string[],
  name: string,
): string {
  const other = otherWith(
    releases,
    (root) => commandAt(root, path)?.flags.some((flag) => flag.name === name) ?? false,
  );
  return other === undefined
    ? ''
    : `note: \`--${name}\` of \`${path.join(' ')}\` ${way(other, profile, undefined)}`;
}

/** A release with something: the usual one if it can be. */
const otherWith = (releases: Releases, has: (root: Command) => boolean): EtcdVersion | undefined =>
  (['3.5', '3.6', '3.4.23'] as const).find((profile) => has(releases[profile]));

/** The release that a running command was started as. */
export function startedAs(state: Serializable): string {
  const start =
    typeof state === 'object' && state !== null && 'start' in state ? state.start : undefined;
  return typeof start === 'object' &&
    start !== null &&
    'profile' in start &&
    typeof start.profile === 'string'
    ? start.profile
    : '';
}
