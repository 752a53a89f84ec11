/** Links that are mistyped, and links that are used before they have finished opening. */
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';

test('an unknown lesson is reported, with a way to the course', async ({ page }) => {
  await page.goto('./?lesson=99-none');
  await expect(page.getByRole('alert')).toContainText('a lesson that does not exist: “99-none”');
  await page.getByRole('button', { name: 'Show all lessons' }).click();
  await expect(page).toHaveURL(/[?&]page=course$/);
  await expect(page.getByRole('main')).toContainText('Terms and the first election');
});

for (const [address, message] of [
  ['?lesson=terms-and-elections&beat=99', 'step that does not exist: “beat=99”'],
  ['?lesson=terms-and-elections&beat=two', 'step that does not exist: “beat=two”'],
  ['?client-port=70000', 'invalid port'],
  ['?utm_source=mail&scenario=split', 'unknown parameter, which was ignored: “scenario=split”'],
  [
    '#lesson=terms-and-elections',
    'unknown parameter, which was ignored: “#lesson=terms-and-elections”',
  ],
] as const) {
  test(`${address} is reported`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.getByRole('alert')).toContainText(message);
  });
}

test(
  'a command typed while a link is replayed applies at the moment of the link',
  FRESH_BROWSER,
  async ({ page, playground }) => {
    const spec = {
      ...newRunSpec(1, defaultRunOptions()),
      commands: [etcdctlAt(15_000_000, 'put', 'late', 'from-the-link')],
    };
    // Without this file the controller shows the start of the run, but cannot replay it yet.
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route(/\/assets\/calls-[^/]*\.js$/, (route) =>
      released.then(() => route.continue()),
    );
    await page.goto(`./#${pausedLink(spec, 20_000_000, { panels: 'terminal' })}`);
    await playground.type('etcdctl get late');
    release();
    await expect.poll(() => playground.seconds()).toBeGreaterThanOrEqual(20);
    await playground.resume();
    await expect(playground.output).toContainText('from-the-link');
    await expect(page.getByText('this is a new branch')).toBeHidden();
  },
);

test(
  'a lesson link shows its progress, and loads its text and its code in parallel',
  FRESH_BROWSER,
  async ({ page }) => {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route(/\/assets\/what-is-etcd-[^/]*\.js$/, (route) =>
      released.then(() => route.continue()),
    );
    const requests = ['what-is-etcd', 'lesson-player', 'calls', 'open-lesson'].map((name) =>
      page.waitForRequest(`**/assets/${name}-*.js`),
    );
    const files = new Set<string>();
    page.on('request', (request) => void files.add(request.url()));
    await page.goto('./?lesson=what-is-etcd');
    await Promise.all(requests);
    await expect(page.getByRole('main')).toHaveText('Opening the lesson…');
    expect(page.workers().filter((worker) => worker.url().includes('node-worker'))).toEqual([]);
    // Each file delays the lesson. If this fails, add the new ones to tools/vite/chunks.ts.
    expect([...files].filter((url) => url.includes('/assets/')).length).toBeLessThanOrEqual(32);
    release();
    await new LessonCard(page).isAt(1);
    await expect(page.getByText('Opening the lesson…')).toBeHidden();
  },
);
