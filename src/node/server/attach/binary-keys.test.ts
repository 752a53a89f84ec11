/** The data views' commands on a real etcd, sent by the page and pasted into bash. */

import { execFileSync, spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { concatBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { anyBytes, anyKey } from '#base/testing/any-bytes.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { base64 } from '#base/text/base64.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { ETCD_RELEASES, ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { compareAndSwapLine, deleteLine, putLine } from '#protocol/data/key-commands.ts';
import { txnLine } from '#protocol/data/txn-text.ts';

const BASH = {
  isMissing: spawnSync('bash', ['-c', ':']).status !== 0,
  skipReason: 'bash is not installed',
};

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

/** Deletes all keys through the JSON gateway, and returns them with their values in base64. */
async function drain(endpoint: string): Promise<readonly (readonly string[])[]> {
  const body = JSON.stringify({ key: 'AA==', range_end: 'AA==', prev_kv: true });
  const response = await fetch(`${endpoint}/v3/kv/deleterange`, { method: 'POST', body });
  const { prev_kvs: pairs = [] } = (await response.json()) as {
    prev_kvs?: { key: string; value?: string }[];
  }; // a DeleteRangeResponse
  return pairs.map(({ key, value = '' }) => [key, value]);
}

async function checkCommands(
  endpoint: string,
  program: string,
  run: (line: string) => unknown,
  numRuns: number,
): Promise<void> {
  const etcdctl = (...words: readonly string[]): string =>
    [program, `--endpoints=${endpoint}`, ...words].join(' ');
  const examples: [Bytes, Bytes][] = [
    [Uint8Array.of(0x61, 0xff), utf8('ÿ')],
    [utf8('-a\0b'), utf8('')],
  ];
  await fc.assert(
    fc.property(anyKey, anyBytes, async (key, value) => {
      await run(putLine(etcdctl, key, value));
      for (const suffix of [0x00, 0xff]) {
        const longer = concatBytes([key, Uint8Array.of(suffix)]);
        await run(putLine(etcdctl, longer, value));
        await run(deleteLine(etcdctl, longer));
      }
      expect(await drain(endpoint)).toEqual([[base64(key), base64(value)]]);

      for (const each of [value, utf8('refused')])
        await run(compareAndSwapLine(etcdctl, { key, value: each, lease: '', modRevision: 0 }));
      expect(await drain(endpoint)).toEqual([[base64(key), base64(value)]]);

      const put = {
        type: 'put',
        key: fromUtf8(key),
        value: fromUtf8(value),
        prefix: false,
      } as const;
      await run(txnLine(etcdctl('txn'), { compares: [], success: [put], failure: [] }));
      expect(await drain(endpoint)).toEqual([[base64(utf8(put.key)), base64(utf8(put.value))]]);
    }),
    { numRuns, examples },
  );
}

for (const release of ETCD_RELEASES)
  describe(`arbitrary keys and values: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    async function start(): Promise<string> {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      return etcd.endpoints[0] ?? '';
    }

    it('are put and deleted exactly by the page', async () => {
      const endpoint = await start();
      const reader = createRemoteReader([endpoint], {}, undefined, true);
      const run = async (line: string): Promise<void> => {
        expect(await runLine(reader, { type: 'line', line, agreed: false })).toMatchObject({
          changes: true,
        });
        expect(await runLine(reader, { type: 'line', line, agreed: true })).toMatchObject({
          code: 0,
        });
      };
      await checkCommands(endpoint, 'etcdctl', run, 25);
    });

    it('are put and deleted exactly by the same commands in bash', async (context) => {
      const client =
        ETCDCTL_RELEASES.find(({ version }) => version === release.version) ?? ETCDCTL_RELEASES[0];
      if (client === undefined) throw new Error('no etcdctl release is listed');
      skipIfMissing(context, BASH, client);
      await checkCommands(
        await start(),
        '"$0"',
        (line) => execFileSync('bash', ['--norc', '-c', line, client.program]),
        5,
      );
    });
  });
