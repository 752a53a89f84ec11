/** Tests for less common states: a full database, authentication, v2 keys and a busy backend. */
import type { Locator, Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';

async function openView(playground: Playground, name: string): Promise<void> {
  const { page } = playground;
  await playground.openPanel('Details');
  await page.getByRole('tab', { name: 'Data' }).click();
  const buttons = page.getByRole('navigation', { name: 'Data views' });
  const button = buttons.getByRole('button', { name, exact: true });
  await expect(buttons).toBeVisible();
  if (!(await button.isVisible())) await buttons.getByRole('button', { name: 'More…' }).click();
  await button.click();
}

/** Starts a new cluster from a command, at 1× speed. */
async function newCluster(playground: Playground, line: string): Promise<void> {
  await playground.open();
  await playground.begin(async () => playground.type(line));
  await playground.setSpeed('1×');
}

const lastCommand = (page: Page): Locator => page.getByRole('region', { name: 'Last command run' });

test('exceeding the quota raises an alarm that is explained and can be disarmed', async ({
  playground,
  page,
}) => {
  await newCluster(playground, 'play new --nodes 3 --seed 7 --quota-backend-bytes 32768');
  await openView(playground, 'Storage');
  await expect(page.getByText('No alarms.')).toBeVisible();
  await expect(await playground.request('put', 'big', { value: 'x'.repeat(20_000) })).toContainText(
    'etcdserver: mvcc: database space exceeded',
  );
  const alarm = page.getByRole('alert').filter({ hasText: 'NOSPACE' });
  await expect(alarm).toContainText(
    'The cluster is rejecting writes. Compact, defragment each member while it is a follower, then disarm the alarm.',
  );
  await alarm.getByRole('button', { name: 'Disarm' }).click();
  await expect(page.getByText('No alarms.')).toBeVisible();
  await expect(await playground.request('put', 'small', { value: '1' })).toContainText('OK');
});

test('enabling authentication in the Users view rejects anonymous requests @ci', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.getByLabel('Speed').selectOption('1');
  await openView(playground, 'Users');
  await expect(page.getByText('Authentication is disabled.')).toBeVisible();
  const user = page.getByRole('form', { name: 'Add user' });
  await user.getByLabel('Name').fill('root');
  await user.getByLabel('Password').fill('secret');
  await user.getByRole('button', { name: 'Add user' }).click();
  await expect(lastCommand(page)).toContainText('User root created');
  const role = page.getByRole('form', { name: 'Add role' });
  await role.getByLabel('Role').fill('root');
  await role.getByRole('button', { name: 'Add role' }).click();
  const give = page.getByRole('group', { name: 'Assign role root' });
  await give.getByRole('button', { name: 'root' }).click();
  await expect(lastCommand(page)).toContainText('Role root is granted to user root');
  await page.getByRole('button', { name: 'Enable' }).click();
  await expect(page.getByText('Authentication is enabled.')).toBeVisible();
  await expect(await playground.request('put', 'a', { value: '1' })).toContainText(
    'etcdserver: user name is empty',
  );
  await playground.requestForm.getByLabel('Run commands as').fill('root:secret');
  await page.getByRole('button', { name: 'Disable' }).click();
  await expect(page.getByText('Authentication is disabled.')).toBeVisible();
  await expect(await playground.request('put', 'a', { value: '1' })).toContainText('OK');
});

