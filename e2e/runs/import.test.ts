/**
 * Tests for importing files, restoring the replaced cluster, and typing commands while others run.
 */

import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from '../support/playground.ts';

test('an unrecognized file is rejected, a scenario replaces the cluster, and undo restores it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.waitForLeader();
  await playground.type('etcdctl put mine 1');
  await expect(playground.output).toContainText('OK');
  const open = async (name: string, text: string): Promise<void> => {
    const chosen = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'More terminal actions' }).click();
    await page.getByRole('menuitem', { name: 'Run a script…' }).click();
    await (
      await chosen
    ).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text, 'utf16le') });
  };
  await open('saved.html', '\ufeff<!doctype html>\r\n');
  await expect(page.getByRole('alert')).toContainText(
    'saved.html was not opened: it looks like a web page',
  );
  await open('etcd.yml', '\ufeffname: a\r\ninitial-cluster: a=http://a:2380\r\n');
  await expect(page.getByRole('heading', { name: '1 member in these files' })).toBeVisible();
  await page.goBack();
  await expect(playground.member('etcd-3')).toBeVisible();
  await open('one.play', '\ufeffplay new --nodes 1 --seed 11\r\nplay run 2s\r\n');
  await expect(playground.member('etcd-3')).toBeHidden();
  await page.getByRole('button', { name: 'Restore previous cluster' }).click();
  await expect(playground.member('etcd-3')).toBeVisible();
  await playground.type('clear; etcdctl get mine');
  // The restored cluster is paused, so the terminal offers to resume it.
  await playground.terminal.getByRole('status').getByRole('button', { name: 'Run' }).click();
  await expect(playground.output).toHaveText(/^mine\s*1$/);
});

test('a client history is checked without replacing the cluster @ci', async ({
  playground,
  page,
}) => {
  await playground.open();
  const run = (await playground.runLine.textContent()) ?? '';
  await page.getByRole('button', { name: 'Share' }).click();
  const line = (type: string, f: string, value: string, process: number): string =>
    `{:type :${type}, :f :${f}, :value ${value}, :process ${process}}`;
  const operations = [
    line('invoke', 'write', '1', 0),
    line('ok', 'write', '1', 0),
    line('invoke', 'read', 'nil', 1),
    line('ok', 'read', '2', 1),
  ];
  const open = (lines: readonly string[]): Promise<void> =>
    page.locator('input[type=file]').setInputFiles({
      name: 'register.edn',
      mimeType: 'text/plain',
      buffer: Buffer.from(lines.join('\r\n')),
    });
  await open(operations);
  const report = page.getByRole('main');
  await expect(report.getByRole('heading', { name: 'Client history: register.edn' })).toBeVisible();
  await expect(report.getByRole('status')).toContainText(
    'Not linearizable: this response is impossible',
  );
  await expect(report.getByRole('listitem').filter({ hasText: 'read → 2' })).toBeVisible();
  await report.getByRole('combobox', { name: 'Model' }).selectOption({ label: 'mutex' });
  await expect(report.getByRole('alert')).toContainText(
    'Line 1: the mutex model does not support this operation',
  );
  await open(operations.slice(0, 2));
  await expect(report.getByRole('status')).toContainText('Linearizable: there is an order');
  await playground.goTo('Playground');
  await expect(playground.runLine).toHaveText(run);
});

