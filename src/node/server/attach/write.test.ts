import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { GATEWAY_ROUTES } from '#etcd/api/json/gateway.ts';
import { readArguments } from '#node/cli/playground/arguments.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

describe('--write', () => {
  it('is off by default', () => {
    expect(readArguments(['--attach', 'a:1', '--write'])).toMatchObject({
      type: 'site',
      write: true,
    });
    expect(readArguments(['--attach', 'a:1'])).toMatchObject({ type: 'site', write: false });
    expect(readArguments(['--write', '--headless'])).toMatchObject({
      type: 'error',
      message: '--write cannot be used with --headless',
    });
  });

  it('is required for any non-read request, regardless of what the page sends', async () => {
    const heard: string[] = [];
    const server = createServer((request, response) => {
      heard.push(request.url ?? '');
      response.end('{}');
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    ends.push(() => new Promise((resolve) => server.close(resolve)));
    // The server listens on TCP.
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const askAll = async (mayWrite: boolean): Promise<readonly string[]> => {
      const reader = createRemoteReader([url], {}, undefined, mayWrite);
      for (const path of [...GATEWAY_ROUTES.keys(), '/kv/unknown'])
        await reader.requestAt(url, `/v3${path}`, {});
      return heard.splice(0).map((path) => path.replace('/v3', ''));
    };
    const reading = await askAll(false);
    expect(reading.toSorted()).toEqual([
      '/auth/authenticate',
      '/auth/role/get',
      '/auth/role/list',
      '/auth/status',
      '/auth/user/get',
      '/auth/user/list',
      '/cluster/member/list',
      '/kv/lease/leases',
      '/kv/lease/timetolive',
      '/kv/range',
      '/lease/leases',
      '/lease/timetolive',
      '/maintenance/status',
      '/watch',
    ]);
    expect(await askAll(true)).toHaveLength(GATEWAY_ROUTES.size + 1);

    // Marking a command as confirmed does not bypass the restriction.
    const reader = createRemoteReader([url]);
    const put = `etcdctl --endpoints=${url.slice(7)} put a b`;
    const answer = await runLine(reader, { type: 'line', line: put, agreed: true });
    expect(answer).toMatchObject({
      code: 1,
      printed: [{ stderr: true, text: expect.stringContaining('start it with --write') }],
    });
    expect(heard).toEqual([]);
  });

  it.each([
    ['play kill leader', 'single etcdctl commands'],
    ['etcdctl get a | sh', 'single etcdctl commands'],
    ["etcdctl get 'a", "missing closing '"],
    ["etcdctl del $'a\\x00b'", 'an argument cannot contain a NUL byte'],
    ['etcdctl txn <<EOF\n\ndel $key\n\n\nEOF', 'single etcdctl commands'],
    ['etcdctl snapshot save /tmp/x', 'use etcdctl in a terminal'],
    [
      'etcdctl --endpoints=127.0.0.1:36999 get a',
      '127.0.0.1:36999 is not one of the configured endpoints',
    ],
  ])(
    'rejects anything but a supported etcdctl command for the attached cluster: %s',
    async (line, message) => {
      const answer = await runLine(
        createRemoteReader(['http://127.0.0.1:1'], {}, undefined, true),
        {
          type: 'line',
          line,
          agreed: true,
        },
      );
      expect([answer.code, answer.printed.map(({ text }) => text).join('')]).toEqual([
        expect.any(Number),
        expect.stringContaining(message),
      ]);
      expect(answer.code).not.toBe(0);
    },
  );
});

for (const release of ETCD_RELEASES)
  describe(`commands on a remote cluster: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('runs writes only once confirmed and prints the same output as etcdctl', async () => {
      const etcd = await startEtcd(3, ['--strict-reconfig-check=false'], release.program);
      ends.push(etcd.stop);
      const reader = createRemoteReader(etcd.endpoints, {}, undefined, true);
      let leader = '';
      while (leader === '') {
        const { members } = await reader.look();
        leader = members.find(({ id, status }) => status?.leader === id)?.endpoints[0] ?? '';
      }
      const run = async (words: string, agreed = true): Promise<string> => {
        const line = `etcdctl --endpoints=${leader.slice(7)} ${words}`;
        const { printed, code, changes } = await runLine(reader, { type: 'line', line, agreed });
        return `${printed.map(({ text }) => text).join('')}${changes ? 'changes' : code}`;
      };
      expect(await run("put a 'b c'", false)).toBe('changes');
      expect(await run('get a')).toBe('0');
      expect(await run("put a 'b c'")).toBe('OK\n0');
      expect(await run('get a', false)).toBe('a\nb c\n0');
      expect(await run('del a')).toBe('1\n0');

      const lease = /lease (\w+) granted/.exec(await run('lease grant 60'))?.[1] ?? '';
      expect(await run(`lease keep-alive --once ${lease}`)).toBe(
        `lease ${lease} keepalived with TTL(60)\n0`,
      );
      expect(await run(`lease timetolive ${lease}`, false)).toMatch(
        /granted with TTL\(60s\), remaining\((?:59|60)s\)/,
      );
      expect(await run(`lease revoke ${lease}`, false)).toBe('changes');
      expect(await run(`lease revoke ${lease}`)).toBe(`lease ${lease} revoked\n0`);
      expect(await run(`lease revoke ${lease}`)).toContain('requested lease not found');

      expect(await run('defrag')).toContain('Finished defragmenting');
      expect(await run('alarm disarm')).toBe('0');
      const added = await run('member add more --peer-urls=http://127.0.0.1:1 --learner');
      expect(added).toMatch(/Member +\w+ added to cluster/);
      const id = /Member +(\w+) added/.exec(added)?.[1] ?? '';
      expect(await run(`member promote ${id}`)).toContain(
        'can only promote a learner member which is in sync with leader',
      );
      expect(await run(`member remove ${id}`)).toMatch(/Member +\w+ removed from cluster/);
      const next =
        (await reader.look()).members.find(({ endpoints }) => endpoints[0] !== leader)?.id ?? '';
      expect(await run(`move-leader ${next}`)).toMatch(
        /^Leadership transferred from \w+ to \w+\n0$/,
      );
      expect(
        (await reader.look()).members.find(({ id: each, status }) => status?.leader === each)?.id,
      ).toBe(next);
    });
  });
