import { describe, expect, it } from 'vitest';

import { sampleEvery } from '#base/testing/sampling.ts';
import { CRASH_POINT_NAMES, type CrashPoint } from '#etcd/server/contract/crash-points.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo, advanceUntil } from '#sim/hosts/player.ts';
import { restoreCheckpoint, takeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const NEW = 'play new --nodes 3 --seed 8 --snapshot-count 20 --catch-up-entries 3';
const BOOT = [
  NEW,
  'play until "leader and voters = 3 on all and revision >= 1 on all"',
  'play run 2s',
];
const ALL = '--endpoints=127.0.0.1:2379,127.0.0.1:2479,127.0.0.1:2579';
const puts = (from: number, to: number): string[] =>
  Array.from({ length: to - from + 1 }, (_, i) => `at leader: etcdctl put k${from + i} v`);

/** Makes a follower fall behind the compacted log, so that it needs a snapshot. */
const LAGGING = ['play isolate 3', ...puts(1, 40), 'play run 1s'];

/**
 * How to reach each crash point: the setup commands, the member to arm and the trigger commands.
 */
const TRIGGERS: Readonly<
  Record<
    CrashPoint,
    { readonly before?: readonly string[]; readonly on: string; readonly by: readonly string[] }
  >
> = {
  raftBeforeSave: { on: 'leader', by: ['&w etcdctl put a 1'] },
  walBeforeSync: { on: 'leader', by: ['&w etcdctl put a 1'] },
  walAfterSync: { on: 'leader', by: ['&w etcdctl put a 1'] },
  raftAfterSave: { on: 'leader', by: ['&w etcdctl put a 1'] },
  raftBeforeLeaderSend: { on: 'leader', by: [] },
  raftBeforeFollowerSend: { on: '3', by: [] },
  raftBeforeSaveSnap: { before: LAGGING, on: '3', by: ['play heal'] },
  raftAfterSaveSnap: { before: LAGGING, on: '3', by: ['play heal'] },
  raftBeforeApplySnap: { before: LAGGING, on: '3', by: ['play heal'] },
  raftAfterApplySnap: { before: LAGGING, on: '3', by: ['play heal'] },
  applyBeforeOpenSnapshot: { before: LAGGING, on: '3', by: ['play heal'] },
  raftAfterWALRelease: { before: LAGGING, on: '3', by: ['play heal'] },
  playBeforeApply: { on: 'leader', by: ['&w etcdctl put a 1'] },
  playAfterApply: { on: 'leader', by: ['&w etcdctl put a 1'] },
  beforeApplyOneConfChange: {
    before: ['play run 6s'],
    on: '3',
    by: ['&w etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680'],
  },
  playAfterApplyOneConfChange: {
    before: ['play run 6s'],
    on: '3',
    by: ['&w etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680'],
  },
  beforeCommit: { on: '3', by: ['&w etcdctl put a 1'] },
  afterCommit: { on: '3', by: ['&w etcdctl put a 1'] },
  compactBeforeCommitScheduledCompact: {
    before: puts(1, 5),
    on: '3',
    by: ['&w etcdctl compact 4'],
  },
  compactBeforeCommitBatch: { before: puts(1, 5), on: '3', by: ['&w etcdctl compact 4'] },
  compactAfterCommitBatch: { before: puts(1, 5), on: '3', by: ['&w etcdctl compact 4'] },
  compactBeforeSetFinishedCompact: { before: puts(1, 5), on: '3', by: ['&w etcdctl compact 4'] },
  compactAfterSetFinishedCompact: { before: puts(1, 5), on: '3', by: ['&w etcdctl compact 4'] },
  defragBeforeCopy: { on: '3', by: ['&w etcdctl --endpoints=127.0.0.1:2579 defrag'] },
  defragBeforeRename: { on: '3', by: ['&w etcdctl --endpoints=127.0.0.1:2579 defrag'] },
};

/** Replays a run through a checkpoint of a member that has crashed, but is still in its host. */
function hashAfterRestoreAtCrash(original: Simulator): string {
  const setup = { spec: original.spec(), programs: PROGRAMS };
  const [sim, host, newHost] = [Simulator.begin(setup), createEtcdHost(), createEtcdHost()];
  const hasCrashed = () => sim.core.slots.some(({ ended }) => ended === 'crash-point');
  expect(advanceUntil(sim, host, hasCrashed, original.now)).toBe(true);
  const restored = restoreCheckpoint(setup, takeCheckpoint(sim, host), newHost);
  advanceTo(restored, newHost, original.now);
  return restored.traceHash().hash;
}

describe('a crash point (etcd: gofail)', () => {
  it.each(sampleEvery(4, CRASH_POINT_NAMES))(
    '%s: the member crashes and recovers without losing acknowledged writes',
    (point) => {
      const { before = [], on, by } = TRIGGERS[point];
      const lines = [...BOOT, `etcdctl put survives yes`, ...before];
      const run = runScenarioLines(
        ...lines,
        `play kill ${on} --at ${point}`,
        ...by,
        'play run 3s',
        'play restart all',
        `play until "leader and key \\"survives\\" = \\"yes\\" on all" --within 30s`,
        'expect-exit 0',
        `etcdctl ${ALL} put again yes --command-timeout=20s`,
        'expect OK',
        'play until "applied >= 1 on all and faults = 0"',
      );
      expect(run.failure).toBeUndefined();
      const reached = run.events.filter((e) => e.type === 'crash-point-reached');
      expect(reached).toMatchObject([{ point, powerLoss: false }]);
      expect(run.sim.core.slots.map((s) => s.life)).toEqual(['up', 'up', 'up']);
      expect(hashAfterRestoreAtCrash(run.sim)).toBe(run.hash);
    },
  );

  it('keeps entries sent before the crash when a leader dies between send and fsync', () => {
    const run = runScenarioLines(
      ...BOOT,
      'play kill leader --at walBeforeSync --power-loss',
      '&w etcdctl put sent yes',
      'play until "leader and term >= 3" --within 20s',
      'play until "key \\"sent\\" = \\"yes\\"" --within 20s',
    );
    expect(run.failure).toBeUndefined();
    const died = run.events.find((e) => e.type === 'crash-point-reached');
    const member = died?.type === 'crash-point-reached' ? died.member : 0;
    expect(
      run.events.filter(
        (e) => e.id > 0 && e.at > (died?.at ?? 0) && 'member' in e && e.member === member,
      ),
    ).toEqual([]);
  });

  it('is rejected for an unknown name or a stopped member', () => {
    const run = runScenarioLines(
      NEW,
      'play kill 1 --at nowhere',
      'expect no crash point "nowhere": choose from raftBeforeSave',
      'expect-exit 1',
      'play kill 1',
      'play kill 1 --at beforeCommit',
      'expect etcd-1 is stopped or frozen',
    );
    expect(run.failure).toBeUndefined();
  });

  it('is listed by play status and cleared by play heal --all', () => {
    const run = runScenarioLines(
      ...BOOT,
      'play kill 2 --at beforeCommit --power-loss',
      'play status',
      'expect fault etcd-2 kill at beforeCommit power-loss',
      'play until "faults = 1 on etcd-2"',
      'play heal --all',
      'etcdctl put a b',
      'play run 2s',
      'play until "alive etcd-2 and faults = 0" --within 1s',
      'expect-exit 0',
    );
    expect(run.failure).toBeUndefined();
  });
});
