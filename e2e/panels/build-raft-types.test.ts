/** The download of the Build Raft editor's language service. */
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const OPTIONS = { tag: [FRESH_BROWSER.tag, '@full'] };
const SERVICE = /assets\/typescript-/;

test('the tests run if the language service cannot load', OPTIONS, async ({ page }) => {
  await page.context().route(SERVICE, (route) => route.abort());
  await page.goto('./?page=build-raft');
  await expect(page.getByText('No type checks')).toBeVisible();
  await page.getByRole('button', { name: 'Run tests' }).click();
  await expect(page.getByRole('heading', { name: /^Rule broken/ })).toBeVisible();
});

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' });

  test(
    'only the editor downloads the service, which then works offline and in Chinese @ci',
    OPTIONS,
    async ({ page, playground }) => {
      const requested: string[] = [];
      page.context().on('request', (request) => requested.push(request.url()));
      const cached = (): Promise<string[]> =>
        page.evaluate(async () => {
          const [name = ''] = await caches.keys();
          return (await (await caches.open(name)).keys()).map(({ url }) => url);
        });
      const ofService = (urls: readonly string[]) => urls.filter((url) => SERVICE.test(url));
      await page.goto('./');
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      expect((await cached()).join()).toContain('BuildRaftPage');
      expect(ofService([...requested, ...(await cached())])).toEqual([]);

      await page.goto('./?page=build-raft');
      await expect.poll(async () => ofService(await cached())).toHaveLength(2);
      await playground.goOffline();
      await page.reload();
      await page.getByRole('textbox', { name: /^Your code/ }).press('ControlOrMeta+a');
      await page.keyboard.insertText('export const onStart = (state, ctx) => missing + ctx');
      await page.getByRole('button', { name: '中文' }).click();
      await expect(page.getByRole('button', { name: '警告' })).toContainText('找不到名称', {
        timeout: 60_000,
      });
      await page.getByRole('textbox', { name: /^你的代码/ }).press('End');
      await page.keyboard.type('.setT');
      await expect(page.getByText('替换同名的计时器')).toBeVisible();
    },
  );
});
