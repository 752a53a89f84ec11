import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { playContract } from '#runtime/testing/async-host-contract.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { inWorkers } from '#runtime/testing/in-workers.ts';
import { ThreadWorker } from '#runtime/testing/test-tab.ts';
import { simTime } from '#base/brand.ts';
import { createEtcdHost, ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import type { MemberHost } from '#sim/state/member-host.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

interface Rig {
  readonly members: WorkerMemberHost;
  readonly workers: ThreadWorker[];
  readonly timers: (() => void)[];
}

function createRig(): Rig {
  const workers: ThreadWorker[] = [];
  const timers: (() => void)[] = [];
  const members = new WorkerMemberHost({
    memberKind: ETCD_KIND,
    spawn: () => {
      const worker = new ThreadWorker();
      workers.push(worker);
      return worker;
    },
    after: (_millis, run) => {
      timers.push(run);
      return () => undefined;
    },
  });
  return { members, workers, timers };
}

const rest = (): Promise<void> => Promise.resolve();

/** Wraps a host so that `act` runs between steps, before each step's first work item. */
function between(host: MemberHost, act: () => Promise<void>): MemberHost {
  let acting: Promise<void> | undefined;
  const perform: MemberHost['perform'] = async (work) => {
    acting ??= act().finally(() => (acting = undefined));
    await acting;
    return host.perform(work);
  };
  return {
    perform,
    inspect: (actor, question) => host.inspect(actor, question),
    checkpoint: (actor) => host.checkpoint(actor),
    restore: (checkpoint, startup) => host.restore(checkpoint, startup),
    dispose: () => host.dispose(),
  };
}

async function play(sim: Simulator, host: MemberHost, until: number): Promise<void> {
  for (let next = sim.nextStepAt(); next !== undefined && next <= until; next = sim.nextStepAt()) {
    const { work } = sim.collect();
    sim.complete(await Promise.all(work.map((w) => host.perform(w))));
  }
  sim.advanceTo(simTime(until));
}

const spec: RunSpec = {
  ...newRunSpec(7, defaultRunOptions()),
  commands: [
    { at: 300_000, command: { type: 'kill', nodes: ['etcd-2'], powerLoss: true } },
    { at: 600_000, command: { type: 'restart', nodes: ['etcd-2'] } },
    { at: 700_000, command: { type: 'kill', nodes: ['etcd-1'], powerLoss: false } },
    { at: 800_000, command: { type: 'wipe', nodes: ['etcd-1'] } },
    { at: 900_000, command: { type: 'restart', nodes: ['etcd-1'] } },
  ],
};

/** Returns a reference run with all members in one thread. */
function expected(): Simulator {
  const sim = Simulator.begin({ spec, programs: PROGRAMS });
  advanceTo(sim, createEtcdHost(), simTime(2_000_000));
  return sim;
}

describe('WorkerMemberHost', () => {
  it(
    'satisfies the host contract while members keep moving between threads and workers crash',
    FULL_RUN_ONLY,
    async () => {
      let [moved, died] = [0, 0];
      const reports = await playContract(async () => {
        const { members, workers } = createRig();
        let n = 0;
        return between(members, async () => {
          n++;
          if (n % 97 === 0) await members.gather();
          else if (n % 50 < 40) await members.spread();
          if (n % 97 === 0) moved++;
          if (n % 333 !== 0) return;
          const living = workers.filter(({ isEnded }) => !isEnded);
          living[n % living.length]?.fail('out of memory');
          died++;
        });
      });
      expect(reports.filter(({ error }) => error !== undefined)).toEqual([]);
      expect(reports.length).toBeGreaterThan(5);
      expect(moved).toBeGreaterThan(20);
      expect(died).toBeGreaterThan(10);
    },
  );

  it('starts members in this thread and moves each to its worker once it has loaded', async () => {
    const { members, workers } = createRig();
    const sim = Simulator.begin({ spec, programs: PROGRAMS });
    await play(sim, members, 100_000);
    expect(workers).toHaveLength(0);
    expect(await members.spread()).toBe(false);
    await new Promise((resolve) => setTimeout(resolve));
    expect(await members.spread()).toBe(true);
    await play(sim, members, 2_000_000);
    expect(sim.traceHash()).toEqual(expected().traceHash());
    expect(workers.map(({ isEnded }) => isEnded)).toEqual([false, false, false]);
    await members.gather();
    expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  });

  it('continues when a worker fails, stops responding or crashes repeatedly', async () => {
    const { members, workers, timers } = createRig();
    const sim = Simulator.begin({ spec, programs: PROGRAMS });
    const host = inWorkers(members, rest);
    await play(sim, host, 200_000);
    workers[0]?.fail('out of memory');
    const mute = workers[1];
    if (mute !== undefined) mute.isMute = true;
    const playing = play(sim, members, 500_000);
    setTimeout(() => {
      for (const fire of timers) fire();
    });
    await playing;
    for (let n = 0; n < 10; n++) {
      await members.spread();
      for (const worker of workers) worker.fail('not today');
      await new Promise((resolve) => setTimeout(resolve));
    }
    expect(workers.length).toBeLessThanOrEqual(9); // It eventually stops spawning new workers.
    await play(sim, members, 2_000_000);
    expect(sim.traceHash()).toEqual(expected().traceHash());
  });

  it('keeps members in this thread without worker support, and returns nothing before they start', async () => {
    const members = new WorkerMemberHost({ memberKind: ETCD_KIND, after: () => () => undefined });
    expect(await members.inspect(1, { type: 'raft' })).toBeUndefined();
    const sim = Simulator.begin({ spec, programs: PROGRAMS });
    await play(sim, members, 100_000);
    expect(await members.spread()).toBe(false);
    await play(sim, members, 2_000_000);
    expect(sim.traceHash()).toEqual(expected().traceHash());
  });
});
