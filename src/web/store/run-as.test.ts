import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { sensitiveContent } from '#base/files/sensitive-content.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import { gatewayLine, parseGatewayTxn } from '#protocol/data/txn-json.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import { createController } from '#runtime/controller.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { isAuthEnabled, loginOf } from '#web/store/run-as.ts';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const PASSWORD = `it's "s3cret": $x`;
const ROOT = `root:${PASSWORD}`;
const PUT = { method: 'put', key: 'a', value: '1' } as const;
const ENABLE = 'etcdctl user grant-role root root && etcdctl auth enable';

async function visit() {
  const tab = new TestTab(new FakeStorage());
  const controller = createController(tab.environment);
  const { store, actions } = testPlayground({ controller });
  await controller.boot({ fragment: '', scope: '' }, actions.receive);
  await controller.setSpeed({ type: 'fixed', rate: 10 });
  await controller.play();
  const until = async (holds: () => boolean) =>
    expect(await tab.passUntil(holds, 10_000_000)).toBe(true);
  await until(() => store.getState().frame?.headline.type === 'leader');
  const run = async (line: string): Promise<string> => {
    actions.runLine('keys', line);
    const output = () => assertDefined(store.getState().data.runs.at(-1), 'a run').output;
    await until(() => !output().busy);
    await tab.passExactly(50_000);
    return outputText(output());
  };
  const request = async (input: RequestInput) => {
    const last = () =>
      store.getState().frame?.requests?.list.findLast((each) => each.input.method !== 'watch');
    const before = last()?.id;
    actions.request(input, undefined);
    await until(() => last()?.id !== before && last()?.code !== undefined);
    return assertDefined(last(), 'a request');
  };
  return { store, actions, controller, run, request, until };
}

async function loggedIn() {
  const page = await visit();
  const add = `etcdctl user add root --new-user-password=${quoteWord(PASSWORD)}`;
  expect(await page.run(`${add} && ${ENABLE}`)).toContain('Authentication Enabled');
  page.actions.setRunAs(ROOT);
  return page;
}

it('applies a complete login, and only while authentication is on', async () => {
  const { store, actions, run, request } = await loggedIn();
  expect(await request(PUT)).toMatchObject({ code: 0 });
  await run('play kill all');
  expect(loginOf(store.getState())).toBe(ROOT);
  await run('play restart all; sleep 5');
  actions.setRunAs('root');
  expect((await request(PUT)).stderr).toContain('user name is empty');
  actions.setRunAs(ROOT);
  await run(`etcdctl --user=${quoteWord(ROOT)} auth disable`);
  expect([isAuthEnabled(store.getState()), loginOf(store.getState())]).toEqual([false, '']);
});

it('sends each kind of request as the user, and names none with the password', async () => {
  const { store, actions, controller, request, until } = await loggedIn();
  const watch = () => store.getState().frame?.requests?.list[0];
  actions.request({ method: 'watch', key: '-a', prefix: false }, undefined);
  const inputs: readonly RequestInput[] = [
    { method: 'get', key: 'a', prefix: true, serializable: true },
    PUT,
    { ...PUT, key: '-a' },
    { method: 'del', key: 'a', prefix: false },
  ];
  for (const input of inputs) expect(await request(input)).toMatchObject({ code: 0, stderr: '' });
  await until(() => watch()?.events.length === 1);
  const { frame, feed, timeline } = store.getState();
  const watchers = await controller.data({ type: 'watchers' });
  expect(JSON.stringify([frame, feed, timeline, watchers])).not.toContain('s3cret');
});

it('logs in to the gateway for a transaction that etcdctl cannot express', async () => {
  const { store, run } = await loggedIn();
  const success = [{ type: 'put', key: 'a', value: '1', prefix: false }] as const;
  const line = gatewayLine('http://127.0.0.1:2379', { compares: [], success, failure: [] }, ROOT);
  expect(parseGatewayTxn(await run(line))?.branch).toBe('success');
  const { frame, feed, timeline } = store.getState();
  expect(JSON.stringify([frame, feed, timeline])).not.toContain('s3cret');
});

it('logs the load clients in, and again after a restart has dropped their tokens', async () => {
  const { store, run, until } = await loggedIn();
  const revision = () => store.getState().frame?.members[0]?.revision ?? 0;
  await run(`play traffic start --clients 1 --rate 10 --mix put --user ${quoteWord(ROOT)}`);
  await until(() => revision() > 3);
  await run('play kill all; play restart all; sleep 3');
  const before = revision();
  await until(() => revision() > before + 3);
  const { frame, feed, timeline } = store.getState();
  expect(JSON.stringify([frame, feed, timeline])).not.toContain('s3cret');
  expect(await run('play traffic start --user root')).toContain('NAME:PASSWORD');
});

it('finds credentials in the export of a run in which only a panel has logged in', async () => {
  const { actions, controller, run, request } = await visit();
  await run(`etcdctl user add root --no-password && ${ENABLE}`);
  const found = async () => {
    const read = parseSharedRun((await controller.share()).file);
    return read.type === 'error' ? read : sensitiveContent(read.run.spec.commands);
  };
  actions.setRunAs('ann:s3cret');
  expect(await found()).toEqual([]);
  expect((await request(PUT)).stderr).toContain('authentication failed');
  expect(await found()).toEqual(['credentials']);
});

it('does not report the commit of a login as the progress of its put', async () => {
  const { store, controller, request } = await loggedIn();
  await controller.setSpeed({ type: 'fixed', rate: 0.05 });
  const early = new Set<string | undefined>();
  store.subscribe(({ frame }) => {
    if (frame?.members.every(({ log }) => log.cells.at(-1)?.label !== 'a=1') === true)
      early.add(frame.requests?.list.at(-1)?.progress?.step.type);
  });
  expect((await request(PUT)).progress?.revision).toBe(2);
  expect(early).toContain('received');
  expect([...early].filter((type) => type === 'committed' || type === 'replicating')).toEqual([]);
});
