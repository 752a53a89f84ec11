/**
 * The member's v2 store: its namespaces, clock and cluster metadata. As in etcd, membership is
 * stored here too, so members, attributes and the cluster version advance the index. The first user
 * write on a new single-member cluster has index 4.
 */

import { FOREVER, V2Store, type V2Result } from '#etcd/v2store/store.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { ClusterMember } from '#etcd/server/state/membership.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { wallNanos } from '#etcd/server/contract/wall-clock.ts';

const CLUSTER = '/0';
/** Namespace for user keys. */
export const KEYS = '/1';
export const NAMESPACES: readonly string[] = [CLUSTER, KEYS];
/** Directory of member attributes. */
export const MEMBERS = `${CLUSTER}/members`;
const REMOVED = `${CLUSTER}/removed_members`;
/** Key that holds the cluster version. */
export const VERSION_KEY = `${CLUSTER}/version`;
export const ATTRIBUTES = 'attributes';
const RAFT_ATTRIBUTES = 'raftAttributes';

/** Creates an empty v2 store. */
export const freshV2Store = (): V2Store => new V2Store(NAMESPACES);

const lookUp = (store: V2Store, path: string): V2Result =>
  store.get(path, { recursive: true, sorted: true }, 0n);

/**
 * Reads the members and, if there are any, the removed members. etcd does this before each
 * membership change, which affects its read counters.
 */
export function lookUpMembers(store: V2Store): void {
  if (lookUp(store, MEMBERS).ok) lookUp(store, REMOVED);
}

/** Reports whether the v2 store has user keys, current or left over. */
export function hasUserKeys(store: V2Store): boolean {
  const found = lookUp(store, KEYS);
  return found.ok && (found.event.node.nodes ?? []).length > 0;
}

/** Performs the reads that etcd makes on restart. */
export function lookUpCluster(store: V2Store): void {
  lookUpMembers(store);
  lookUp(store, VERSION_KEY);
}

const file = (value: string) => ({ dir: false, value, lifetime: FOREVER });
const pathOfMember = ({ id }: Pick<ClusterMember, 'id'>): string => `${MEMBERS}/${formatId(id)}`;
const raftAttributes = ({ peerUrls, isLearner }: ClusterMember): string =>
  `{"peerURLs":${JSON.stringify(peerUrls)}${isLearner ? ',"isLearner":true' : ''}}`;

/** Stores a new member. */
export const storeMemberAdded = (server: ServerState, member: ClusterMember): V2Result =>
  server.machine.v2.create(
    `${pathOfMember(member)}/${RAFT_ATTRIBUTES}`,
    false,
    file(raftAttributes(member)),
    wallNanos(server),
  );

/** Stores a change to a member's peer URLs or learner status. */
export const storeMemberUpdated = (server: ServerState, member: ClusterMember): V2Result =>
  server.machine.v2.update(
    `${pathOfMember(member)}/${RAFT_ATTRIBUTES}`,
    raftAttributes(member),
    FOREVER,
    wallNanos(server),
  );

/** Records a member's removal. */
export function storeMemberRemoved(server: ServerState, id: bigint): void {
  const { v2 } = server.machine;
  const now = wallNanos(server);
  v2.delete(`${MEMBERS}/${formatId(id)}`, { dir: true, recursive: true }, now);
  v2.create(`${REMOVED}/${formatId(id)}`, false, file(''), now);
}

/** Stores a member's published attributes or the cluster version. */
export const storeClusterValue = (server: ServerState, path: string, value: string): V2Result =>
  server.machine.v2.set(path, file(value), wallNanos(server));
