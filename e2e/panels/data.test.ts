/** Tests for the data views, which show and edit etcd's data without typed commands. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, test, type Playground } from '../support/playground.ts';

/** Opens a view in the Data tab. */
async function openView(playground: Playground, name: string): Promise<void> {
  const { page } = playground;
  if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
  if (name === 'Members') {
    await playground.member('etcd-1').press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Add or remove members' }).click();
    return expect(page.getByRole('dialog')).toContainText('quorum is');
  }
  await playground.openPanel('Details');
  await page.getByRole('tab', { name: 'Data' }).click();
  const buttons = page.getByRole('navigation', { name: 'Data views' });
  const more = buttons.getByRole('button', { name: 'More…' });
  const button = buttons.getByRole('button', { name, exact: true });
  await expect(buttons).toBeVisible();
  if (!(await button.isVisible())) await more.click();
  await button.click();
}

/** Opens the view at 1× speed to keep the tests short. */
async function open(playground: Playground, view: string): Promise<void> {
  await playground.open();
  await playground.setSpeed('1×');
  await openView(playground, view);
}

const keyForm = (page: Page): Locator => page.getByRole('form', { name: 'New key' });

async function putKey(page: Page, key: string, value: string): Promise<void> {
  const form = keyForm(page);
  if (!(await form.isVisible()))
    await page.getByRole('button', { name: 'New key' }).first().click();
  await form.getByLabel('Key').fill(key);
  await form.getByLabel('Value').fill(value);
  await form.getByRole('button', { name: 'Put' }).click();
  await expect(
    page.getByRole('region', { name: 'Last command run' }).getByRole('status'),
  ).toHaveText('done');
}

/**
 * Stops the load. The last command has its own Stop button further down while it runs, so pick the
 * first.
 */
const stopLoad = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Stop', exact: true }).first().click();

test('a key can be put, selected by keyboard, edited and deleted, and each command is echoed @ci', async ({
  playground,
  page,
}) => {
  await open(playground, 'Keys');
  await expect(page.getByText('No keys yet. Put the first one.')).toBeVisible();
  await putKey(page, '/app/name', 'one');
  await expect(playground.lastLine).toHaveText(/etcdctl .*put \/app\/name one$/);
  const tree = page.getByRole('tree', { name: 'Keys' });
  await expect(tree.getByRole('treeitem')).toHaveCount(2);
  await tree.focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const detail = page.getByRole('region', { name: '/app/name' });
  await expect(detail.getByLabel('Value')).toHaveText('one');
  await detail.getByRole('button', { name: 'Edit' }).click();
  await detail.getByLabel('Value').fill('{"a":1}');
  await detail.getByRole('button', { name: 'Put' }).click();
  await expect(detail.getByLabel('Value')).toHaveText(/"a": 1/);
  await detail.getByRole('button', { name: 'hex' }).click();
  await expect(detail.getByLabel('Value')).toContainText('7b 22 61 22');
  await detail.getByRole('button', { name: 'Delete' }).click();
  await expect(detail.getByText('This key is no longer in this member’s store.')).toBeVisible();
  await expect(playground.lastLine).toHaveText(/etcdctl .*del \/app\/name$/);
});

test('a failed put keeps its form and shows the error there', async ({ playground, page }) => {
  await open(playground, 'Keys');
  await putKey(page, 'name', 'one');
  await page.getByRole('treeitem').click();
  await page.getByRole('button', { name: 'Edit' }).click();
  await page.getByRole('button', { name: 'New key' }).click();
  await keyForm(page).getByLabel('Key').fill('other');
  await playground.type('etcdctl user add root:pw && etcdctl auth enable');
  await expect(page.getByText('Authentication Enabled').first()).toBeVisible();
  const forms = [keyForm(page), page.getByRole('form', { name: 'Edit' })];
  for (const form of forms) {
    await form.getByRole('textbox', { name: 'Value' }).fill('名字 😀');
    await form.getByRole('button', { name: 'Put' }).click();
    await expect(form).toContainText('user name is empty');
    await expect(form.getByRole('textbox', { name: 'Value' })).toHaveValue('名字 😀');
  }
  await expect(page.getByRole('region', { name: 'Last command run' })).toHaveCount(2);
  await playground.type('etcdctl --user root:pw auth disable');
  await expect(page.getByText('Authentication Disabled').first()).toBeVisible();
  for (const form of forms) {
    await form.getByRole('button', { name: 'Put' }).click();
    await expect(form).toBeHidden();
  }
});

