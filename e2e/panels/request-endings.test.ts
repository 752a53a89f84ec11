import { expect, test } from '../support/playground.ts';

test('a put to an isolated leader times out, is explained, and is lost after the repair', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.openCluster(1);
  const { leader } = await playground.waitForLeader();
  await expect(await playground.request('put', 'fruit', { value: 'fig' })).toContainText('OK');
  await playground.pause();
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate the leader' }).click();
  const put = await playground.request('put', 'fruit', { value: 'pear', through: leader });
  await playground.setSpeed('2×');
  await playground.resume();
  const caption = page.getByLabel('Latest event');
  const timeout = `Your put fruit pear timed out: ${leader} was cut off from the majority.`;
  await expect(caption).toContainText(timeout);
  await expect(page.locator('.event-list')).toContainText(timeout);
  await expect(put).toContainText('Error: context deadline exceeded');
  await put.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByText(/Why did .*put fruit pear.* time out/)).toBeVisible();
  await page.getByRole('tab', { name: 'Client' }).click();
  await expect(put).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.key-table table')).toBeInViewport({ ratio: 0.99 });

  await page.getByRole('button', { name: 'Repair everything' }).click();
  await expect(caption).toContainText('Your put fruit pear was lost');
  await expect(put).toContainText('The write was lost');
  await caption.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByText(/Why did entry \d+ of term \d+ disappear/)).toBeVisible();

  await playground.pause();
  await page.reload();
  // The caption shows earlier events while the run is being restored.
  await expect(caption).toContainText('Your put fruit pear was lost');
  await caption.getByRole('button', { name: 'Why?' }).click();
  const explanation = page.locator('.why-explanation');
  await expect(explanation).toContainText('Your put fruit pear was lost');
  await expect(explanation.getByRole('listitem').first()).toContainText('entry overwrites it');
  await expect(explanation.locator('.reasons')).not.toContainText('was lost');
});

test('a late put without a majority never enters a log, and still says why after the repair', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  await playground.waitForLeader();
  await page.getByRole('button', { name: 'More faults' }).click();
  await page.getByRole('menuitem', { name: 'Kill a majority' }).click();
  await playground.type('play run 4s');
  const put = await playground.request('put', 'fruit', { value: 'fig' });
  await playground.setSpeed('as fast as possible');
  await expect(page.getByLabel('Latest event')).toContainText(
    'Your put fruit fig never entered a log: too many members were down.',
  );
  await page.getByRole('button', { name: 'Repair everything' }).click();
  await playground.waitForLeader();
  await expect(put).toContainText('Too many members were down. The write never entered a log');
});

test('a watch on an isolated follower keeps its member and its events', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  const { leader } = await playground.waitForLeader();
  const follower = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  const watch = await playground.request('watch', 'fruit', { through: follower });
  const caption = page.getByLabel('Latest event');
  await expect(caption).toContainText('created a watch');
  await playground.request('put', 'fruit', { value: 'fig' });
  await expect(watch).toContainText('PUT fig');
  await playground.clickMemberAction(follower, 'Isolate');
  await playground.setSpeed('as fast as possible');
  await expect(watch).toContainText(`Watch ended fruit · ${follower} → PUT fig`);
  await expect(watch).toContainText('etcdserver: no leader');
  await expect(caption).toContainText(
    `Your watch on fruit was canceled: ${follower} was cut off from the majority.`,
  );
});

test('Step in Present mode stops when a put succeeds, and when one times out', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.openCluster(1);
  await playground.pause();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  const figure = page.locator('.client').first();
  const caption = page.getByLabel('Latest event');
  const moment = async () => [await playground.seconds(), await caption.textContent()];
  const putAndStepTo = async (result: string) => {
    await page.getByRole('button', { name: 'Put', exact: true }).click();
    await expect(figure).toContainText('put x');
    for (let steps = 0; !(await figure.textContent())?.includes(result); steps++) {
      expect(steps).toBeLessThan(40);
      // `stepUntilLater` repeats a slow step, which could pass the ending.
      await playground.drawn();
      const before = await moment();
      await page.keyboard.press('.');
      await expect.poll(moment).not.toEqual(before);
    }
  };
  await putAndStepTo('OK');
  await expect(caption).toContainText(/Your put x \S+ succeeded/);

  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate the leader' }).click();
  await putAndStepTo('timed out');
  await expect(caption).toContainText(/Your put x \S+ timed out/);
  await expect(figure).toContainText('put x');
  await expect(figure).not.toContainText('…');
});

test('Why? in the caption scrolls to its answer on a phone', async ({ playground, page }) => {
  await playground.openCluster(1);
  await playground.waitForLeader();
  await playground.request('put', 'fruit', { value: 'fig' });
  const caption = page.getByLabel('Latest event');
  await expect(caption).toContainText('Your put fruit fig succeeded');
  await playground.pause();
  await page.setViewportSize({ width: 375, height: 667 });
  await caption.getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-explanation').getByRole('listitem').first()).toBeInViewport();
});

test('a put fails for lack of a majority if no side has one', async ({ playground, page }) => {
  await playground.openCluster(1);
  await playground.pause();
  await playground.type('play partition etcd-1 / etcd-2 / etcd-3');
  const put = await playground.request('put', 'fruit', { value: 'pear', through: 'etcd-1' });
  await expect(page.locator('.request-preview')).toContainText('etcd-1 cannot reach a majority');
  await playground.setSpeed('2×');
  await playground.resume();
  const timeout = /Your put fruit pear timed out: etcd-\d could not reach a majority\./;
  await expect(page.getByLabel('Latest event')).toContainText(timeout);
  await expect(page.locator('.event-list')).toContainText(timeout);
  await expect(put).toContainText('could not reach a majority');
});
