/** Tests for diagnosing pasted and opened files on the Analyze page. */

import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const line = (level: string, second: number, msg: string, fields: object = {}): string =>
  `${JSON.stringify({ level, ts: `2024-05-06T07:08:${second}.000Z`, caller: 'etcdserver/raft.go:1', msg, ...fields })}\n`;

const SLOW_DISK = [10, 12, 14]
  .map((second) => line('warn', second, 'slow fdatasync', { took: '2.4s' }))
  .join('');

async function paste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('textbox', { name: 'Logs, configuration or status output' }).focus();
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+V');
}

const causeOn = (page: Page) => page.getByRole('region', { name: 'Most likely cause' });
const filesOn = (page: Page) => page.getByRole('list', { name: 'Files' }).getByRole('listitem');

test('a pasted log gets a cause that can be watched, and Back returns to it', async ({
  playground,
  page,
}) => {
  await page.goto('./?page=analyze');
  await paste(page, SLOW_DISK);
  const cause = causeOn(page);
  await expect(cause.getByRole('heading', { level: 2 })).toContainText('disk', { timeout: 60_000 });
  await expect(cause.getByRole('list', { name: 'Evidence' })).toContainText(
    /pasted\.txt:\d 07:08:1\d UTC slow fdatasync.*× 3/,
  );
  await expect(cause.getByRole('link', { name: /^Lesson: / })).toBeVisible();

  await page.getByLabel('Choose files…').setInputFiles({
    name: 'report.pdf',
    mimeType: 'application/pdf',
    buffer: Buffer.from('%PDF-1.7'),
  });
  await expect(page.getByRole('alert')).toContainText('report.pdf was not added: it looks like');
  await expect(filesOn(page)).toHaveText([/^pasted\.txt .*3 lines/]);

  await page.getByLabel('Choose files…').setInputFiles({
    name: 'quiet.log',
    mimeType: 'text/plain',
    buffer: Buffer.from('-- No entries --\n'),
  });
  await expect(filesOn(page).last()).toContainText('quiet.log no log entries');
  await page.getByRole('button', { name: 'Remove quiet.log' }).click();
  await expect(filesOn(page)).toHaveText([/^pasted\.txt .*3 lines/]);

  await cause.getByRole('button', { name: 'Watch it happen in the playground' }).click();
  await expect(playground.runLine).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole('status').filter({ hasText: 'Watch requests wait' })).toBeVisible();
  await expect(page.locator('.member-faults')).toContainText(/disk/i, { timeout: 60_000 });
  await page.goBack();
  await expect(cause).toBeVisible();
  await page.getByRole('button', { name: 'Remove pasted.txt' }).click();
  await expect(page.getByRole('button', { name: 'Try the sample logs' })).toBeVisible();
});

test('a configuration opens as a running cluster', async ({ playground, page }) => {
  await page.goto('./?page=analyze');
  await paste(
    page,
    [
      'ETCD_NAME=solo',
      'ETCD_LISTEN_PEER_URLS=http://10.4.0.7:2380',
      'ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.4.0.7:2380',
      'ETCD_INITIAL_CLUSTER=solo=http://10.4.0.7:2380',
    ].join('\n'),
  );
  await expect(page.getByRole('heading', { name: '1 member in these files' })).toBeVisible({
    timeout: 60_000,
  });
  const open = page.getByRole('button', { name: 'Open as a cluster' });
  expect(await axeViolations(page)).toEqual([]);
  await open.press('Enter');
  await expect(playground.member('solo')).toBeVisible({ timeout: 60_000 });
  expect((await playground.waitForLeader()).leader).toBe('solo');
  await expect(playground.member('default')).toHaveCount(0);
});