test('a role that could not be added stays in its form', async ({ playground, page }) => {
  await open(playground, 'Users');
  const form = page.getByRole('form', { name: 'Add role' });
  const result = page.getByRole('region', { name: 'Last command run' });
  for (const [output, left] of [
    ['created', ''],
    ['already exists', 'reader'],
  ] as const) {
    await form.getByLabel('Role').fill('reader');
    await form.getByRole('button').click();
    await expect(result).toContainText(output);
    await expect(form.getByLabel('Role')).toHaveValue(left);
  }
});

for (const lines of [1000, 9000])
  test(`a Chinese value of ${lines} lines is text, and History shows its changed line`, async ({
    playground,
    page,
  }) => {
    await open(playground, 'Keys');
    const value = `seq ${lines} | sed 's/$/是是是/'`;
    await playground.type(
      `${value} | etcdctl put big; ${value} | sed 's/^${lines - 9}是/${lines - 9}否/' | etcdctl put big`,
    );
    await expect(page.getByText('1 key at revision 3')).toBeVisible();
    await expect(page.getByRole('treeitem')).toContainText('1是是是⏎2是是是');
    await page.getByRole('treeitem').click();
    const detail = page.getByRole('region', { name: 'big' });
    await expect(detail.getByLabel('Value')).toContainText('1是是是');
    await detail.getByRole('button', { name: 'History' }).click();
    const newest = detail.getByRole('listitem').first();
    await expect(newest.locator('ins')).toHaveText('added 否');
    await expect(newest.locator('pre')).toHaveText(`… ${lines - 9}removed 是added 否是是 …`);
    await expect(newest).toContainText('Only the changed lines are shown.');
  });

test('a Kubernetes object is shown by kind, name and fields', async ({ playground, page }) => {
  const [pod = ''] = readFileSync('testdata/kubernetes/objects.jsonl', 'utf8').split('\n');
  const { key, value } = JSON.parse(pod);
  await open(playground, 'Keys');
  await playground.type(`echo ${value} | base64 -d | etcdctl put ${key}`);
  await page.getByRole('treeitem').filter({ hasText: 'Pod default/web' }).click();
  const detail = page.getByRole('region', { name: key });
  await expect(detail.getByLabel('Value')).toContainText('"image": "nginx:1.27"');
  await detail.getByRole('button', { name: 'hex' }).click();
  await expect(detail.getByLabel('Value')).toContainText('6b 38 73 00');
});

test('Watch and Delete act on the exact bytes of a binary key', async ({ playground, page }) => {
  await open(playground, 'Keys');
  await playground.type(
    String.raw`printf '%s\n' '' 'put a short' 'put "a\x00b" binary' '' '' | etcdctl txn`,
  );
  const rows = page.getByRole('tree', { name: 'Keys' }).getByRole('treeitem');
  await expect(rows).toHaveCount(2);
  await rows.filter({ hasText: String.raw`a\x00b` }).click();
  const detail = page.getByRole('region', { name: String.raw`a\x00b` });
  await detail.getByRole('button', { name: 'Watch' }).click();
  await openView(playground, 'Watchers');
  await expect(page.getByRole('list', { name: 'Watchers' }).locator('strong')).toHaveText(
    String.raw`a\x00b`,
  );
  await openView(playground, 'Keys');
  await rows.filter({ hasText: String.raw`a\x00b` }).click();
  await detail.getByRole('button', { name: 'Delete' }).click();
  await expect(rows).toHaveText([/short/]);
});

