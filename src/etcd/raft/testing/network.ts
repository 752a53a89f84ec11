/**
 * A deterministic in-process test cluster. Readys are handled whole, messages are delivered in
 * order, and a filter injects faults. By default, invariants are checked after every step.
 */

import { assert, assertDefined } from '#base/assert.ts';
import { logIndex, nodeId, term, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { restoreState, saveState } from '#etcd/raft/codec/checkpoint.ts';
import { decodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { NO_LIMIT } from '#etcd/raft/log/entry.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import { isStorageThread, type Message, type MsgStorageAppend } from '#etcd/raft/message.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import { InvariantChecker } from '#etcd/raft/testing/invariants.ts';
import type { Peer } from '#etcd/raft/testing/peer.ts';
import type { RaftConfig } from '#etcd/raft/start.ts';
import type { ConfState, Snapshot } from '#etcd/raft/state.ts';

/** Converts a number to a node ID. */
export const id = (n: number): NodeId => nodeId(BigInt(n));

/** Node settings, excluding those that the network supplies. */
export type NetworkOptions = Partial<Omit<RaftConfig, 'id' | 'storage' | 'prng' | 'onEvent'>> & {
  readonly voters?: readonly number[];
  readonly learners?: readonly number[];
  /** Index of the initial snapshot, at term 1. Defaults to 1. */
  readonly index?: number;
  readonly seed?: number;
};

/** Maximum steps per {@link Network.settle}, to detect infinite loops. */
const STEPS_MAX = 20_000;

export class Network {
  readonly peers = new Map<NodeId, Peer>();
  queue: Message[] = [];
  /** Returns false to drop a message. */
  filter: (message: Message) => boolean = () => true;
  /**
   * Per-node overrides that take effect at the node's next start, to simulate a rolling settings
   * change.
   */
  readonly ownOptions = new Map<
    number,
    Partial<Omit<RaftConfig, 'id' | 'storage' | 'prng' | 'onEvent'>>
  >();
  /** Deliberately violates the Ready contract by responding before persisting. */
  sendsBeforeSaving = false;
  /** Called after every Ready and delivery. Checks the invariants by default. */
  afterStep: () => void;
  readonly #options: NetworkOptions;

  /** @param ids node numbers; all are voters unless the options say otherwise */
  constructor(ids: readonly number[], options: NetworkOptions = {}) {
    this.#options = options;
    const checker = new InvariantChecker(this);
    this.afterStep = () => checker.check();
    for (const n of ids) this.add(n, ids);
  }

  /** Adds a node that starts with the network's snapshot. */
  add(n: number, all: readonly number[]): Peer {
    const storage = new MemoryStorage();
    const { voters = all, learners = [], index = 1 } = this.#options;
    const confState: ConfState = {
      voters: voters.filter((v) => !learners.includes(v)).map(id),
      votersOutgoing: [],
      learners: learners.map(id),
      learnersNext: [],
      autoLeave: false,
    };
    storage.applySnapshot({ index: logIndex(index), term: term(1), confState, data: EMPTY_BYTES });
    storage.setHardState({ term: term(1), vote: id(0), commit: logIndex(index) });
    return this.install(n, storage, confState, index);
  }

  /** Starts a node on the given storage. */
  install(n: number, storage: MemoryStorage, confState: ConfState, applied: number): Peer {
    const events: RaftEvent[] = [];
    const node = this.#start(n, storage, applied, events);
    const peer: Peer = {
      id: id(n),
      node,
      storage,
      events,
      applied: [],
      appliedEntries: [],
      reads: [],
      confState,
      appendWork: [],
      applyWork: [],
      isDown: false,
    };
    this.peers.set(peer.id, peer);
    return peer;
  }

  #config(n: number, events: RaftEvent[]): Omit<RaftConfig, 'storage' | 'prng'> {
    const {
      voters: _voters,
      learners: _learners,
      index: _index,
      seed: _seed,
      ...config
    } = this.#options;
    return {
      electionTicks: 10,
      heartbeatTicks: 1,
      ...config,
      ...this.ownOptions.get(n),
      id: id(n),
      onEvent: (event) => events.push(event),
    };
  }

  #start(n: number, storage: MemoryStorage, applied: number, events: RaftEvent[]): RawNode {
    const prng = createPrng(this.#options.seed ?? 1, `election/${n}`);
    return RawNode.start({ ...this.#config(n, events), storage, applied: logIndex(applied), prng });
  }

  /** Replaces a node with a copy restored from its checkpoint. */
  reload(n: number): void {
    const peer = this.peer(n);
    const { node, storage } = restoreState(
      saveState(peer.node, peer.storage),
      this.#config(n, peer.events),
    );
    peer.node = node;
    peer.storage = storage;
  }

  peer(n: number): Peer {
    return assertDefined(this.peers.get(id(n)), () => `node ${n}`);
  }

  node(n: number): RawNode {
    return this.peer(n).node;
  }

  /** Restarts a node from its storage, discarding unsaved state and its queued local messages. */
  restart(n: number): RawNode {
    const peer = this.peer(n);
    peer.appendWork.length = 0;
    peer.applyWork.length = 0;
    this.queue = this.queue.filter(
      ({ from, to }) => to !== peer.id || (from !== peer.id && !isStorageThread(from)),
    );
    const applied = peer.appliedEntries.at(-1)?.index ?? this.#options.index ?? 1;
    // Use the applied configuration, as a snapshot would.
    const state = peer.storage.state();
    const storage = MemoryStorage.from({
      ...state,
      snapshot: { ...state.snapshot, confState: peer.confState },
    });
    peer.node = this.#start(n, storage, applied, peer.events);
    peer.storage = storage;
    return peer.node;
  }

  /** Handles one Ready in etcd's order and queues its messages. */
  handleReady(peer: Peer): void {
    const ready = peer.node.ready();
    peer.reads.push(...ready.readStates);
    if (peer.node.settings.asyncStorageWrites) {
      for (const message of ready.messages) {
        if (message.type === 'MsgStorageAppend') peer.appendWork.push(message);
        else if (message.type === 'MsgStorageApply') peer.applyWork.push(message);
        else this.send(message);
      }
    } else {
      if (this.sendsBeforeSaving) for (const message of ready.messages) this.send(message);
      save(peer, ready.hardState, ready.snapshot, ready.entries);
      apply(peer, ready.committedEntries);
      if (!this.sendsBeforeSaving) for (const message of ready.messages) this.send(message);
      peer.node.advance();
    }
    this.afterStep();
  }

  /** Runs one append task. Returns whether there was one. */
  runAppend(peer: Peer): boolean {
    const work = peer.appendWork.shift();
    if (work === undefined) return false;
    save(peer, work.hardState, work.snapshot, work.entries);
    for (const response of work.responses) this.send(response);
    return true;
  }

  /** Runs one apply task. Returns whether there was one. */
  runApply(peer: Peer): boolean {
    const work = peer.applyWork.shift();
    if (work === undefined) return false;
    apply(peer, work.entries);
    for (const response of work.responses) this.send(response);
    return true;
  }

  /** Queues a message unless the filter drops it. */
  send(message: Message): void {
    const sender = this.peers.get(message.from);
    if (sender !== undefined) checkDurableBeforeSend(sender, message);
    const isLocal = message.from === message.to || isStorageThread(message.from);
    if (isLocal || this.filter(message)) this.queue.push(message);
  }

  deliver(message: Message): void {
    const peer = this.peers.get(message.to);
    if (peer === undefined || peer.isDown) return;
    peer.node.step(message);
    this.afterStep();
  }

  /** Runs all nodes until the network is idle. */
  settle(): void {
    for (let steps = 0; steps < STEPS_MAX; steps++) {
      let isBusy = false;
      for (const peer of this.peers.values()) {
        if (peer.isDown) continue;
        if (peer.node.hasReady()) {
          this.handleReady(peer);
          isBusy = true;
        }
        if (this.runAppend(peer)) isBusy = true;
        if (this.runApply(peer)) isBusy = true;
      }
      const next = this.queue.shift();
      if (next !== undefined) {
        this.deliver(next);
        isBusy = true;
      }
      if (!isBusy) return;
    }
    assert(false, `not settled after ${STEPS_MAX} steps`);
  }

  /** Makes node `n` campaign, then settles. */
  elect(n: number): void {
    this.node(n).campaign();
    this.settle();
  }

  /** Proposes text on node `n`, then settles. */
  propose(n: number, text: string): void {
    this.node(n).propose(utf8(text));
    this.settle();
  }

  /** Ticks node `n` `count` times, then settles. */
  tick(n: number, count: number): void {
    for (let i = 0; i < count; i++) this.node(n).tick();
    this.settle();
  }

  /** Partitions node `n` from all others. */
  isolate(n: number): void {
    const before = this.filter;
    this.filter = (message) => before(message) && message.from !== id(n) && message.to !== id(n);
  }

  /** Clears all faults. */
  heal(): void {
    this.filter = () => true;
  }

  /** Returns a node's uncompacted log, including unstable entries, as `term/index`. */
  log(n: number): string[] {
    const { core } = this.node(n).state();
    const entries = core.log.entriesFrom(core.log.firstIndex(), NO_LIMIT);
    return entries.ok ? entries.value.map((entry) => `${entry.term}/${entry.index}`) : [];
  }
}

/**
 * Checks that a vote or acknowledgment is durable when it is sent (paper, figure 2: "updated on
 * stable storage before responding to RPCs").
 */
export function checkDurableBeforeSend({ id: own, storage }: Peer, message: Message): void {
  const { hardState } = storage.state();
  if (message.type === 'MsgAppResp' && !message.reject) {
    assert(
      message.index <= storage.lastIndex(),
      () => `node ${own} acknowledges ${message.index}, durable is ${storage.lastIndex()}`,
    );
  }
  if (message.type === 'MsgVoteResp' && !message.reject) {
    const isSaved =
      hardState.term > message.term ||
      (hardState.term === message.term && hardState.vote === message.to);
    assert(
      isSaved,
      () =>
        `node ${own} votes for ${message.to} in term ${message.term}, durable is ${hardState.vote} in ${hardState.term}`,
    );
  }
}

function save(
  peer: Peer,
  hardState: MsgStorageAppend['hardState'],
  snapshot: Snapshot | undefined,
  entries: readonly Entry[],
): void {
  if (hardState !== undefined) peer.storage.setHardState(hardState);
  if (snapshot !== undefined) {
    peer.storage.applySnapshot(snapshot);
    peer.confState = snapshot.confState;
    // The snapshot replaces all earlier entries. Tests that inspect data do not send snapshots.
    peer.appliedEntries = [
      { type: 'EntryNormal', term: snapshot.term, index: snapshot.index, data: EMPTY_BYTES },
    ];
  }
  peer.storage.append(entries);
}

function apply(peer: Peer, entries: readonly Entry[]): void {
  for (const entry of entries) {
    peer.appliedEntries.push(entry);
    if (entry.type !== 'EntryNormal')
      peer.confState = peer.node.applyConfChange(decodeConfChange(entry.type, entry.data));
    else if (entry.data.length > 0) peer.applied.push(fromUtf8(entry.data));
  }
}
