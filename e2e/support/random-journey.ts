/** Makes a seeded journey through the playground's controls, stepping a paused cluster. */
import type { Locator } from '@playwright/test';
import { elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { expect, type Playground } from './playground.ts';

const MOVES = 10;

/** Waits for all earlier commands. A new speed is shown only once the worker has confirmed it. */
export async function caughtUp({ page }: Playground): Promise<void> {
  const speed = page.locator('select[aria-label="Speed"]');
  const other = (await speed.inputValue()) === '1' ? '2' : '1';
  await speed.selectOption(other);
  await expect(speed).toHaveValue(other);
}

/** Clicks Step several times at once, so that the page need not render the states in between. */
export async function step(playground: Playground, count: number): Promise<void> {
  await playground.page.locator('button[aria-label="Step"]').evaluate((button: HTMLElement, n) => {
    for (let i = 0; i < n; i++) button.click();
  }, count);
  await caughtUp(playground);
}

/** Leaves the page paused, on the second of two branches. */
export async function randomJourney(playground: Playground, seed: number): Promise<void> {
  const { page, requestForm: form } = playground;
  const random = createPrng(seed, 'journey');
  const any = <T>(list: readonly T[]): T => elementAt(list, random.nextBelow(list.length));
  /** Clicks one of the controls, unless the cluster's state leaves none. */
  const clickAny = (controls: Locator): Promise<void> =>
    controls.evaluateAll(
      (all: HTMLElement[], n) => all[n % all.length]?.click(),
      random.nextBelow(60),
    );
  const labeled = (start: string): Locator => page.locator(`button[aria-label^="${start}"]`);
  const request = (method: string) => async (): Promise<void> => {
    await form.getByText(method, { exact: true }).dispatchEvent('click');
    await form.locator('[name="key"]').fill(any(['a', 'a', 'b']));
    await form.getByLabel('Member').selectOption({ index: any([0, 0, 1, 2, 3]) });
    await form.getByText('Send', { exact: true }).dispatchEvent('click');
  };
  const dialog = page.getByRole('dialog');
  const inMembersDialog = async (...buttons: readonly Locator[]): Promise<void> => {
    await playground.member('etcd-1').press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Add or remove members' }).click();
    await expect(dialog.locator('.member-row, .data-error').first()).toBeVisible();
    for (const button of buttons) await clickAny(button);
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
  };
  const moves = [
    ...['Put', 'Put', 'Put', 'Get', 'Watch', 'Delete'].map(request),
    () => clickAny(labeled('Kill etcd-')),
    () => clickAny(labeled('Restart etcd-')),
    () => clickAny(labeled('Repair everything')),
    async () => {
      await labeled('Partition the network').click();
      await expect(page.getByRole('menuitem').first()).toBeVisible();
      await clickAny(page.getByRole('menuitem', { name: /^Isolate/ }));
      await page.keyboard.press('Escape');
    },
    async () => {
      await inMembersDialog(dialog.getByRole('button', { name: /^Add etcd-/ }));
      await step(playground, 4);
      await inMembersDialog(dialog.getByRole('button', { name: /^Start etcd-/ }));
    },
    () => inMembersDialog(labeled('Remove etcd-'), dialog.locator('.data-note button')),
  ];

  await playground.pause();
  await playground.begin(() => playground.type(`play new --seed ${seed}`));
  // The cluster has run for as long as this machine took, so branch off at time 0.
  await playground.timeline.press('Home');
  await caughtUp(playground);
  await playground.openRequests();
  await request('Watch')();
  await playground.setStepSize('state');
  // etcd refuses membership changes in the first five seconds.
  await step(playground, 18);
  for (let left = MOVES; left > 0; left--) {
    await any(moves)();
    await step(playground, any([1, 2, 4, 8]));
  }
  await caughtUp(playground);
}