test("a key's context menu opens by mouse and by keyboard", async ({ playground, page }) => {
  await open(playground, 'Keys');
  await putKey(page, 'color', 'red');
  const row = page.getByRole('treeitem').filter({ hasText: 'color' });
  await row.click({ button: 'right' });
  const menu = page.getByRole('menu');
  await expect(menu.getByRole('menuitem', { name: /color/ }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menu).toBeHidden();
  await page.getByRole('tree').focus();
  await page.keyboard.press('Shift+F10');
  await menu.getByRole('menuitem', { name: /^Delete.*color/ }).click();
  await expect(playground.lastLine).toHaveText(/^etcdctl (--endpoints=\S+ )?del color$/);
  await expect(row).toBeHidden();
});

test("a key's history shows diffs and the tombstone, and restores an old value", async ({
  playground,
  page,
}) => {
  await open(playground, 'Keys');
  await putKey(page, 'color', 'dark red');
  await putKey(page, 'color', 'dark blue');
  await page.getByRole('treeitem').filter({ hasText: 'color' }).click();
  const detail = page.getByRole('region', { name: 'color' });
  await detail.getByRole('button', { name: 'Delete' }).click();
  await detail.getByRole('button', { name: 'History' }).click();
  const rows = detail.getByRole('list', { name: 'History of color' }).getByRole('listitem');
  await expect(rows).toHaveCount(3);
  await expect(rows.nth(0)).toContainText('tombstone');
  await expect(rows.nth(1).getByRole('deletion')).toHaveText('removed red');
  await expect(rows.nth(1).getByRole('insertion')).toHaveText('added blue');
  await rows.nth(2).getByRole('button', { name: 'Restore the value from revision 2' }).click();
  await expect(rows).toHaveCount(4);
  await expect(rows.nth(0)).toContainText('dark red');
});

test("the revision slider shows past revisions, and etcd's error for compacted ones", async ({
  playground,
  page,
}) => {
  await open(playground, 'Keys');
  for (const value of ['1', '2', '3', '4']) await putKey(page, 'n', value);
  await openView(playground, 'Revisions');
  const slider = page.getByRole('slider', { name: 'Revision', exact: true });
  await expect(slider).toHaveAttribute('aria-valuetext', '5 of 5');
  await slider.focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('row', { name: /n 2 3/ })).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('button', { name: 'Compact up to here' }).click();
  await expect(page.getByText('compacted below 4')).toBeVisible();
  await page.getByRole('textbox', { name: 'Go to' }).fill('2');
  await page.keyboard.press('Enter');
  await expect(
    page.getByText('etcdserver: mvcc: required revision has been compacted'),
  ).toBeVisible();
  await expect(page.getByText('This revision has been compacted')).toBeVisible();
});

test('a watch runs in its own terminal, is listed with its events, and can be stopped @ci', async ({
  playground,
  page,
}) => {
  await open(playground, 'Watchers');
  const form = page.getByRole('form', { name: 'Watch in a terminal' });
  await form.getByLabel('Key', { exact: true }).fill('/w/');
  await form.getByRole('button', { name: 'Watch in a terminal' }).click();
  const watchers = page.getByRole('list', { name: 'Watchers' });
  await expect(watchers.getByText('synced')).toBeVisible();
  await expect(watchers).toContainText('keys with prefix /w/');
  await playground.request('put', '/w/a', { value: 'x' });
  await playground.request('put', '/w/a', { value: 'y' });
  const eventList = page.getByRole('list', { name: 'Events, newest first' });
  await expect(eventList.getByRole('listitem')).toHaveCount(2);
  await expect(eventList.getByRole('listitem').first()).toContainText('/w/a');
  await playground.openPanel('Terminal');
  await expect(playground.output).toContainText(/PUT\s*\/w\/a\s*x\s*PUT.*\/w\/a\s*y/);
  await page.getByRole('button', { name: /^Stop the watch on .* \(you\)$/ }).click();
  await expect(page.getByText('No watchers.')).toBeVisible();
});

