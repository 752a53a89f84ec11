/**
 * The state machine as bytes: what a Raft snapshot carries from member to member and what lies in snapshot files. Equal
 * states, equal bytes.
 */

import { logIndex, simTime, term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { BlockSource } from '#base/blocks.ts';
import { DecodeError, readForm, Reader, Writer } from '#base/codec.ts';
import { AuthStore } from '#etcd/auth/auth-store.ts';
import { Lessor, type Checkpointing } from '#etcd/lease/lessor.ts';
import { decodeStore, encodeStore } from '#etcd/mvcc/store-codec.ts';
import type { MvccProfile } from '#etcd/mvcc/store-state.ts';
import { WatchableStore } from '#etcd/mvcc/watch/watchable-store.ts';
import { readConfState, writeConfState } from '#etcd/raft/codec/state-codec.ts';
import { EMPTY_CONF_STATE } from '#etcd/raft/state.ts';
import { readV2Store, writeV2Store } from '#etcd/v2store/store-codec.ts';
import { Alarms } from '#etcd/server/state/alarms.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { Membership } from '#etcd/server/state/membership.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import type { ServerState, StateMachine } from '#etcd/server/state/server-state.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { freshV2Store, NAMESPACES } from '#etcd/server/state/v2-store.ts';

/** As for a member's checkpoint; it is also the form of snapshots on a member's disk. */
const FORM = { oldest: 6, newest: 6 };

/** The store of 3.6 is that of 3.5. With etcd's issue 18089 brought back on purpose, it compacts as 3.4.23's did. */
export const storeProfile = (config: MemberConfig): MvccProfile =>
  isRuleDisabled(config, 'compact-tombstone') || config.profile === '3.4.23' ? '3.4.23' : '3.5';

/** @param clusterVersion undefined while there is none */
export function checkpointing(config: MemberConfig, clusterVersion?: string): Checkpointing {
  const { leaseCheckpoint, leaseCheckpointPersist } = settingsOf(config);
  if (!leaseCheckpoint) return 'off';
  const { storesCheckpoints, alwaysStoresCheckpoints } = versionRules(config);
  const isKnownToAll =
    alwaysStoresCheckpoints && clusterVersion !== undefined && clusterVersion >= '3.6';
  return isKnownToAll || (leaseCheckpointPersist && storesCheckpoints) ? 'persisted' : 'on';
}

/** The state of a member that has applied nothing. */
export function freshMachine(config: MemberConfig): StateMachine {
  const lessor = new Lessor(config.electionMicros, checkpointing(config));
  return {
    kv: new WatchableStore({ profile: storeProfile(config), leases: lessor }),
    cluster: new Membership(),
    alarms: new Alarms(),
    lessor,
    auth: new AuthStore(),
    v2: freshV2Store(),
    confState: EMPTY_CONF_STATE,
    appliedIndex: logIndex(0),
    appliedTerm: term(0),
    changedIndex: logIndex(0),
  };
}

/**
 * @param what `replicated`: what all members share; `all`: this member's own clockwork too, for checkpoints
 * @param blocks see {@link encodeStore}
 */
export function writeMachine(
  w: Writer,
  machine: StateMachine,
  what: 'replicated' | 'all',
  blocks?: Bytes[],
): void {
  w.u8(FORM.newest)
    .varint(machine.appliedIndex)
    .varint(machine.appliedTerm)
    .varint(machine.changedIndex);
  writeConfState(w, machine.confState);
  machine.cluster.save(w);
  machine.alarms.save(w, what);
  machine.lessor.save(w, what);
  machine.auth.save(w);
  writeV2Store(w, machine.v2, what);
  w.bytes(encodeStore(machine.kv, blocks));
}

/** @throws DecodeError */
export function readMachine(r: Reader, config: MemberConfig, blocks?: BlockSource): StateMachine {
  readForm(r, 'snapshot', FORM);
  const appliedIndex = logIndex(r.varint());
  const appliedTerm = term(r.varint());
  const changedIndex = logIndex(r.varint());
  const confState = readConfState(r);
  const cluster = Membership.restore(r);
  const alarms = Alarms.restore(r);
  const lessor = Lessor.restore(r, config.electionMicros, checkpointing(config, cluster.version));
  const auth = AuthStore.restore(r);
  const v2 = readV2Store(r, NAMESPACES);
  const read = decodeStore(r.copy(), lessor, blocks);
  const profile = storeProfile(config);
  // It may come from a member of another version.
  const state = read.profile === profile ? read : { ...read, profile };
  const kv = new WatchableStore({ profile, leases: lessor }, state);
  return {
    kv,
    cluster,
    alarms,
    lessor,
    auth,
    v2,
    confState,
    appliedIndex,
    appliedTerm,
    changedIndex,
  };
}

/** A snapshot's data. */
export function encodeImage(machine: StateMachine): Bytes {
  const w = new Writer(4096);
  writeMachine(w, machine, 'replicated');
  return w.finish();
}

/** Reads a snapshot's data. @throws DecodeError */
export function decodeImage(bytes: Bytes, config: MemberConfig): StateMachine {
  const r = new Reader(bytes);
  const machine = readMachine(r, config);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after a snapshot`);
  return machine;
}

/** Replaces the state machine by a snapshot's. Watchers stay and go through history again from where they were. */
export function installImage(server: ServerState, data: Bytes): void {
  const { kv, ...rest } = decodeImage(data, server.config);
  server.machine.kv.replaceState(kv.state());
  if (isRuleDisabled(server.config, 'watch-back-in-time')) forgetFuture(server);
  // Watchers of the v2 store stay where they are, and hear of what comes after the snapshot: etcd has the same gap.
  rest.v2.hub.takeWatchers(server.machine.v2.hub);
  Object.assign(server.machine, rest);
  server.machine.kv.interruptCompactions();
  server.loop.compactionAt = simTime(server.machine.kv.isCompacting ? server.out.now : 0);
}

/**
 * Broken on purpose (etcd issue 15271): a watcher that waits for a later revision than the snapshot's is told of
 * everything after the snapshot.
 */
function forgetFuture(server: ServerState): void {
  const next = server.machine.kv.currentRevision + 1;
  for (const { stream } of server.watches.all())
    for (const watcher of server.machine.kv.stream(stream).watchers())
      watcher.minRevision = Math.min(watcher.minRevision, next);
}
