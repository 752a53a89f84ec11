import { SECOND_TRY_MILLIS } from '#runtime/browser/start-engine.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

/**
 * Tests for the stored cluster across reloads, in a second tab, and in a browser without storage.
 */
test.describe('the stored cluster', () => {
  test('resumes at the same time after a reload, with its keys intact', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.request('put', 'foo', { value: 'kept' });
    await expect(playground.answers).toContainText('OK');
    const { leader, term } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Kill');
    await playground.waitForLeader({ after: term });
    await playground.pause();
    const instant = await playground.seconds();

    await page.reload();
    await expect(page.getByText(`Your run was restored at ${String(instant)}`)).toBeVisible();
    await expect(playground.member(leader)).toHaveAccessibleName(/down/);
    // The run was paused and stays paused.
    await expect.poll(() => playground.seconds()).toBe(instant);
    await playground.resume();

    await playground.clickMemberAction(leader, 'Restart');
    await expect(playground.member(leader)).toHaveAccessibleName(/follower/);
    const answer = await playground.request('get', 'foo', { through: leader });
    await expect(answer).toContainText('kept');
  });

  test('lists a watch again after a reload, so that it can be stopped', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const watch = await playground.request('watch', 'foo');
    await playground.request('put', 'foo', { value: 'before' });
    await expect(watch).toContainText('PUT before');

    await page.reload();
    await expect(watch).toContainText('Watching foo');
    await playground.setSpeed('1×');
    await playground.request('put', 'foo', { value: 'after' });
    await expect(watch).toContainText('PUT after');
    await watch.getByRole('button', { name: 'Stop' }).click();
    await expect(playground.watches).toBeHidden();
    await page.getByRole('tab', { name: 'Data' }).click();
    await page.getByRole('button', { name: 'Watchers', exact: true }).click();
    await expect(page.getByText('No watchers.')).toBeVisible();
  });

  test('keeps every acknowledged write when reloaded mid-loop at maximum speed', async ({
    playground,
    page,
  }) => {
    test.slow();
    await playground.open();
    await playground.openPanel('Terminal');
    const answered = async (): Promise<number> =>
      ((await playground.output.textContent()) ?? '').match(/OK/g)?.length ?? 0;
    for (let round = 1; round <= 3; round++) {
      // The put that was running at the last reload has printed its result since.
      const earlier = await answered();
      await page.getByLabel('Speed').selectOption('fastest');
      await playground.type(`for i in $(seq 1 2000); do etcdctl put r${String(round)}/k$i v; done`);
      await expect.poll(answered, { timeout: 60_000 }).toBeGreaterThan(30 * round);
      const oks = (await answered()) - earlier;
      await page.reload();
      await expect(page.getByText('Your run was restored')).toBeVisible();
      await playground.openPanel('Terminal');
      await playground.type(
        `echo keys $(etcdctl get r${String(round)}/ --prefix --keys-only | grep -c k)`,
      );
      await expect(playground.output).toContainText(/keys \d+/);
      const keys = Number(/keys (\d+)/.exec((await playground.output.textContent()) ?? '')?.[1]);
      expect(keys).toBeGreaterThanOrEqual(oks);
    }
  });

  test('is not taken by a linked lesson until the lesson ends', async ({
    playground,
    page,
    context,
  }) => {
    const lesson = new LessonCard(page);
    await lesson.open('what-is-etcd');
    const other = new Playground(await context.newPage());
    await other.open();
    await expect(other.page.getByText('another tab')).toBeHidden();
    await expect(await other.request('put', 'mine', { value: 'quince' })).toContainText('OK');
    await other.pause();
    await other.page.close();
    const savedValue = page.getByText('quince').first();
    await playground.goTo('Playground');
    await expect(savedValue).toBeAttached();

    await test.step('it can be restored after the cluster of a lesson replaces it', async () => {
      await lesson.open('what-is-etcd');
      await lesson.button('Open in the playground').click();
      await page.getByRole('button', { name: 'Restore previous cluster' }).click();
      await expect(savedValue).toBeAttached();
    });

    await test.step('it opens in place of an unknown lesson', async () => {
      await page.goto('./?lesson=none');
      await expect(savedValue).toBeAttached();
    });
  });

  test('belongs to one tab, and a second tab gets its own cluster with a notice', async ({
    playground,
    context,
  }) => {
    await playground.open();
    await playground.request('put', 'mine', { value: 'first' });
    await expect(playground.answers).toContainText('OK');
    const second = await context.newPage();
    await second.goto('./');
    await expect(second.getByText('Your run is open in another tab')).toBeVisible({
      timeout: 30_000,
    });
    const other = new Playground(second);
    await expect(other.headline).toHaveAttribute('aria-label', /is leader in term/);
    await other.setSpeed('1×');
    const missing = await other.request('get', 'mine');
    await expect(missing).toContainText('No such key');
    await expect(missing).not.toContainText('first');
    await second.close();
    const answer = await playground.request('get', 'mine');
    await expect(answer).toContainText('first');
  });

  test('is removed when the user deletes all stored data', async ({ playground, page }) => {
    await playground.open();
    await playground.request('put', 'foo', { value: 'gone' });
    await expect(playground.answers).toContainText('OK');
    await page.evaluate(() => sessionStorage.setItem('etcd-playground.notes-open', 'true'));
    await page.getByRole('button', { name: 'Help, legend and shortcuts' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete all stored data' }).click();
    await playground.begin(async () =>
      page.getByRole('dialog').getByRole('button', { name: 'Confirm deletion' }).click(),
    );
    await expect
      .poll(() => page.evaluate(() => sessionStorage.getItem('etcd-playground.notes-open')))
      .toBeNull();
    const answer = await playground.request('get', 'foo');
    await expect(answer).toContainText('No such key');
    await expect(answer).not.toContainText('gone');
    await page.reload();
    await playground.waitForLeader();
    const again = await playground.request('get', 'foo');
    await expect(again).toContainText('No such key');
    await expect(again).not.toContainText('gone');
  });

  test(
    'is deleted without touching the caches of other sites on the origin',
    FRESH_BROWSER,
    async ({ playground, page }) => {
      await playground.open();
      await page.evaluate(async () => {
        await Promise.all([caches.open('another-project'), caches.open('etcd-playground-old')]);
      });
      await page.getByRole('button', { name: 'Help, legend and shortcuts' }).click();
      await page
        .getByRole('dialog')
        .getByRole('button', { name: 'Delete all stored data' })
        .click();
      await playground.begin(async () =>
        page.getByRole('dialog').getByRole('button', { name: 'Confirm deletion' }).click(),
      );
      await expect.poll(() => page.evaluate(() => caches.keys())).toEqual(['another-project']);
    },
  );
});

