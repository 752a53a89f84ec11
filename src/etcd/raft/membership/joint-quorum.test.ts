/**
 * Shows the safety violation that results from ignoring one half of a joint configuration (paper
 * §6). etcd's server never proposes joint changes, so cluster-level runs cannot cover this.
 */

import { expect, it } from 'vitest';

import { AssertionError } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { parseChanges } from '#etcd/raft/membership/conf-change-entry.ts';
import { InvariantChecker } from '#etcd/raft/testing/invariants.ts';
import {
  reproducesViolation,
  formatJointSteps,
  runJointSteps,
  shrinkJointSteps,
  generateJointSteps,
} from '#etcd/raft/testing/joint-search.ts';
import { id, Network } from '#etcd/raft/testing/network.ts';

/** Number of {@link stepsOf} seeds within which the search finds a violation. */
const SEEDS_MAX = 2000;

/**
 * Runs a scenario where only node 1 knows that the joint configuration is committed. It is then
 * partitioned together with the new voters, and both sides keep running.
 */
function runScenario(ignoreOutgoing: boolean): Network {
  const net = new Network([1, 2, 3], { broken: { ignoreOutgoing } });
  const checker = new InvariantChecker(net);
  net.afterStep = () => checker.check();
  net.elect(1);
  for (const n of [4, 5]) net.add(n, [1, 2, 3]);
  const joint = net.node(1).basicStatus().commit + 1;
  const isOld = (node: bigint): boolean => node === id(2) || node === id(3);
  net.filter = (message) => !(isOld(message.to) && 'commit' in message && message.commit >= joint);
  const changes = parseChanges('v4 v5 r2 r3') ?? [];
  net
    .node(1)
    .proposeConfChange({ version: 2, transition: 'joint-explicit', changes, context: EMPTY_BYTES });
  net.settle();
  net.tick(1, 1);
  net.filter = (message) => isOld(message.from) === isOld(message.to);
  net.propose(1, 'x');
  net.tick(2, 20);
  return net;
}

it('the side without the outgoing majority commits nothing when both halves are required', () => {
  const net = runScenario(false);
  expect(net.peer(1).applied).toEqual([]);
  expect(net.node(2).basicStatus().role).toBe('leader');
});

it('the two sides commit different entries at one index when the outgoing half is ignored', () => {
  expect(() => runScenario(true)).toThrow(AssertionError);
});

it(
  'a seed search finds and shrinks a violation only when the outgoing half is ignored',
  FULL_RUN_ONLY,
  () => {
    let seed = 1;
    while (!reproducesViolation(generateJointSteps(seed)) && seed < SEEDS_MAX) seed++;
    const script = shrinkJointSteps(generateJointSteps(seed));
    expect(`seed ${seed}\n${formatJointSteps(script)}`).toBe(`seed 1072
cut 2,4 off
leader 3 proposes v1 r2 r3 r4 r5
leader 5 proposes v1 v3 r4 r5
deliver 3
tick 3 17 times
cut 1,4 off
leader 5 proposes r1 v2 r3 r4 v5
deliver 23`);
    expect(runJointSteps(script, true)).toBe(
      'at index 5 term 2 was applied, node 2 applies term 3',
    );
    for (let sound = 1; sound <= 300; sound++)
      expect(runJointSteps(generateJointSteps(sound), false)).toBeUndefined();
  },
);
