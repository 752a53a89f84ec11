/**
 * Searches for a run in which the joint quorum matters (paper §6). etcd's server never proposes
 * joint changes, so this runs bare Raft cores with random membership changes, partitions and
 * partial deliveries. A failing run is shrunk to the necessary steps.
 */

import { AssertionError, assertDefined } from '#base/assert.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { parseChanges } from '#etcd/raft/membership/conf-change-entry.ts';
import { InvariantChecker } from '#etcd/raft/testing/invariants.ts';
import type { RawNode } from '#etcd/raft/raw-node.ts';
import { Network } from '#etcd/raft/testing/network.ts';

/** `side` lists the nodes partitioned from the rest. */
export type JointStep =
  | { readonly type: 'change'; readonly node: number; readonly changes: string }
  | { readonly type: 'cut'; readonly side: readonly number[] }
  | { readonly type: 'deliver'; readonly messages: number }
  | { readonly type: 'tick'; readonly node: number; readonly times: number }
  | { readonly type: 'propose'; readonly node: number };

const NODES = [1, 2, 3, 4, 5];
const STEPS = 40;

/**
 * Generates random steps. Initially, 1, 2 and 3 are voters led by 1, and 4 and 5 are empty nodes
 * that know that configuration.
 */
export function generateJointSteps(seed: number): readonly JointStep[] {
  const prng = createPrng(seed, 'joint');
  const node = (): number => assertDefined(NODES[prng.nextBelow(NODES.length)], 'a node');
  // Keep or add at least one voter, because a configuration without voters is rejected.
  const changes = (): string => {
    const stays = node();
    return NODES.map((n) => (n === stays ? `v${n}` : ['', `v${n}`, `r${n}`][prng.nextBelow(3)]))
      .filter((change) => change !== '')
      .join(' ');
  };
  return Array.from({ length: STEPS }, (): JointStep => {
    const dice = prng.nextBelow(20);
    if (dice < 2) return { type: 'change', node: node(), changes: changes() };
    if (dice < 5) return { type: 'cut', side: NODES.filter(() => prng.nextBelow(2) === 0) };
    if (dice < 12) return { type: 'deliver', messages: 1 + prng.nextBelow(30) };
    if (dice < 17) return { type: 'tick', node: node(), times: 1 + prng.nextBelow(25) };
    return { type: 'propose', node: node() };
  });
}

/** @returns the invariant violation, or undefined if there is none */
export function runJointSteps(
  steps: readonly JointStep[],
  ignoreOutgoing: boolean,
): string | undefined {
  const net = new Network(NODES.slice(0, 3), { broken: { ignoreOutgoing } });
  net.elect(1);
  for (const n of NODES.slice(3)) net.add(n, NODES.slice(0, 3));
  const checker = new InvariantChecker(net);
  net.afterStep = () => undefined;
  try {
    for (const step of steps) {
      applyStep(net, step);
      checker.check();
    }
    return undefined;
  } catch (error) {
    if (error instanceof AssertionError) return error.message;
    throw error;
  }
}

function applyStep(net: Network, step: JointStep): void {
  switch (step.type) {
    case 'change': {
      const changes = parseChanges(step.changes);
      if (changes !== undefined)
        leaderAt(net, step.node)?.proposeConfChange({
          version: 2,
          transition: 'joint-explicit',
          changes,
          context: EMPTY_BYTES,
        });
      return;
    }
    case 'cut': {
      const isHere = (id: bigint): boolean => step.side.includes(Number(id));
      net.filter = ({ from, to }) => !NODES.includes(Number(from)) || isHere(from) === isHere(to);
      return;
    }
    case 'deliver':
      for (let i = 0; i < step.messages; i++) deliver(net);
      return;
    case 'tick':
      for (let i = 0; i < step.times; i++) net.node(step.node).tick();
      return;
    case 'propose':
      leaderAt(net, step.node)?.propose(utf8(`by ${step.node}`));
  }
}

/** Returns a current leader. If there are several, `number` selects one. */
function leaderAt(net: Network, number: number): RawNode | undefined {
  const leaders = [...net.peers.values()].filter(
    ({ node }) => node.basicStatus().role === 'leader',
  );
  return leaders[number % leaders.length]?.node;
}

function deliver(net: Network): void {
  for (const peer of net.peers.values()) {
    if (peer.node.hasReady()) net.handleReady(peer);
    net.runAppend(peer);
    net.runApply(peer);
  }
  const message = net.queue.shift();
  if (message !== undefined) net.deliver(message);
}

/** Returns whether the steps cause a violation only when the outgoing half is ignored. */
export const reproducesViolation = (steps: readonly JointStep[]): boolean =>
  runJointSteps(steps, true) !== undefined && runJointSteps(steps, false) === undefined;

/** Removes the steps that are not needed to reproduce the violation. */
export function shrinkJointSteps(steps: readonly JointStep[]): readonly JointStep[] {
  for (let i = 0; i < steps.length; i++) {
    const without = steps.toSpliced(i, 1);
    if (reproducesViolation(without)) return shrinkJointSteps(without);
  }
  return steps;
}

/** Formats the steps, one per line. */
export function formatJointSteps(steps: readonly JointStep[]): string {
  const line = (step: JointStep): string => {
    switch (step.type) {
      case 'change':
        return `leader ${step.node} proposes ${step.changes}`;
      case 'cut':
        return `cut ${step.side.join(',')} off`;
      case 'deliver':
        return `deliver ${step.messages}`;
      case 'tick':
        return `tick ${step.node} ${step.times} times`;
      case 'propose':
        return `leader ${step.node} proposes a write`;
    }
  };
  return steps.map(line).join('\n');
}