test('markup in a log stays text, and the report can mask addresses', async ({ page }) => {
  const markup = '<img src=x onerror=alert(1)><script>alert(2)</script>';
  await page.goto('./?page=analyze');
  await paste(
    page,
    line('fatal', 10, 'discovery failed', {
      error: `listen tcp 10.4.0.7:2380: bind: address already in use ${markup}`,
    }),
  );
  await expect(causeOn(page)).toContainText(markup, { timeout: 60_000 });
  await expect(page.getByRole('main').locator('img, script')).toHaveCount(0);
  const copyReport = async (): Promise<string> => {
    await page.getByRole('button', { name: 'Copy report' }).click();
    await expect(page.getByText('Copied as Markdown.')).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  expect(await copyReport()).toContain('10.4.0.7');
  await page.getByRole('checkbox', { name: 'Mask addresses and key names' }).check();
  const masked = await copyReport();
  expect(masked).toContain('address already in use');
  expect(masked).not.toContain('10.4.0.7');
});

test('the choice to mask a report stays until the user changes it', async ({
  page,
  playground,
}) => {
  const mask = page.getByRole('checkbox', { name: 'Mask addresses and key names' });
  const add = (member: string): Promise<void> =>
    page
      .getByLabel('Choose files…')
      .setInputFiles(`testdata/real-logs/02-leader-killed/${member}.log`);
  const copyReport = async (confirmation: string): Promise<string> => {
    await page.getByRole('button', { name: 'Copy report' }).click();
    await expect(page.getByText(confirmation)).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./?page=analyze');
  await add('etcd-1');
  await mask.check({ timeout: 60_000 });
  await add('etcd-2');
  await expect(page.getByText('etcd-2 is leader in term 2.').first()).toBeVisible();
  await expect(mask).toBeChecked();
  expect(await copyReport('Addresses and key names are masked.')).not.toContain('etcd-1');
  await page.getByRole('button', { name: 'Reproduce it in the playground' }).click();
  await expect(playground.member('etcd-1')).toBeVisible({ timeout: 60_000 });
  await page.goBack();
  await expect(mask).toBeChecked();
  await page.reload();
  await add('etcd-1');
  await expect(mask).toBeChecked({ timeout: 60_000 });
  await mask.uncheck();
  expect(await copyReport('It has the real addresses and key names.')).toContain('etcd-1');
});

test('alternative repairs have separate headings and numbered steps', async ({ page }) => {
  await page.goto('./?page=analyze');
  await page
    .getByLabel('Choose files…')
    .setInputFiles('testdata/diagnose/advice/kubeadm-only-member.log');
  const cause = causeOn(page);
  await expect(cause.getByRole('heading', { name: /^Alternative/ })).toHaveText(
    [/1: Replace the member/, /2: Rebuild the cluster/, /3: Restore the cluster/],
    { timeout: 60_000 },
  );
  const removal = cause.getByText('member remove <member-id>');
  await expect(removal).toBeHidden();
  await cause
    .getByText(/^Show \d+ steps$/)
    .first()
    .click();
  await expect(removal).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
});

test('a replacement asks one question, and keeps the comparison apart', async ({ page }) => {
  await page.goto('./?page=analyze');
  await page.getByLabel('Choose files…').setInputFiles('testdata/diagnose/advice/routine/cp3.log');
  const procedure = causeOn(page).locator('.finding-procedure').first();
  await procedure.locator('summary').first().click({ timeout: 60_000 });
  await expect(procedure.getByText('Was any other member')).toBeVisible();
  const comparison = procedure.getByText('Compare the two key lists.');
  await expect(comparison).toBeHidden();
  await procedure.getByText('Comparison (only if').click();
  await expect(comparison).toBeVisible();
  await expect(procedure.getByRole('listitem').filter({ hasText: /^diverged:/ })).toBeVisible();
  await expect(procedure.getByText('Warning: The comparison needs')).toBeVisible();
});

test('every procedure that a step refers to is on the page', async ({ page }) => {
  await page.goto('./?page=analyze');
  await page
    .getByLabel('Choose files…')
    .setInputFiles([1, 2, 3].map((n) => `testdata/diagnose/advice/majority-restored/cp${n}.log`));
  const cause = causeOn(page);
  await cause.getByText('Other procedures that these steps refer to').click({ timeout: 60_000 });
  await expect(
    cause.getByRole('heading', { name: 'Recreate the database from the WAL' }),
  ).toBeVisible();
  const optionsIn = (selector: string) =>
    cause.locator(selector).filter({ hasText: '--procedure' }).allTextContents();
  const named = await optionsIn('li code');
  expect(named).toContain('--procedure replay-wal');
  expect(await optionsIn('.finding-procedure > p code')).toEqual(expect.arrayContaining(named));
});

const collected = (name: string, ...members: string[]): string[] =>
  members.map((member) => `testdata/diagnose/collected/${name}/${member}.log`);

test('a resolved guess keeps its doubt', async ({ page }) => {
  await page.goto('./?page=analyze');
  await page.getByLabel('Choose files…').setInputFiles(collected('five-one-link-healed', 'm2'));
  const card = page.getByRole('region', { name: 'Resolved' });
  await expect(card.locator('.finding-label')).toHaveText(/^Resolved · /, { timeout: 60_000 });
  await expect(card).toContainText('may have had a quorum without this one');
});

test('several elections without a finding point to the timeline', async ({ page }) => {
  await page.goto('./?page=analyze');
  const logs = collected('lossy-leader-ongoing', 'm1', 'm2', 'm3');
  await page.getByLabel('Choose files…').setInputFiles(logs);
  await expect(page.getByText('see the timeline below')).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole('heading', { name: 'Timeline' })).toBeVisible();
});
