import { describe, expect, it } from 'vitest';

import type { LaunchFlags } from '#terminal/launch.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { restoreCheckpoint, takeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { eventActor, simTime } from '#base/brand.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { decodeRunSpec, encodeRunSpec, newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace } from '#etcd/trace/event.ts';

/** A run that the test advances manually. */
class Run {
  readonly host = createEtcdHost();
  readonly sim: Simulator;
  /** Log lines of all members, in order. */
  readonly logs: { readonly actor: number; readonly text: string }[] = [];

  constructor(nodes = 3) {
    const sink = { block: (bytes: Uint8Array): void => this.#read(bytes) };
    this.sim = Simulator.begin({
      spec: newRunSpec(3, { ...defaultRunOptions(), nodes }),
      programs: PROGRAMS,
      sink,
    });
    this.play(3000);
  }

  play(ms: number): void {
    advanceTo(this.sim, this.host, simTime(this.sim.now + 1000 * ms));
  }

  #read(bytes: Uint8Array): void {
    for (const event of decodeTrace(bytes))
      if (event.type === 'log')
        this.logs.push({ actor: eventActor(event.id), text: event.message });
  }

  /** Submits a command and returns the error message, if any. */
  submit(command: SimCommand): string | undefined {
    const result = this.sim.submit(command);
    if (result.type === 'error') return result.message;
    this.play(1);
    return undefined;
  }

  slot(name: string) {
    const slot = this.sim.core.slots.find((s) => s.name === name);
    if (slot === undefined) throw new Error(`no ${name}`);
    return slot;
  }
}

const urls = (n: number): Pick<LaunchFlags, 'peerUrls' | 'clientUrls'> => ({
  peerUrls: [`http://127.0.0.1:${2280 + 100 * n}`],
  clientUrls: [`http://127.0.0.1:${2279 + 100 * n}`],
});
const trio = [1, 2, 3].map((n) => ({ name: `etcd-${n}`, peerUrls: urls(n).peerUrls ?? [] }));
const launch = (flags: LaunchFlags): SimCommand => ({ type: 'launch', flags });

describe('launching a member with flags', () => {
  it('creates a new machine for a new name, which can be killed and restarted', () => {
    const run = new Run();
    expect(run.submit(launch({ name: 'alone', ...urls(4) }))).toBeUndefined();
    run.play(3000);
    expect(run.slot('alone')).toMatchObject({ actor: 4, life: 'up', incarnation: 1 });
    expect(run.slot('alone').status?.role).toBe('leader');
    expect(run.submit({ type: 'kill', nodes: ['alone'], powerLoss: false })).toBeUndefined();
    expect(run.submit({ type: 'restart', nodes: ['alone'] })).toBeUndefined();
    run.play(3000);
    expect(run.slot('alone').status).toMatchObject({ role: 'leader', term: 3 });
  });

  it("keeps a machine's data directories separate and finds each by name", () => {
    const run = new Run(1);
    const first = run.slot('default').status?.id;
    const again = {
      name: 'default',
      peerUrls: ['http://localhost:2380'],
      clientUrls: ['http://localhost:2379'],
    };
    run.submit({ type: 'kill', nodes: ['default'], powerLoss: false });
    expect(
      run.submit(launch({ ...again, dataDir: './b/', initialClusterToken: 'b' })),
    ).toBeUndefined();
    run.play(3000);
    const second = run.slot('default').status;
    expect(second?.id).not.toBe(first);
    expect(second?.lastIndex).toBe(4);
    run.submit({ type: 'kill', nodes: ['default'], powerLoss: false });
    expect(run.submit(launch({ ...again, name: 'renamed', dataDir: 'b' }))).toBeUndefined();
    run.play(3000);
    expect(run.sim.core.slots).toHaveLength(1);
    expect(run.slot('default').status?.id).toBe(second?.id);
    run.submit({ type: 'kill', nodes: ['default'], powerLoss: false });
    expect(run.submit(launch(again))).toBeUndefined();
    run.play(3000);
    expect(run.slot('default').status?.id).toBe(first);
  });

  it('applies changed flags to the next start and later restarts', () => {
    const run = new Run();
    run.submit({ type: 'kill', nodes: ['etcd-2'], powerLoss: false });
    expect(
      run.submit({
        type: 'start-member',
        node: 'etcd-2',
        changes: { snapshotCount: 10, forceNewCluster: false },
      }),
    ).toBeUndefined();
    expect(run.slot('etcd-2').config).toMatchObject({
      snapshotCount: 10,
      heartbeatMicros: 100_000,
    });
    run.submit({ type: 'kill', nodes: ['etcd-2'], powerLoss: false });
    run.submit({ type: 'restart', nodes: ['etcd-2'] });
    expect(run.slot('etcd-2').config.snapshotCount).toBe(10);
  });

  it.each([
    [
      'a running member',
      { name: 'etcd-1', ...urls(1) },
      'etcd-1 is running on etcd-1.etcd: kill it first',
    ],
    [
      'a data directory in use',
      { name: 'x', ...urls(4), dataDir: 'etcd-1.etcd' },
      'etcd-1 is running on etcd-1.etcd: kill it first',
    ],
    [
      'a port in use',
      { name: 'x', ...urls(1) },
      'listen tcp 127.0.0.1:2380: bind: address already in use (etcd-1 listens there)',
    ],
    [
      'a name that is a role',
      { name: 'leader', ...urls(4) },
      '"leader" cannot be a member\'s name here: it is reserved for selecting members by role or number',
    ],
    [
      'an election timeout of less than five heartbeats',
      { name: 'x', ...urls(4), heartbeatMicros: 300_000 },
      '--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[300ms]',
    ],
  ] as const)('rejects %s', (_, flags, message) => {
    expect(new Run().submit(launch(flags))).toBe(message);
  });

  it('allows at most nine machines', () => {
    const run = new Run();
    for (let n = 4; n <= 9; n++)
      expect(run.submit(launch({ name: `m${n}`, ...urls(n) }))).toBeUndefined();
    expect(run.submit(launch({ name: 'm10', ...urls(10) }))).toBe('there are 9 members already');
  });

  it('survives spec encoding and checkpoint restore', () => {
    const run = new Run();
    const flags: LaunchFlags = {
      name: 'm4',
      ...urls(4),
      settings: { autoCompaction: { mode: 'revision', retentionRevisions: 5 } },
      learnersMax: 2,
    };
    run.submit(launch(flags));
    run.play(1234);
    const spec = run.sim.spec();
    expect(decodeRunSpec(encodeRunSpec(spec))).toEqual({ type: 'ok', spec });
    const host = createEtcdHost();
    const again = restoreCheckpoint(
      { spec, programs: PROGRAMS },
      takeCheckpoint(run.sim, run.host),
      host,
    );
    run.play(2000);
    advanceTo(again, host, run.sim.now);
    expect(again.traceHash()).toEqual(run.sim.traceHash());
    expect(again.core.slots[3]?.config.settings).toEqual({
      autoCompaction: { mode: 'revision', retentionRevisions: 5 },
    });
  });
});