test('a lease counts down only on the leader and deletes its key on expiry', async ({
  playground,
  page,
}) => {
  await open(playground, 'Leases');
  await page.getByLabel('TTL (s)').fill('60');
  await page.getByRole('button', { name: 'Grant', exact: true }).click();
  const leases = page.getByRole('list', { name: 'Leases' });
  await expect(leases.getByRole('meter')).toBeVisible();
  await expect(leases).toContainText(/s left of 60 s/);
  await leases.getByRole('button', { name: /^Attach a key/ }).click();
  await keyForm(page).getByLabel('Key').fill('mortal');
  await keyForm(page).getByRole('button', { name: 'Put' }).click();
  await expect(leases).toContainText('1 key');
  const { leader } = await playground.waitForLeader();
  const follower = ['etcd-1', 'etcd-2', 'etcd-3'].find((name) => name !== leader) ?? '';
  await page.getByRole('combobox', { name: 'Endpoint', exact: true }).selectOption(follower);
  await expect(
    page.getByText(
      `${follower} stores the leases, but the leader, ${leader}, tracks their expiry.`,
    ),
  ).toBeVisible();
  await expect(leases).toContainText('tracked by the leader');
  await playground.setSpeed('as fast as possible');
  await expect(page.getByText('No leases. Grant one')).toBeVisible({ timeout: 30_000 });
  await openView(playground, 'Keys');
  await expect(page.getByText('No keys yet. Put the first one.')).toBeVisible();
});

test('a transaction highlights the branch that was taken @ci', async ({ playground, page }) => {
  await open(playground, 'Transaction');
  await expect(page.getByLabel('Equivalent etcdctl command')).toContainText('create("lock") = "0"');
  await page.getByRole('button', { name: 'Run', exact: true }).last().click();
  await expect(page.getByText('All comparisons were true: “then” ran.')).toBeVisible();
  await expect(page.getByRole('region', { name: 'then, taken' })).toContainText('OK');
  await expect(page.getByRole('region', { name: 'else, not taken' })).toBeVisible();
  await page
    .getByRole('form', { name: 'Transaction' })
    .getByRole('button', { name: 'Run' })
    .click();
  await expect(page.getByRole('region', { name: 'else, taken' })).toContainText('lock');
  await expect(page.getByRole('region', { name: 'else, taken' })).toContainText('me');
});

/** Clicks a button of the membership dialog, which closes to show the change, and reopens it. */
async function changeMembers(playground: Playground, name: string): Promise<void> {
  const dialog = playground.page.getByRole('dialog');
  await dialog.getByRole('button', { name }).click();
  await expect(dialog).toBeHidden();
  await openView(playground, 'Members');
}

