/**
 * Serialization of the state machine for Raft snapshots. Equal states produce identical bytes.
 */

import { logIndex, simTime, term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { BlockSource } from '#base/blocks.ts';
import { DecodeError, readFormatVersion, Reader } from '#base/codec.ts';
import {
  concatDeferred,
  encodeDeferred,
  encodeNow,
  type DeferredBytes,
} from '#base/deferred-bytes.ts';
import type { Work } from '#base/work.ts';
import { AuthStore } from '#etcd/auth/auth-store.ts';
import { Lessor, type Checkpointing } from '#etcd/lease/lessor.ts';
import { captureStore, decodeStore } from '#etcd/mvcc/store-codec.ts';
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

/** Versioned like member checkpoints. This is also the format of snapshots on a member's disk. */
const FORMAT_VERSIONS = { oldest: 6, newest: 6 };

/**
 * Returns the store's MVCC profile. 3.6 uses the 3.5 store. With etcd issue 18089 deliberately
 * reintroduced, it compacts like 3.4.23.
 */
export const storeProfile = (config: MemberConfig): MvccProfile =>
  isRuleDisabled(config, 'compact-tombstone') || !versionRules(config).keepsCompactedTombstones
    ? '3.4.23'
    : '3.5';

/** @param clusterVersion undefined until the cluster version is set */
export function checkpointing(config: MemberConfig, clusterVersion?: string): Checkpointing {
  const { leaseCheckpoint, leaseCheckpointPersist } = settingsOf(config);
  if (!leaseCheckpoint) return 'off';
  const { storesCheckpoints, alwaysStoresCheckpoints } = versionRules(config);
  const isKnownToAll =
    alwaysStoresCheckpoints && clusterVersion !== undefined && clusterVersion >= '3.6';
  return isKnownToAll || (leaseCheckpointPersist && storesCheckpoints) ? 'persisted' : 'on';
}

/** Creates an empty state machine. */
export function freshMachine(config: MemberConfig, clusterVersion?: string): StateMachine {
  const lessor = new Lessor(config.electionMicros, checkpointing(config, clusterVersion));
  const cluster = new Membership();
  cluster.version = clusterVersion;
  return {
    kv: new WatchableStore({ profile: storeProfile(config), leases: lessor }),
    cluster,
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
 * Returns the state machine's current encoding. Its keys and values are shared, not copied.
 * @param what `replicated` writes the state shared by all members; `all` adds member-local state
 * for checkpoints
 * @param blocks see {@link captureStore}
 */
export function captureMachine(
  machine: StateMachine,
  what: 'replicated' | 'all',
  blocks?: Bytes[],
): DeferredBytes {
  const store = captureStore(machine.kv, blocks);
  const beforeLeases = encodeNow((w) => {
    w.u8(FORMAT_VERSIONS.newest)
      .varint(machine.appliedIndex)
      .varint(machine.appliedTerm)
      .varint(machine.changedIndex);
    writeConfState(w, machine.confState);
    machine.cluster.save(w);
    machine.alarms.save(w, what);
  });
  const afterLeases = encodeNow((w) => {
    machine.auth.save(w);
    writeV2Store(w, machine.v2, what);
    w.varint(store.length);
  });
  return concatDeferred([beforeLeases, machine.lessor.capture(what), afterLeases, store]);
}

/** @throws DecodeError */
export function* readMachine(
  r: Reader,
  config: MemberConfig,
  blocks?: BlockSource,
): Work<StateMachine> {
  readFormatVersion(r, 'snapshot', FORMAT_VERSIONS);
  const appliedIndex = logIndex(r.varint());
  const appliedTerm = term(r.varint());
  const changedIndex = logIndex(r.varint());
  const confState = readConfState(r);
  const cluster = Membership.restore(r);
  const alarms = Alarms.restore(r);
  const lessor = yield* Lessor.restore(
    r,
    config.electionMicros,
    checkpointing(config, cluster.version),
  );
  const auth = AuthStore.restore(r);
  const v2 = readV2Store(r, NAMESPACES);
  const read = yield* decodeStore(blocks === undefined ? r.bytes() : r.copy(), lessor, blocks);
  const profile = storeProfile(config);
  // The image may come from a member with a different version.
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

/** Encodes the state machine as snapshot data. */
export function encodeImage(machine: StateMachine): Bytes {
  return encodeDeferred(captureMachine(machine, 'replicated'));
}

/**
 * Decodes snapshot data. The store keeps referring to the bytes, so they must not change.
 * @throws DecodeError
 */
export function* decodeImage(bytes: Bytes, config: MemberConfig): Work<StateMachine> {
  const r = new Reader(bytes);
  const machine = yield* readMachine(r, config);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after a snapshot`);
  return machine;
}

/**
 * Replaces the state machine with a snapshot. Watchers are kept and resync from their current
 * positions.
 */
export function installImage(server: ServerState, { kv, ...rest }: StateMachine): void {
  server.machine.kv.replaceState(kv.state());
  if (isRuleDisabled(server.config, 'watch-back-in-time')) forgetFuture(server);
  // v2 watchers are kept but only receive events after the snapshot. etcd has the same gap.
  rest.v2.hub.takeWatchers(server.machine.v2.hub);
  Object.assign(server.machine, rest);
  server.machine.kv.interruptCompactions();
  server.loop.compactionAt = simTime(server.machine.kv.isCompacting ? server.out.now : 0);
}

/**
 * Deliberately reintroduces etcd issue 15271: a watcher waiting for a future revision receives
 * every event after the snapshot.
 */
function forgetFuture(server: ServerState): void {
  const next = server.machine.kv.currentRevision + 1;
  for (const { stream } of server.watches.all())
    for (const watcher of server.machine.kv.stream(stream).watchers())
      watcher.minRevision = Math.min(watcher.minRevision, next);
}
