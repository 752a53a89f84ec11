/**
 * The member's v2 store: its namespaces, its clock, and what the cluster itself keeps in it. As in etcd the membership
 * lives there too, so that members, their attributes and the cluster's version raise its index: a user's first write on
 * one fresh member has index 4.
 */

import { FOREVER, V2Store, type V2Result } from '#etcd/v2store/store.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { ClusterMember } from '#etcd/server/state/membership.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { wallNanos } from '#etcd/server/contract/time-of-day.ts';

const CLUSTER = '/0';
/** Where users' keys are. */
export const KEYS = '/1';
export const NAMESPACES: readonly string[] = [CLUSTER, KEYS];
/** Where each member says its name. */
export const MEMBERS = `${CLUSTER}/members`;
const REMOVED = `${CLUSTER}/removed_members`;
/** Where the leader says the cluster's version. */
export const VERSION_KEY = `${CLUSTER}/version`;
export const ATTRIBUTES = 'attributes';
const RAFT_ATTRIBUTES = 'raftAttributes';

/** The store of a member that has applied nothing. */
export const freshV2Store = (): V2Store => new V2Store(NAMESPACES);

const lookUp = (store: V2Store, path: string): V2Result =>
  store.get(path, { recursive: true, sorted: true }, 0n);

/**
 * etcd reads the members, and if there are any those that were removed, before each change of the membership: its
 * counters of reads show it.
 */
export function lookUpMembers(store: V2Store): void {
  if (lookUp(store, MEMBERS).ok) lookUp(store, REMOVED);
}

/** Whether somebody keeps keys in the v2 API, or did. */
export function hasUserKeys(store: V2Store): boolean {
  const found = lookUp(store, KEYS);
  return found.ok && (found.event.node.nodes ?? []).length > 0;
}

/** What an etcd that restarts looks up in its store. */
export function lookUpCluster(store: V2Store): void {
  lookUpMembers(store);
  lookUp(store, VERSION_KEY);
}

const file = (value: string) => ({ dir: false, value, lifetime: FOREVER });
const pathOfMember = ({ id }: Pick<ClusterMember, 'id'>): string => `${MEMBERS}/${formatId(id)}`;
const raftAttributes = ({ peerUrls, isLearner }: ClusterMember): string =>
  `{"peerURLs":${JSON.stringify(peerUrls)}${isLearner ? ',"isLearner":true' : ''}}`;

/** A member is added. */
export const keepAdded = (server: ServerState, member: ClusterMember): V2Result =>
  server.machine.v2.create(
    `${pathOfMember(member)}/${RAFT_ATTRIBUTES}`,
    false,
    file(raftAttributes(member)),
    wallNanos(server),
  );

/** A member's peer URLs, or whether it votes, changed. */
export const keepChanged = (server: ServerState, member: ClusterMember): V2Result =>
  server.machine.v2.update(
    `${pathOfMember(member)}/${RAFT_ATTRIBUTES}`,
    raftAttributes(member),
    FOREVER,
    wallNanos(server),
  );

/** A member is removed. */
export function keepRemoved(server: ServerState, id: bigint): void {
  const { v2 } = server.machine;
  const now = wallNanos(server);
  v2.delete(`${MEMBERS}/${formatId(id)}`, { dir: true, recursive: true }, now);
  v2.create(`${REMOVED}/${formatId(id)}`, false, file(''), now);
}

/** A member published itself, or a leader the cluster's version. */
export const keepSet = (server: ServerState, path: string, value: string): V2Result =>
  server.machine.v2.set(path, file(value), wallNanos(server));
