import { expect, it } from 'vitest';

import { EVERY_FAULT, LATE_MESSAGES, RARE_FAULTS } from '#analysis/chaos/fault-plans/mix.ts';
import { runChaos } from '#analysis/chaos/run.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { sampleOutsideCi, CI_AND_FULL_RUN } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

/** Regression seeds: runs in which a checker once found a violation, kept unchanged. */
it.each(
  sampleOutsideCi(14, [
    [
      1018,
      5,
      'a process that died between writing and flushing left bytes that the next one took for saved, until a loss of power',
    ],
    [
      1008,
      3,
      'an operator removed a sound member while another had a damaged log, and no quorum was left',
    ],
    [4, 5, 'a forwarded proposal was sent twice by hand, and done twice'],
    [
      1065,
      3,
      'a member answered and died in the step in which it had applied, before it could be looked at',
    ],
    [
      671,
      3,
      'a snapshot took the place of an entry that was never committed, and the check went on from that entry',
    ],
    [
      2365,
      5,
      'a leader that hung ended a lease that its successor had renewed, as one of 3.4.23 does (etcd issue 15247)',
    ],
    [2, 1, 'a member was added to a single one and never started'],
  ] as const),
)('seed %d with %d members: %s', (seed, nodes, _found) => {
  expect(
    runChaos(seedPlan(seed, nodes, 60_000_000, EVERY_FAULT), createEtcdHost()).violations,
  ).toEqual([]);
});

it.each([
  [
    1516,
    1,
    'a new member heard only of a time before it was added, from a learner that nobody could tell',
  ],
  [
    3876,
    5,
    'a leader that had yet to apply a grant, which another member had answered, said that the lease was gone',
  ],
] as const)(
  'seed %d of the seldom mix with %d members: %s',
  CI_AND_FULL_RUN,
  (seed, nodes, _found) => {
    expect(
      runChaos(seedPlan(seed, nodes, 60_000_000, RARE_FAULTS), createEtcdHost()).violations,
    ).toEqual([]);
  },
);

it(
  'seed 2365 with 5 members on 3.5: a frozen leader ticks before checking its leases, as in 3.5.16',
  CI_AND_FULL_RUN,
  () => {
    expect(
      runChaos(seedPlan(2365, 5, 60_000_000, EVERY_FAULT, [], '3.5'), createEtcdHost()).violations,
    ).toEqual([]);
  },
);

it(
  'seed 893 of the late mix: a deposed leader does not know a lease that its successor granted',
  CI_AND_FULL_RUN,
  () => {
    expect(
      runChaos(seedPlan(893, 3, 30_000_000, LATE_MESSAGES), createEtcdHost()).violations,
    ).toEqual([]);
  },
);
