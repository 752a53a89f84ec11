import { expect, type CDPSession, type Page } from '@playwright/test';
import { Playground } from '../support/playground.ts';
import { test } from '../support/seed.ts';

/**
 * Controls the member workers through the Chrome DevTools Protocol. The simulation worker spawns
 * them, and Playwright does not list nested workers.
 */
class MemberWorkers {
  readonly #session: CDPSession;
  readonly #context: string | undefined;

  private constructor(session: CDPSession, context: string | undefined) {
    this.#session = session;
    this.#context = context;
  }

  static async of(page: Page): Promise<MemberWorkers> {
    const browser = page.context().browser();
    if (browser === null) throw new Error('a browser is needed');
    const own = await page.context().newCDPSession(page);
    const { targetInfo } = await own.send('Target.getTargetInfo');
    return new MemberWorkers(await browser.newBrowserCDPSession(), targetInfo.browserContextId);
  }

  /** Returns the target IDs of this page's member workers. */
  async list(): Promise<string[]> {
    const { targetInfos } = await this.#session.send('Target.getTargets', { filter: [{}] });
    const own = targetInfos.filter(
      ({ type, url, browserContextId }) =>
        type === 'worker' && url.includes('/node-worker-') && browserContextId === this.#context,
    );
    return own.map(({ targetId }) => targetId);
  }

  /** Evaluates an expression in a worker. */
  async run(targetId: string, expression: string): Promise<void> {
    const { sessionId } = await this.#session.send('Target.attachToTarget', {
      targetId,
      flatten: false,
    });
    const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression } });
    await this.#session.send('Target.sendMessageToTarget', { sessionId, message });
  }
}

/** Simulates an allocation failure in the middle of a step. */
const CRASH_SCRIPT =
  "setTimeout(() => { throw new RangeError('Array buffer allocation failed'); }); 0";

test('each member has its own worker and recovers transparently when it crashes', async ({
  page,
}) => {
  const playground = new Playground(page);
  await playground.open();
  const workers = await MemberWorkers.of(page);
  const put = async (key: string): Promise<void> => {
    await playground.type(
      `etcdctl put ${key} v && etcdctl get ${key} --print-value-only | sed s/^/${key}-/`,
    );
    await expect(playground.output).toContainText(`${key}-v`);
  };
  const dead = new Set<string>();
  for (const key of ['a', 'b']) {
    await expect
      .poll(async () => (await workers.list()).filter((id) => !dead.has(id)).length)
      .toBe(3);
    for (const id of await workers.list()) {
      await workers.run(id, CRASH_SCRIPT);
      dead.add(id);
    }
    await put(key);
  }
  // At maximum speed, which is too fast to watch, all members run in one thread.
  await page.getByLabel('Speed').selectOption('fastest');
  await expect.poll(async () => workers.list()).toHaveLength(0);
  await put('c');
  await page.getByLabel('Speed').selectOption('1');
  await expect.poll(async () => workers.list()).toHaveLength(3);
  await put('d');
  for (const name of ['etcd-1', 'etcd-2', 'etcd-3'])
    await expect(playground.member(name)).toHaveAccessibleName(/, up/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await playground.type('play script | grep -c crash | sed s/^/crashes-/');
  await expect(playground.output).toContainText('crashes-0');
});

test('member workers start only after the commands have loaded', async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/assets/commands-*.js', (route) => released.then(() => route.continue()));
  await page.goto('./');
  await new Playground(page).waitForLeader();
  const workers = await MemberWorkers.of(page);
  expect(await workers.list()).toEqual([]);
  release();
  await expect.poll(async () => workers.list()).toHaveLength(3);
});
