/**
 * Configuration changes and their encoding. Entries use etcd's protobuf format, because they are
 * stored in the WAL and must mean the same there.
 */

import { nodeId, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { ProtoReader, ProtoWriter } from '#etcd/raft/proto.ts';
import type { EntryType } from '#etcd/raft/log/entry.ts';

export type ConfChangeType = 'add-node' | 'remove-node' | 'update-node' | 'add-learner-node';

/**
 * How a change is applied. `auto` uses a simple change if possible; the others always use a joint
 * configuration.
 */
export type ConfChangeTransition = 'auto' | 'joint-implicit' | 'joint-explicit';

/** A single operation within a change. */
export interface ConfChangeSingle {
  readonly type: ConfChangeType;
  readonly nodeId: NodeId;
}

/** A V1 change, which has exactly one operation. */
export interface ConfChangeV1 {
  readonly version: 1;
  /** An application-defined ID that the core passes through. If absent, it is not encoded. */
  readonly id?: bigint;
  readonly change: ConfChangeSingle;
  readonly context: Bytes;
}

/**
 * A V2 change, which has any number of operations. An empty `auto` change leaves a joint
 * configuration.
 */
export interface ConfChangeV2 {
  readonly version: 2;
  readonly transition: ConfChangeTransition;
  readonly changes: readonly ConfChangeSingle[];
  readonly context: Bytes;
}

export type ConfChange = ConfChangeV1 | ConfChangeV2;

/**
 * The change that leaves a joint configuration. The core's automatic proposal has empty data, which
 * decodes to the same value.
 */
export const LEAVE_JOINT: ConfChangeV2 = {
  version: 2,
  transition: 'auto',
  changes: [],
  context: EMPTY_BYTES,
};

/** The kind of transition that a change requests. */
export type ConfChangePlan =
  | { readonly type: 'simple' }
  | { readonly type: 'enter-joint'; readonly autoLeave: boolean }
  | { readonly type: 'leave-joint' };

export function toV2(change: ConfChange): ConfChangeV2 {
  if (change.version === 2) return change;
  return { version: 2, transition: 'auto', changes: [change.change], context: change.context };
}

/**
 * Classifies a change. It enters a joint configuration if that is requested or it has several
 * operations. An empty `auto` change leaves one.
 */
export function classifyConfChange(change: ConfChangeV2): ConfChangePlan {
  if (change.transition === 'auto' && change.changes.length === 0) return { type: 'leave-joint' };
  if (change.transition !== 'auto' || change.changes.length > 1)
    return { type: 'enter-joint', autoLeave: change.transition !== 'joint-explicit' };
  return { type: 'simple' };
}

const TYPES: readonly ConfChangeType[] = [
  'add-node',
  'remove-node',
  'update-node',
  'add-learner-node',
];
const TRANSITIONS: readonly ConfChangeTransition[] = ['auto', 'joint-implicit', 'joint-explicit'];

/** Returns the entry type for a change. */
export const confChangeEntryType = (change: ConfChange): EntryType =>
  change.version === 1 ? 'EntryConfChange' : 'EntryConfChangeV2';

/** Encodes a change as entry data. */
export function encodeConfChange(change: ConfChange): Bytes {
  const w = new ProtoWriter();
  if (change.version === 1) {
    if (change.id !== undefined) w.uint64(1, change.id);
    w.uint64(2, BigInt(TYPES.indexOf(change.change.type))).uint64(3, change.change.nodeId);
    if (change.context.length > 0) w.bytes(4, change.context);
    return w.finish();
  }
  w.uint64(1, BigInt(TRANSITIONS.indexOf(change.transition)));
  for (const { type, nodeId: id } of change.changes) {
    w.bytes(
      2,
      new ProtoWriter()
        .uint64(1, BigInt(TYPES.indexOf(type)))
        .uint64(2, id)
        .finish(),
    );
  }
  if (change.context.length > 0) w.bytes(3, change.context);
  return w.finish();
}

/**
 * Decodes a change from entry data.
 * @throws DecodeError if the data is malformed or has an unknown type or transition
 */
export function decodeConfChange(
  type: 'EntryConfChange' | 'EntryConfChangeV2',
  data: Bytes,
): ConfChange {
  return type === 'EntryConfChange' ? decodeV1(data) : decodeV2(data);
}

function decodeV1(data: Bytes): ConfChangeV1 {
  const r = new ProtoReader(data);
  let id: bigint | undefined;
  let type: ConfChangeType = 'add-node';
  let node = 0n;
  let context = EMPTY_BYTES;
  while (r.next()) {
    if (r.field === 1) id = r.uint64();
    else if (r.field === 2) type = r.oneOf(TYPES);
    else if (r.field === 3) node = r.uint64();
    else if (r.field === 4) context = r.bytes();
    else r.skip();
  }
  const change = { type, nodeId: nodeId(node) };
  return { version: 1, ...(id === undefined ? {} : { id }), change, context };
}

function decodeV2(data: Bytes): ConfChangeV2 {
  const r = new ProtoReader(data);
  let transition: ConfChangeTransition = 'auto';
  const changes: ConfChangeSingle[] = [];
  let context = EMPTY_BYTES;
  while (r.next()) {
    if (r.field === 1) transition = r.oneOf(TRANSITIONS);
    else if (r.field === 2) changes.push(decodeSingle(r.bytes()));
    else if (r.field === 3) context = r.bytes();
    else r.skip();
  }
  return { version: 2, transition, changes, context };
}

function decodeSingle(data: Bytes): ConfChangeSingle {
  const r = new ProtoReader(data);
  let type: ConfChangeType = 'add-node';
  let node = 0n;
  while (r.next()) {
    if (r.field === 1) type = r.oneOf(TYPES);
    else if (r.field === 2) node = r.uint64();
    else r.skip();
  }
  return { type, nodeId: nodeId(node) };
}

const LETTERS: Readonly<Record<ConfChangeType, string>> = {
  'add-node': 'v',
  'add-learner-node': 'l',
  'remove-node': 'r',
  'update-node': 'u',
};

/** Formats operations as `v1 l2 r3 u4` (voter, learner, remove, update), with decimal IDs. */
export const formatChanges = (changes: readonly ConfChangeSingle[]): string =>
  changes.map(({ type, nodeId: id }) => `${LETTERS[type]}${id}`).join(' ');

/**
 * Parses the output of {@link formatChanges}. Returns undefined if it is malformed, and no
 * operations for an empty string.
 */
export function parseChanges(text: string): ConfChangeSingle[] | undefined {
  const changes: ConfChangeSingle[] = [];
  for (const token of text.split(/\s+/).filter((word) => word !== '')) {
    const type = TYPES.find((candidate) => LETTERS[candidate] === token[0]);
    if (type === undefined || !/^\d+$/.test(token.slice(1))) return undefined;
    changes.push({ type, nodeId: nodeId(BigInt(token.slice(1))) });
  }
  return changes;
}
