/** English messages for importing snapshot files from real clusters. */

import type { SnapshotErrorKind } from '#protocol/data/snapshot.ts';

const PROBLEMS: Readonly<Record<SnapshotErrorKind, string>> = {
  'no-snapshot': 'This is not an etcd snapshot.',
  'cut-off': 'This snapshot is truncated: part of the file is missing.',
  'wrong-hash': 'This snapshot is damaged: its SHA-256 does not match the one at its end.',
  damaged: 'This snapshot is damaged.',
  'damaged-gzip': 'This snapshot is truncated or damaged: it cannot be decompressed.',
  'too-large': 'This snapshot is too large for a browser tab.',
  unreadable: 'The browser cannot read this file.',
};

export const englishSnapshot = {
  title: (file: string): string => `Snapshot ${file}`,
  working: 'Reading…',
  problem: (problem: SnapshotErrorKind, max: string): string =>
    `${PROBLEMS[problem]}${problem === 'too-large' ? ` The limit is ${max}.` : ''} The current cluster is unchanged.`,
  found: (version: string, revision: number): string =>
    `etcd${version === '' ? '' : ` ${version}`} at revision ${revision}.`,
  count: (count: number, prefix: string): string =>
    `${count === 1 ? '1 key' : `${count} keys`}${prefix === '' ? '' : ` that begin${count === 1 ? 's' : ''} with ${prefix}`}.`,
  cut: (copied: number): string => `Only the first ${copied} fit.`,
  explained: (keys: number, bytes: string): string =>
    `A new cluster in this tab starts with the newest value of each key, so you can break it safely. Up to ${keys} keys and ${bytes}; leases, users and older revisions are not copied.`,
  prefix: 'Keys that begin with (empty: all)',
  choose: 'Choose',
  begin: 'Start with these keys',
};

/** Snapshot messages that every language must provide. */
export type SnapshotMessages = typeof englishSnapshot;
