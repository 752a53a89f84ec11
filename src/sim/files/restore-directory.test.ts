import { describe, expect, it } from 'vitest';

import type { RestoreRequest } from '#terminal/restore-request.ts';
import { freshMachine } from '#etcd/server/snapshot/image.ts';
import { encodeDatabase, encodeSnapshotFile } from '#etcd/server/snapshot/file.ts';
import { simTime } from '#base/brand.ts';
import { finish } from '#base/work.ts';
import { restoreCheckpoint, takeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { performFileRequest } from '#sim/files/process-files.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { restoreDirectory } from '#sim/files/restore-directory.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const spec = newRunSpec(3, { ...defaultRunOptions(), nodes: 3 });
const HOME = '/home/you';

function begin() {
  const host = createEtcdHost();
  const sim = Simulator.begin({ spec, programs: PROGRAMS });
  advanceTo(sim, host, simTime(3_000_000));
  const config = sim.core.slots[0]?.config;
  if (config === undefined) throw new Error('a member');
  const file = finish(encodeSnapshotFile(finish(encodeDatabase(freshMachine(config), config))));
  sim.core.files.do({ type: 'write', path: `${HOME}/s.db`, data: file, append: false });
  return { host, sim, core: sim.core };
}

const request = (n: number, more: Partial<RestoreRequest> = {}): RestoreRequest => ({
  type: 'restore',
  snapshot: 's.db',
  dataDir: `new-${n}.etcd`,
  name: `etcd-${n}`,
  peerUrls: [`http://127.0.0.1:${2280 + 100 * n}`],
  initialCluster: [1, 2, 3].map((i) => ({
    name: `etcd-${i}`,
    peerUrls: [`http://127.0.0.1:${2280 + 100 * i}`],
  })),
  initialClusterToken: 'after-the-loss',
  skipHashCheck: false,
  bumpRevision: 0,
  markCompacted: false,
  ...more,
});

describe('restoreDirectory', () => {
  it('creates a data directory that a member takes over when it starts on it', () => {
    const { sim, host, core } = begin();
    for (const n of [1, 2, 3])
      expect(restoreDirectory(core, request(n), HOME)).toMatchObject({ type: 'restored' });
    expect(core.files.do({ type: 'list', path: `${HOME}/new-1.etcd/member/snap` })).toMatchObject({
      entries: [{ name: '0000000000000001-0000000000000003.snap' }, { name: 'db' }],
    });
    sim.submit({ type: 'kill', nodes: ['all'], powerLoss: false });
    for (const n of [1, 2, 3]) {
      const { name, peerUrls, initialCluster, initialClusterToken, dataDir } = request(n);
      const clientUrls = [`http://127.0.0.1:${2279 + 100 * n}`];
      sim.submit({
        type: 'launch',
        flags: { name, peerUrls, clientUrls, initialCluster, initialClusterToken, dataDir },
      });
    }
    advanceTo(sim, host, simTime(8_000_000));
    expect(core.files.do({ type: 'list', path: `${HOME}/new-1.etcd` }).type).toBe('error');
    const ids = new Set(core.slots.map((s) => s.cluster?.id));
    expect(ids.size).toBe(1);
    expect(ids.has('1355fcfe840232f5')).toBe(false);
    expect(core.slots.filter((s) => s.status?.role === 'leader')).toHaveLength(1);
    // The old directory still exists, and the member owns both.
    expect(core.slots[0]?.begun).toEqual([`${HOME}/etcd-1.etcd`, `${HOME}/new-1.etcd`]);
    expect(restoreDirectory(core, request(1), HOME)).toMatchObject({
      type: 'refused',
      message: 'data-dir "new-1.etcd" not empty or could not be read',
    });
    // A checkpoint captures all of this.
    const again = createEtcdHost();
    const copy = restoreCheckpoint(
      { spec: sim.spec(), programs: PROGRAMS },
      takeCheckpoint(sim, host),
      again,
    );
    advanceTo(copy, again, simTime(10_000_000));
    advanceTo(sim, host, simTime(10_000_000));
    expect(copy.traceHash()).toEqual(sim.traceHash());
  });

  it("can replace a member's removed data directory", () => {
    const { sim, host, core } = begin();
    const path = `${HOME}/etcd-1.etcd`;
    expect(performFileRequest(core, { type: 'remove', path, recursive: true })).toMatchObject({
      type: 'error',
      code: 'EROFS',
    });
    sim.submit({ type: 'kill', nodes: ['all'], powerLoss: false });
    advanceTo(sim, host, simTime(3_100_000));
    expect(performFileRequest(core, { type: 'remove', path, recursive: true })).toEqual({
      type: 'done',
    });
    const alone = { initialCluster: [{ name: 'etcd-1', peerUrls: ['http://127.0.0.1:2380'] }] };
    expect(restoreDirectory(core, request(1, { dataDir: 'r.etcd', ...alone }), HOME)).toMatchObject(
      { type: 'restored' },
    );
    expect(performFileRequest(core, { type: 'rename', path: `${HOME}/r.etcd`, to: path })).toEqual({
      type: 'done',
    });
    sim.submit({ type: 'restart', nodes: ['etcd-1'] });
    advanceTo(sim, host, simTime(8_000_000));
    expect(core.slots[0]?.cluster?.members.map((m) => m.peerUrls)).toEqual([
      ['http://127.0.0.1:2380'],
    ]);
    expect(core.slots[0]?.status?.role).toBe('leader');
  });

  it.each([
    ['a snapshot that is not there', { snapshot: 'none' }, 'open none: no such file or directory'],
    [
      'a name that is not in the cluster',
      { name: 'zz' },
      'couldn\'t find local name "zz" in the initial cluster configuration',
    ],
    [
      'a data directory of a member',
      { dataDir: 'etcd-2.etcd' },
      'data-dir "etcd-2.etcd" not empty or could not be read',
    ],
    ['a folder as a snapshot', { snapshot: '/tmp' }, 'open /tmp: is a directory'],
  ] as const)('rejects %s and changes nothing', (_, more, message) => {
    const { core } = begin();
    const before = core.files.save();
    expect(restoreDirectory(core, request(1, more), HOME)).toMatchObject({
      type: 'refused',
      message,
    });
    expect(core.files.save()).toEqual(before);
  });
});