test('a learner can be added, started and promoted after catching up @ci', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.setSpeed('2×');
  // etcd rejects membership changes until all members have been connected for five seconds.
  await playground.type('play kill etcd-3; play run 6s; echo down$?');
  await expect(playground.output).toContainText('down0');
  await openView(playground, 'Members');
  await page.getByRole('button', { name: 'Add etcd-4 as a learner' }).click();
  await expect(page.getByRole('dialog')).toContainText('Error: etcdserver: unhealthy cluster');
  await expect(page.getByText('connected for five simulated seconds')).toBeVisible();
  await page.keyboard.press('Escape');
  await playground.type('play restart etcd-3; play run 7s; echo up$?');
  await expect(playground.output).toContainText('up0');
  await openView(playground, 'Members');
  await page.getByRole('button', { name: 'Add etcd-4 as a learner' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.locator('.kill-button', { hasText: /^Start$/ }).click();
  await expect(playground.member('etcd-4')).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
  await openView(playground, 'Members');
  await expect(page.getByText('3 voters: quorum is 2.')).toBeVisible();
  await expect(page.getByText('It has caught up.')).toBeVisible();
  await changeMembers(playground, 'Promote etcd-4');
  await expect(page.getByText('4 voters: quorum is 3.')).toBeVisible();
  await expect(playground.member('etcd-4')).toBeVisible();
});

test('leadership can be transferred, and a dead member is replaced by removing it first', async ({
  playground,
  page,
}) => {
  await open(playground, 'Members');
  const { leader, term } = await playground.waitForLeader();
  const other = ['etcd-1', 'etcd-2', 'etcd-3'].find((name) => name !== leader) ?? '';
  await changeMembers(playground, `Make leader: ${other}`);
  expect((await playground.waitForLeader({ after: term })).leader).toBe(other);
  // etcd considers a member healthy only after five seconds of virtual time.
  const handed = await playground.seconds();
  await expect.poll(() => playground.seconds(), { timeout: 30_000 }).toBeGreaterThan(handed + 6);
  await page.keyboard.press('Escape');
  await playground.clickMemberAction(leader, 'Kill');
  await openView(playground, 'Members');
  await page.getByRole('button', { name: `Replace ${leader}` }).click();
  await expect(page.getByText('Always remove it before adding its replacement')).toBeVisible();
  await changeMembers(playground, `Remove ${leader} from the cluster`);
  await expect(page.getByText('2 voters: quorum is 2.')).toBeVisible();
  await expect(page.getByText('not in the cluster')).toBeVisible();
  await changeMembers(playground, 'Add etcd-4 as a voter');
  await expect(page.getByText('added, not started')).toBeVisible();
  await page.getByRole('button', { name: 'Start etcd-4' }).click();
  await expect(page.getByRole('button', { name: 'Add etcd-5 as a voter' })).toBeVisible();
  await expect(page.getByText('3 voters: quorum is 2.')).toBeVisible();
  await expect(playground.member('etcd-4')).toHaveAccessibleName(/follower/, { timeout: 30_000 });
});

test('compaction and defragmentation reclaim space', async ({ playground, page }) => {
  await open(playground, 'Storage');
  await expect(page.getByText('No alarms.')).toBeVisible();
  const database = page
    .getByRole('list', { name: 'Storage' })
    .getByRole('listitem', { name: 'etcd-1' });
  const fileSize = async (): Promise<number> =>
    Number(/file ([\d.]+) KiB/.exec((await database.textContent()) ?? '')?.[1]);
  // About 100 KiB that the second put makes obsolete.
  await playground.type('etcdctl put a "$(seq 1 20000)" && etcdctl put a small && etcdctl get a');
  await expect(playground.output).toContainText(/OK\s*OK\s*a\s*small/);
  await expect(page.getByRole('form', { name: 'Compact' })).toContainText('--physical 3');
  await expect.poll(fileSize).toBeGreaterThan(100);

  await page
    .getByRole('form', { name: 'Compact' })
    .getByRole('button', { name: 'Compact' })
    .click();
  const said = page.getByRole('region', { name: 'Last command run' });
  await expect(said).toContainText(/compacted revision \d/);
  // Only defragmentation shrinks the file.
  expect(await fileSize()).toBeGreaterThan(100);
  await page.getByRole('button', { name: 'Defragment etcd-1' }).click();
  await expect(said).toContainText('Finished defragmenting etcd member');
  await expect.poll(fileSize).toBeLessThan(50);
});

test('a load test reports metrics, counts unknown outcomes after the leader dies, and stops', async ({
  playground,
  page,
}) => {
  await open(playground, 'Load');
  await expect(page.getByText('No load yet.')).toBeVisible();
  // Use a low rate so that a busy machine can keep up. Outcomes become unknown only several seconds
  // after the leader dies.
  await page.getByRole('form', { name: 'Load' }).getByLabel('Requests per second').fill('20');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('img', { name: /^Responses per second: now [1-9]/ })).toBeVisible({
    timeout: 30_000,
  });
  await expect(page.getByRole('img', { name: /^Latency: now/ })).toBeVisible();
  await expect(playground.lastLine).toHaveText(/^play traffic start --clients 4 --rate 20/);
  const { leader } = await playground.waitForLeader();
  await playground.clickMemberAction(leader, 'Kill');
  await playground.setSpeed('as fast as possible');
  await openView(playground, 'Load');
  await expect
    .poll(
      async () =>
        Number(
          await page.getByRole('row', { name: /^All/ }).getByRole('cell').nth(2).textContent(),
        ),
      { timeout: 40_000 },
    )
    .toBeGreaterThan(0);
  await stopLoad(page);
  await expect(page.getByRole('status').getByText('stopped')).toBeVisible();
});

