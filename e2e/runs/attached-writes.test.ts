/** Writes to a real etcd, while etcdctl writes the same keys and checks what is stored. */
import { execFileSync } from 'node:child_process';
import { expect, type Locator, type Page } from '@playwright/test';
import { ETCD_RELEASES, ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { addRestrictedUser, post, putKeys } from '#node/server/testing/fill-etcd.ts';
import { hasEtcd, startEtcd, type RealEtcd } from '#node/server/testing/real-etcd.ts';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { servePage, stopServers } from '../support/commands.ts';
import { REAL_SCROLLBARS } from '../support/scrollbars.ts';
import { test } from '../support/seed.ts';

const [SERVER, CLIENT = ''] = [ETCD_RELEASES, ETCDCTL_RELEASES].map(
  (releases) => releases.findLast(({ isMissing }) => !isMissing)?.program,
);

/** The leader must keep its role while the followers are paused. */
const SMALL_QUOTA = ['--quota-backend-bytes=2097152', '--election-timeout=5000'];
const LARGE = { value: 'x'.repeat(800_000) };
const NEW_CLUSTER_ID = '--initial-cluster-token=other';

let etcd: RealEtcd;
let url: string;
let page: Page;

test.use({ ...REAL_SCROLLBARS, viewport: { width: 1366, height: 650 } });
test.skip(!hasEtcd || CLIENT === '', 'etcd is not installed');

test.beforeEach(async ({ page: opened }, { tags }) => {
  page = opened;
  const flags = tags.includes('@quota') ? SMALL_QUOTA : [];
  etcd = await startEtcd(tags.includes('@three') ? 3 : 1, flags, SERVER);
  [url = ''] = etcd.endpoints;
  await expect(() => putKeys(url, ['cfg'], { value: 'replicas=3' })).toPass();
});

test.afterEach(async () => {
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  stopServers();
  await etcd.stop();
});

const etcdctl = (...args: string[]) =>
  execFileSync(
    CLIENT,
    [`--endpoints=${url}`, '--dial-timeout=30s', '--command-timeout=30s', ...args],
    { encoding: 'utf8', maxBuffer: 2 ** 23 },
  ).slice(0, -1);
const stored = (key = 'cfg', ...flags: string[]) =>
  etcdctl('get', key, '--print-value-only', ...flags);
const grant = () => etcdctl('lease', 'grant', '600').split(' ')[1]?.replace(/^0+/, '') ?? '';

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();
const field = (name: string) => page.getByRole('textbox', { name, exact: true });
const dialog = () => page.getByRole('dialog');
const result = () => page.getByRole('region', { name: 'Last command run' });
const notice = () => page.getByRole('group', { name: 'Conflict' });
const select = (key: string) => page.getByRole('treeitem', { name: new RegExp(`^${key}`) }).click();
const open = async (...flags: string[]) =>
  page.goto(await servePage('--write', '--attach', etcd.endpoints.join(), ...flags));

async function expectShown(element: Locator, text: string | RegExp) {
  await expect(element).toContainText(text);
  await expect(element).toBeInViewport({ ratio: 0.99 });
}

async function send(name: string | RegExp, meanwhile?: () => unknown) {
  await button(name).click();
  await expect(dialog()).toBeVisible();
  await meanwhile?.();
  await button('Send command').click();
}

async function append(text: string) {
  await field('Value').press('End');
  await page.keyboard.type(text);
}

async function openEdit() {
  await open();
  await select('cfg');
  await button('Edit').click();
  await append(' debug=1');
}

async function fillNewKey(key: string, value: string, opener: string | RegExp = 'New key') {
  await button(opener).click();
  await field('Key').fill(key);
  await field('Value').fill(value);
}

/** Holds the page's matching queries until the returned function is called. */
async function hold(pattern: RegExp) {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(/attached\?/, async (route) => {
    if (pattern.test(route.request().postData() ?? '')) await released;
    await route.continue();
  });
  return release;
}

async function loseResponses() {
  await page.route(/attached\?/, async (route) => {
    if (!route.request().postData()?.includes('"agreed":true')) return route.continue();
    await route.fetch();
    return route.abort();
  });
}

/** Replaces the cluster. The page sees the outage, and then the data that `fill` writes. */
async function recreate(fill: () => unknown, ...flags: string[]) {
  await etcd.stop();
  await expect(page.locator('.attached-views')).toBeHidden();
  const release = await hold(/"look"/);
  etcd.recreate(...flags);
  await expect(() => etcdctl('get', 'cfg')).toPass();
  await fill();
  release();
  await expect(page.locator('.attached-views')).toBeVisible();
}

/** Returns each member's ID and role, in the order of the endpoints. */
const memberStates = () =>
  etcd.endpoints.map((endpoint) => {
    const status = execFileSync(CLIENT, [`--endpoints=${endpoint}`, 'endpoint', 'status']);
    const [, id = '', , , isLeader] = String(status).split(', ');
    return { id, endpoint, isLeader: isLeader === 'true' };
  });

test('a stale edit is refused until the user overwrites', async () => {
  const lease = grant();
  await openEdit();
  await send('Put', async () => {
    await expect(dialog()).toContainText('only if the key has not changed');
    etcdctl('put', 'cfg', 'replicas=9', `--lease=${lease}`);
  });
  await expectShown(notice(), new RegExp(`has changed.*replicas=9.*Stored lease: ${lease}`));
  await expectShown(result(), /Nothing was written.*comparison failed/s);
  await send('Put');
  await expectShown(result(), 'Nothing was written');
  expect(stored()).toBe('replicas=9');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await send('Overwrite', () => expect(dialog()).toContainText("put cfg 'replicas=3 debug=1'"));
  await expectShown(result(), 'Your value was stored');
  await expect(field('Value')).toBeHidden();
  expect(stored()).toBe('replicas=3 debug=1');
});

test('an edit stays in place when its key is deleted, and does not recreate it', async () => {
  await openEdit();
  const box = await field('Value').boundingBox();
  etcdctl('del', 'cfg');
  await expect(notice()).toContainText('has been deleted');
  await expect(page.getByRole('treeitem')).toHaveCount(0);
  await expect(field('Value')).toBeFocused();
  expect(await field('Value').boundingBox()).toEqual(box);
  await send('Put');
  await expectShown(result(), 'Nothing was written');
  expect(stored()).toBe('');
});

for (const [view, opener] of [
  ['Keys', 'New key'],
  ['Leases', /^Attach a key/],
] as const)
  test(`a new key in ${view} does not replace an existing one`, async () => {
    grant();
    await open();
    await button(view).click();
    await fillNewKey('cfg', 'new', opener);
    await send('Put');
    await expectShown(result(), 'Nothing was written');
    await expectShown(notice(), /already exists.*replicas=3/);
    await field('Key').fill('other');
    await expect(button('Overwrite')).toBeHidden();
    await send('Put');
    await expectShown(result(), 'Your value was stored');
    expect([stored(), stored('other')]).toEqual(['replicas=3', 'new']);
  });

test('Restore keeps the lease, and refuses a change that the user has not seen', async () => {
  const lease = grant();
  etcdctl('put', 'cfg', 'replicas=4', `--lease=${lease}`);
  await open();
  await select('cfg');
  await button('History').click();
  const restore = 'Restore the value from revision 2';
  const expectRestored = async () => {
    await expect(result()).toContainText('done');
    expect(stored()).toBe('replicas=3');
    expect(etcdctl('lease', 'timetolive', lease, '--keys')).toContain('[cfg]');
  };
  await send(restore);
  await expectRestored();
  await send(restore, () => etcdctl('put', 'cfg', 'replicas=9', '--ignore-lease'));
  await expectShown(result(), 'Nothing was written');
  await expectShown(notice(), 'replicas=9');
  expect(stored()).toBe('replicas=9');
  await send('Overwrite');
  await expectRestored();
});

for (const reading of ['linearizable', 'serializable'])
  test(
    `edits in a row add up on every member, with ${reading} reads`,
    { tag: '@three' },
    async () => {
      await open();
      await page.getByRole('combobox', { name: 'Read', exact: true }).selectOption(reading);
      await select('cfg');
      await expect(button('Edit')).toBeEnabled();
      // Without a poll, the page does not read the key again.
      const release = await hold(/"look"/);
      for (const index of [0, 1, 2]) {
        await page.getByRole('combobox', { name: 'Endpoint' }).selectOption({ index });
        for (const text of ['a', 'b']) {
          await button('Edit').click();
          await append(text);
          await send('Put');
          await expect(field('Value')).toBeHidden();
        }
      }
      release();
      expect(stored()).toBe('replicas=3ababab');
      await expect(page.getByLabel('Value')).toHaveText('replicas=3ababab');
    },
  );

test('text that is typed during a write stays, and can be put next', async () => {
  await openEdit();
  const release = await hold(/"agreed":true/);
  await send('Put');
  await append('0');
  await expect(button('Stop')).toBeHidden();
  release();
  await expect(result()).toContainText('The text above has not been sent');
  await send('Put');
  await expect(field('Value')).toBeHidden();
  expect(stored()).toBe('replicas=3 debug=10');
  await button('Edit').click();
  await expect(result()).toContainText('Your value was stored');
});

test('Cancel, Escape and an error keep the text and show the result', async () => {
  await putKeys(
    url,
    Array.from({ length: 32 }, (_, i) => `k${i}`),
  );
  const lease = grant();
  await open();
  await select('cfg');
  await fillNewKey('new', 'text');
  await page.getByRole('combobox', { name: 'Lease' }).selectOption(lease);
  for (const cancel of [() => button('Cancel').click(), () => dialog().press('Escape')]) {
    await button('Put').click();
    await cancel();
    await expectShown(result(), 'not sent');
  }
  await send('Put', () => etcdctl('lease', 'revoke', lease));
  await expectShown(result(), /failed, exit code 1.*lease not found/s);
  await expect(field('Value')).toHaveValue('text');
  expect(stored('new')).toBe('');
});

test('a write without a quorum has an unknown outcome', { tag: '@three' }, async () => {
  await openEdit();
  await page.getByRole('combobox', { name: 'Endpoint' }).selectOption({ index: 0 });
  await send('Put', () => Promise.all([etcd.kill(1), etcd.kill(2)]));
  await expectShown(result(), /may still be applied.*outcome unknown/s);
  await expect(field('Value')).toHaveValue('replicas=3 debug=1');
  expect(stored('cfg', '--consistency=s')).toBe('replicas=3');
  await etcd.kill(0);
  await expect(field('Value')).toBeHidden();
  await expect(result()).toContainText('outcome unknown');
});

test('a write whose response is lost has an unknown outcome', async () => {
  await openEdit();
  await loseResponses();
  await send('Put');
  await expectShown(result(), 'outcome unknown');
  await expect(notice()).toContainText('matches yours');
  await button('Put').click();
  await button('Cancel').click();
  await expectShown(result(), /earlier attempt is unknown.*not sent/s);
  expect(stored()).toBe('replicas=3 debug=1');
});

test('a user who may only write can overwrite', async () => {
  const { name, password } = await addRestrictedUser(url, [['WRITE', 'c', 'd']]);
  await open(`--user=${name}:${password}`);
  await fillNewKey('cfg', 'blind');
  await send('Put');
  await expectShown(result(), /failed.*permission denied/s);
  expect(stored('cfg', `--user=root:${password}`)).toBe('replicas=3');
  await send('Overwrite');
  await expectShown(result(), 'Your value was stored');
  expect(stored('cfg', `--user=root:${password}`)).toBe('blind');
});

test('a double click asks once and sends once', async () => {
  const agreed: boolean[] = [];
  page.on('request', (request) => {
    const body = request.postData() ?? '';
    if (body.includes(' del cfg')) agreed.push(body.includes('"agreed":true'));
  });
  await open();
  await select('cfg');
  const release = await hold(/"line"/);
  await button('Delete').dblclick();
  release();
  // The dialog can open under the pointer between the two clicks.
  await button('Send command').hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  expect(stored()).toBe('replicas=3');
  await button('Send command').dblclick();
  await expectShown(result(), 'done');
  expect(agreed).toEqual([false, true]);
  expect(stored()).toBe('');
});

test("a deleted key's history points to etcdctl", async () => {
  await open();
  await select('cfg');
  etcdctl('del', 'cfg');
  await button('History').click();
  await expect(page.getByRole('region', { name: 'cfg' })).toContainText('etcdctl get --rev');
});

test('Revisions leads to the history of a deleted key, which restores it', async () => {
  await open();
  etcdctl('del', 'cfg');
  await button('Revisions').click();
  await expect(page.locator('.change-delete')).toBeVisible();
  await button('History of cfg').click();
  await button(/^Restore the value from revision/).click();
  await button('Send command').click();
  await expect.poll(() => stored()).toBe('replicas=3');
});

test('the confirmation shows a long file whole, with a command that works in bash', async () => {
  const yaml = Array.from({ length: 200 }, (_, i) => `名称${i}: {"a": '$x \\'}`).join('\n');
  await open();
  await fillNewKey('配置 a', yaml);
  await button('Put').click();
  await expect(button('Send command')).toBeInViewport({ ratio: 1 });
  const [command = '', text] = await dialog().locator('pre').allTextContents();
  expect(text).toBe(yaml);
  expect(command).toContain(String.raw`put "配置 a" "名称0: {\"a\": '$x \\'}\n名称1`);
  execFileSync('bash', ['--norc', '-c', command.replace('etcdctl', '"$0"'), CLIENT]);
  expect(stored('配置 a')).toBe(yaml);
});

test('a conflict in a long file shows the first changed line', async () => {
  const yaml = Array.from({ length: 60 }, (_, i) => `line${i + 1}: old`).join('\n');
  const theirs = yaml.replace('36: old', '36: new');
  etcdctl('put', 'cfg', yaml);
  await openEdit();
  await send('Put', () => etcdctl('put', 'cfg', theirs));
  await expectShown(notice(), 'in line 36');
  await expect(notice().getByText('line36: new', { exact: true })).toBeInViewport();
  expect(stored()).toBe(theirs);
  etcdctl('put', 'cfg', yaml.slice(0, yaml.indexOf('line50')));
  await expect(notice()).toContainText('at the end of the value');
  etcdctl('put', 'cfg', `${yaml}\r`);
  await expect(notice()).toHaveText(/\\x0d$/);
});

test('a request over a size limit names the limit', async () => {
  await open();
  await fillNewKey('big', '" '.repeat(900_000));
  await button('Put').click();
  await expectShown(result(), /too large.*4 MiB/s);
  expect(stored('big')).toBe('');
  // Without the transaction's escapes, this command has just under 1 MiB.
  const value = '" '.repeat(349_000);
  await field('Value').fill(value);
  await send('Put');
  await expect(field('Value')).toBeHidden();
  expect(stored('big') === value).toBe(true);
});

test('a user with a colon in the name is added after a canceled attempt', async () => {
  await open();
  for (const name of ['More…', 'Users', 'Load users and roles']) await button(name).click();
  const fields = page.getByRole('form', { name: 'Add user' }).getByRole('textbox');
  await fields.first().fill('system:bob');
  await fields.last().fill('secret');
  await button('Add user').click();
  await button('Cancel').click();
  await expect(result()).toContainText('not sent');
  const release = await hold(/"agreed":true/);
  await send('Add user');
  await field('Role').fill('next');
  release();
  await expect(fields.first()).toHaveValue('');
  await expect(fields.last()).toHaveValue('');
  await expect(field('Role')).toHaveValue('next');
  expect(etcdctl('user', 'list')).toBe('system:bob');
  await addRestrictedUser(url, []);
  expect(etcdctl('--user=system:bob', '--password=secret', 'user', 'get', 'system:bob')).toContain(
    'User: system:bob',
  );
});

test('the roles reload after an unknown outcome, and the form keeps its text', async () => {
  await open();
  for (const name of ['More…', 'Users', 'Load users and roles']) await button(name).click();
  const role = page.getByRole('form', { name: 'Add role' }).getByRole('textbox');
  await role.fill('ops');
  await loseResponses();
  await send('Add role');
  await expect(page.getByRole('listitem', { name: 'ops' })).toBeVisible();
  await expectShown(result(), 'outcome unknown');
  await expect(role).toHaveValue('ops');
  expect(etcdctl('role', 'list')).toBe('ops');
});

test('returning to the keys does not scroll to an earlier read', async () => {
  await open();
  await page.getByRole('combobox', { name: 'Read', exact: true }).selectOption('linearizable');
  await expect(page.getByText('A quorum confirmed')).toBeVisible();
  for (const view of ['Leases', 'Keys']) await button(view).click();
  await expect(page.getByRole('treeitem')).toContainText('replicas=3');
  expect(await page.locator('.attached').evaluate(({ scrollTop }) => scrollTop)).toBe(0);
});

test(
  'a put that fills the quota may have been applied',
  { tag: ['@three', '@quota'] },
  async () => {
    const index = memberStates().findIndex(({ isLeader }) => isLeader);
    url = etcd.endpoints[index] ?? '';
    const followers = etcd.processes.toSpliced(index, 1);
    await post(url, 'lease/grant', { ID: 1, TTL: 600 });
    // The number of pending proposals would also count etcd's own, such as the cluster version.
    const metric = async (name: string) => {
      const lines = (await (await fetch(`${url}/metrics`)).text()).split('\n');
      const line = lines.find((each) => each.startsWith(name));
      return Number(line?.split(' ').at(-1));
    };
    const expectAbove = (name: string, value: number) =>
      expect.poll(() => metric(name), { intervals: [20] }).toBeGreaterThan(value);
    const started = (method: string) => `grpc_server_started_total{grpc_method="${method}"`;
    let transactions = 0;
    await openEdit();
    // These pass the quota check before any is applied. The revocation updates the database's size.
    await send('Put', async () => {
      for (const follower of followers) follower.signal('SIGSTOP');
      for (const key of ['a', 'b', 'c']) void putKeys(url, [key], LARGE).catch(() => undefined);
      await expectAbove('etcd_disk_wal_write_bytes_total', 3 * LARGE.value.length);
      void post(url, 'lease/revoke', { ID: 1 }).catch(() => undefined);
      await expectAbove(started('LeaseRevoke'), 0);
      transactions = await metric(started('Txn'));
    });
    await expectAbove(started('Txn'), transactions);
    await expectAbove('etcd_server_proposals_pending', 4);
    for (const follower of followers) follower.signal('SIGCONT');
    await expect(result()).toContainText('database space exceeded');
    expect(stored()).toBe('replicas=3 debug=1');
    await expectShown(result(), /database is full.*may have been applied.*outcome unknown/s);
  },
);

test('Disarm clears the alarms of a removed member', { tag: ['@three', '@quota'] }, async () => {
  const { id = '', endpoint = '' } = memberStates().find(({ isLeader }) => !isLeader) ?? {};
  url = etcd.endpoints.find((other) => other !== endpoint) ?? '';
  await expect(async () => {
    await expect(putKeys(endpoint, ['a'], LARGE)).rejects.toThrow('space exceeded');
  }).toPass();
  await expect(() => etcdctl('member', 'remove', id)).toPass();
  // etcd uses the ID 0 if it cannot tell which member is corrupt.
  await post(url, 'maintenance/alarm', { action: 'ACTIVATE', alarm: 'CORRUPT' });
  await open();
  await button('Storage').click();
  const alarms = page.locator('.alarm');
  await expect(alarms).toContainText(`NOSPACE on ${id}, which is not in the member list`);
  await expect(alarms).toContainText('CORRUPT on an unidentified member');
  await send('Disarm');
  await expect(page.getByText('No alarms.')).toBeVisible();
  expect(etcdctl('alarm', 'list')).toBe('');
});

for (const change of ['value', 'lease'])
  test(`only Overwrite replaces a different ${change} at the same revision`, async () => {
    const value = change === 'value' ? 'replicas=9' : 'replicas=3';
    await openEdit();
    await recreate(() =>
      etcdctl('put', 'cfg', value, ...(change === 'lease' ? [`--lease=${grant()}`] : [])),
    );
    await expect(notice()).toContainText(new RegExp(`at the same revision.*${value}`));
    await expect(button('Put')).toBeDisabled();
    await send('Overwrite');
    await expectShown(result(), 'Your value was stored');
    expect(stored()).toBe('replicas=3 debug=1');
  });

for (const action of ['Put', 'Restore the value from revision 2'])
  test(`a repeated revision cancels the confirmation of "${action}"`, async () => {
    etcdctl('put', 'cfg', 'replicas=4');
    await openEdit();
    if (action !== 'Put') for (const name of ['Discard', 'History']) await button(name).click();
    await button(action).click();
    await expect(dialog()).toBeVisible();
    await recreate(() => ['replicas=8', 'replicas=9'].map((value) => etcdctl('put', 'cfg', value)));
    await expectShown(result(), /not sent, because the key has changed/);
    await expect(dialog()).toBeHidden();
    expect(stored()).toBe('replicas=9');
  });

test('a new cluster ID keeps the text of an edit, and cancels its confirmation', async () => {
  await openEdit();
  await button('Put').click();
  await expect(dialog()).toBeVisible();
  await recreate(() => undefined, NEW_CLUSTER_ID);
  await expectShown(result(), /not sent, because a different cluster/);
  await expect(dialog()).toBeHidden();
  await expect(field('Value')).toHaveValue('replicas=3 debug=1');
  await expect(notice()).toContainText('older than the version that you started from');
  await send('Overwrite');
  await expectShown(result(), 'Your value was stored');
  expect(stored()).toBe('replicas=3 debug=1');
});

test('a new cluster ID cancels the confirmation of Delete', async () => {
  await open();
  await select('cfg');
  await button('Delete').click();
  await expect(dialog()).toBeVisible();
  await recreate(() => putKeys(url, ['cfg']), NEW_CLUSTER_ID);
  await expectShown(result(), /not sent, because a different cluster/);
  await expect(dialog()).toBeHidden();
  expect(stored()).toBe('v');
});

test('the confirmation shows the value as text only if the command escapes it', async () => {
  await openEdit();
  etcdctl('put', 'cfg', 'theirs');
  for (const [action, value, isEscaped] of [
    ['Put', '{"host":"db2"}', true],
    ['Put', 'C:\\etcd', true],
    ['Put', "it's plain", false],
    ['Overwrite', "it's quoted", true],
    ['Overwrite', '{"host":"db2"}', false],
  ] as const) {
    await field('Value').fill(value);
    await button(action).click();
    await expect(dialog().locator('pre')).toHaveText([/^etcdctl/, ...(isEscaped ? [value] : [])]);
    await button('Cancel').click();
    await expect(result()).toContainText('not sent');
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true });

  const key = 'long'.repeat(30);

  /** Returns how far the page and its Data view can scroll sideways, in px. */
  const overflow = () =>
    page
      .locator('.attached, .data-view')
      .evaluateAll((all) => Math.max(...all.map((each) => each.scrollWidth - each.clientWidth)));

  test('the member table scrolls sideways, and the page does not', async () => {
    etcdctl('put', key, 'new');
    await open();
    const table = page.locator('.real-table');
    await expect(table).toBeVisible();
    await button('More…').tap();
    const views = page.getByRole('navigation', { name: 'Data views' }).getByRole('button');
    for (const view of await views.all()) {
      await view.tap();
      expect(await overflow(), await view.innerText()).toBe(0);
    }
    await button('Revisions').tap();
    await expect(page.locator('.changes')).toContainText(key);
    expect(await overflow()).toBe(0);
    await table.press('ArrowRight');
    await expect.poll(() => table.evaluate((each) => each.scrollLeft)).toBeGreaterThan(0);
  });

  test('a conflict on a long key shows its result and Overwrite', async () => {
    etcdctl('put', key, 'x'.repeat(200));
    await open();
    await fillNewKey(key, 'new');
    await button('Put').tap();
    await expect(button('Send command')).toBeInViewport({ ratio: 0.99 });
    await button('Send command').tap();
    await expectShown(result(), 'Nothing was written');
    await expect(button('Overwrite')).toBeInViewport({ ratio: 0.99 });
    expect(await overflow()).toBe(0);
  });
});

test('staying for an unsent edit keeps it, and cancels a copy of the keys', async () => {
  const pending = () =>
    page.evaluate(() => sessionStorage.getItem('etcd-playground.copy-of-cluster'));
  await openEdit();
  const asked = page.waitForEvent('dialog').then((prompt) => prompt.dismiss());
  await button('Copy keys').click();
  await asked;
  expect(await pending()).toContain(btoa('cfg'));
  await append('0');
  await expect(field('Value')).toHaveValue('replicas=3 debug=10');
  expect(await pending()).toBeNull();
});
