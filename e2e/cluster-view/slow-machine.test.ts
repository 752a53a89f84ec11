/** Event orders that are rare on a fast machine, but common on a slow one. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

// A reused page may already have loaded the lazy parts.
test.use(LOADS_PAGE);

/** Presses the keys once an element appears, before any other task or animation frame can run. */
const pressOnArrival = (page: Page, selector: string, keys: readonly string[]): Promise<void> =>
  page.evaluate(
    (wanted) =>
      new MutationObserver((_, observer) => {
        if (document.querySelector(wanted.selector) === null) return;
        observer.disconnect();
        for (const key of wanted.keys)
          document.activeElement?.dispatchEvent(
            new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
          );
      }).observe(document.body, { subtree: true, childList: true }),
    { selector, keys },
  );

test('the terminal and the form take keys as soon as they appear', async ({ playground, page }) => {
  await playground.open();
  await playground.pause();
  await test.step('Escape leaves the terminal', async () => {
    await pressOnArrival(page, '.terminal', ['Escape', '1']);
    await page.keyboard.press('t');
    await expect(page.getByRole('region', { name: 'etcd-1', exact: true })).toBeVisible();
    await expect(page.getByRole('textbox', { name: 'Command line' })).not.toBeFocused();
  });
  await test.step('a letter for the form is not a shortcut', async () => {
    await pressOnArrival(page, 'input[name="key"]', ['t']);
    await page.keyboard.press('n');
    await expect(playground.requestForm.getByLabel('Key', { exact: true })).toBeFocused();
  });
});

test(
  'Escape leaves a terminal that is still loading',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/assets/Terminal-*.js', (route) => held.then(() => route.continue()));
    await playground.open();
    for (const key of ['t', 'Escape', '1']) await page.keyboard.press(key);
    await expect(page.getByRole('region', { name: 'etcd-1', exact: true })).toBeVisible();
    release();
    await expect(playground.terminal).toBeVisible();
    await page.keyboard.press('2');
    await expect(page.getByRole('region', { name: 'etcd-2', exact: true })).toBeVisible();
  },
);

test(
  'a dialog and a panel open while frames keep interrupting their rendering',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    await playground.open();
    await page.evaluate(() => {
      // React yields after 5 ms of work, which now pass whenever it reads the clock.
      const now = performance.now.bind(performance);
      let skipped = 0;
      performance.now = () => now() + (skipped += 5);
      // It resumes by posting null to itself. The delay lets the cluster's next frame come first.
      // oxlint-disable-next-line typescript/unbound-method -- the proxy passes on its receiver
      MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
        apply: (post, port, args) => {
          const send = (): void => void Reflect.apply(post, port, args);
          if (args[0] === null) setTimeout(send, 200);
          else send();
        },
      });
    });
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toContainText('Kill selected member');
    await page.keyboard.press('Escape');
    await page.keyboard.press('t');
    await expect(playground.terminal).toBeVisible();
  },
);
