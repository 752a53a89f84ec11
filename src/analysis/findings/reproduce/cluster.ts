/**
 * The simulated stand-in for a diagnosed cluster. Only numbers and positions are taken from the
 * input, so no text from a log can become part of a command.
 */

import type { Diagnosis, Finding, KnownMember } from '#analysis/findings/diagnosis.ts';
import { goMillis } from '#analysis/logs/time.ts';
import { DEFAULT_PROFILE, PROFILES, type EtcdVersion } from '#base/etcd-version.ts';

const MEMBERS_MAX = 9;
/** etcd's own limit, in milliseconds. */
const ELECTION_MAX = 50_000;
/** More frequent heartbeats would make a scenario too long for the page to load. */
const HEARTBEAT_MIN = 20;
const HEARTBEATS_PER_ELECTION_MAX = 50;

export interface Member {
  readonly name: string;
  readonly peerPort: number;
  readonly clientPort: number;
}

export interface Cluster {
  readonly members: readonly Member[];
  /** The member that gets the fault. */
  readonly target: Member;
  /** A different member, unless there is only one. */
  readonly other: Member;
  readonly profile: EtcdVersion;
  /** In milliseconds. */
  readonly heartbeat: number;
  readonly election: number;
  readonly preVote: boolean | undefined;
}

export const clamp = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, Math.round(value)));

/** Reads a Go duration, or a number of milliseconds as in etcd's flags. */
export function millisOf(value: string | number | undefined, fallback: number): number {
  const text = `${value}`;
  const millis = /^\d+$/.test(text) ? Number(text) : goMillis(text);
  return millis > 0 ? millis : fallback;
}

/** Returns the closest simulated release. */
function profileFor(version: string | undefined): EtcdVersion {
  const [, minor] = /^v?3\.(\d+)/.exec(version ?? '') ?? [];
  if (minor === undefined) return DEFAULT_PROFILE;
  const isReached = (profile: EtcdVersion): boolean =>
    Number(profile.split('.')[1]) <= Number(minor);
  return PROFILES.findLast(isReached) ?? PROFILES[0];
}

/** An excerpt may mention only some members, so fewer than three need `--initial-cluster`. */
function sizeOf(known: readonly KnownMember[]): number {
  const listed = known.flatMap(({ flags }) => {
    const names = flags['initial-cluster']?.split(',').map((entry) => entry.split('=')[0]);
    return names === undefined || flags['initial-cluster'] === '' ? [] : [new Set(names).size];
  });
  return Math.max(known.length, ...(listed.length === 0 ? [3] : listed));
}

/** @param sizeMin the fewest members that the fault needs */
export function clusterFor(finding: Finding, diagnosis: Diagnosis, sizeMin: number): Cluster {
  const known = diagnosis.members.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const size = clamp(sizeOf(known), sizeMin, MEMBERS_MAX);
  const memberAt = (index: number): Member => ({
    name: size === 1 ? 'default' : `etcd-${index + 1}`,
    peerPort: 2380 + 100 * index,
    clientPort: 2379 + 100 * index,
  });
  const position = known.findIndex(({ name }) => name === finding.member);
  const index = position < 0 || position >= size ? size - 1 : position;
  const sources = [...known.filter(({ name }) => name === finding.member), ...known];
  const flag = (name: string): string | undefined =>
    sources.find(({ flags }) => flags[name] !== undefined)?.flags[name];
  const version = [...sources, ...diagnosis.files].find((one) => one.version !== undefined);
  const election = clamp(millisOf(flag('election-timeout'), 1000), 5 * HEARTBEAT_MIN, ELECTION_MAX);
  const preVote = flag('pre-vote');
  return {
    members: Array.from({ length: size }, (_, i) => memberAt(i)),
    target: memberAt(index),
    other: memberAt(index === 0 ? Math.min(1, size - 1) : 0),
    profile: profileFor(version?.version),
    heartbeat: clamp(
      millisOf(flag('heartbeat-interval'), 100),
      Math.max(HEARTBEAT_MIN, Math.ceil(election / HEARTBEATS_PER_ELECTION_MAX)),
      Math.floor(election / 5),
    ),
    election,
    preVote: preVote === undefined ? undefined : preVote === 'true',
  };
}
