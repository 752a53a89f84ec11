import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { englishFact } from '#i18n/en/cluster/facts.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/version-requests-1/', import.meta.url);
const HEAD = {
  at: 23_276_013,
  trace: 'fdd3e35fc8cfdf81fc965a3c8e80345e7ff0224900ea837bc7e115e52587a2f4',
};
const STORED = { form: 'stored run', suffix: 'storage' };
const FORMS = [
  STORED,
  { form: 'run file', suffix: 'run.json' },
  { form: 'link', suffix: 'link.txt' },
];
const TIMED_OUT = { code: 1, stderr: 'Error: context deadline exceeded\n' };

const read = (suffix: string): Buffer => readFileSync(new URL(`requests.${suffix}`, FOLDER));

async function open(suffix: string): Promise<Page> {
  const isStored = suffix === STORED.suffix;
  const page = new Page(isStored ? new FakeStorage(unpack(read(suffix))) : new FakeStorage());
  onTestFinished(() => page.tab.close());
  await page.boot(isStored ? '' : read(suffix).toString());
  if (!isStored) await page.controller.seek(HEAD.at);
  return page;
}

/** Returns the English sentence for each event of a type, by the request's label. */
const sentences = (page: Page, type: 'request-failed' | 'write-settled'): Record<string, string> =>
  Object.fromEntries(
    page.feed.flatMap((item) =>
      item.fact.type === type ? [[item.fact.label, englishFact(item).text]] : [],
    ),
  );

const warnings = ({ notices }: Page): Page['notices'] =>
  notices.filter((each) => each.type !== 'restored' || each.older !== undefined);

it.each(FORMS)('opens a released $form with its requests and their endings', async ({ suffix }) => {
  const page = await open(suffix);
  const list = page.frame.requests?.list;
  expect(list).toMatchObject([
    { input: { method: 'put', value: 'apple' }, code: 0 },
    { input: { method: 'put', key: 'settled' }, ...TIMED_OUT },
    { input: { method: 'get' }, members: ['etcd-3'], ...TIMED_OUT },
    { input: { method: 'put', key: 'logged' }, ...TIMED_OUT },
    { input: { method: 'put', value: 'pear' }, code: 0 },
    { input: { method: 'get', serializable: true }, code: 0, stdout: 'fruit\napple\n' },
    { input: { method: 'put', key: 'unlogged' }, ...TIMED_OUT },
    { input: { method: 'watch' } },
    { input: { method: 'put', key: 'running' } },
  ]);
  expect(list?.slice(-2).map(({ code }) => code)).toEqual([undefined, undefined]);
  expect(sentences(page, 'request-failed')).toEqual({
    'put settled 1': expect.stringMatching(/^timed out: .*etcd-3/),
    'get fruit': expect.stringMatching(/^timed out: .*etcd-3/),
    'put logged 1': expect.stringMatching(/^timed out: .*etcd-4/),
    'put unlogged 1': expect.stringMatching(/^timed out: .*etcd-4/),
  });
  const writes = page.feed.flatMap(({ fact }) =>
    (fact.type === 'request-failed' && fact.isWrite) ||
    (fact.type === 'answered' && fact.ok && fact.isKeyWrite)
      ? fact.label
      : [],
  );
  expect(writes).toEqual(expect.arrayContaining(['put settled 1', 'put fruit pear']));
  expect(writes).not.toContain('get fruit');
  const outcomes = sentences(page, 'write-settled');
  expect(outcomes['put settled 1']).toContain('was lost');
  expect(Object.keys(outcomes)).not.toContain('put logged 1');
  expect(Object.keys(outcomes)).not.toContain('put running 1');
  expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({
    run: { head: HEAD },
  });

  await page.controller.seek(0);
  expect(page.frame.now).toBe(0);
  await page.controller.seek(HEAD.at);
  expect(await page.isReproducible()).toBe(true);
  expect(warnings(page)).toEqual([]);
});

it.each([
  ...FORMS.map((form) => ({ ...form, pause: '', keys: ['fruit', 'running'], code: 0 })),
  // The put that the checkpoint holds as running times out before this repair.
  { ...STORED, pause: 'play run 5s; ', keys: ['fruit'], code: 1 },
])(
  'reports true outcomes in a repaired $form whose last put exits with $code',
  async ({ suffix, pause, keys, code }) => {
    const page = await open(suffix);
    await page.controller.setSpeed({ type: 'fixed', rate: 10 });
    await page.controller.play();
    await page.run(`${pause}play heal; play restart etcd-3; play run 3s; etcdctl put fruit fig`);
    await page.run('play run 1s');
    expect((await page.keys('etcd-4')).map(({ key }) => key)).toEqual(keys);
    expect(page.frame.requests?.list.slice(-2)).toMatchObject([
      { events: [{ key: 'fruit', value: 'fig' }] },
      { input: { key: 'running' }, code },
    ]);

    const outcomes = sentences(page, 'write-settled');
    expect(outcomes['put logged 1']).toContain('was lost');
    // None of the failed writes is in the store, and the successful one needs no outcome.
    expect(Object.values(outcomes).join('\n')).not.toMatch(/\bwas (?:committed|applied)/);
    expect(
      Object.keys(outcomes).filter((label) => keys.includes(label.split(' ')[1] ?? '')),
    ).toEqual([]);
    expect(warnings(page)).toEqual([]);
  },
);
