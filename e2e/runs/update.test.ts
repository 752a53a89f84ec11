import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { Playground } from '../support/playground.ts';
import { serveSite } from '../../tools/serve-site.mjs';

test.use({ serviceWorkers: 'allow' });

/** A new release must reach users whose browser has cached the old site. */
test('a cached site picks up an update and then works offline again', async ({ page }) => {
  const dir = mkdtempSync(join(tmpdir(), 'site-'));
  cpSync('dist', dir, { recursive: true });
  const server = await serveSite({ dir, base: '/moved/here/', port: 0, cachesAll: true });
  try {
    const address = server.address();
    if (address === null || typeof address === 'string')
      throw new Error('the server listens on no port');
    // This leaves the old page in the HTTP cache, under an address that no update refreshes.
    const course = `http://127.0.0.1:${address.port}/moved/here/?page=course`;
    await page.goto(course);
    await page.goto(`http://127.0.0.1:${address.port}/moved/here/`);
    const description = page.locator('meta[name=description]');
    await expect(description).not.toHaveAttribute('content', 'newer');
    await page.evaluate(async () => navigator.serviceWorker.ready.then(() => undefined));

    const html = join(dir, 'index.html');
    writeFileSync(
      html,
      readFileSync(html, 'utf8').replace(/(?<=name="description"\s+content=")[^"]*/, 'newer'),
    );
    const worker = join(dir, 'sw.js');
    writeFileSync(
      worker,
      readFileSync(worker, 'utf8').replace(/'[0-9a-f]{16}'/, "'0123456789abcdef'"),
    );
    // An open page detects the update and offers to reload. Pause first: in a private window like
    // this one, file writes go through the browser process and keep it from checking for updates.
    await new Playground(page).pause();
    await page.evaluate(async () =>
      navigator.serviceWorker.getRegistration().then((registration) => registration?.update()),
    );
    await expect(page.getByText('A new version is available.')).toBeVisible({
      timeout: 30_000,
    });
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(description).toHaveAttribute('content', 'newer');

    // Pause again so that file writes do not block the update check.
    await new Playground(page).pause();
    await expect
      .poll(async () => page.evaluate(async () => caches.keys()), { timeout: 30_000 })
      .toContain('etcd-playground-0123456789abcdef');
    // The new service worker takes over once the old one's last tab has closed. The browser may be
    // slow to notice, so retry.
    await expect(async () => {
      await page.goto('about:blank');
      await page.waitForTimeout(500);
      await page.goto(`http://127.0.0.1:${address.port}/moved/here/`);
      expect(await page.evaluate(async () => caches.keys())).toEqual([
        'etcd-playground-0123456789abcdef',
      ]);
    }).toPass({ timeout: 40_000 });
    await page.goto(course);
    await expect(description).toHaveAttribute('content', 'newer');
    await page.goto(`http://127.0.0.1:${address.port}/moved/here/`);
    await new Playground(page).goOffline();
    await page.reload();
    await expect(description).toHaveAttribute('content', 'newer');
    await expect(page.getByRole('main')).toBeVisible();
  } finally {
    server.close();
    server.closeAllConnections();
    rmSync(dir, { recursive: true, force: true });
  }
});
