/**
 * Short labels for log entries in the log matrix. Checkpoints store them, so read
 * docs/internals/storage.md before you change one.
 */

import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { BinaryReader, WireError } from '#etcd/api/wire.ts';
import { encodeLossless, fromUtf8Between, decodeLossless, type Bytes } from '#base/bytes.ts';
import { shortenToFit, textEnd, textStart } from '#base/text/shorten.ts';
import { decodeConfChange, toV2 } from '#etcd/raft/membership/conf-change-entry.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { LogCellInspection } from '#etcd/server/contract/inspection.ts';
import { parseAttributes } from '#etcd/server/cluster/publish.ts';
import { KEYS, VERSION_KEY } from '#etcd/server/state/v2-store.ts';

type EntryLabel = Pick<LogCellInspection, 'kind' | 'label'>;

const TEXT_MAX = 24;

/** Replaces unprintable bytes with U+FFFD, so that the label cannot be mistaken for another key. */
const printable = (bytes: Bytes, from: number, to: number): string =>
  fromUtf8Between(bytes, from, to)
    .replaceAll('\n', '⏎')
    .replace(/[^\x20-\x7e\u00a0-\u{10ffff}]/gu, '\ufffd');

function shortText(bytes: Bytes): string {
  return shortenToFit(printable(bytes, 0, Math.min(bytes.length, TEXT_MAX * 4)), TEXT_MAX);
}

/**
 * Number of leading characters kept from a long key. The rest of the label shows the end, where
 * keys with a common prefix differ.
 */
const KEY_HEAD = 9;

function shortKey(key: Bytes): string {
  const text = printable(key, 0, Math.min(key.length, TEXT_MAX * 4));
  if (key.length <= TEXT_MAX * 4 && [...text].length <= TEXT_MAX) return text;
  const end = printable(key, Math.max(0, key.length - TEXT_MAX * 4), key.length);
  const head = [...text].slice(0, KEY_HEAD).join('');
  const tail = [...end].slice(KEY_HEAD + 1 - TEXT_MAX).join('');
  return `${textStart(text, head.length)}…${textEnd(end, tail.length)}`;
}

const SIGNS = {
  'add-node': '+',
  'add-learner-node': '+',
  'remove-node': '-',
  'update-node': '~',
} as const;

/**
 * Returns an entry's kind and label.
 * @param nameOf returns a member's name, or '' if unknown
 */
export function describeEntry(
  entry: Pick<Entry, 'type' | 'data'>,
  nameOf: (id: bigint) => string,
): EntryLabel {
  if (entry.type !== 'EntryNormal') {
    const [change] = toV2(decodeConfChange(entry.type, entry.data)).changes;
    if (change === undefined) return { kind: 'conf-change', label: 'leave joint' };
    const name = nameOf(change.nodeId);
    return {
      kind: 'conf-change',
      label: `${SIGNS[change.type]}${name === '' ? formatId(change.nodeId) : name}${change.type === 'add-learner-node' ? ' learner' : ''}`,
    };
  }
  if (entry.data.length === 0) return { kind: 'empty', label: '' };
  try {
    return describeRequest(
      InternalRaftRequest.decode(new BinaryReader(entry.data, 'view')),
      nameOf,
    );
  } catch (error) {
    if (error instanceof WireError) return { kind: 'normal', label: '?' };
    throw error;
  }
}

export function describeRequest(
  r: Partial<InternalRaftRequest>,
  nameOf: (id: bigint) => string,
): EntryLabel {
  const normal = (label: string): EntryLabel => ({
    kind: 'normal',
    label,
  });
  const cluster = (label: string): EntryLabel => ({
    kind: 'cluster',
    label,
  });
  const publish = (name: string, id: bigint): EntryLabel =>
    cluster(`publish ${name === '' ? nameOf(id) : name}`);
  if (r.put !== undefined) return normal(`${shortKey(r.put.key)}=${shortText(r.put.value)}`);
  if (r.deleteRange !== undefined)
    return normal(
      `del ${shortKey(r.deleteRange.key)}${r.deleteRange.rangeEnd.length > 0 ? '…' : ''}`,
    );
  if (r.txn !== undefined) return normal('txn');
  if (r.compaction !== undefined) return normal(`compact ${r.compaction.revision}`);
  if (r.leaseGrant !== undefined)
    return normal(`lease ${formatId(r.leaseGrant.ID)} ${r.leaseGrant.TTL}s`);
  if (r.leaseRevoke !== undefined) return normal(`revoke ${formatId(r.leaseRevoke.ID)}`);
  if (r.leaseCheckpoint !== undefined)
    return normal(`checkpoint ${r.leaseCheckpoint.checkpoints.length}`);
  if (r.alarm !== undefined) return normal('alarm');
  if (r.clusterVersionSet !== undefined) return cluster(`version ${r.clusterVersionSet.ver}`);
  if (r.clusterMemberAttrSet !== undefined) {
    const { memberID, memberAttributes } = r.clusterMemberAttrSet;
    return publish(memberAttributes?.name ?? '', memberID);
  }
  if (r.downgradeInfoSet !== undefined)
    return cluster(`downgrade ${r.downgradeInfoSet.enabled ? r.downgradeInfoSet.ver : 'off'}`);
  if (r.v2 !== undefined) {
    const path = decodeLossless(r.v2.Path);
    if (path === VERSION_KEY) return cluster(`version ${decodeLossless(r.v2.Val)}`);
    const attributes = parseAttributes(r.v2);
    if (attributes !== undefined) return publish(attributes.name, attributes.id);
    const key = path.startsWith(KEYS) ? ` ${path.slice(KEYS.length) || '/'}` : '';
    return normal(shortText(encodeLossless(`v2 ${r.v2.Method}${key}`)));
  }
  return normal('auth');
}
