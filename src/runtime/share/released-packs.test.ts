import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { RunStore } from '#runtime/run/store.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const STORED = new URL('../../../e2e/released/version-3/packed.storage', import.meta.url);
const RECORDS = unpack(readFileSync(STORED));
/** The recording put `big/1` to `big/9`, deleted `big/1`, and put `last`. */
const BIG_KEYS = [2, 3, 4, 5, 6, 7, 8, 9];
const valueOf = (number: number): string => number + '0123456789abcdef'.repeat(4096);

it('reads both checkpoints of a run in format 3', async () => {
  expect(RECORDS.get('form')).toEqual(utf8('3'));
  const stored = await new RunStore(new FakeStorage(RECORDS), () => undefined).load();
  const run = stored.type === 'run' ? stored.run : undefined;
  expect(run?.checkpoint?.checkpoint.members).toHaveLength(3);
  expect(run?.newest?.checkpoint.members).toHaveLength(3);
  expect(run?.newest?.at).toBeGreaterThan(run?.checkpoint?.at ?? Infinity);
});

it('opens a run in format 3 with all of its values, and continues it', async () => {
  const page = await new Page(new FakeStorage(RECORDS)).boot();
  expect(page.notices).toMatchObject([{ type: 'restored', now: 24_656_283 }]);
  await page.controller.play();
  for (const port of [2379, 2479, 2579]) {
    const before = page.output().length;
    await page.run(`etcdctl --endpoints=127.0.0.1:${port} get '' --prefix --print-value-only`);
    expect(page.output().slice(before)).toBe(`${BIG_KEYS.map(valueOf).join('\n')}\none\n`);
  }
  await page.run('etcdctl put later two');
  expect(await (await page.reload()).keys('etcd-1')).toHaveLength(BIG_KEYS.length + 2);
});
