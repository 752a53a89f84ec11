/**
 * Invariants within each node and across nodes (paper, figure 3). A violation throws an
 * AssertionError with the offending values.
 */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE, type NodeId, type Term } from '#base/brand.ts';
import { trackedIds } from '#etcd/raft/membership/configuration.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { RawNode } from '#etcd/raft/raw-node.ts';
import type { Peer } from '#etcd/raft/testing/peer.ts';

interface Network {
  readonly peers: ReadonlyMap<NodeId, Peer>;
}

/** Checks a network's invariants, keeping the history that they depend on. */
export class InvariantChecker {
  readonly #leaderByTerm = new Map<Term, NodeId>();
  /** The first entry applied at each index. */
  readonly #applied = new Map<number, Entry>();
  readonly #network: Network;
  readonly #seenApplied = new Map<Peer, number>();
  readonly #seenTerm = new Map<RawNode, Term>();

  constructor(network: Network) {
    this.#network = network;
  }

  check(): void {
    for (const peer of this.#network.peers.values()) {
      this.#checkElectionSafety(peer);
      this.#checkStateMachineSafety(peer);
      this.#checkTerm(peer);
      checkNode(peer);
    }
    checkLogMatching([...this.#network.peers.values()]);
  }

  /** At most one leader can be elected in a given term (§5.2). */
  #checkElectionSafety(peer: Peer): void {
    const { role, term } = peer.node.state().core;
    if (role.type !== 'leader') return;
    const other = this.#leaderByTerm.get(term);
    assert(
      other === undefined || other === peer.id,
      () => `two leaders in term ${term}: ${other} and ${peer.id}`,
    );
    this.#leaderByTerm.set(term, peer.id);
  }

  /**
   * If a server has applied an entry at an index, no other server ever applies a different one
   * there (§5.4.3).
   */
  #checkStateMachineSafety(peer: Peer): void {
    const from = this.#seenApplied.get(peer) ?? 0;
    for (const entry of peer.appliedEntries.slice(from)) {
      const first = this.#applied.get(entry.index) ?? entry;
      assert(
        first.term === entry.term,
        () =>
          `at index ${entry.index} term ${first.term} was applied, node ${peer.id} applies term ${entry.term}`,
      );
      this.#applied.set(entry.index, first);
    }
    this.#seenApplied.set(peer, peer.appliedEntries.length);
  }

  /** A node's term never decreases (§5.1). After a restart, it resumes from the saved term. */
  #checkTerm({ node, id, storage }: Peer): void {
    const { term } = node.state().core;
    const before = this.#seenTerm.get(node) ?? storage.state().hardState.term;
    assert(term >= before, () => `term of node ${id} goes down from ${before} to ${term}`);
    this.#seenTerm.set(node, term);
  }
}

type CheckedNode = Pick<Peer, 'node' | 'id'>;

/** Checks the invariants that must hold within a node after every step. */
export function checkNode(one: CheckedNode): void {
  checkLog(one);
  checkLead(one);
  checkProgress(one);
}

/** Checks the ordering of the log's indexes. */
function checkLog({ node, id }: CheckedNode): void {
  const { log } = node.state().core;
  const { applied, applying, committed, unstable } = log;
  assert(applied <= applying && applying <= committed && committed <= log.lastIndex(), () => {
    return `node ${id}: applied ${applied}, applying ${applying}, committed ${committed}, last ${log.lastIndex()}`;
  });
  const end = unstable.offset + unstable.entries.length;
  assert(unstable.offset <= unstable.offsetInProgress && unstable.offsetInProgress <= end, () => {
    return `node ${id}: unstable [${unstable.offset}, ${end}) in progress until ${unstable.offsetInProgress}`;
  });
  for (const [i, entry] of unstable.entries.entries()) {
    assert(
      entry.index === unstable.offset + i,
      () => `node ${id}: unstable entry ${entry.index} stands at ${unstable.offset + i}`,
    );
  }
}

/** Checks that the known leader is consistent with the role (paper §5.1). */
function checkLead({ node, id }: CheckedNode): void {
  const { role, lead } = node.state().core;
  const isRight =
    role.type === 'leader'
      ? lead === id
      : role.type === 'follower'
        ? lead !== id
        : lead === NO_NODE;
  assert(isRight, () => `${role.type} ${id} takes ${lead} for the leader`);
}

/** Checks that a leader tracks exactly its configuration and that its progress is consistent. */
function checkProgress({ node, id }: CheckedNode): void {
  const { role, config, log } = node.state().core;
  if (role.type !== 'leader') return;
  const tracked = trackedIds(config);
  assert(
    role.pendingConfIndex <= log.lastIndex(),
    () => `node ${id}: pending change ${role.pendingConfIndex}, log ends at ${log.lastIndex()}`,
  );
  assert(
    role.transferee === NO_NODE ||
      config.voters.includes(role.transferee) ||
      config.outgoing.includes(role.transferee),
    () => {
      return `node ${id} hands over to ${role.transferee}, which is no voter`;
    },
  );
  assert(
    tracked.length === role.progress.size,
    () => `node ${id} tracks ${role.progress.size} peers of ${tracked.length}`,
  );
  for (const [peer, { match, next, flow }] of role.progress) {
    assert(match < next, () => `node ${id}: of ${peer} match ${match} is not below next ${next}`);
    assert(
      match <= log.lastIndex(),
      () => `node ${id}: of ${peer} match ${match} is above the last index ${log.lastIndex()}`,
    );
    assert(
      flow.type !== 'replicate' || next <= log.lastIndex() + 1,
      () => `node ${id}: of ${peer} next ${next} is above the end ${log.lastIndex() + 1}`,
    );
  }
}

/**
 * If two logs contain an entry with the same index and term, they are identical up to it (§5.3).
 * Checks only entries that both logs still have.
 */
function checkLogMatching(peers: readonly Peer[]): void {
  for (const [i, a] of peers.entries()) for (const b of peers.slice(i + 1)) checkPair(a, b);
}

function checkPair(a: Peer, b: Peer): void {
  const x = a.node.state().core.log;
  const y = b.node.state().core.log;
  const first = Math.max(x.firstIndex(), y.firstIndex());
  let agrees = false;
  for (let index = Math.min(x.lastIndex(), y.lastIndex()); index >= first; index--) {
    const isSame = x.termOrZero(logIndex(index)) === y.termOrZero(logIndex(index));
    assert(
      isSame || !agrees,
      () => `logs of ${a.id} and ${b.id} agree after index ${index} and not at it`,
    );
    agrees ||= isSame;
  }
}
