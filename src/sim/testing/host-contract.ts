/**
 * Contract tests shared by the in-process and worker hosts. Each case is a generator of host calls,
 * so it works with both synchronous and asynchronous hosts, and it throws on a violation. The host
 * under test must match the trace of `reference`, an in-process host, byte for byte.
 */

import type { ProgramRegistry } from '#terminal/program.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { AssertionError, assert } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { encodePlain, type Serializable } from '#base/serializable.ts';
import { equalBytes } from '#base/bytes.ts';
import { decodeCheckpoint, encodeCheckpoint, restoreInfo } from '#sim/simulator/checkpoint.ts';
import type {
  MemberCheckpoint,
  MemberResult,
  MemberWork,
  RestoreInfo,
  SyncNodeHost,
} from '#sim/state/member-host.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** A call to the host under test. `fresh` replaces it with a new host with empty disks. */
export type HostCall =
  | { readonly type: 'fresh' }
  | { readonly type: 'perform'; readonly work: readonly MemberWork[] }
  | { readonly type: 'inspect'; readonly actor: number; readonly question: InspectQuery }
  | { readonly type: 'checkpoint'; readonly actor: number }
  | { readonly type: 'restore'; readonly checkpoint: MemberCheckpoint; readonly how: RestoreInfo };

export type HostResponse =
  | { readonly type: 'done' }
  | { readonly type: 'results'; readonly results: readonly MemberResult[] }
  | { readonly type: 'inspected'; readonly answer: Serializable }
  | { readonly type: 'checkpointed'; readonly checkpoint: MemberCheckpoint };

type Case = Generator<HostCall, void, HostResponse>;

export interface ContractCase {
  readonly name: string;
  readonly play: () => Case;
}

export interface ContractSetup {
  /** Creates an in-process host with the same kind of members. */
  readonly reference: () => SyncNodeHost;
  readonly programs: ProgramRegistry;
  /** Client write commands added to each case. Process names must be unique. */
  readonly load: readonly TimedCommand[];
}

const END = simTime(6_000_000);
const at = (ms: number, command: SimCommand): TimedCommand => ({ at: ms * 1000, command });

/** Kills, a power loss, a freeze and a partition. */
const FAULTS: readonly TimedCommand[] = [
  at(1200, { type: 'freeze', nodes: ['etcd-3'] }),
  at(2200, { type: 'thaw', nodes: ['etcd-3'] }),
  at(2400, { type: 'kill', nodes: ['etcd-1'], powerLoss: true }),
  at(2800, { type: 'restart', nodes: ['etcd-1'] }),
  at(3000, { type: 'partition', sides: [['etcd-2'], ['etcd-1', 'etcd-3']] }),
  at(3600, { type: 'heal' }),
  at(3800, { type: 'kill', nodes: ['etcd-2'], powerLoss: false }),
  at(3900, { type: 'restart', nodes: ['etcd-2'] }),
];

/**
 * Crash points, torn writes, full and failing disks, flipped bits, clocks, timers and a bandwidth
 * limit.
 */
const DISK_FAULTS: readonly TimedCommand[] = [
  at(1300, {
    type: 'disk',
    nodes: ['etcd-2'],
    settings: { tear: 33, walLatency: { minMicros: 1000, maxMicros: 90_000, spiky: true } },
  }),
  at(1400, { type: 'kill', nodes: ['etcd-2'], powerLoss: true, at: 'walBeforeSync' }),
  at(2400, { type: 'restart', nodes: ['etcd-2'] }),
  at(2500, { type: 'disk', nodes: ['etcd-3'], settings: { full: true } }),
  at(2900, { type: 'disk', nodes: ['etcd-3'], settings: { full: false, failFsync: true } }),
  at(2950, { type: 'restart', nodes: ['etcd-3'] }),
  at(3500, { type: 'heal', all: true }),
  at(3510, { type: 'restart', nodes: ['etcd-3'] }),
  at(3600, { type: 'clock', nodes: ['etcd-1'], rate: 1.3, jumpMicros: 5_000_000 }),
  at(3650, { type: 'crash', nodes: ['etcd-3'] }),
  at(3660, { type: 'restart', nodes: ['etcd-3'] }),
  at(3700, {
    type: 'link',
    from: 'etcd-1',
    to: 'etcd-2',
    both: true,
    settings: { bandwidth: 2000 },
  }),
  at(3800, { type: 'timers', nodes: ['all'], mode: 'spread' }),
  at(4200, { type: 'disk', nodes: ['etcd-2'], settings: { corrupt: 'random' } }),
  at(4300, { type: 'kill', nodes: ['etcd-2'], powerLoss: false }),
  at(4400, { type: 'restart', nodes: ['etcd-2'] }),
];

