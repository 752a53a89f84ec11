import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { expect, test } from '@playwright/test';
import { Playground } from '../support/playground.ts';
import { filesOf } from '../../tools/serve-site.mjs';

test.use({ serviceWorkers: 'allow' });

/** These responses never end, so only the offline copy can show the page. */
const STALLS: Readonly<Record<string, RequestListener>> = {
  'before the headers': () => undefined,
  'in the middle of the body': (_request, response) =>
    void response.writeHead(200, { 'content-type': 'text/html' }).write('<!doctype html><html>'),
};

test('the offline copy opens when the network stalls', async ({ page }) => {
  let respond = filesOf({ dir: 'dist', base: '/' });
  const server = createServer((request, response) => respond(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const address = server.address();
    if (address === null || typeof address === 'string')
      throw new Error('the server listens on no port');
    const site = `http://127.0.0.1:${address.port}/`;
    const playground = new Playground(page);
    await page.goto(site);
    await playground.pause();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);

    for (const [when, stall] of Object.entries(STALLS)) {
      await test.step(when, async () => {
        respond = stall;
        await page.reload({ waitUntil: 'commit' });
        await expect(playground.member('etcd-3')).toBeVisible();
      });
    }
  } finally {
    server.close();
    server.closeAllConnections();
  }
});
