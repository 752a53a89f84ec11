/**
 * Tests for external clients connecting to the page's cluster through the `etcd-playground` server.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { WebSocket } from 'ws';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { utf8 } from '#base/bytes.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { textFromTab } from '#sim/external-clients/wire.ts';
import { membersMessage } from '#sim/testing/members-message.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { stopServers, servePage } from '../support/commands.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

let stopStarted: (() => Promise<void>) | undefined;

test.afterEach(async () => {
  const stop = stopStarted;
  stopStarted = undefined;
  await stop?.();
});
test.afterAll(() => stopServers());

const base64 = (text: string): string => Buffer.from(text).toString('base64');

const isHealthy = (port: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${port}/health`).then(
    ({ ok }) => ok,
    () => false,
  );

/**
 * Runs the script of `npm start` or `npm run dev` until the test ends.
 * @returns the URL on the last line of its startup output
 */
async function startFromSource(script: 'start' | 'dev', ...args: string[]): Promise<string> {
  const flags = ['--no-open', '--port', '0', ...args];
  const child = spawn(process.execPath, [`tools/${script}.mjs`, ...flags], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  stopStarted = async () => {
    child.kill('SIGINT');
    expect(await exited).toEqual([0, null]);
  };
  let printed = '';
  child.stdout.on('data', (part: Buffer) => (printed += part.toString()));
  // It first compiles the engine, which takes over a minute on a busy machine.
  test.slow();
  await expect.poll(() => printed, { timeout: 300_000 }).toMatch(/\nhttp:\S+\n$/);
  return printed.trim().split('\n').at(-1) ?? '';
}

/**
 * Opens the page and waits until all three members are healthy.
 * @returns their client ports
 */
async function openWithPorts({ page }: Playground): Promise<readonly number[]> {
  const first = await freeClientPort(3);
  await page.goto(await servePage('--client-port', String(first)));
  const ports = [first, first + 100, first + 200];
  for (const port of ports)
    await expect.poll(() => isHealthy(port), { timeout: 60_000 }).toBe(true);
  return ports;
}

test('npm start opens a bundled page with client ports and the gallery @ci', async ({ page }) => {
  const port = await freeClientPort(3);
  const address = await startFromSource('start', '--client-port', String(port));
  test.setTimeout(900_000);
  // The first release stored its data under this host name.
  expect(new URL(address).host).toMatch(/^localhost:/);
  await page.goto(address);
  // A build takes minutes on a busy machine. The page must then open without our help.
  await expect.poll(() => isHealthy(port), { timeout: 600_000 }).toBe(true);
  await expect(page.locator('script[src^="./assets/"]').first()).toBeAttached();
  // Without a version, the page registers no service worker.
  await expect(page.locator('meta[itemprop=version]')).toHaveCount(0);
  expect((await fetch(new URL('/sw.js', address))).status).toBe(404);
  expect(await (await fetch(new URL('/real.html', address))).text()).toContain('./assets/real-');
  await page.goto(new URL('/?gallery', address).href);
  await expect(page.getByRole('figure').first().locator('svg').first()).toBeVisible();
  // The page would keep polling the stopped server.
  await page.goto('about:blank');
});

// Avoids a browser, which takes many seconds to load the unbundled sources.
test('npm run dev serves the sources with hot reload, and opens client ports for its page', async () => {
  const port = await freeClientPort(1);
  const { href, host, origin, searchParams } = new URL(
    await startFromSource('dev', '--client-port', String(port)),
  );
  // The first release stored its data under this host name.
  expect(host).toMatch(/^localhost:/);
  expect(await (await fetch(`${origin}/real.html`)).text()).toContain('/src/web/app/real.tsx');
  expect(searchParams.get('client-port')).toBe(String(port));
  expect(await (await fetch(href)).text()).toContain('/@vite/client');
  const hotReload = new WebSocket(`ws://${host}/`, 'vite-hmr');
  expect(String((await once(hotReload, 'message'))[0])).toContain('connected');
  const tab = new WebSocket(`ws://${host}/clients?secret=${searchParams.get('clients')}`, {
    origin,
  });
  await once(tab, 'open');
  tab.send(membersMessage(port));
  tab.once('message', () =>
    tab.send(textFromTab([{ tell: 'ended', connection: 1, refusal: 'from the tab' }])),
  );
  await expect(async () =>
    expect(await (await fetch(`http://127.0.0.1:${port}/version`)).text()).toContain(
      'from the tab',
    ),
  ).toPass();
});

test('writes from an external client appear in the page, and vice versa @ci', async ({ page }) => {
  const port = await freeClientPort(3);
  await page.goto(await servePage('--client-port', String(port)));
  const post = async (member: number, path: string, body: unknown): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${port + 100 * member}/v3/kv/${path}`, {
      method: 'POST',
      headers: { 'user-agent': 'shop/1.0' },
      body: JSON.stringify(body),
    });
    return response.text();
  };
  await expect(async () => {
    expect(await post(0, 'put', { key: base64('from/outside'), value: base64('hello') })).toContain(
      '"revision":"2"',
    );
  }).toPass({ timeout: 60_000 });

  await page.getByRole('tab', { name: 'Data' }).click();
  await expect(page.getByRole('treeitem', { name: /outside/ })).toContainText('hello');
  // The client appears by name in the cluster view.
  await expect(
    page.getByRole('region', { name: 'Cluster view' }).getByRole('button', { name: /^shop-1/ }),
  ).toBeVisible();

  await page.getByRole('button', { name: 'New key' }).first().click();
  const form = page.getByRole('form', { name: 'New key' });
  await form.getByRole('textbox', { name: 'Key' }).fill('from/page');
  await form.getByRole('textbox', { name: 'Value' }).fill('hello to you');
  await form.getByRole('button', { name: 'Put' }).click();
  await expect(async () => {
    expect(await post(1, 'range', { key: base64('from/page') })).toContain(base64('hello to you'));
  }).toPass();
});

test('a lesson keeps its cluster with another --client-port, and clients get the addresses of the host', async ({
  page,
}) => {
  const port = await freeClientPort(9);
  await page.goto(await servePage('--client-port', String(port)));
  const lesson = new LessonCard(page);
  await lesson.importUnguidedTask();
  await expect(async () => {
    const response = await fetch(`http://127.0.0.1:${port}/v3/cluster/member/list`, {
      method: 'POST',
      body: '{}',
    });
    expect(await response.text()).toContain(`"clientURLs":["http://127.0.0.1:${port + 100}"]`);
  }).toPass({ timeout: 60_000 });
  await lesson.isAt(2);
});