const alone = {
  name: 'etcd-4',
  peerUrls: ['http://127.0.0.1:2680'],
  clientUrls: ['http://127.0.0.1:2679'],
};

/** An invalid data directory made of ordinary files. */
const GIVEN = '/home/you/given.etcd';
const FIRST_SEGMENT = '0000000000000000-0000000000000000.wal';

/** A member launched mid-run, with three data directories, changed flags and a power loss. */
const LAUNCHES: readonly TimedCommand[] = [
  at(1500, { type: 'launch', flags: alone }),
  at(2600, { type: 'kill', nodes: ['etcd-4'], powerLoss: true }),
  at(2700, {
    type: 'launch',
    flags: { ...alone, dataDir: 'other.etcd', initialClusterToken: 'other' },
  }),
  at(3500, { type: 'kill', nodes: ['etcd-4'], powerLoss: false }),
  at(3510, { type: 'file', action: 'mkdir', path: `${GIVEN}/member/wal`, text: '', base64: false }),
  at(3520, {
    type: 'file',
    action: 'write',
    path: `${GIVEN}/member/wal/${FIRST_SEGMENT}`,
    text: 'no log',
    base64: false,
  }),
  at(3530, { type: 'launch', flags: { ...alone, dataDir: 'given.etcd' } }),
  at(3590, { type: 'kill', nodes: ['all'], powerLoss: false }),
  at(3595, { type: 'restart', nodes: ['etcd-1', 'etcd-2', 'etcd-3'] }),
  at(3600, {
    type: 'launch',
    flags: { ...alone, snapshotCount: 5, heartbeatMicros: 50_000, electionMicros: 500_000 },
  }),
];

function specOf(commands: readonly TimedCommand[]): RunSpec {
  return {
    ...newRunSpec(11, defaultRunOptions()),
    commands: [...commands].sort((a, b) => a.at - b.at),
  };
}

function* playTo(sim: Simulator, until: number): Case {
  for (let next = sim.nextStepAt(); next !== undefined && next <= until; next = sim.nextStepAt()) {
    const answer = yield { type: 'perform', work: sim.collect().work };
    if (answer.type !== 'results')
      throw new AssertionError(`work was answered with ${answer.type}`);
    sim.complete(answer.results);
  }
  sim.advanceTo(simTime(until));
}

function expectSame(what: string, here: Simulator, there: Simulator): void {
  assert(
    here.traceHash().hash === there.traceHash().hash,
    () =>
      `${what}: trace ${here.traceHash().hash} (${here.traceHash().bytes} bytes), expected ${there.traceHash().hash} (${there.traceHash().bytes} bytes)`,
  );
}

