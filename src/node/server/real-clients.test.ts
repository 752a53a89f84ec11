/**
 * Kills the leader while third-party clients are writing, and checks that acknowledged writes
 * survive and no client hangs. Clients that are not installed are skipped.
 */

import { execFile, spawn, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { Etcd3 } from 'etcd3';
import { describe, expect, it } from 'vitest';

import { PutRequest, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { skipIfMissing, type Prerequisite } from '#base/testing/skip.ts';

const WRITES = 30;
const LOSE_LEADER = `play until 'key "cue" = "now"' --within 1h\nplay kill leader\nplay until leader\nplay restart all\nplay run 1h`;
const PYTHON = '/usr/bin/python3'; // The interpreter that Debian's packages use.

const pythonPackage = (name: string, module: string): Prerequisite => ({
  isMissing: spawnSync(PYTHON, ['-c', `import ${module}`]).status !== 0,
  skipReason: `the Python client ${name} is not installed`,
});
const keys = Array.from({ length: WRITES }, (_, i) => `w${i}`);

/** Writes all keys sequentially and reports each acknowledged one. */
type Writer = (endpoints: readonly string[], acknowledged: (key: string) => void) => Promise<void>;

/** Creates a writer from a Python program that prints each acknowledged key. */
const python =
  (program: string): Writer =>
  (endpoints, acknowledged) =>
    new Promise((resolve, reject) => {
      const child = spawn(PYTHON, [
        '-u',
        '-c',
        program,
        String(WRITES),
        ...endpoints.map((url) => new URL(url).port),
      ]);
      let said = '';
      child.stdout.on('data', (data: Buffer) => {
        said += data.toString();
        const lines = said.split('\n');
        said = lines.pop() ?? '';
        lines.forEach(acknowledged);
      });
      let complaints = '';
      child.stderr.on('data', (data: Buffer) => (complaints += data.toString()));
      child.on('error', reject);
      child.on('close', (code) => (code === 0 ? resolve() : reject(new Error(complaints))));
    });

const GATEWAY = `
import sys, etcd3gw
from etcd3gw.exceptions import Etcd3Exception
for i in range(int(sys.argv[1])):
    for port in sys.argv[2:]:
        try:
            if etcd3gw.Etcd3Client(port=int(port), api_path='/v3/', timeout=3).put(f'w{i}', 'x'):
                print(f'w{i}')
                break
        except Etcd3Exception:
            pass
`;

const V2 = `
import sys, etcd
members = tuple(('127.0.0.1', int(port)) for port in sys.argv[2:])
for i in range(int(sys.argv[1])):
    try:
        etcd.Client(host=members, allow_reconnect=True, read_timeout=3).write(f'/w{i}', 'x')
        print(f'w{i}')
    except etcd.EtcdException:
        pass
`;

const etcdctl =
  (program: string): Writer =>
  async (endpoints, acknowledged) => {
    const env = { ...process.env, ETCDCTL_API: '3' };
    for (const key of keys)
      await promisify(execFile)(
        program,
        [`--endpoints=${endpoints.join()}`, '--command-timeout=3s', 'put', key, 'x'],
        { env },
      ).then(
        () => acknowledged(key),
        () => undefined, // The write's outcome is unknown.
      );
  };

const etcd3: Writer = async (endpoints, acknowledged) => {
  const client = new Etcd3({
    hosts: [...endpoints],
    defaultCallOptions: () => ({ deadline: Date.now() + 3000 }),
  });
  for (const key of keys)
    await client
      .put(key)
      .value('x')
      .then(
        () => acknowledged(key),
        () => undefined, // The write's outcome is unknown.
      );
  client.close();
};

/** Runs a writer against a cluster that loses its leader after a few writes. */
async function play(
  write: Writer,
  readBack: (endpoint: string) => Promise<readonly string[]>,
): Promise<void> {
  const cluster = await testCluster(LOSE_LEADER, { enableV2: true });
  const client = new GrpcClient(cluster.endpoints[0] ?? '');
  const cue = { ...PutRequest.decode(EMPTY_BYTES), key: utf8('cue'), value: utf8('now') };
  const acknowledged: string[] = [];
  let given: Promise<unknown> | undefined;
  try {
    await write(cluster.endpoints, (key) => {
      acknowledged.push(key);
      if (acknowledged.length === 5) given = client.ask(KVService.Put, cue);
    });
    await given;
    expect(cluster.printed()).toContain('play kill leader');
    // Each failed write lasts until the client times out. The rest succeed.
    expect(acknowledged.length).toBeGreaterThan(WRITES / 2);
    expect(await readBack(cluster.endpoints[1] ?? '')).toEqual(
      expect.arrayContaining(acknowledged),
    );
  } finally {
    client.close();
    expect((await cluster.stop()).violations).toEqual([]);
  }
}

async function readKeys(endpoint: string): Promise<readonly string[]> {
  const client = new GrpcClient(endpoint);
  const all = { ...RangeRequest.decode(EMPTY_BYTES), key: utf8('w'), rangeEnd: utf8('x') };
  const { messages } = await client.ask(KVService.Range, all);
  client.close();
  return messages.flatMap(({ kvs }) => kvs.map(({ key }) => fromUtf8(key)));
}

async function readV2Keys(endpoint: string): Promise<readonly string[]> {
  const answer = (await (await fetch(`${endpoint}/v2/keys/?quorum=true`)).json()) as {
    readonly node: { readonly nodes: readonly { readonly key: string }[] };
  };
  return answer.node.nodes.map(({ key }) => key.slice(1));
}

// These requests use a full URL as their authority.
for (const release of ETCDCTL_RELEASES)
  it.concurrent(`${release.title} discovers all members from one endpoint`, async (context) => {
    skipIfMissing(context, release);
    const cluster = await testCluster();
    // A busy machine can exceed the default timeouts.
    const timeouts = ['--dial-timeout=2m', '--command-timeout=2m'];
    const env = { ...process.env, ETCDCTL_API: '3' };
    const { stdout } = await promisify(execFile)(
      release.program,
      [...timeouts, `--endpoints=${cluster.endpoints[0] ?? ''}`, 'endpoint', 'status', '--cluster'],
      { env },
    );
    await cluster.stop();
    const found = stdout
      .trim()
      .split('\n')
      .map((line) => line.split(',')[0] ?? '');
    expect(new Set(found)).toEqual(new Set(cluster.endpoints));
  });

// These tests mostly wait for elections and timeouts, so they run concurrently.
describe.concurrent('acknowledged writes survive a leader failure', () => {
  it('with the etcd3 npm client', () => play(etcd3, readKeys));
  for (const release of ETCDCTL_RELEASES)
    it(`with ${release.title}`, async (context) => {
      skipIfMissing(context, release);
      await play(etcdctl(release.program), readKeys);
    });
  it('with the etcd3gw Python client', async (context) => {
    skipIfMissing(context, pythonPackage('etcd3gw', 'etcd3gw'));
    await play(python(GATEWAY), readKeys);
  });
  it('with python-etcd, a v2 client', async (context) => {
    skipIfMissing(context, pythonPackage('python-etcd', 'etcd'));
    await play(python(V2), readV2Keys);
  });
});
