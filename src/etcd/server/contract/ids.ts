/**
 * Member and cluster IDs, computed as in etcd (server/etcdserver/api/membership): the first eight
 * bytes of a SHA-1, big-endian. The member name is not hashed, so clusters with the same URLs and
 * token have the same IDs.
 */

import { sha1 } from '@noble/hashes/legacy.js';
import { nodeId, type NodeId } from '#base/brand.ts';
import { compareBytes, concatBytes, utf8, type Bytes } from '#base/bytes.ts';
import type { InitialMember } from '#etcd/server/contract/step.ts';

/** Unsigned 64-bit cluster ID, fixed at bootstrap. */
export type ClusterId = bigint;

function firstEight(input: Bytes): bigint {
  const digest = sha1(input);
  return new DataView(digest.buffer, digest.byteOffset).getBigUint64(0);
}

/**
 * Computes a member ID.
 * @param peerUrls the advertised peer URLs, in any order
 * @param token `--initial-cluster-token`
 * @param addedAtSeconds Unix seconds, only for a member added at runtime
 */
export function memberIdOf(
  peerUrls: readonly string[],
  token: string,
  addedAtSeconds?: number,
): NodeId {
  const urls = peerUrls.map(utf8).sort(compareBytes);
  const added = addedAtSeconds === undefined ? [] : [utf8(String(addedAtSeconds))];
  return nodeId(firstEight(concatBytes([...urls, utf8(token), ...added])));
}

/** Computes a cluster ID from the IDs of its initial members. */
export function clusterIdOf(members: readonly NodeId[]): ClusterId {
  const bytes = new Uint8Array(8 * members.length);
  const view = new DataView(bytes.buffer);
  [...members].sort(compareIds).forEach((id, i) => view.setBigUint64(8 * i, id));
  return firstEight(bytes);
}

/** Compares IDs in ascending order. */
export const compareIds = (a: bigint, b: bigint): number => (a < b ? -1 : a > b ? 1 : 0);

/** Formats an ID as etcd does: lowercase hex without leading zeros. */
export const formatId = (id: bigint): string => id.toString(16);

/**
 * Returns the `--initial-cluster` members sorted by ID, which is the order of the bootstrap
 * entries.
 */
export function bootstrapMembers(
  cluster: readonly InitialMember[],
  token: string,
): readonly { readonly id: NodeId; readonly member: InitialMember }[] {
  return cluster
    .map((member) => ({ id: memberIdOf(member.peerUrls, token), member }))
    .sort((a, b) => compareIds(a.id, b.id));
}
