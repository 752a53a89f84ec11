import { expect, it } from 'vitest';
import { readClientLine } from '#sim/shell/notes/client-line.ts';
import { leaderlessEndpointNote } from '#sim/shell/notes/failover-notes.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const ARGV = ['etcdctl', '--endpoints=127.0.0.1:2379,127.0.0.1:2479', 'put', 'a', '1'];

it.each([
  ['play partition etcd-1 / etcd-2,etcd-3', ['etcdctl --endpoints=127.0.0.1:2479 put a 1']],
  ['play partition etcd-1 / etcd-2 / etcd-3', undefined],
  ['play freeze etcd-1; play freeze etcd-2', undefined],
])('suggests another endpoint only if that one has a leader: %s', (fault, lines) => {
  const lab = new ShellFixture({ nodes: 3, failover: true });
  const { stderr, code } = lab.line(`play run 1s; ${fault}; play run 5s; ${ARGV.join(' ')}`);
  expect(stderr).toContain('deadline exceeded');
  const line = readClientLine({ argv: ARGV, env: {} }, '3.5');
  expect(leaderlessEndpointNote(lab.sim.core, line, stderr, code)?.lines).toEqual(lines);
});

it('explains every command that fails on a first endpoint without a leader', () => {
  const lab = new ShellFixture({ nodes: 3, failover: true });
  lab.line('play run 1s; play partition etcd-1 / etcd-2,etcd-3; play run 5s');
  const explained = [
    'get a',
    'del a',
    'watch a',
    'compaction 1',
    'member list',
    'lease grant 60',
    'lease revoke 1',
    'alarm list',
    'auth status',
    'member remove 1',
    'auth enable',
    '--user=ann:pw lock job',
  ];
  const runs = [...explained, 'endpoint health'].map((command) => {
    const argv = [...ARGV.slice(0, 2), ...command.split(' ')];
    return { command, argv, ...lab.begin(argv.join(' '), '') };
  });
  lab.pass(6000);
  const noted = runs.filter(({ argv, printed }) => {
    const { all, code } = printed();
    const line = readClientLine({ argv, env: {} }, '3.5');
    return leaderlessEndpointNote(lab.sim.core, line, all, code) !== undefined;
  });
  expect(noted.map(({ command }) => command)).toEqual(explained);
});