/** Returns the contract cases. Each may leave the host in any state. */
export function nodeHostContract(setup: ContractSetup): readonly ContractCase[] {
  const begin = (commands: readonly TimedCommand[]): Simulator =>
    Simulator.begin({ spec: specOf(commands), programs: setup.programs });
  const referenceRun = (commands: readonly TimedCommand[]): Simulator => {
    const sim = begin(commands);
    advanceTo(sim, setup.reference(), END);
    return sim;
  };
  return [
    {
      name: 'produces the same trace as in-process members',
      play: () => sameTrace(begin, referenceRun, setup.load),
    },
    {
      name: 'produces the same trace with kills, a power loss, freezes and a partition',
      play: () => sameTrace(begin, referenceRun, [...setup.load, ...FAULTS]),
    },
    {
      name: 'produces the same trace when a new member starts',
      play: () => sameTrace(begin, referenceRun, [...setup.load, ...LAUNCHES]),
    },
    {
      name: 'produces the same trace when a stopped member is wiped',
      play: () => sameTrace(begin, referenceRun, [...setup.load, ...WIPE]),
    },
    {
      name: 'produces the same trace with crash points, disk faults, clock faults and slow links',
      play: () => sameTrace(begin, referenceRun, [...setup.load, ...DISK_FAULTS]),
    },
    {
      name: 'resumes from a checkpoint with a crashed member and failing disks',
      play: () => continues(begin, referenceRun, setup, [...setup.load, ...DISK_FAULTS]),
    },
    {
      name: 'resumes from a checkpoint with an identical trace',
      play: () => continues(begin, referenceRun, setup, [...setup.load, ...FAULTS, ...LAUNCHES]),
    },
    {
      name: 'answers queries without changing state',
      play: () => inspects(begin, referenceRun, setup.load),
    },
  ];
}

const WIPE: readonly TimedCommand[] = [
  at(2000, { type: 'kill', nodes: ['etcd-2'], powerLoss: false }),
  at(2100, { type: 'wipe', nodes: ['etcd-2'] }),
];

type Begin = (commands: readonly TimedCommand[]) => Simulator;

function* sameTrace(begin: Begin, reference: Begin, commands: readonly TimedCommand[]): Case {
  yield { type: 'fresh' };
  const sim = begin(commands);
  yield* playTo(sim, END);
  expectSame('a whole run', sim, reference(commands));
}

function* continues(
  begin: Begin,
  reference: Begin,
  setup: ContractSetup,
  commands: readonly TimedCommand[],
): Case {
  yield { type: 'fresh' };
  const sim = begin(commands);
  yield* playTo(sim, 2_500_000);
  const members: MemberCheckpoint[] = [];
  for (const slot of sim.core.slots) {
    const answer = yield { type: 'checkpoint', actor: slot.actor };
    if (answer.type === 'checkpointed') members.push(answer.checkpoint);
  }
  assert(
    members.length === sim.core.slots.length,
    () => `${members.length} members in the checkpoint`,
  );
  const dead = sim.core.slots.find((s) => s.life === 'dead' && s.crash === undefined);
  assert(
    dead === undefined || members.find((m) => m.actor === dead.actor)?.state === undefined,
    'a dead member has no state in a checkpoint',
  );
  const stored = decodeCheckpoint(encodeCheckpoint({ world: sim.save(), members }));
  yield { type: 'fresh' };
  const again = Simulator.restore({ spec: sim.spec(), programs: setup.programs }, stored.world);
  for (const checkpoint of stored.members) {
    const how = restoreInfo(again, checkpoint.actor);
    if (how !== undefined) yield { type: 'restore', checkpoint, how };
  }
  yield* playTo(again, END);
  expectSame('a run from a checkpoint', again, reference(commands));
}

function* inspects(begin: Begin, reference: Begin, load: readonly TimedCommand[]): Case {
  yield { type: 'fresh' };
  const commands = [...load, at(2000, { type: 'kill', nodes: ['etcd-2'], powerLoss: false })];
  const sim = begin(commands);
  for (const until of [1_000_000, 2_500_000]) {
    yield* playTo(sim, until);
    for (const question of [
      { type: 'raft' },
      { type: 'log', from: 1, to: 10 },
      { type: 'digest' },
    ] as const) {
      const first = yield { type: 'inspect', actor: 1, question };
      const second = yield { type: 'inspect', actor: 1, question };
      assert(
        first.type === 'inspected' &&
          second.type === 'inspected' &&
          equalBytes(encodePlain(first.answer), encodePlain(second.answer)),
        `${question.type}: two answers to one question`,
      );
    }
  }
  const dead = yield { type: 'inspect', actor: 2, question: { type: 'raft' } };
  assert(dead.type === 'inspected' && dead.answer === undefined, 'a dead member answers nothing');
  yield* playTo(sim, END);
  expectSame('an inspected run', sim, reference(commands));
}
