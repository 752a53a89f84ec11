import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec, runToFragment } from '../support/engine.ts';
import { expect, test } from '../support/playground.ts';

test('the default target keeps a put and a watch working across the loss of the leader', async ({
  playground,
  page,
}) => {
  // The seed is fixed because split votes can take so long that the member cancels the watch.
  await page.goto(`./#${runToFragment(newRunSpec(7, defaultRunOptions()))}`);
  const send = playground.requestForm.getByRole('button', { name: 'Send' });
  await send.click();
  await expect(playground.answers).toContainText('put fruit fig → OK · revision 2', {
    timeout: 30_000,
  });
  await playground.setSpeed('1×');
  const watch = await playground.request('watch', 'fruit');
  await expect(await playground.request('put', 'fruit', { value: 'pear' })).toContainText('OK');
  await expect(watch).toContainText('PUT pear · revision 3');

  // While paused, the second put is certain to be sent before the election.
  await playground.pause();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await expect(
    page.locator('.key-table').getByRole('columnheader', { name: 'down' }),
  ).toBeVisible();
  const put = await playground.request('put', 'fruit', { value: 'kiwi' });
  await expect(put).toContainText('Waiting for a leader');
  await playground.resume();
  await expect(put).toContainText('OK · revision 4', { timeout: 30_000 });
  await expect(watch).toContainText('PUT kiwi · revision 4');
  // The follower's copy is also stale until it has applied the put.
  await expect(page.locator('.key-table').getByRole('cell', { name: 'kiwi' })).toHaveCount(2);
  await expect(
    page.locator('.key-table').getByRole('cell', { name: 'pear stale' }),
  ).toBeInViewport();
  expect(await axeViolations(page, { part: '.client-panel' })).toEqual([]);

  await watch.getByRole('button', { name: 'Stop' }).click();
  await expect(playground.watches).toBeHidden();
});

test('a member that is cut off serves a stale serializable read and times out a linearizable one', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  const { leader } = await playground.waitForLeader();
  const follower = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  await playground.request('put', 'fruit', { value: 'fig' });
  await expect(page.locator('.key-table').getByRole('cell', { name: 'fig' })).toHaveCount(3);
  await playground.type(`play isolate ${follower}`);
  await expect(await playground.request('put', 'fruit', { value: 'pear' })).toContainText('OK');

  const panel = page.getByRole('region', { name: 'Client', exact: true });
  const read = await playground.request('get', 'fruit', { through: follower });
  await expect(panel).toContainText(`${follower} is cut off from the majority.`);
  await playground.setSpeed('as fast as possible');
  await expect(read).toContainText('context deadline exceeded', { timeout: 30_000 });
  await playground.setSpeed('1×');
  await expect(page.locator('.log-card')).toContainText(`${follower} is behind`);
  await panel.getByRole('button', { name: 'fig stale' }).click();
  await expect(read).toContainText(`fig · from ${follower} · revision 2`);
  await expect(read).toContainText('This result is stale');

  await playground.type((await panel.locator('.request-command').textContent()) ?? '');
  await expect(playground.output).toContainText(/--consistency=s\s*fruit\s*fig/);
});

test('a lost quorum names the way out and leaves the table in view', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.openCluster(1);
  await expect(await playground.request('put', 'fruit', { value: 'fig' })).toContainText('OK');
  const watch = await playground.request('watch', 'fruit');
  await page.getByRole('button', { name: 'Kill etcd-1' }).click();
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate a follower (leaves no quorum)' }).click();
  await playground.setSpeed('as fast as possible');
  const panel = page.getByRole('region', { name: 'Client', exact: true });
  await expect(panel).toContainText('No quorum. Restart etcd-1', { timeout: 30_000 });
  const put = await playground.request('put', 'fruit', { value: 'pear' });
  await expect(put).toContainText('Error', { timeout: 30_000 });
  await expect(watch).toContainText('Watch ended');
  await expect(panel.getByRole('table')).toBeInViewport({ ratio: 0.99 });
});

test('n focuses the form, whose draft survives a change of tab', async ({ playground, page }) => {
  await playground.open();
  await page.keyboard.press('n');
  const key = playground.requestForm.getByLabel('Key', { exact: true });
  await expect(key).toBeFocused();
  await key.fill('my key');
  await playground.openPanel('Terminal');
  await playground.openRequests();
  await expect(page.locator('.request-command')).toContainText("put 'my key' fig");
});

test('a reload keeps a watch, its events and the last result', async ({ playground, page }) => {
  await playground.open();
  const watch = await playground.request('watch', 'fruit');
  await playground.request('put', 'fruit', { value: 'pear' });
  await expect(watch).toContainText('PUT pear');
  const figure = page.locator('.client-button');
  await expect(figure).toContainText(/put fruit pear.*OK/);
  await playground.pause();
  await page.reload();
  await expect(watch).toContainText('PUT pear');
  await expect(figure).toContainText(/put fruit pear.*OK/);
  await playground.waitForLeader();
  await playground.pause();
  await playground.resume();
  await expect(await playground.request('get', 'fruit')).toContainText('pear', { timeout: 30_000 });
});

test('a watch on a frozen member waits for it to thaw', async ({ playground }) => {
  await playground.openCluster(7);
  const watch = await playground.request('watch', 'fruit', { through: 'etcd-1' });
  await playground.clickMemberAction('etcd-1', 'Freeze');
  await expect(watch).toContainText('etcd-1 is frozen. The watch is waiting for it to thaw.');
  await playground.clickMemberAction('etcd-1', 'Thaw');
  await expect(watch).not.toContainText('is waiting');
});

test('a watch on an isolated member has a note until the repair', async ({ playground, page }) => {
  await playground.openCluster(7);
  const watch = await playground.request('watch', 'fruit', { through: 'etcd-1' });
  await expect(page.getByLabel('Latest event')).toContainText('created a watch');
  await playground.pause();
  await playground.clickMemberAction('etcd-1', 'Isolate');
  await expect(watch).toContainText(
    'etcd-1 is cut off from the majority. The watch gets no new events from this member.',
  );
  await page
    .getByRole('button', { name: /^Repair everything/ })
    .first()
    .click();
  await expect(watch).not.toContainText('cut off');
});

test('a value keeps its lines', async ({ playground, page }) => {
  await playground.openCluster(7);
  const value = playground.requestForm.getByLabel('Value');
  await value.fill('a\nb');
  for (const key of ['Shift+Enter', 'c', 'Enter']) await value.press(key);
  await expect(page.locator('.key-table').getByRole('cell').first()).toHaveText('a⏎b⏎c');
  await expect(page.locator('.log-card')).toContainText('a⏎b⏎c');
});

test('a copy of the command has the password that the panel hides', async ({
  playground,
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await playground.openCluster(7);
  await playground.type(
    'etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable',
  );
  await playground.openRequests();
  const login = playground.requestForm.getByLabel('Run commands as');
  const command = page.locator('.request-command');
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await login.fill('root:pw');
  await command.click({ clickCount: 3 });
  await expect(command).toContainText('--user=root:*** put');
  await expect(playground.requestForm.getByText('root:***')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+c');
  await expect.poll(clipboard).toMatch(/^etcdctl .*--user=root:pw put fruit fig/);
  await login.fill('ann:other');
  await page.locator('.request-preview').getByRole('button').click();
  await expect.poll(clipboard).toContain('--user=ann:other put');
});