test('the users, roles and v2 views are hidden until requested', async ({ playground, page }) => {
  await open(playground, 'Keys');
  const buttons = page.getByRole('navigation', { name: 'Data views' });
  await expect(buttons.getByRole('button', { name: 'Users' })).toBeHidden();
  await openView(playground, 'Users');
  await page.getByRole('form', { name: 'Add role' }).getByLabel('Role').fill('reader');
  await page.getByRole('button', { name: 'Add role' }).click();
  const grant = page.getByRole('form', { name: 'Grant reader' });
  await grant.getByLabel('Permission').selectOption('read');
  await grant.getByRole('textbox', { name: 'Key' }).fill('/app/');
  await grant.getByRole('button', { name: 'Grant' }).click();
  await expect(page.getByText('can read keys with prefix /app/')).toBeVisible();
  await openView(playground, 'v2 keys');
  await expect(page.getByText('This cluster runs without --enable-v2.')).toBeVisible();
});

test('a linearizable read fails without a quorum', async ({ playground, page }) => {
  await open(playground, 'Keys');
  await putKey(page, 'k', 'v');
  await page
    .getByRole('combobox', { name: 'Read' })
    .selectOption({ label: 'quorum (linearizable)' });
  await expect(page.getByText('A quorum confirmed revision 2 for this read.')).toBeVisible();
  await expect(page.getByRole('treeitem').filter({ hasText: 'k' })).toBeVisible();
  await playground.clickMemberAction('etcd-2', 'Kill');
  await playground.clickMemberAction('etcd-3', 'Kill');
  await openView(playground, 'Keys');
  await page.getByRole('combobox', { name: 'Endpoint', exact: true }).selectOption('etcd-1');
  await expect(page.getByRole('treeitem').filter({ hasText: 'k' })).toBeVisible();
  await page
    .getByRole('combobox', { name: 'Read' })
    .selectOption({ label: 'quorum (linearizable)' });
  await expect(page.getByText('The linearizable read failed:')).toBeVisible({ timeout: 30_000 });
});

test('axe finds no violations in any data view', async ({ playground, page }) => {
  test.slow();
  await open(playground, 'Keys');
  await putKey(page, '/a/b', '{"x":1}');
  await page.getByRole('treeitem').filter({ hasText: 'b' }).last().click();
  await page.getByRole('button', { name: 'History' }).click();
  for (const view of [
    'Keys',
    'Revisions',
    'Watchers',
    'Leases',
    'Transaction',
    'Members',
    'Storage',
    'Load',
    'Users',
    'v2 keys',
  ]) {
    await openView(playground, view);
    if (view === 'Leases') await page.getByRole('button', { name: 'Grant', exact: true }).click();
    if (view === 'Transaction') {
      await page
        .getByRole('form', { name: 'Transaction' })
        .getByRole('button', { name: 'Run' })
        .click();
      await expect(page.getByRole('region', { name: 'then, taken' })).toBeVisible();
    }
    if (view === 'Load') {
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      await expect(page.getByRole('img', { name: /^Latency: now/ })).toBeVisible();
      await stopLoad(page);
    }
    await page.waitForTimeout(300);
    // The rest of the page is the same for every view, so check it only once.
    expect(
      await axeViolationsInBothThemes(page, view === 'Keys' ? undefined : '.data-view'),
      view,
    ).toEqual([]);
  }
});

