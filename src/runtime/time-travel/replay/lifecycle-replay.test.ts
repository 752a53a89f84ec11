/**
 * Sends each kind of input to a member in each phase of its startup and shutdown. The live members
 * run in workers and the replays do not, so an input takes a different route to each.
 */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { atLevel, NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { overrideThresholds, TINY_THRESHOLDS } from '#base/testing/tiny-thresholds.ts';
import { isStartupCheckpoint } from '#etcd/server/member/startup.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { verifyIntervals } from '#runtime/testing/verify-intervals.ts';

const MS = 1000;
const CLIENT_URL = 'http://127.0.0.1:2379';
const PEER_URL = 'http://127.0.0.1:2380';
const ETCDCTL = `etcdctl --endpoints ${CLIENT_URL}`;

const INPUTS = {
  'unary calls': [
    `${ETCDCTL} put a 1`,
    `${ETCDCTL} get a`,
    `${ETCDCTL} lease timetolive 1`,
    `${ETCDCTL} endpoint hashkv`,
    `${ETCDCTL} member list`,
  ],
  streams: [
    `${ETCDCTL} watch a`,
    `${ETCDCTL} lease keep-alive 1`,
    `${ETCDCTL} lock job`,
    `${ETCDCTL} snapshot save copy.db`,
  ],
  'canceled calls': [
    `${ETCDCTL} --command-timeout 10ms put a 2`,
    `timeout 0.01 ${ETCDCTL} watch a`,
  ],
  'HTTP requests': [
    `curl ${CLIENT_URL}/health`,
    `curl ${CLIENT_URL}/v3/kv/put -d '{"key":"YQ==","value":"Mw=="}'`,
    `curl ${CLIENT_URL}/v3/watch -d '{"create_request":{"key":"YQ=="}}'`,
    `curl ${CLIENT_URL}/v3/lock/lock -d '{"name":"YQ=="}'`,
    `curl ${CLIENT_URL}/v2/keys/a?wait=true`,
  ],
  faults: [
    'play timeout etcd-1',
    'play timers align',
    'play trim etcd-1',
    'play kill etcd-1 --at defragBeforeCopy',
    'play isolate etcd-2',
  ],
  'a failed assertion': ['play crash etcd-1'],
  'a second signal': ['play kill etcd-1 --term'],
};

/** A command, or a wait in virtual ms. */
type Action = string | number;

type State = 'loading' | 'replaying' | 'starting' | 'serving' | SimMember['life'];

const OTHERS = 'etcdctl --endpoints 127.0.0.1:2479';
const RESTART = ['play kill etcd-1', 'play restart etcd-1'];
/** etcd removes a member only if the others have been connected for five seconds. */
const REMOVE = [
  5000,
  `${OTHERS} member remove $(${OTHERS} member list | grep etcd-1 | cut -d, -f1)`,
  100,
];

/** The state of etcd-1 in each phase, and the actions that lead there while it is the leader. */
const PHASES: Readonly<Record<string, readonly [State, ...Action[]]>> = {
  'loads its files': ['loading', ...RESTART],
  'replays its log': ['replaying', ...RESTART],
  'looks for the leader': ['starting', ...RESTART],
  'starts without a quorum': ['starting', 'play kill all', 'play restart etcd-1'],
  'starts with a new release': ['starting', 'play restart etcd-1 --etcd 3.6'],
  'starts from a backup': [
    'starting',
    'etcdctl snapshot save backup.db',
    500,
    'play kill all; rm -rf etcd-1.etcd',
    `etcdutl snapshot restore backup.db --name etcd-1 --data-dir etcd-1.etcd --initial-cluster etcd-1=${PEER_URL} --initial-advertise-peer-urls ${PEER_URL}`,
    100,
    'play restart etcd-1',
  ],
  'joins the cluster': [
    'starting',
    ...REMOVE,
    8000,
    'play wipe etcd-1',
    `${OTHERS} member add etcd-1 --peer-urls ${PEER_URL}`,
    100,
    'play start etcd-1',
  ],
  'has failed to start': ['crashed', 'play wipe etcd-1', 'play restart etcd-1'],
  'hands over its leadership': [
    'serving',
    'play link etcd-1 <> followers --latency 40ms',
    'play kill etcd-1 --term',
  ],
  'stops without a quorum': ['serving', 'play kill followers', 'play kill etcd-1 --term'],
  'stops after its removal': ['serving', ...REMOVE],
  'is frozen': ['frozen', ...RESTART, 'play freeze etcd-1'],
  'is down': ['dead', 'play kill etcd-1 --power-loss'],
};

const CASES = Object.entries(PHASES).flatMap(([phase, [state, ...actions]]) =>
  Object.entries(INPUTS).map(([input, lines]) => ({ phase, state, actions, input, lines })),
);

async function stateOf(live: LiveRunFixture): Promise<State> {
  const { life, actor } = live.slot('etcd-1');
  if (life !== 'up') return life;
  const raft = await live.run.host.inspect(actor, { type: 'raft' });
  if (raft === undefined) return 'loading';
  const { state } = await live.run.host.checkpoint(actor);
  if (state !== undefined && isStartupCheckpoint(state)) return 'replaying';
  return raft.serving ? 'serving' : 'starting';
}

describe('a replay matches every checkpoint', () => {
  // A few keys then take several slices to load and to replay.
  beforeEach(() => overrideThresholds({ ...TINY_THRESHOLDS, sliceNanos: 20_000 }));

  it.each(sampleEvery(8, CASES))(
    'after $input while a member $phase',
    async ({ state, actions, lines }) => {
      const live = new LiveRunFixture(1, { ...atLevel(NEWEST_LEVEL), enableV2: true }, [], {
        hasWorkers: true,
      });
      let terminals = 0;
      const perform = async (...all: readonly Action[]): Promise<void> => {
        for (const action of all) {
          if (typeof action === 'string') await live.type(action, `terminal-${terminals++}`);
          await live.pass(typeof action === 'string' ? 100 : action * MS);
        }
      };
      const checkpointAfter = async (...waits: readonly number[]): Promise<void> => {
        for (const wait of waits) {
          await perform(wait);
          live.past.add({ at: live.run.played, ...(await live.run.checkpoint()) });
        }
      };
      await perform(
        10,
        'play timeout etcd-1',
        200,
        'for i in $(seq 8); do etcdctl put k$i v; done',
        400,
      );
      expect(live.leader).toBe('etcd-1');
      await vi.waitUntil(() => live.run.host.spread(), { interval: 1 });

      await perform(...actions);
      for (let n = 0; n < 500 && (await stateOf(live)) !== state; n++) await perform(1);
      expect(await stateOf(live)).toBe(state);
      await perform(...lines);
      await checkpointAfter(1, 4, 8, 16, 32, 64, 128, 512);
      await perform('play heal --all; play restart all');
      await checkpointAfter(8, 128, 2000);
      expect(await verifyIntervals(live.run, live.past)).toEqual([]);
    },
  );
});