test.describe('a browser without storage', FRESH_BROWSER, () => {
  // When site data is blocked, lock requests are rejected too.
  for (const [what, type, method] of [
    ['databases', 'IDBFactory', 'open'],
    ['locks', 'LockManager', 'request'],
  ] as const) {
    test(`runs in memory and shows a notice when ${what} are blocked`, async ({
      playground,
      page,
    }) => {
      const refuse = `Object.defineProperty(${type}.prototype, '${method}', { value: () => { throw new DOMException('refused', 'SecurityError'); } });\n`;
      await page.route('**/assets/*.js', async (route) => {
        const response = await route.fetch();
        await route.fulfill({ response, body: refuse + (await response.text()) });
      });
      await playground.open();
      await expect(page.getByText('This cluster is in memory only')).toBeVisible({
        timeout: 30_000,
      });
      await playground.request('put', 'foo', { value: 'bar' });
      await expect(playground.answers).toContainText('OK');
      // A chunk may still be loading, and its handler would fail once the page has closed.
      await page.unrouteAll({ behavior: 'wait' });
    });
  }
});

test.describe('startup', FRESH_BROWSER, () => {
  test('shows a notice and a retry button when it takes too long', async ({ playground, page }) => {
    let hangs = true;
    await page.route('**/*simulation*.js', async (route) => {
      if (!hangs) await route.continue();
    });
    await page.goto('./');
    await expect(page.getByText('The cluster is taking a long time to start.')).toBeVisible({
      timeout: 30_000,
    });
    hangs = false;
    await page.getByRole('button', { name: 'Try again' }).click();
    await playground.waitForLeader();
    await expect(page.getByText('The cluster is taking a long time to start.')).toBeHidden();
  });

  test('requests the simulator once, ahead of the fonts', async ({ playground, page }) => {
    // After a stall, the page would start a spare worker. The next test covers that.
    await page.addInitScript((skipped) => {
      window.setTimeout = new Proxy(setTimeout, {
        apply: (set, _, args): unknown =>
          args[1] === skipped ? 0 : Reflect.apply(set, window, args),
      });
    }, SECOND_TRY_MILLIS);
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/assets/first-screen-*.js', (route) =>
      released.then(() => route.continue()),
    );
    const files: string[] = [];
    page.on('request', (request) => void files.push(request.url()));
    const requests = (name: string): string[] => files.filter((url) => url.includes(name));
    await page.goto('./', { waitUntil: 'commit' });
    await expect.poll(() => requests('simulation-thread-')).toHaveLength(1);
    expect(requests('.woff2')).toEqual([]);
    release();
    await expect(playground.member('etcd-3')).toBeVisible();
    expect(requests('simulation-thread-')).toHaveLength(1);
  });

  test('replaces a worker that never starts', async ({ playground, page }) => {
    // The page also preloads the script, so mark the request of the first worker.
    await page.addInitScript(() => {
      let count = 0;
      window.Worker = class extends Worker {
        constructor(url: string | URL, options?: WorkerOptions) {
          super(count++ === 0 ? `${String(url)}?first` : url, options);
        }
      };
    });
    let silenced = 0;
    await page.route(/simulation-worker.*\?first$/, (route) => {
      silenced++;
      return route.fulfill({ contentType: 'text/javascript', body: '' });
    });
    await page.goto('./');
    await expect(playground.member('etcd-3')).toBeVisible();
    expect(silenced).toBe(1);
    await expect
      .poll(() => page.workers().filter((worker) => worker.url().includes('simulation')))
      .toHaveLength(1);
  });

  for (const [feature, path, remove] of [
    ['URL.canParse', './real.html', () => Reflect.deleteProperty(URL, 'canParse')],
    ['popovers', './', () => Reflect.deleteProperty(HTMLElement.prototype, 'showPopover')],
    ['CSS zoom', './', () => Reflect.set(CSS, 'supports', (name: string) => name !== 'zoom')],
  ] as const) {
    test(`asks for a newer browser in one without ${feature}`, async ({ page }) => {
      await page.addInitScript(remove);
      await page.goto(path);
      await expect(page.getByText(/needs a newer browser: Chrome or Edge \d+/)).toBeInViewport();
      await expect(page.locator('#root')).toBeHidden();
    });
  }
});

