/** Tests for the remote cluster page, using `etcd-playground --attach` with a local etcd. */
import { expect } from '@playwright/test';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd, type RealEtcd } from '#node/server/testing/real-etcd.ts';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { stopServers, servePage } from '../support/commands.ts';
import { test } from '../support/seed.ts';

let etcd: RealEtcd;
let address: string;
let writingAddress: string;

const put = (key: string, value: string): Promise<Response> => {
  const text = (plain: string): string => Buffer.from(plain).toString('base64');
  return fetch(`${etcd.endpoints[0]}/v3/kv/put`, {
    method: 'POST',
    body: JSON.stringify({ key: text(key), value: text(value) }),
  });
};

for (const release of ETCD_RELEASES)
  test.describe(release.title, () => {
    test.skip(release.isMissing, release.title);
    // Run in order in one worker. The tests share a cluster, and the last one kills a member.
    test.describe.configure({ mode: 'default' });

    test.beforeAll(async () => {
      etcd = await startEtcd(3, [], release.program);
      const attach = ['--attach', etcd.endpoints.join(',')];
      [address, writingAddress] = await Promise.all([
        servePage(...attach),
        servePage('--write', ...attach),
      ]);
      await expect(async () => expect((await put('a', 'b')).ok).toBe(true)).toPass();
    });

    test.afterAll(async () => {
      stopServers();
      await etcd.stop();
    });

    test('with --write, a change is previewed as a command and sent after confirmation @ci', async ({
      page,
    }) => {
      await page.goto(writingAddress);
      await expect(page.getByText('Live cluster (writable)')).toBeVisible();
      await page.getByRole('button', { name: 'New key' }).first().click();
      const putKey = async (value: string): Promise<void> => {
        const form = page.getByRole('form', { name: 'New key' });
        await form.getByRole('textbox', { name: 'Key' }).fill('written');
        await form.getByRole('textbox', { name: 'Value' }).fill(value);
        await form.getByRole('button', { name: 'Put' }).click();
      };
      await putKey('never');
      const question = page.getByRole('dialog', { name: 'Modify the live cluster?' });
      await expect(question).toContainText(
        /etcdctl (?:--endpoints=\S+ )?txn .*put "written" "never"/s,
      );
      await question.getByRole('button', { name: 'Cancel' }).click();
      await expect(question).toHaveCount(0);
      await putKey('from the page');
      await question.getByRole('button', { name: 'Send command' }).click();
      const row = page.getByRole('treeitem', { name: /written/ });
      await expect(row).toContainText('from the page');

      await page.getByRole('button', { name: 'Leases' }).click();
      await page.getByRole('button', { name: 'Grant', exact: true }).click();
      await question.getByRole('button', { name: 'Send command' }).click();
      const lease = page.getByRole('list', { name: 'Leases' }).getByRole('listitem');
      await expect(lease).toContainText(/\d s left of 30 s/);
      await page.getByRole('button', { name: /Revoke lease/ }).click();
      await question.getByRole('button', { name: 'Send command' }).click();
      await expect(lease).toHaveCount(0);

      await page.getByRole('button', { name: 'Watchers' }).click();
      await expect(page.getByRole('row', { name: /^real-1 0 / })).toBeVisible();
      await page.getByRole('button', { name: 'More…' }).click();
      await page.getByRole('button', { name: 'Users' }).click();
      await page.getByRole('button', { name: 'Load users and roles' }).click();
      await expect(page.getByText('Authentication is disabled.')).toBeVisible();

      await page
        .getByRole('navigation', { name: 'Data views' })
        .getByRole('button', { name: 'Members' })
        .click();
      const before = await page.getByRole('status').first().innerText();
      await page
        .getByRole('button', { name: /Make leader/ })
        .first()
        .click();
      await question.getByRole('button', { name: 'Send command' }).click();
      await expect(page.getByRole('status').first()).not.toHaveText(before);

      // Earlier samples are still available.
      const changes = page.getByRole('list', { name: /Changes between samples/ });
      await expect(changes.getByRole('listitem').first()).toContainText('is leader in term');
      await page.getByRole('slider', { name: 'Sample' }).fill('0');
      await expect(page.getByRole('status').first()).toHaveText(before);
      await expect(page.getByText('You are viewing an earlier sample.')).toBeVisible();
      await page.getByRole('button', { name: 'Now' }).click();
      await expect(page.getByRole('status').first()).not.toHaveText(before);

      // They also survive a reload.
      const count = await changes.getByRole('listitem').count();
      await page.reload();
      await expect(changes.getByRole('listitem')).toHaveCount(count);
      await page.getByRole('slider', { name: 'Sample' }).fill('0');
      await expect(page.getByRole('status').first()).toHaveText(before);
    });

    test("a remote cluster's keys can be copied into a simulated cluster with client ports", async ({
      page,
    }) => {
      await put('copied', 'from a real cluster');
      await page.goto(address);
      await page.getByRole('textbox', { name: /^Key prefix/ }).fill('cop');
      await page.getByRole('button', { name: 'Copy keys' }).click();
      await expect(page).toHaveURL(/\/\?clients=\w+&client-port=\d+$/);
      const range = `http://127.0.0.1:${new URL(page.url()).searchParams.get('client-port')}/v3/kv/range`;
      await expect(async () => {
        const response = await fetch(range, {
          method: 'POST',
          body: JSON.stringify({ key: btoa('copied') }),
        });
        expect(await response.text()).toContain(btoa('from a real cluster'));
      }).toPass();
      await page.getByRole('tab', { name: 'Data' }).click();
      await page.getByLabel('Speed').selectOption('10');
      await expect(page.getByRole('treeitem', { name: /copied/ })).toContainText(
        'from a real cluster',
      );
      await page.goBack();
      await expect(page.getByText('Live cluster (read-only)')).toBeVisible();
    });

    test('the hosted site connects to a cluster directly if its CORS settings allow it', async ({
      page,
    }) => {
      await put('direct', 'from the browser');
      const strict = await startEtcd(1, ['--cors=http://elsewhere.example'], release.program);
      await page.goto('./');
      await page.getByRole('button', { name: 'New cluster' }).click();
      await page.getByRole('button', { name: 'Connect to a live cluster…' }).click();
      await page.getByRole('link', { name: 'Open connection page' }).click();
      await expect(
        page.getByText(/unless it was started with a --cors list that excludes http:/),
      ).toBeVisible();
      const addresses = page.getByRole('textbox', { name: 'Endpoints (as in etcdctl)' });
      await addresses.fill(strict.endpoints.join(','));
      await page.getByRole('button', { name: 'Connect' }).click();
      await expect(page.getByRole('region', { name: 'Endpoint errors' })).toContainText(
        'its --cors excludes this site',
      );
      await strict.stop();

      await expect(addresses).toHaveValue(strict.endpoints.join(','));
      await addresses.fill(etcd.endpoints.join(','));
      await page.getByRole('button', { name: 'Connect' }).click();
      await expect(page.getByRole('status').first()).toHaveText(/^real-\d is leader in term \d+$/);
      await expect(page.getByRole('treeitem', { name: /direct/ })).toContainText(
        'from the browser',
      );
      await expect(page.getByRole('button', { name: 'New key' })).toHaveCount(0);
      await page.getByRole('textbox', { name: /^Key prefix/ }).fill('dir');
      await page.getByRole('button', { name: 'Copy keys' }).click();
      await page.getByRole('tab', { name: 'Data' }).click();
      await page.getByLabel('Speed').selectOption('10');
      await expect(page.getByRole('treeitem', { name: /direct/ })).toContainText(
        'from the browser',
      );
    });

    // These do not depend on the release.
    if (release === ETCD_RELEASES[0]) {
      test('the page switches from a simulated cluster to a remote one and back @ci', async ({
        page,
      }) => {
        await page.goto(await servePage('--client-port', '0'));
        await page.getByRole('button', { name: 'New cluster' }).click();
        await page.getByRole('button', { name: 'Connect to a live cluster…' }).click();
        const form = page.getByRole('form', { name: 'Connect to a live cluster' });
        const addresses = form.getByRole('textbox', { name: 'Endpoints (as in etcdctl)' });
        await addresses.fill('ftp://127.0.0.1');
        await form.getByRole('button', { name: 'Connect' }).click();
        await expect(form.getByRole('alert')).toContainText(
          'One of the addresses is not a valid etcd endpoint.',
        );
        await addresses.fill(etcd.endpoints.join(','));
        await form.getByRole('button', { name: 'Connect' }).click();
        await expect(page.getByText('Live cluster (read-only)')).toBeVisible();
        await expect(page.getByRole('status').first()).toHaveText(
          /^real-\d is leader in term \d+$/,
        );
        await page.goBack();
        await expect(form).toBeVisible();
        await page.getByRole('link', { name: 'Playground', exact: true }).click();
        await expect(page.getByRole('region', { name: 'Cluster view' })).toBeVisible();
      });

      test('on a phone, the pages open scrolled to the top and have side margins', async ({
        page,
      }) => {
        await page.setViewportSize({ width: 390, height: 844 });
        await page.goto('./real.html');
        expect((await page.getByRole('main').boundingBox())?.x).toBeGreaterThanOrEqual(8);
        await page.goto(address);
        await expect(page.getByRole('treeitem', { name: /^a b/ })).toBeVisible();
        await expect(page.getByText('Live cluster (read-only)')).toBeInViewport();
      });

      test('axe finds no violations on the remote cluster pages', async ({ page }) => {
        test.slow();
        await page.goto('./real.html');
        await expect(page.getByRole('button', { name: 'Connect' })).toBeVisible();
        expect(await axeViolationsInBothThemes(page), 'real.html').toEqual([]);
        await page.goto(writingAddress);
        await expect(page.getByRole('treeitem', { name: /^a b/ })).toBeVisible();
        const views = page.getByRole('navigation', { name: 'Data views' });
        await views.getByRole('button', { name: 'More…' }).click();
        for (const view of [
          'Keys',
          'Revisions',
          'Watchers',
          'Leases',
          'Members',
          'Storage',
          'Users',
        ]) {
          await views.getByRole('button', { name: view }).click();
          if (view === 'Users')
            await page.getByRole('button', { name: 'Load users and roles' }).click();
          if (view === 'Leases')
            await page.getByRole('button', { name: 'Grant', exact: true }).click();
          const question = page.getByRole('dialog', { name: 'Modify the live cluster?' });
          if (view === 'Leases') await expect(question).toBeVisible();
          await page.waitForTimeout(300);
          // The rest of the page is the same for every view, except when the confirmation dialog
          // covers it.
          expect(
            await axeViolationsInBothThemes(
              page,
              view === 'Keys' || view === 'Leases' ? undefined : '.data-view',
            ),
            view,
          ).toEqual([]);
          if (view === 'Leases') await question.getByRole('button', { name: 'Cancel' }).click();
        }
      });
    }

    test('a read-only remote cluster shows its leader, members and keys without editing controls', async ({
      page,
    }) => {
      await page.goto(address);
      await expect(page.getByText('Live cluster (read-only)')).toBeVisible();
      await expect(page.getByRole('status').first()).toHaveText(/^real-\d is leader in term \d+$/);
      const members = page.getByRole('region', { name: 'Members' }).getByRole('row');
      await expect(members).toHaveCount(4);
      await expect(members.filter({ hasText: release.version })).toHaveCount(3);
      await expect(members.last().getByRole('cell').last()).toBeInViewport();
      await expect(members.filter({ hasText: 'follower' })).toHaveCount(2);

      await put('shop/apples', 'red <b>and</b> green');
      await put('shop/apples', 'green');
      const row = page.getByRole('treeitem', { name: /apples/ });
      await expect(row).toContainText('green');
      await row.click();
      await page.getByRole('button', { name: 'History' }).click();
      await expect(page.getByRole('list', { name: /apples/ })).toContainText('<b>and</b>');
      for (const name of ['New key', 'Delete', 'Edit', 'Watch', 'Grant a lease'])
        await expect(page.getByRole('button', { name, exact: true })).toHaveCount(0);

      await etcd.kill(2);
      await expect(page.getByRole('region', { name: 'Endpoint errors' })).toContainText(
        'refused the connection',
      );
      await expect(members.filter({ hasText: 'does not respond' })).toHaveCount(1);
      await expect(page.getByRole('status').first()).toHaveText(/^real-\d is leader in term \d+$/);

      await page.getByRole('button', { name: '中文' }).click();
      await expect(page.getByText('真实集群，只读')).toBeVisible();
    });
  });
