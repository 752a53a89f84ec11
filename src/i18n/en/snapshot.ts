/** English messages for importing snapshot files from real clusters. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { SnapshotErrorKind } from '#protocol/data/snapshot.ts';

const PROBLEMS: Readonly<Record<SnapshotErrorKind, string>> = {
  'no-snapshot': 'This is not an etcd snapshot.',
  'cut-off': 'This snapshot is truncated: part of the file is missing.',
  'wrong-hash': 'This snapshot is corrupt: its SHA-256 checksum does not match.',
  damaged: 'This snapshot is corrupt.',
  'damaged-gzip': 'This snapshot is truncated or corrupt: it cannot be decompressed.',
  'too-large': 'This snapshot is too large for a browser tab.',
  unreadable: 'The browser cannot read this file.',
};

export const englishSnapshot = defineNamespace('snapshot', {
  title: (file: string): string => `Snapshot ${file}`,
  working: 'Reading…',
  problem: (problem: SnapshotErrorKind, max: string): string =>
    `${PROBLEMS[problem]}${problem === 'too-large' ? ` The limit is ${max}.` : ''} The current cluster is unchanged.`,
  found: (version: string, revision: number): string =>
    `etcd${version === '' ? '' : ` ${version}`} at revision ${revision}.`,
  count: (count: number, prefix: string): string =>
    `${count === 1 ? '1 key' : `${count} keys`}${prefix === '' ? '' : ` with prefix ${prefix}`}.`,
  cut: (copied: number): string => `Only the first ${copied} fit.`,
  explained: (keys: number, bytes: string): string =>
    `Start a simulated cluster with the latest value of each key so you can experiment safely. The limit is ${keys} keys and ${bytes}; leases, users and older revisions are not copied.`,
  prefix: 'Key prefix (empty for all)',
  choose: 'Filter',
  begin: 'Start with these keys',
});

/** Snapshot messages that every language must provide. */
export type SnapshotMessages = typeof englishSnapshot;