test.describe('a shared link', () => {
  test('is rejected with a reason if invalid, and the stored cluster is kept', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.request('put', 'foo', { value: 'kept' });
    await expect(playground.answers).toContainText('OK');
    await page.goto('about:blank');
    await page.goto('./#run=%%%garbage');
    await expect(page.getByRole('alert')).toContainText('The link does not contain a valid run');
    await playground.waitForLeader();
    await page.goto('about:blank');
    await page.goto('./');
    await playground.waitForLeader();
    const answer = await playground.request('get', 'foo');
    await expect(answer).toContainText('kept');
  });

  test(
    'opens the same run in another browser',
    FRESH_BROWSER,
    async ({ playground, page, browser, baseURL }) => {
      await page.addInitScript(() => {
        Object.defineProperty(navigator.clipboard, 'writeText', {
          value: (text: string) => ((globalThis as { copied?: string }).copied = text),
        });
      });
      await playground.open();
      await playground.request('put', 'foo', { value: 'shared' });
      await expect(playground.answers).toContainText('OK');
      await playground.pause();
      const instant = await playground.seconds();
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await page.getByRole('button', { name: 'Copy link' }).click();
      await expect(page.getByText('Copied.')).toBeVisible();
      const link = await page.evaluate(() => (globalThis as { copied?: string }).copied);
      const context = await browser.newContext(baseURL === undefined ? {} : { baseURL });
      const other = new Playground(await context.newPage());
      await other.page.goto(link ?? '');
      await other.waitForLeader();
      // A link copied while paused opens paused.
      await other.setSpeed('10×');
      await other.resume();
      const run = await page.getByText(/^3 members · seed \d+/).textContent();
      await expect(other.page.getByText(run ?? '')).toBeVisible();
      await expect.poll(async () => other.seconds(), { timeout: 30_000 }).toBeGreaterThan(instant);
      await expect(await other.request('get', 'foo')).toContainText('shared');
      await context.close();
    },
  );
});
