import { expect, it } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { STALLED_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { isLeader } from '#analysis/build-raft/suite/public-state.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { BUGS, editedExample } from './raft-bugs.ts';

const STORMS = BUGS.filter(({ name }) => name.includes('-storm-'));

it.each(sampleEvery(3, STORMS))('shrinks and explains $name', ({ program, step, test, cause }) => {
  const suite = TESTS.filter(({ id }) => id === test);
  const check = checkSolution(program, { step: 7, baseSeed: 1 }, suite);
  let next = check.next();
  while (next.done !== true) next = check.next();
  const failure = assertDefined(next.value.failure, 'failure');
  const { facts } = failure.violation;
  expect([facts[0]?.kind, facts.at(-1)?.kind]).toEqual(['endless-exchange', cause]);
  expect(failure.isUnrepeatable).toBeUndefined();
  const ids = failure.run.events.map(({ id }) => id);
  expect(ids.length).toBeLessThan(step === 6 ? 150 : 60);
  expect(ids).toEqual(expect.arrayContaining(facts.map(({ event }) => event)));
});

/** Runs a leader that retries at once, with followers that reject entries until they are ready. */
function runUnready(onStart: string): string | undefined {
  const follow = 'if (rpc.prevLogIndex > lastIndex(raft)) return';
  const program = editedExample(
    'unready',
    [
      ['sessions: {} };', `sessions: {} }; ${onStart}`],
      [
        follow,
        `if (!raft.volatile.extra.isReady) return reject(raft, ctx, rpc.leaderId, 1); ${follow}`,
      ],
      [
        "if (name === 'election')",
        "if (name === 'ready') raft.volatile.extra.isReady = true; else if (name === 'election')",
      ],
      ['export function onStart', 'export function onPersisted() {}\nexport function onStart'],
    ],
    'lab-plain.ts',
  );
  const cluster = new Cluster(program, { step: 2, size: 3, manualDisk: true });
  const simulation = new Simulation(cluster, 1);
  for (const member of cluster.ids) {
    simulation.setDiskSpeed(member, STALLED_DISK);
    simulation.perform({ type: 'start', member });
  }
  simulation.run(5000, () => cluster.members.some(isLeader));
  const member = assertDefined(cluster.members.find(isLeader), 'leader').id;
  const operation = { type: 'put', key: 'x', value: 'a' } as const;
  const invoked = simulation.perform({ type: 'invoke', client: 'c1', operation });
  simulation.perform({ type: 'request', member, sentBy: assertDefined(invoked, 'request').id });
  simulation.run(700);
  return cluster.violation?.facts[0]?.kind;
}

it.each([
  ['nothing', '', 'endless-exchange'],
  ['a timer', "ctx.setTimer('ready', 2000);", undefined],
  ['its disk', 'ctx.persistLater(1);', undefined],
])('judges immediate retries to a follower that waits for %s', (_, onStart, kind) => {
  expect(runUnready(onStart)).toBe(kind);
});