test('the details of a member show its simulated URL and its URL on the host', async ({
  playground,
  page,
}) => {
  const [, second] = await openWithPorts(playground);
  await playground.openPanel('Details');
  await page.keyboard.press('2');
  await page.getByRole('tab', { name: 'Member' }).click();
  await expect(
    page.getByRole('definition').filter({ hasText: 'http://127.0.0.1:2479' }),
  ).toBeVisible();
  await expect(
    page.getByRole('definition').filter({ hasText: `http://127.0.0.1:${second}` }),
  ).toBeVisible();
});

for (const { title, program, isMissing } of ETCDCTL_RELEASES)
  test(`${title} writes to the page's cluster, is traced there, and reads after the leader is killed`, async ({
    playground,
    page,
  }) => {
    test.skip(isMissing, title);
    const ports = await openWithPorts(playground);
    const flags = [
      `--endpoints=${ports.map((port) => `127.0.0.1:${port}`).join()}`,
      '--dial-timeout=30s',
      '--command-timeout=30s',
    ];
    const etcdctl = async (...words: readonly string[]): Promise<string> =>
      (await promisify(execFile)(program, [...flags, ...words])).stdout;
    const members = await etcdctl('member', 'list');
    for (const port of ports) expect(members).toContain(`http://127.0.0.1:${port}`);
    await playground.openPanel('Details');
    expect(await etcdctl('put', 'hello', 'world')).toBe('OK\n');

    await page.getByRole('button', { name: /^Why is etcd-\d the leader\?$/ }).click();
    await page.getByText('Request lifecycle').click();
    const choice = page.getByLabel('Request to inspect');
    await choice.selectOption(
      (await choice.locator('option', { hasText: 'put hello world' }).getAttribute('value')) ?? '',
    );
    const life = page.getByRole('table', { name: 'Request lifecycle' });
    for (const stage of [/request to/, /appends/, /commits/, /applies/, /^response/])
      await expect(life.getByRole('rowheader', { name: stage }).first()).toBeAttached();

    const { leader, term } = await playground.waitForLeader();
    await playground.setSpeed('1×');
    await playground.type(`play kill ${leader}`);
    await playground.waitForLeader({ after: term });
    expect(await etcdctl('get', 'hello')).toBe('hello\nworld\n');
  });

test('an external client can be frozen, isolated and paused, and a rewind closes its streams', async ({
  playground,
  page,
}) => {
  const [port = 0] = await openWithPorts(playground);
  const client = new GrpcClient(`http://127.0.0.1:${port}`);
  const put = async (): Promise<number> =>
    (await client.ask(KVService.Put, KVService.Put.request.create({ key: utf8('a') }))).status;
  const watch = client.open(WatchService.Watch);
  watch.send({
    requestUnion: { type: 'createRequest', value: WatchCreateRequest.create({ key: utf8('a') }) },
  });
  await watch.until(1);
  const name = `tester-1, a client: :${client.session.socket.localPort} tester/1`;
  await expect(
    page.getByRole('region', { name: 'Cluster view' }).getByRole('button', { name }),
  ).toBeVisible();
  await expect(page.getByLabel('Speed')).toHaveValue('1');

  for (const [fault, remedy] of [
    ['play freeze tester-1', 'play thaw tester-1'],
    ['play isolate tester-1', 'play heal'],
  ] as const) {
    await playground.type(`${fault} && play run 100ms && echo ${fault} | tr a-z A-Z`);
    await expect(playground.output).toContainText(fault.toUpperCase());
    let status: number | undefined;
    void put().then((answered) => (status = answered));
    const since = await playground.seconds();
    await expect.poll(() => playground.seconds()).toBeGreaterThan(since + 0.5);
    expect(status, fault).toBeUndefined();
    await playground.type(remedy);
    await expect.poll(() => status, remedy).toBe(0);
  }

  await playground.pause();
  const waiting = put();
  await expect(page.getByText('External clients are waiting').first()).toBeVisible();
  await playground.resume();
  expect(await waiting).toBe(0);
  await expect.poll(() => watch.messages.flatMap(({ events }) => events).length).toBe(3);

  await playground.pause();
  await playground.stepUntilEarlier(() => page.getByRole('button', { name: 'Step back' }).click());
  await expect.poll(() => watch.stream.closed).toBe(true);
  await playground.resume();
  await expect.poll(() => isHealthy(port)).toBe(true);

  await page.close();
  await expect(() =>
    expect(fetch(`http://127.0.0.1:${port}/version`)).rejects.toMatchObject({
      cause: { code: 'ECONNREFUSED' },
    }),
  ).toPass();
});
