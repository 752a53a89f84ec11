/**
 * Cluster membership according to the applied log (server/etcdserver/api/membership), built from
 * configuration change contexts and published attributes. IDs of removed members are kept forever
 * so that they cannot rejoin.
 */

import { nodeId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { compareIds } from '#etcd/server/contract/ids.ts';

export interface ClusterMember {
  readonly id: NodeId;
  /** Empty until the member has published its attributes. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

function writeTexts(w: Writer, texts: readonly string[]): void {
  w.varint(texts.length);
  for (const text of texts) w.text(text);
}

function readTexts(r: Reader): string[] {
  return Array.from({ length: r.varint() }, () => r.text());
}

function writeMember(w: Writer, member: ClusterMember): void {
  w.u64(member.id).text(member.name).bool(member.isLearner);
  writeTexts(w, member.peerUrls);
  writeTexts(w, member.clientUrls);
}

function readMember(r: Reader): ClusterMember {
  const id = nodeId(r.u64());
  const name = r.text();
  const isLearner = r.bool();
  return { id, name, isLearner, peerUrls: readTexts(r), clientUrls: readTexts(r) };
}

/** Encodes a member as the context of a configuration change. */
export function encodeMember(member: ClusterMember): Bytes {
  const w = new Writer(64);
  writeMember(w, member);
  return w.finish();
}

/**
 * Decodes the output of {@link encodeMember}.
 * @throws DecodeError
 */
export function decodeMember(bytes: Bytes): ClusterMember {
  const r = new Reader(bytes);
  const member = readMember(r);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after a member`);
  return member;
}

/**
 * Separates the cluster version from the downgrade target. Without a downgrade, the encoding is
 * unchanged from older formats.
 */
const DOWNGRADE_MARK = ' to ';

/** Mutable and owned by the member. Changes only when entries are applied. */
export class Membership {
  readonly #members = new Map<NodeId, ClusterMember>();
  readonly #removed = new Set<NodeId>();
  #changes = 0;
  /** Cluster version, such as `3.5.0`. Undefined until the leader sets it. */
  version: string | undefined;
  /** Target version of the downgrade in progress, such as `3.5.0`. */
  downgradeTo: string | undefined;

  /**
   * Incremented whenever a member is added, removed or updated. Not saved, so it resets with each
   * process.
   */
  get changes(): number {
    return this.#changes;
  }

  /** Returns the members sorted by ID. */
  list(): readonly ClusterMember[] {
    return [...this.#members.values()].sort((a, b) => compareIds(a.id, b.id));
  }

  get(id: NodeId): ClusterMember | undefined {
    return this.#members.get(id);
  }

  get size(): number {
    return this.#members.size;
  }

  /** Returns the removed IDs in ascending order. */
  removed(): readonly NodeId[] {
    return [...this.#removed].sort(compareIds);
  }

  isRemoved(id: NodeId): boolean {
    return this.#removed.has(id);
  }

  put(member: ClusterMember): void {
    this.#changes++;
    this.#members.set(member.id, member);
  }

  remove(id: NodeId): void {
    this.#changes++;
    this.#members.delete(id);
    this.#removed.add(id);
  }

  /** Stores a member's published attributes. Ignores unknown and removed members. */
  publish(id: NodeId, name: string, clientUrls: readonly string[]): void {
    const member = this.#members.get(id);
    if (member !== undefined) this.put({ ...member, name, clientUrls });
  }

  save(w: Writer): void {
    const members = this.list();
    w.varint(members.length);
    for (const member of members) writeMember(w, member);
    const removed = this.removed();
    w.varint(removed.length);
    for (const id of removed) w.u64(id);
    w.text(
      `${this.version ?? ''}${this.downgradeTo === undefined ? '' : `${DOWNGRADE_MARK}${this.downgradeTo}`}`,
    );
  }

  /** @throws DecodeError */
  static restore(r: Reader): Membership {
    const cluster = new Membership();
    for (let n = r.varint(); n > 0; n--) cluster.put(readMember(r));
    for (let n = r.varint(); n > 0; n--) cluster.#removed.add(nodeId(r.u64()));
    const [version, downgradeTo] = r.text().split(DOWNGRADE_MARK);
    cluster.version = version === '' ? undefined : version;
    cluster.downgradeTo = downgradeTo;
    return cluster;
  }
}