test('every data view fits a phone and has buttons large enough to tap', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(playground, 'Keys');
  for (const view of [
    'Keys',
    'Revisions',
    'Watchers',
    'Leases',
    'Transaction',
    'Members',
    'Storage',
    'Load',
    'Users',
    'v2 keys',
  ]) {
    await openView(playground, view);
    const place = view === 'Members' ? page.getByRole('dialog') : page;
    await expect(place.locator('.data-view')).toBeVisible();
    await expect
      .poll(
        async () =>
          page.evaluate(
            () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
          ),
        { message: view },
      )
      .toBeLessThanOrEqual(0);
    const small = async (): Promise<readonly (string | null)[]> =>
      place
        .locator('.data-tabs button, .data-view button, .data-view select')
        .evaluateAll((all) =>
          all
            .filter(
              (one) => one.getClientRects().length > 0 && one.getBoundingClientRect().height < 44,
            )
            .map((one) => one.textContent),
        );
    await expect.poll(small, { message: view }).toEqual([]);
  }
});

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  const button = (page: Page, name: string | RegExp): Locator =>
    page.getByRole('button', { name, exact: true });

  test('a registered service outlasts the leader, and goes when its keep-alive stops', async ({
    playground,
    page,
  }) => {
    await open(playground, 'Leases');
    await page.getByLabel('TTL (s)').fill('20');
    await button(page, 'Grant').click();
    await button(page, /^Keep alive/).click();
    await expect(playground.lastLine).toHaveText(/--endpoints=[^,]+,[^,]+,[^,]+ lease keep-alive/);
    await openView(playground, 'Watchers');
    await button(page, 'Watch in a terminal').click();
    await expect(page.getByText(/^No events received/)).toBeVisible();
    await openView(playground, 'Leases');
    await button(page, /^Attach a key/).click();
    await expect(button(page, 'Put')).toBeInViewport();
    await expect(keyForm(page).getByLabel('Key')).toBeInViewport();
    await putKey(page, '/services/web', '10.0.0.1');
    const { leader, term } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Kill');
    await playground.waitForLeader({ after: term });
    const elected = await playground.seconds();
    await playground.setSpeed('as fast as possible');
    await expect.poll(() => playground.seconds()).toBeGreaterThan(elected + 45);
    await playground.setSpeed('1×');
    await openView(playground, 'Watchers');
    const events = page.getByRole('list', { name: 'Events, newest first' }).getByRole('listitem');
    await expect(events).toHaveText([/PUT.*\/services\/web.*10\.0\.0\.1/]);
    await playground.openPanel('Terminal');
    await page.getByRole('tab', { name: 'terminal 2, running' }).click();
    await button(page, 'Interrupt').click();
    await playground.setSpeed('as fast as possible');
    await expect(events).toHaveText([/DELETE.*\/services\/web/, /PUT/]);
    await openView(playground, 'Keys');
    await expect(page.getByText('No keys yet. Put the first one.')).toBeVisible();
  });

  test('a long-running command uses one member only on request, and needs a free tab', async ({
    playground,
    page,
  }) => {
    await open(playground, 'Keys');
    await putKey(page, 'a', '1');
    await page.getByRole('combobox', { name: 'Endpoint', exact: true }).selectOption('etcd-3');
    await page.getByRole('treeitem').click();
    await page
      .getByRole('region', { name: 'a', exact: true })
      .getByRole('button', { name: 'Watch' })
      .click();
    await expect(playground.lastLine).toHaveText(/--endpoints=[^,]+,[^,]+,[^,]+ watch/);
    await openView(playground, 'Watchers');
    await expect(page.getByText('synced')).toBeVisible();
    await button(page, 'New watch').click();
    await expect(button(page, 'Watch in a terminal')).toBeInViewport();
    await page.getByRole('combobox', { name: 'Endpoint', exact: true }).selectOption('etcd-2');
    await button(page, 'Watch in a terminal').click();
    await expect(playground.lastLine).toHaveText(/--endpoints=127.0.0.1:2479 watch/);
    await openView(playground, 'Leases');
    await page.getByLabel('TTL (s)').fill('600');
    await button(page, 'Grant').click();
    await page.getByLabel('Send keep-alives to').selectOption('etcd-2');
    for (let tab = 4; tab <= 8; tab++) await button(page, /^Keep alive/).click();
    await expect(playground.lastLine).toHaveText(/--endpoints=127.0.0.1:2479 lease keep-alive/);
    await button(page, /^Keep alive/).click();
    await expect(page.getByText('no terminal tab is free')).toBeInViewport();
  });
});
