/** The Data tab when its member, branch or time changes under an open key. */
import type { Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first();
const row = (page: Page, name: RegExp) => page.getByRole('treeitem', { name });
const card = (page: Page) => page.getByRole('region', { name: 'cfg', exact: true });
const value = (page: Page) => card(page).getByLabel('Value');
const showData = (page: Page) => page.getByRole('tab', { name: 'Data' }).click();
const endpoint = (page: Page) => page.getByRole('combobox', { name: 'Endpoint' });
const LAST_READ = 'The value below is the last one that was read.';

async function put(playground: Playground, text: string, through?: string) {
  const answer = await playground.request('put', 'cfg', {
    value: text,
    ...(through && { through }),
  });
  await expect(answer).toContainText(text);
  await expect(row(playground.page, new RegExp(`^cfg ${text}`))).toBeVisible();
}

/** Leaves `alpha` on branch 1 and shows branch 2, which has `bravo` at the same revision. */
async function fork(playground: Playground) {
  const { page } = playground;
  await put(playground, 'alpha');
  await page.keyboard.press('Control+z');
  await expect(row(page, /^cfg first/)).toBeVisible();
  await playground.resume();
  await put(playground, 'bravo');
}

const goToFirstBranch = (page: Page) => button(page, 'Branch 1: go to this branch').click();

test.beforeEach(async ({ page, playground }) => {
  await playground.openCluster(1);
  await showData(page);
  await put(playground, 'first');
  await row(page, /^cfg first/).click();
});

test('the list, the open key and its history follow the branch', async ({ page, playground }) => {
  await fork(playground);
  await button(page, 'History').click();
  await expect(card(page)).toContainText('bravo');
  await goToFirstBranch(page);
  await expect(row(page, /^cfg alpha/)).toBeVisible();
  await expect(card(page)).toContainText('alpha');
  await expect(card(page)).not.toContainText('bravo');
  await button(page, 'History').click();
  await expect(value(page)).toHaveText('alpha');
  await button(page, 'Edit').click();
  await expect(value(page)).toHaveValue('alpha');
  await expect(page.getByRole('group', { name: 'Conflict' })).toBeHidden();
});

test('Revisions follows the branch', async ({ page, playground }) => {
  await fork(playground);
  await button(page, 'Revisions').click();
  const view = page.locator('.data-view');
  await expect(view.getByRole('cell', { name: 'bravo' })).toBeVisible();
  await goToFirstBranch(page);
  await expect(view.getByRole('cell', { name: 'alpha' })).toBeVisible();
  await expect(view).not.toContainText('bravo');
});

test('a killed member leaves its last value marked, and no new edit', async ({
  page,
  playground,
}) => {
  await endpoint(page).selectOption('etcd-1');
  await put(playground, 'second');
  await expect(value(page)).toHaveText('second');
  await playground.clickMemberAction('etcd-1', 'Kill');
  await showData(page);
  await expect(card(page)).toContainText('This key cannot be read: etcd-1 is not running');
  await expect(card(page)).toContainText(LAST_READ);
  await expect(value(page)).toHaveText('second');
  await expect(button(page, 'Edit')).toBeDisabled();
  await endpoint(page).selectOption('etcd-2');
  await expect(button(page, 'Edit')).toBeEnabled();
  await endpoint(page).selectOption('etcd-1');
  await expect(card(page)).toContainText('etcd-1 is not running');
  // The last value came from a different member.
  await expect(value(page)).toBeHidden();
  await button(page, 'Language: 中文').click();
  await expect(card(page)).toContainText('无法读取这个键：etcd-1 没有运行');
});

test('an open edit keeps its text when the member is killed', async ({ page, playground }) => {
  await endpoint(page).selectOption('etcd-1');
  await button(page, 'Edit').click();
  await value(page).fill('mine');
  await playground.clickMemberAction('etcd-1', 'Kill');
  await showData(page);
  await expect(card(page)).toContainText('etcd-1 is not running');
  await expect(value(page)).toHaveValue('mine');
});

for (const reading of ['serializable', 'linearizable'])
  test(`a deleted key shows its last value with ${reading} reads`, async ({ page, playground }) => {
    await page.getByRole('combobox', { name: 'Read' }).selectOption(reading);
    await expect(row(page, /^cfg first/)).toBeVisible();
    await playground.request('put', 'cfg', { value: 'second' });
    await expect(value(page)).toHaveText('second');
    await card(page).getByRole('button', { name: 'Delete' }).click();
    await expect(card(page)).toContainText('This key is no longer in this member’s store.');
    await expect(card(page)).toContainText(LAST_READ);
    await expect(value(page)).toHaveText('second');
  });

test('rewinding to before a key existed shows no value from the future', async ({ page }) => {
  await expect(value(page)).toHaveText('first');
  await page.getByRole('slider').first().press('Home');
  await expect(card(page)).toHaveAttribute('data-stale');
  await expect(value(page)).toBeHidden();
});

test('a lagging member shows its own copy beside a quorum read', async ({ page, playground }) => {
  const { leader } = await playground.waitForLeader();
  const follower = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  await endpoint(page).selectOption(follower);
  await expect(row(page, /^cfg first/)).toBeVisible();
  await playground.clickMemberAction(follower, 'Isolate');
  await showData(page);
  await endpoint(page).selectOption(leader);
  await put(playground, 'second', leader);
  await page.getByRole('combobox', { name: 'Read' }).selectOption('linearizable');
  await expect(page.getByText('A quorum confirmed revision 3')).toBeVisible();
  await endpoint(page).selectOption(follower);
  await expect(value(page)).toHaveText('first');
  await expect(card(page)).toContainText('This member has not reached revision 3');
});

test('a quorum read is not mistaken for a command of the next cluster', async ({
  page,
  playground,
}) => {
  await page.getByRole('combobox', { name: 'Read' }).selectOption('linearizable');
  await expect(page.getByText('A quorum confirmed revision 2')).toBeVisible();
  await playground.type('play new --nodes 5');
  await expect(playground.member('etcd-5')).toBeVisible();
  await playground.waitForLeader();
  await button(page, 'New key').click();
  const form = page.getByRole('form', { name: 'New key' });
  await form.getByLabel('Key').fill('other');
  await form.getByRole('button', { name: 'Put' }).click();
  await expect(page.getByRole('region', { name: 'Last command run' })).toContainText('done');
  await expect(page.getByText('The linearizable read failed')).toBeHidden();
});

test('a scan is marked after a write, and dropped with its branch', async ({
  page,
  playground,
}) => {
  const puts = `seq 100 227 | sed "s/.*/put k$i-& v/"`;
  await playground.type(
    `for i in $(seq 10 50); do printf '\\n%s\\n\\n\\n' "$(${puts})" | etcdctl txn >/dev/null; done`,
  );
  // Each transaction takes about a second on a busy machine, so wait for them in batches.
  for (const count of [
    /^[1-5]\d{3} keys/,
    /^[2-5]\d{3} keys/,
    /^[3-5]\d{3} keys/,
    /^[45]\d{3} keys/,
  ])
    await expect(page.getByText(count)).toBeVisible();
  await expect(page.getByText('5249 keys at revision 43')).toBeVisible();
  await page.getByRole('textbox', { name: 'Search' }).fill('fg');
  await playground.request('put', 'cfg', { value: 'alpha' });
  await expect(value(page)).toHaveText('alpha');
  await button(page, /^Scan for/).click();
  await expect(row(page, /^cfg alpha/)).toBeVisible();
  await playground.request('put', 'other', { value: 'x' });
  await expect(page.getByText(/The scan started on etcd-. at revision 44/)).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(page.getByText(/The scan started/)).toBeHidden();
  await page.keyboard.press('Control+z');
  await expect(value(page)).toHaveText('first');
  await expect(row(page, /^cfg alpha/)).toBeHidden();
  await expect(button(page, /^Scan for/)).toBeVisible();
});

test('Revisions leads to a deleted key, and a double click restores it once', async ({
  page,
  playground,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await card(page).getByRole('button', { name: 'Delete' }).click();
  await expect(card(page)).toContainText('This key is no longer in this member’s store.');
  await button(page, 'Revisions').click();
  await button(page, 'History of cfg').click();
  const history = page.getByRole('list', { name: 'History of cfg' });
  await expect(history.getByText('tombstone')).toBeInViewport();
  await button(page, 'Restore the value from revision 2').dblclick();
  await expect(history.getByRole('listitem').first()).toContainText('version 1 · created · now');
  await playground.type('etcdctl get cfg -w fields | grep Version');
  await expect(playground.output).toContainText('"Version" : 1');
});