/** Returns the reason a member refused to start. */
function refusalOf(
  flags: LaunchFlags,
  prepare: (run: Run) => void = () => undefined,
): string | undefined {
  const run = new Run();
  prepare(run);
  const refused = run.submit(launch(flags));
  if (refused !== undefined) return `not tried: ${refused}`;
  const slot = run.slot(flags.name);
  return slot.life === 'crashed' ? slot.crash : slot.life;
}

describe('a member that starts without data (recorded from etcd 3.4.23)', () => {
  const remote =
    '{ClusterID:1355fcfe840232f5 Members:[' +
    '&{ID:470f778210a711ed RaftAttributes:{PeerURLs:[http://127.0.0.1:2580] IsLearner:false} Attributes:{Name:etcd-3 ClientURLs:[http://127.0.0.1:2579]}} ' +
    '&{ID:47a42fb96a975854 RaftAttributes:{PeerURLs:[http://127.0.0.1:2380] IsLearner:false} Attributes:{Name:etcd-1 ClientURLs:[http://127.0.0.1:2379]}} ' +
    '&{ID:72ab37cc61e2023b RaftAttributes:{PeerURLs:[http://127.0.0.1:2480] IsLearner:false} Attributes:{Name:etcd-2 ClientURLs:[http://127.0.0.1:2479]}}' +
    '] RemovedMemberIDs:[]}';

  it.each([
    [
      'its name is not in the initial cluster',
      { name: 'm4', ...urls(4), initialCluster: trio },
      `couldn't find local name "m4" in the initial cluster configuration`,
    ],
    [
      'two members of the initial cluster have one URL',
      {
        name: 'm4',
        ...urls(4),
        initialCluster: ['m4', 'm5'].map((name) => ({ name, peerUrls: ['http://127.0.0.1:2680'] })),
      },
      'initial cluster m4=http://127.0.0.1:2680,m5=http://127.0.0.1:2680 has duplicate url',
    ],
    [
      'it advertises another URL',
      {
        name: 'm4',
        ...urls(4),
        initialCluster: [{ name: 'm4', peerUrls: ['http://127.0.0.1:2681'] }],
      },
      '--initial-cluster has m4=http://127.0.0.1:2681 but missing from --initial-advertise-peer-urls=http://127.0.0.1:2680 (resolved urls: "http://127.0.0.1:2680" != "http://127.0.0.1:2681")',
    ],
    [
      'it joins and nobody answers',
      {
        name: 'm4',
        ...urls(4),
        initialClusterState: 'existing',
        initialCluster: [
          { name: 'm4', peerUrls: ['http://127.0.0.1:2680'] },
          { name: 'm9', peerUrls: ['http://127.0.0.1:3180'] },
        ],
      },
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
    ],
    [
      'it joins without having been added',
      {
        name: 'm4',
        ...urls(4),
        initialClusterState: 'existing',
        initialCluster: [...trio, { name: 'm4', peerUrls: ['http://127.0.0.1:2680'] }],
      },
      `error validating peerURLs ${remote}: member count is unequal`,
    ],
    [
      'it joins in the place of a member with another URL',
      {
        name: 'm4',
        ...urls(4),
        initialClusterState: 'existing',
        initialCluster: [...trio.slice(0, 2), { name: 'm4', peerUrls: ['http://127.0.0.1:2680'] }],
      },
      `error validating peerURLs ${remote}: PeerURLs: no match found for existing member (470f778210a711ed, [http://127.0.0.1:2580]), last resolver error (resolved urls: "http://127.0.0.1:2580" != "http://127.0.0.1:2680")`,
    ],
  ] as const)('fails if %s', (_, flags, message) => {
    expect(refusalOf({ ...flags, initialClusterToken: 'etcd-cluster-my' })).toBe(message);
  });

  const wiped = (run: Run): void => {
    run.submit({ type: 'wipe', nodes: ['etcd-2'] });
  };
  const two: LaunchFlags = {
    name: 'etcd-2',
    ...urls(2),
    initialCluster: trio,
    initialClusterToken: 'etcd-cluster-my',
  };

  it('fails to bootstrap again if the cluster knows it already ran', () => {
    expect(refusalOf(two, wiped)).toBe('member 72ab37cc61e2023b has already been bootstrapped');
  });

  it('bootstraps again when isolated and forgets its vote, as in etcd', () => {
    expect(
      refusalOf(two, (run) => {
        wiped(run);
        run.submit({ type: 'isolate', nodes: ['etcd-2'] });
      }),
    ).toBe('up');
  });
});

