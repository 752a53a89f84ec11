/**
 * The cluster's version (server/etcdserver/version): the lowest of its members' versions, without the patch. The leader
 * sets it through the log. It raises it when the last member has a later one, and lowers it when a downgrade is
 * enabled.
 *
 * The leader asks the others only while there is something to decide. Deviation: a leader of 3.4 or 3.5 sets the first
 * version without asking, since all members of a new cluster are of one version here.
 */

import { NO_NODE, nodeId, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import {
  clusterVersion,
  coreOf,
  isLeader,
  knownDatabase,
  OLDEST_STORAGE,
  serverVersion,
  storageVersion,
  type Parts,
} from '#etcd/server/state/parts.ts';
import { proposeOwn } from '#etcd/server/proposals/propose.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { VERSION_KEY } from '#etcd/server/state/v2-store.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { checkpointing } from '#etcd/server/snapshot/image.ts';

/** First byte of these messages: no Raft message begins with it. */
export const VERSION_MESSAGE = 0xf4;

/** What a leader does first when it cannot ask everybody and there is no version yet. */
const LOWEST = '3.0.0';

const minorOf = (version: string): number => Number(version.split('.')[1] ?? 0);
/** `3.6.0` as the log writes it. */
export const shortVersion = (version: string): string => version.slice(0, version.lastIndexOf('.'));

/** Whether one version is older than another by more than its patch. All are of major version 3. */
export const isOlder = (version: string, than: string): boolean => minorOf(version) < minorOf(than);

/** What etcd says of a member that is older than its cluster. */
export const OLDER_THAN_CLUSTER = 'invalid downgrade; server version is lower than determined cluster version';

/**
 * The version is looked at: at the beginning of a term, and again and again while the members' versions may change it.
 */
export function checkVersion(m: Parts, cause: EventId): void {
  const { loop, machine, self } = m;
  const { version, downgradeTo } = machine.cluster;
  loop.versionCheckAt = simTime(0);
  if (!isLeader(m)) return tellNewerVersion(m, cause);
  if (version === clusterVersion(m) && downgradeTo === undefined) return;
  checkLater(m);
  if (version === undefined && !versionRules(m.config).asksForVersions) return setVersion(m, clusterVersion(m), cause);
  const isUnanswered = loop.memberVersions.length > 0;
  loop.memberVersions = [{ id: self, version: serverVersion(m) }];
  for (const { id } of machine.cluster.list()) if (id !== self) post(m, id, 'VersionQuestion', '', cause);
  if (version === undefined && isUnanswered) setVersion(m, LOWEST, cause);
  else decide(m, cause);
}

function post(m: Parts, to: NodeId, kind: string, version: string, cause: EventId): void {
  const bytes = new Writer(32).u8(VERSION_MESSAGE).u64(m.self).text(version).finish();
  const none = { logTerm: 0, index: 0, entries: 0, commit: 0, reject: false };
  m.out.send(to, kind, bytes, m.out.emit('message-sent', { to, message: kind, term: coreOf(m).term, ...none, bytes: bytes.length }, cause));
}

/**
 * A member that is newer than its cluster says so again and again, and an older leader warns each time. Deviation:
 * etcd's leader asks all the time, also where all are of one version.
 */
export function tellNewerVersion(m: Parts, cause: EventId): void {
  const { version, downgradeTo } = m.machine.cluster;
  if (version === undefined || !isOlder(version, serverVersion(m)) || isLeader(m)) return;
  checkLater(m);
  const { lead } = coreOf(m);
  // During a downgrade the leader asks.
  if (lead !== NO_NODE && downgradeTo === undefined) post(m, lead, 'VersionAnswer', serverVersion(m), cause);
}

function checkLater(m: Parts): void {
  m.loop.versionCheckAt = simTime(m.out.now + versionRules(m.config).versionCheckMicros);
}

/** The leader asks, or a member says which version it is. @throws DecodeError */
export function onVersionMessage(m: Parts, bytes: Bytes, cause: EventId): void {
  const r = new Reader(bytes);
  r.u8();
  const from = nodeId(r.u64());
  const version = r.text();
  if (version === '') return post(m, from, 'VersionAnswer', serverVersion(m), cause);
  if (isLeader(m) && isOlder(serverVersion(m), version)) {
    const fields = { 'local-member-version': serverVersion(m), 'remote-member-id': formatId(from), 'remote-member-version': version };
    m.out.log('higher-versioned-member', fields, cause);
  }
  const { loop } = m;
  if (!isLeader(m) || loop.memberVersions.length === 0 || loop.memberVersions.some(({ id }) => id === from)) return;
  loop.memberVersions = [...loop.memberVersions, { id: from, version }];
  decide(m, cause);
}

/** Changes the version once every member has said its own. */
function decide(m: Parts, cause: EventId): void {
  const { cluster } = m.machine;
  const { version, downgradeTo } = cluster;
  const told = new Map(m.loop.memberVersions.map((one) => [one.id, one.version]));
  const versions = cluster.list().map(({ id }) => told.get(id));
  const known = versions.filter((one) => one !== undefined);
  if (known.length === 0 || known.length < versions.length) return;
  m.loop.memberVersions = [];
  const lowest = `3.${Math.min(...known.map(minorOf))}.0`;
  if (downgradeTo === undefined) {
    if (version === undefined || isOlder(version, lowest)) setVersion(m, lowest, cause);
  } else if (version !== undefined && isOlder(downgradeTo, version)) setVersion(m, downgradeTo, cause);
  else if (known.every((one) => minorOf(one) === minorOf(downgradeTo))) {
    const event = m.out.log('cluster-downgraded', { 'cluster-version': downgradeTo }, cause);
    proposeOwn(m, { downgradeInfoSet: { enabled: false, ver: '' } }, event);
  }
}

function setVersion(m: Parts, version: string, cause: EventId): void {
  const { cluster } = m.machine;
  const { settingVersionText, proposesByV3 } = versionRules(m.config);
  const text = shortVersion(version);
  const event =
    cluster.version === undefined
      ? m.out.log('setting-cluster-version', { 'cluster-version': text }, cause, settingVersionText)
      : m.out.log('updating-cluster-version', { from: shortVersion(cluster.version), to: text }, cause);
  if (proposesByV3) proposeOwn(m, { clusterVersionSet: { ver: version } }, event, { type: 'cluster-version' });
  else proposeV2(m, { type: 'cluster-version' }, { Method: 'PUT', path: VERSION_KEY, value: version }, event);
}

/** The log says the cluster's version. A member that is older than its cluster ends. */
export function onVersionSet(m: Parts, version: string): void {
  const { out, loop, machine, config } = m;
  const { cluster } = machine;
  const before = cluster.version;
  const stored = storageVersion(m);
  const text = shortVersion(version);
  const ids = { 'cluster-id': formatId(m.clusterId), 'local-member-id': formatId(m.self) };
  // An entry that is applied again after a start finds the version that the database has.
  const recovered = knownDatabase(m, machine.appliedIndex)?.version;
  const from = recovered ?? before;
  if (from === undefined) out.log('set-cluster-version', { ...ids, 'cluster-version': text });
  else if (before !== version) out.log('changed-cluster-version', { ...ids, from: shortVersion(from), to: text });
  if (from !== version) out.log('enabled-capabilities', { 'cluster-version': text });
  cluster.version = version;
  machine.lessor.setCheckpointing(checkpointing(config, version));
  if (isOlder(serverVersion(m), version)) return refuseCluster(m, version);
  if (!versionRules(config).hasStorageVersion) return;
  if (before !== undefined && isOlder(version, before)) {
    out.log('downgrade-detected');
    loop.isSnapshotForced = true;
  }
  if (recovered === undefined) logStorageChange(m, stored ?? OLDEST_STORAGE);
  if (cluster.downgradeTo === version) out.log('ready-to-downgrade', { 'target-version': version, 'server-version': serverVersion(m) });
}

/** The form of the database follows the cluster's version. @param stored what it was */
export function logStorageChange(m: Parts, stored: string): void {
  const next = storageVersion(m);
  if (next === undefined || next === stored) return;
  m.out.log('storage-differs', { 'cluster-version': m.machine.cluster.version, 'storage-version': stored });
  m.out.log('storage-updated', { 'new-storage-version': next });
}

function refuseCluster(m: Parts, version: string): void {
  const fields = { 'current-server-version': serverVersion(m), 'determined-cluster-version': shortVersion(version) };
  m.halt = { type: 'start', message: OLDER_THAN_CLUSTER, event: m.out.log('older-than-cluster', fields) };
}

/** A downgrade was enabled, or ended. The versions are looked at soon. */
export function onDowngradeSet(m: Parts, target: string | undefined): void {
  m.machine.cluster.downgradeTo = target;
  checkLater(m);
}
