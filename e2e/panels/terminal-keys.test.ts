/** Checks where keys go when clicks and typing alternate. `fill()` would hide a lost focus. */
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

test('a terminal user keeps typing after a click @ci', async ({ playground, page }) => {
  const prompt = page.getByRole('textbox', { name: 'Command line' });
  const click = (name: string) => page.getByRole('button', { name }).first().click();
  const clicks = {
    kill: () => click('Kill the leader'),
    restart: () => click('Restart'),
    tab: () => page.getByRole('tab', { name: 'Terminal' }).click(),
    menu: async () => {
      await click('Partition the network');
      await page.getByRole('menuitem', { name: 'Isolate a follower' }).click();
    },
    safari: async () => {
      await click('Repair everything');
      // Safari does not focus a clicked button.
      await page.evaluate(() => document.querySelector<HTMLElement>(':focus')?.blur());
    },
    card: () => playground.clickMemberAction('etcd-2', 'Freeze'),
  };
  await playground.openCluster(1);
  await clicks.tab();
  await expect(prompt).toBeFocused();
  for (const [name, act] of Object.entries(clicks)) {
    await playground.waitForLeader();
    await act();
    await page.keyboard.type(`echo ${name}`);
    await expect(prompt).toHaveValue(`echo ${name}`);
    await page.keyboard.press('Control+u');
  }
  await page.keyboard.type('echo half');
  await click('Repair everything');
  await page.keyboard.press('Enter');
  await expect(playground.output).toContainText(/echo half\s*half/);
  await playground.pause();
  await page.keyboard.press('ArrowUp');
  await expect(prompt).toHaveValue('echo half');
});

test('a terminal user keeps typing after a double click in a menu', async ({
  playground,
  page,
}) => {
  const prompt = page.getByRole('textbox', { name: 'Command line' });
  await playground.openCluster(1);
  await playground.waitForLeader();
  await playground.openPanel('Terminal');
  await expect(prompt).toBeFocused();
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate a follower' }).dblclick();
  await page.keyboard.type('echo twice');
  await expect(prompt).toHaveValue('echo twice');
});

test('shortcuts work after leaving the terminal', async ({ playground, page }) => {
  const prompt = page.getByRole('textbox', { name: 'Command line' });
  await playground.openCluster(1);
  await playground.openPanel('Terminal');
  await expect(prompt).toBeFocused();
  await playground.member('etcd-2').locator('.disc').click();
  await page.keyboard.press('k');
  await expect(playground.output).toContainText('play kill etcd-2');
  await prompt.click();
  await playground.pause();
  await page.keyboard.type('3k');
  await expect(playground.output).toContainText('play kill etcd-3');
  for (const key of ['Escape', 'Tab']) {
    await prompt.click();
    await page.getByRole('tab', { name: 'Events' }).click();
    await page.keyboard.press(key);
    await page.keyboard.press('l');
    await expect(page.locator('.log-card')).toBeVisible({ visible: key === 'Tab' });
  }
  await expect(prompt).toHaveValue('');
});

test(
  'keys typed while the terminal loads reach it',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/assets/Terminal-*.js', (route) => held.then(() => route.continue()));
    await playground.openCluster(1);
    await playground.openPanel('Terminal');
    await page.keyboard.type('etcdctl put shelf oax');
    await page.keyboard.press('Backspace');
    await page.keyboard.type('k\netcd');
    release();
    await expect(playground.output).toContainText(/put shelf oak\s*OK/);
    await page.keyboard.type('ctl get');
    await expect(page.getByRole('textbox', { name: 'Command line' })).toHaveValue('etcdctl get');
  },
);

test.describe('on a tablet', () => {
  test.use({ viewport: { width: 1180, height: 740 }, hasTouch: true, isMobile: true });

  test('only a key returns the focus to the prompt', async ({ playground, page }) => {
    const prompt = page.getByRole('textbox', { name: 'Command line' });
    await playground.openCluster(1);
    await page.getByRole('tab', { name: 'Terminal' }).tap();
    await prompt.tap();
    await page.getByRole('button', { name: 'Kill the leader' }).tap();
    await expect(playground.output).toContainText('play kill');
    await expect(prompt).not.toBeFocused();
    await page.keyboard.type('echo');
    await expect(prompt).toHaveValue('echo');
  });
});