describe('play start', () => {
  it('reports an error if the target is not a member waiting to be started', () => {
    expect(new Run().submit({ type: 'start-member', node: 'etcd-4', changes: {} })).toBe(
      'no added member is waiting to start as etcd-4: add one with etcdctl member add etcd-4 --peer-urls=URL',
    );
    expect(new Run().submit({ type: 'start-member', node: 'etcd-1', changes: {} })).toBe(
      'etcd-1 is running: kill it first',
    );
    expect(new Run().submit({ type: 'start-member', node: 'followers', changes: {} })).toBe(
      'play start takes one member, not followers',
    );
  });
});

const etcdctl = (process: string, ...words: readonly string[]): SimCommand => ({
  type: 'start',
  process,
  client: process,
  argv: ['etcdctl', ...words],
  env: {},
  stdin: undefined,
  columns: 0,
});

describe('a member of a different cluster', () => {
  it("exchanges no messages at an added member's address, and both sides log the mismatch once", () => {
    const run = new Run();
    run.play(6000);
    expect(
      run.submit(etcdctl('add', 'member', 'add', 'etcd-4', '--peer-urls=http://127.0.0.1:2680')),
    ).toBeUndefined();
    run.play(1000);
    expect(
      run.submit(launch({ name: 'etcd-4', ...urls(4), initialClusterToken: 'another' })),
    ).toBeUndefined();
    run.play(5000);
    expect(run.slot('etcd-4').status).toMatchObject({ role: 'leader', lastIndex: 4 });
    const mismatches = run.logs.filter(({ text }) => text === 'request cluster ID mismatch');
    expect(mismatches).toEqual([{ actor: 4, text: 'request cluster ID mismatch' }]);
    const ignored = run.logs.filter(
      ({ text }) => text === 'request sent was ignored by remote peer due to cluster ID mismatch',
    );
    expect(ignored).toHaveLength(1);
    expect(
      run.sim.core.slots
        .slice(0, 3)
        .map((s) => s.cluster?.members.filter((m) => m.name === '').length),
    ).toEqual([1, 1, 1]);
  });
});

describe('a data directory', () => {
  it('of a removed member makes the process log an error and exit', () => {
    const run = new Run();
    run.play(6000);
    expect(run.submit(etcdctl('remove', 'member', 'remove', '470f778210a711ed'))).toBeUndefined();
    run.play(3000);
    expect(run.slot('etcd-3')).toMatchObject({
      life: 'dead',
      crash: 'the member has been permanently removed from the cluster',
    });
    run.play(6000);
    expect(
      run.submit(etcdctl('add', 'member', 'add', 'etcd-3', '--peer-urls=http://127.0.0.1:2580')),
    ).toBeUndefined();
    run.play(1000);
    // The directory already contains a log, so the cluster flags are ignored.
    expect(run.submit({ type: 'start-member', node: 'etcd-3', changes: {} })).toBeUndefined();
    run.play(4000);
    expect(run.slot('etcd-3')).toMatchObject({ life: 'dead', incarnation: 2 });
    expect(run.logs.slice(-20).map(({ text }) => text)).toEqual(
      expect.arrayContaining(['server error', 'data-dir used by this member must be removed']),
    );
    expect(run.submit({ type: 'wipe', nodes: ['etcd-3'] })).toBeUndefined();
    expect(run.submit({ type: 'start-member', node: 'etcd-3', changes: {} })).toBeUndefined();
    run.play(3000);
    expect(run.slot('etcd-3')).toMatchObject({ life: 'up' });
    expect(run.slot('etcd-3').cluster?.members.every((m) => m.name !== '')).toBe(true);
  });
});
