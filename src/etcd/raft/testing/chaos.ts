/** Injects random faults into a test network. A run is fully determined by its seed. */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import type { ConfChangeSingle, ConfChangeType } from '#etcd/raft/membership/conf-change-entry.ts';
import { isTracked } from '#etcd/raft/membership/configuration.ts';
import { decodeMessage, encodeMessage } from '#etcd/raft/codec/message-codec.ts';
import { isStorageThread, type Message } from '#etcd/raft/message.ts';
import { InvariantChecker } from '#etcd/raft/testing/invariants.ts';
import { id, Network, type NetworkOptions } from '#etcd/raft/testing/network.ts';
import type { Peer } from '#etcd/raft/testing/peer.ts';

export interface ChaosOptions extends NetworkOptions {
  readonly nodes: number;
  readonly steps: number;
  /** Whether to include membership changes. */
  readonly reconfigure?: boolean;
  readonly restart?: boolean;
  /** Interval, in steps, at which a node is restored from its checkpoint. */
  readonly reloadEvery?: number;
  /** Deliberately violates the Ready contract. */
  readonly sendsBeforeSaving?: boolean;
}

export interface ChaosResult {
  readonly network: Network;
  /** Number of accepted proposals. */
  readonly proposed: number;
  readonly leaders: number;
}

/** Queue length above which messages are dropped. */
const QUEUE_MAX = 400;

/**
 * Runs random actions, then heals all faults and waits for the cluster to commit again.
 * @throws AssertionError if an invariant is violated or the cluster does not recover
 */
export function runChaos(seed: number, options: ChaosOptions): ChaosResult {
  const {
    nodes,
    steps,
    reconfigure = false,
    restart = true,
    sendsBeforeSaving = false,
    reloadEvery,
    ...rest
  } = options;
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const network = new Network(ids, { ...rest, seed });
  network.sendsBeforeSaving = sendsBeforeSaving;
  network.afterStep = () => {}; // checked after each action instead
  const checker = new InvariantChecker(network);
  const prng = createPrng(seed, 'chaos');
  const run = { network, prng, proposed: 0, reads: 0, leaders: 0, reconfigure, restart };
  for (let i = 0; i < steps; i++) {
    const peer = pickRandom(prng, [...network.peers.values()]);
    act(run, peer);
    if (reloadEvery !== undefined && i % reloadEvery === 0) network.reload(Number(peer.id));
    if (network.queue.length > QUEUE_MAX) dropOne(run);
    checker.check();
  }
  network.heal();
  converge(run, checker);
  for (const peer of network.peers.values())
    run.leaders += peer.events.filter(({ type }) => type === 'became-leader').length;
  return { network, proposed: run.proposed, leaders: run.leaders };
}

interface Run {
  readonly network: Network;
  readonly prng: Prng;
  proposed: number;
  reads: number;
  leaders: number;
  readonly reconfigure: boolean;
  readonly restart: boolean;
}

function pickRandom<T>(prng: Prng, items: readonly T[]): T {
  const item = items[prng.nextBelow(items.length)];
  assert(item !== undefined, 'nothing to choose from');
  return item;
}

function act(run: Run, peer: Peer): void {
  const { network, prng } = run;
  const dice = prng.nextBelow(100);
  if (dice < 22) deliverOne(run);
  else if (dice < 50) work(network, peer);
  else if (dice < 66) peer.node.tick();
  else if (dice < 72) propose(run, peer);
  else if (dice < 76) dropOne(run);
  else if (dice < 79) duplicateOne(run);
  else if (dice < 80 && run.restart) network.restart(Number(peer.id));
  else if (dice < 82) network.isolate(Number(peer.id));
  else if (dice < 86) network.heal();
  else if (dice < 87) peer.node.transferLeader(pickRandom(prng, [...network.peers.values()]).id);
  else if (dice < 88) peer.node.reportUnreachable(pickRandom(prng, [...network.peers.values()]).id);
  else if (dice < 90) compact(peer);
  else if (dice < 91)
    peer.node.reportSnapshot(
      pickRandom(prng, [...network.peers.values()]).id,
      prng.nextBelow(2) === 0 ? 'finish' : 'failure',
    );
  else if (dice < 93) peer.node.readIndex(utf8(`read-${run.reads++}`));
  else if (dice < 94) peer.node.campaign();
  else if (dice < 96 && run.reconfigure) changeMembers(run, peer);
  else if (dice < 97) peer.node.forgetLeader();
}

/**
 * Returns whether a message is self-addressed or from a storage thread. These are never dropped,
 * duplicated or reordered.
 */
const isLocal = (message: Message): boolean =>
  message.from === message.to || isStorageThread(message.from);