test('imported etcd logs are analyzed without replacing the cluster and can be reproduced @ci', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.waitForLeader();
  await playground.type('etcdctl put mine 1');
  await expect(playground.output).toContainText('OK');
  const run = (await playground.runLine.textContent()) ?? '';
  await page.getByRole('button', { name: 'Share' }).click();
  const line = (second: number, message: string, fields: object = {}): string =>
    `${JSON.stringify({ level: 'info', ts: `2024-05-06T07:08:${String(second).padStart(2, '0')}.000Z`, caller: 'etcdserver/raft.go:1', msg: message, ...fields })}\n`;
  const name = (one: string, id: string): object => ({
    'local-member-id': id,
    'local-member-attributes': `{Name:${one} ClientURLs:[]}`,
  });
  const log = (file: string, ...lines: readonly string[]) => ({
    name: file,
    mimeType: 'text/plain',
    buffer: Buffer.from(lines.join('')),
  });
  const one = log(
    'one.log',
    line(1, 'a1 switched to configuration voters=(161 178 195)'),
    line(1, 'published local member to cluster through raft', name('db-1', 'a1')),
    line(2, 'raft.node: a1 elected leader b2 at term 2'),
    line(20, 'peer became inactive (message send to peer failed)', {
      'peer-id': 'b2',
      error: 'unexpected EOF',
    }),
    line(21, 'a1 became leader at term 3'),
  );
  const two = log(
    'two.log',
    line(1, 'published local member to cluster through raft', name('db-2', 'b2')),
    line(2, 'b2 became leader at term 2'),
  );
  await page.getByLabel('Open a file…').setInputFiles([one]);
  const report = page.getByRole('main');
  const killed = report
    .getByRole('list', { name: 'Sequence of events' })
    .getByRole('listitem')
    .filter({ hasText: 'ends without logging a shutdown.' });
  await expect(killed).toContainText('probably b2’s process ends');
  await killed.getByText('’s process').click();
  await expect(killed).toContainText('one.log:4');
  await expect(killed).toContainText('unexpected EOF');
  // The other member's log confirms the guess and supplies its name.
  await report.locator('input[type=file]').setInputFiles([two]);
  await expect(killed).toContainText(/\d db-2’s process ends/);
  await expect(report).toContainText('its heartbeats stopped');
  await page.goBack();
  await expect(playground.runLine).toHaveText(run);
  await page.goForward();
  await report.getByRole('button', { name: 'Reproduce' }).click();
  await expect(playground.member('etcd-1')).toBeVisible();
  await expect(playground.runLine).not.toHaveText(run);
  await page.getByRole('button', { name: 'Restore previous cluster' }).click();
  await expect(playground.runLine).toHaveText(run);
});

test('a command typed while another is running is queued, even across a breakpoint', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.waitForLeader();
  await playground.type('play break "commit >= 9"');
  await playground.type('etcdctl put a 1');
  const line = page.getByRole('textbox', { name: 'Command line' });
  await line.fill('echo after');
  await line.press('Enter');
  const run = playground.terminal.getByRole('status').getByRole('button', { name: 'Run' });
  await expect(run).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText(/^Stopped at /)).toBeVisible();
  await run.click();
  await expect(playground.output).toContainText(/OK\s*after/);
});

test('Enter submits the New cluster dialog', async ({ playground, page }) => {
  await playground.open();
  await page.getByRole('button', { name: 'New cluster' }).first().click();
  await expect(page.getByRole('radio', { name: '3 members' })).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(playground.member('etcd-4')).toBeVisible();
});

test('an etcd snapshot file starts a cluster, and a corrupt one changes nothing @ci', async ({
  playground,
  page,
}) => {
  await playground.open();
  const run = (await playground.runLine.textContent()) ?? '';
  const file = gunzipSync(readFileSync('src/runtime/share/testdata/etcd-3.5.db.gz'));
  const dialog = page.getByRole('dialog', { name: /^Snapshot / });
  const open = async (name: string, buffer: Buffer): Promise<void> => {
    await page.getByRole('button', { name: 'Share' }).click();
    await page
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
    await expect(dialog).toBeVisible();
  };
  await open('cut.db', file.subarray(0, 20_000));
  await expect(dialog.getByRole('status')).toContainText('This snapshot is truncated');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(playground.runLine).toHaveText(run);

  await open('cut.db.gz', gzipSync(file).subarray(0, 1500));
  await expect(dialog.getByRole('status')).toContainText('This snapshot is truncated');
  await dialog.getByRole('button', { name: 'Close' }).click();

  // Level 0 keeps the checksum out of the first bytes, from which the page detects the file type.
  const badCrc = gzipSync(file, { level: 0 });
  badCrc.writeUInt32LE(0, badCrc.length - 8);
  await open('bad-crc.db.gz', badCrc);
  await expect(dialog.getByRole('status')).toContainText('it cannot be decompressed');
  await dialog.getByRole('button', { name: 'Close' }).click();

  await open('backup.db.gz', gzipSync(file));
  await expect(dialog.getByRole('status')).toHaveText('etcd 3.5 at revision 127. 121 keys.');
  await dialog.getByRole('textbox', { name: /^Key prefix/ }).fill('gr');
  await dialog.getByRole('button', { name: 'Filter' }).click();
  await expect(dialog.getByRole('status')).toContainText('1 key with prefix gr.');
  await playground.begin(() =>
    dialog.getByRole('button', { name: 'Start with these keys' }).click(),
  );
  await playground.type("clear; etcdctl get '' --prefix");
  await expect(playground.output).toHaveText(/^greeting\s*hello again$/);
});
