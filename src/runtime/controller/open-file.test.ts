import { describe, expect, it } from 'vitest';
import { readImportedFile } from '#runtime/controller/open-file.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { utf8, type Bytes } from '#base/bytes.ts';

const SECOND = 1_000_000;
const open = (page: Page, file: Bytes | string) =>
  page.controller.openFile('mine', typeof file === 'string' ? utf8(file) : file, 'main');

describe('a file that configures members', () => {
  const ETCD = 'etcd --name a --listen-peer-urls http://127.0.0.1:2480';
  const read = (name: string, text: string) => readImportedFile(name, utf8(text), PROGRAMS);

  it.each([
    ['a.play', 'export ETCD_NAME=a\n'],
    ['a.sh', 'export ETCD_NAME=a\n'],
    ['a.txt', 'ETCD_NAME=a\n'],
    ['a', 'export ETCD_NAME=a\necho $ETCD_NAME\n'],
    ['a.sh', `${ETCD}\n`],
    ['a.sh', `for i in 1; do\n${ETCD} &\ndone\nsleep 1\n`],
  ])('is a scenario if it runs as one: %s with %j', (name, text) => {
    expect(read(name, text).type).toBe('script');
  });

  it.each([
    ['etcd.conf', '# pg1\nETCD_NAME="pg1"\n'],
    ['etcd.env', 'export ETCD_INITIAL_CLUSTER=a=http://a:2380\n'],
    ['a.sh', `supervise ${ETCD}\n`],
  ])('is otherwise a configuration: %s with %j', (name, text) => {
    expect(read(name, text)).toMatchObject({ reason: { kind: 'configuration' } });
  });
});

describe('opening a file', () => {
  it('replaces the cluster with a run or scenario, and reports the type of any other file', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.run('etcdctl put a 1');
    const { generation } = page.frame.run;
    const jepsen = '{:type :invoke, :f :read, :value nil, :process 0}\n';
    expect(await open(page, jepsen)).toEqual({
      type: 'error',
      reason: { type: 'other', kind: 'history' },
    });
    expect(await open(page, '')).toEqual({
      type: 'error',
      reason: { type: 'problem', problem: { type: 'empty' } },
    });
    expect(await open(page, 'Dear reader,\nthis is a letter.\n')).toMatchObject({
      reason: {
        type: 'script',
        message: expect.stringMatching(/^mine:1: Dear reader,\n/) as string,
      }, // An asymmetric matcher in place of a string.
    });
    expect(
      await open(page, (await page.controller.share()).file.replace('"start"', '"begin"')),
    ).toMatchObject({ reason: { type: 'run' } });
    await page.run(`printf 'a { b\\n' > /tmp/no; play load /tmp/no`);
    expect(page.exits().at(-1)).toBe(1);
    expect(page.frame.run.generation).toBe(generation);
    // Check a script saved by Windows PowerShell. `play load` uses the same reader.
    const script = '\ufeffplay new --nodes 1 --seed 5\r\necho hello\r\n';
    const file = new Uint8Array(
      Uint16Array.from({ length: script.length }, (_, i) => script.charCodeAt(i)).buffer,
    );
    expect(await open(page, file)).toEqual({ type: 'ok' });
    expect(page.frame.members).toHaveLength(1);
    expect(page.output()).toContain('$ echo hello\nhello\n');
  });

  it('pauses in the present at the end of a scenario if requested', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const script = utf8(
      'play new --nodes 1 --seed 5\nplay until "leader" --within 10s\netcdctl put a 1\nplay run 1s\n',
    );
    await page.controller.openFile('mine', script, 'main', true);
    expect(page.frame.now).toBeGreaterThan(SECOND);
    expect(page.frame).toMatchObject({ isRewound: false, head: page.frame.now });
    expect(page.frame.members[0]).toMatchObject({ role: 'leader', revision: 2 });
    expect(page.frame.playing).toBe(false);
  });
});