function dropOne({ network, prng }: Run): void {
  const at = prng.nextBelow(Math.max(1, network.queue.length));
  const message = network.queue[at];
  if (message !== undefined && !isLocal(message)) network.queue.splice(at, 1);
}

/** Delivers a random queued message after round-tripping it through the codec. */
function deliverOne({ network, prng }: Run): void {
  const chosen = prng.nextBelow(3) === 0 ? prng.nextBelow(Math.max(1, network.queue.length)) : 0;
  const candidate = network.queue[chosen];
  // A node's own messages are delivered in order.
  const at =
    candidate !== undefined && isLocal(candidate)
      ? network.queue.findIndex((message) => isLocal(message) && message.to === candidate.to)
      : chosen;
  const [message] = network.queue.splice(at, 1);
  if (message !== undefined) network.deliver(decodeMessage(encodeMessage(message)));
}

function duplicateOne({ network, prng }: Run): void {
  const message = network.queue[prng.nextBelow(Math.max(1, network.queue.length))];
  if (message !== undefined && !isLocal(message)) network.queue.push(message);
}

function work(network: Network, peer: Peer): void {
  if (peer.node.hasReady()) network.handleReady(peer);
  network.runAppend(peer);
  network.runApply(peer);
}

function propose(run: Run, peer: Peer): void {
  if (peer.node.propose(utf8(`p${run.proposed}`)) === undefined) run.proposed += 1;
}

/** Snapshots the applied state and compacts all but the last few applied entries. */
function compact(peer: Peer): void {
  const applied = peer.node.basicStatus().applied;
  const { storage } = peer;
  if (applied > storage.lastIndex() || applied <= storage.snapshot().index) return;
  storage.createSnapshot(applied, peer.confState, EMPTY_BYTES);
  if (applied > storage.firstIndex() + 2) storage.compact(logIndex(applied - 2));
}

const CHANGES: readonly ConfChangeType[] = [
  'add-node',
  'add-learner-node',
  'remove-node',
  'update-node',
];

function changeMembers({ network, prng }: Run, peer: Peer): void {
  const peers = [...network.peers.values()];
  const change = (): ConfChangeSingle => ({
    type: pickRandom(prng, CHANGES),
    nodeId: pickRandom(prng, peers).id,
  });
  const changes = Array.from({ length: 1 + prng.nextBelow(2) }, change);
  // Node 1 always remains a voter, so that a quorum can form again.
  const safe = changes.filter(
    ({ type, nodeId }) => nodeId !== id(1) || type === 'add-node' || type === 'update-node',
  );
  const wantsToLeave = prng.nextBelow(4) === 0;
  const transition = prng.nextBelow(2) === 0 ? 'auto' : 'joint-implicit';
  if (wantsToLeave)
    peer.node.proposeConfChange({
      version: 2,
      transition: 'auto',
      changes: [],
      context: EMPTY_BYTES,
    });
  else if (safe.length > 0)
    peer.node.proposeConfChange({ version: 2, transition, changes: safe, context: EMPTY_BYTES });
}

/** Ticks within which the healed cluster must commit again. */
const CONVERGE_TICKS_MAX = 600;

/** Runs the healed cluster until a new proposal is applied by the leader and all voters. */
function converge({ network }: Run, checker: InvariantChecker): void {
  const marker = 'marker';
  let isProposed = false;
  for (let i = 0; i < CONVERGE_TICKS_MAX; i++) {
    // The contract requires a removed member to stop.
    for (const peer of network.peers.values())
      peer.isDown ||= !isTracked(peer.node.configuration, peer.id);
    network.settle();
    checker.check();
    for (const peer of network.peers.values()) if (!peer.isDown) peer.node.tick();
    network.settle();
    checker.check();
    const leader = [...network.peers.values()].find(({ node, isDown }) => {
      const { role, transferee } = node.basicStatus();
      return !isDown && role === 'leader' && transferee === NO_NODE;
    });
    if (leader === undefined) continue;
    // The application must report every snapshot's outcome. Those sent during the faults were lost.
    for (const [peer, { state }] of leader.node.basicStatus().progressById)
      if (state === 'snapshot') leader.node.reportSnapshot(peer, 'failure');
    if (!leader.applied.includes(marker)) {
      isProposed = leader.node.propose(utf8(marker)) === undefined || isProposed;
      continue;
    }
    const members = [...network.peers.values()].filter(
      ({ node, id: own }) =>
        leader.node.configuration.voters.includes(own) && node.configuration.voters.includes(own),
    );
    if (
      members.every(({ node }) => node.basicStatus().applied === leader.node.basicStatus().applied)
    )
      return;
  }
  assert(
    false,
    `no new entry was committed within ${CONVERGE_TICKS_MAX} ticks after everything healed (proposed: ${isProposed})`,
  );
}