test('one user sends the requests of the Client panel and every data view', async ({
  playground,
  page,
}) => {
  await newCluster(playground, 'play new --nodes 3 --seed 7');
  await openView(playground, 'Keys');
  const fields = page.getByLabel('Run commands as');
  await expect(page.getByRole('combobox', { name: 'Read' })).toContainText('serializable');
  await expect(fields).toHaveCount(0);
  await playground.type(
    'etcdctl user add root:s3cret && etcdctl role add root && etcdctl user grant-role root root && etcdctl auth enable',
  );
  await openView(playground, 'Users');
  await expect(page.getByText('can read and write every key')).toBeVisible();
  await page.locator('.data-tabs + .run-as').getByLabel('Run commands as').fill('root:s3cret');
  await expect(await playground.request('put', 'a', { value: '1' })).toContainText('OK');
  await expect(playground.requestForm.getByLabel('Run commands as')).toHaveValue('root:s3cret');
  await expect(page.getByText('This table looks inside the members')).toBeVisible();

  await openView(playground, 'Keys');
  await expect(page.getByText('Reading inside the member ignores permissions')).toBeVisible();
  await expect(page.getByRole('combobox', { name: 'Read' })).not.toContainText('serializable');
  await page.getByRole('button', { name: 'New key' }).click();
  const form = page.getByRole('form', { name: 'New key' });
  await form.getByLabel('Key', { exact: true }).fill('b');
  await form.getByRole('button', { name: 'Put' }).click();
  await expect(page.getByText('2 keys at revision 3')).toBeVisible();

  await openView(playground, 'Transaction');
  await page.getByRole('form', { name: 'Transaction' }).locator('[type=submit]').click();
  await expect(page.locator('.txn-taken')).toBeVisible();

  await openView(playground, 'Storage');
  await page.getByRole('button', { name: 'Save a snapshot' }).click();
  await expect(lastCommand(page)).toContainText('Snapshot saved');
  await page.getByRole('button', { name: 'Defragment etcd-2' }).click();
  await expect(lastCommand(page)).toContainText('Finished defragmenting');
});

test('the v2 key tree reflects sets and deletes', async ({ playground, page }) => {
  await playground.open();
  await openView(playground, 'v2 keys');
  await playground.begin(async () =>
    page.getByRole('button', { name: 'New cluster with the v2 API' }).click(),
  );
  await playground.setSpeed('1×');
  await expect(page.getByText('No v2 keys yet.')).toBeVisible({ timeout: 30_000 });
  const form = page.getByRole('form', { name: 'Set' });
  await form.getByLabel('Path').fill('/app/name');
  await form.getByLabel('Value').fill('one');
  await form.getByRole('button', { name: 'Set' }).click();
  const tree = page.getByRole('list', { name: 'v2 keys' }).getByRole('listitem');
  await expect(tree).toHaveCount(2);
  await expect(tree.nth(0)).toContainText('app/');
  await expect(tree.nth(1)).toContainText('one');
  // Change the key from outside the view.
  await playground.type('curl http://127.0.0.1:2379/v2/keys/app/name -XPUT -d value=two');
  await expect(tree.nth(1)).toContainText('two');
  await page.getByRole('button', { name: 'Delete /app', exact: true }).click();
  await expect(page.getByText('No v2 keys yet.')).toBeVisible();
});

test('a defragmenting member shows how long it will be unresponsive', async ({
  playground,
  page,
}) => {
  await playground.open();
  await openView(playground, 'Storage');
  // Defragmentation takes only milliseconds, so step one event at a time.
  await playground.pause();
  await page.getByRole('button', { name: 'Defragment etcd-1' }).click();
  const meanwhile = page.getByText(/^defragmenting: blocked for another [\d.]+ s$/);
  await expect(async () => {
    if (!(await meanwhile.isVisible()))
      await page.getByRole('button', { name: 'Step', exact: true }).click();
    await expect(meanwhile).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: 30_000 });
  await playground.setSpeed('1×');
  await playground.resume();
  await expect(lastCommand(page)).toContainText('Finished defragmenting etcd member');
  await expect(page.getByText(/^defragmenting/)).toBeHidden();
});

test('a nested transaction with a prefix comparison runs through the gateway', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.getByLabel('Speed').selectOption('1');
  await openView(playground, 'Transaction');
  const form = page.getByRole('form', { name: 'Transaction' });
  await form.getByRole('region', { name: 'If' }).getByLabel('prefix').check();
  const then = form.getByRole('region', { name: 'then', exact: true }).first();
  await then.getByRole('combobox', { name: 'Operation' }).selectOption('txn');
  const nested = form.getByRole('group', { name: 'Transaction 1 of “then”' });
  await nested.getByRole('button', { name: 'then: + Operation' }).click();
  await nested.getByLabel('Key').fill('inner');
  await nested.getByLabel('Value').fill('kept');
  await expect(page.getByLabel('Equivalent JSON gateway request')).toContainText('request_txn');
  await form.getByRole('button', { name: 'Run' }).click();
  const taken = form.getByRole('region', { name: 'then, taken' });
  await expect(taken).toContainText('SUCCESS');
  await expect(taken).toContainText('OK');
  await expect(playground.lastLine).toContainText('/v3/kv/txn');
  await expect(await playground.request('get', 'inner')).toContainText('kept');
});
