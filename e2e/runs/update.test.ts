/** A returning visitor gets one complete version of the site, whatever the host does. */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test as base, expect, type Page } from '@playwright/test';
import { builtFiles } from '#node/server/page/site.ts';
import { filesOf } from '../../tools/serve-site.mjs';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { Playground } from '../support/playground.ts';

interface Host {
  respond: RequestListener;
  origin: string;
  requested: string[];
  readonly dropConnections: () => void;
}

const BASE = '/moved/here/';
const EDITED = 'node_modules/.cache/edited-site';
const NOTICE = 'A new version is available.';

const deployed = (dir: string): RequestListener => filesOf({ dir, base: BASE, cachesAll: true });
const html =
  (text: string, status = 200): RequestListener =>
  (_request, response) =>
    void response.writeHead(status, { 'content-type': 'text/html' }).end(text);

/** Serves the edited site, except for one file. */
const editedExcept =
  (name: string, other: RequestListener): RequestListener =>
  (request, response) =>
    (request.url === BASE + name ? other : deployed(EDITED))(request, response);

const test = base.extend<{ host: Host }>({
  serviceWorkers: 'allow',
  host: async ({ context }, provide) => {
    const server = createServer((request, response) => {
      host.requested.push(String(request.url).replace(BASE, ''));
      host.respond(request, response);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = server.address();
    if (address === null || typeof address === 'string')
      throw new Error('the server listens on no port');
    const host: Host = {
      respond: deployed('dist'),
      origin: `http://127.0.0.1:${address.port}`,
      requested: [],
      dropConnections: () => server.closeAllConnections(),
    };
    await provide(host);
    await context.close();
    server.close();
    host.dropConnections();
  },
});

async function buildEditedSite(): Promise<void> {
  const options = ['--config', 'e2e/support/edited-site.config.ts', '--outDir', EDITED];
  await promisify(execFile)(
    process.execPath,
    ['node_modules/vite/bin/vite.js', 'build', ...options],
    { env: { ...process.env, KEEP_CATALOGS: '1' } },
  );
}

function assetsOnlyIn(dir: string, other: string): string[] {
  const others = readdirSync(join(other, 'assets'));
  return readdirSync(join(dir, 'assets'))
    .filter((name) => !others.includes(name))
    .map((name) => `assets/${name}`);
}

const untilCached = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller !== null);

/** Checks for an update, and returns the state in which its installation ends. */
const tryUpdate = (page: Page): Promise<string | undefined> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    if (worker?.state === 'installing')
      await new Promise((resolve) => worker.addEventListener('statechange', resolve));
    return worker?.state;
  });

/** Clears the HTTP cache and any cached files that are not listed. Returns the previous keys. */
async function keepOnly(page: Page, keys?: readonly string[]): Promise<string[]> {
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  return page.evaluate(async (kept) => {
    const [name = ''] = await caches.keys();
    const cache = await caches.open(name);
    const urls = (await cache.keys()).map(({ url }) => url);
    for (const url of urls) if (kept?.includes(url) === false) await cache.delete(url);
    return urls;
  }, keys);
}

async function openFirstLesson(page: Page) {
  await page.getByRole('main').getByRole('listitem').first().getByRole('link').click();
  const { card } = new LessonCard(page);
  await expect(card).toContainText('key-value store', LESSON_PATIENCE);
  return card;
}

test('an edited lesson reaches a returning visitor', async ({ page, context, host }) => {
  test.slow(); // includes a build
  await buildEditedSite();
  const added = assetsOnlyIn(EDITED, 'dist');
  const lessonFile = String(added.find((name) => name.includes('what-is-etcd')));
  const editedPage = readFileSync(join(EDITED, 'index.html'), 'utf8');
  const site = host.origin + BASE;
  const playground = new Playground(page);
  await page.goto(site);
  await playground.setSpeed('1×');
  await playground.waitForLeader();
  await expect(await playground.request('put', 'foo', { value: 'kept' })).toContainText('OK');
  await playground.pause();
  await page.evaluate(
    (progress) => localStorage.setItem('etcd-playground.course', progress),
    readFileSync('testdata/progress/storage-1.json', 'utf8'),
  );
  await untilCached(page);
  host.requested = [];

  const halfPage = html(editedPage.slice(0, editedPage.length / 2));
  const incomplete = [
    ['the old page', '', deployed('dist')],
    ['half of the page', '', halfPage],
    ['a missing script', lessonFile, deployed('dist')],
    ['a page in place of a script', lessonFile, html(editedPage)],
  ] as const;
  const oldKeys = await keepOnly(page);
  for (const [fault, name, respond] of incomplete) {
    await test.step(`a deployment with ${fault} is rejected`, async () => {
      host.respond = editedExcept(name, respond);
      expect(await tryUpdate(page)).toBe('redundant');
      // Otherwise, the intact files of two attempts would add up to a complete version.
      await keepOnly(page, oldKeys);
    });
  }

  const outages: Record<string, RequestListener> = {
    'responds with 503': html('Unavailable', 503),
    'stalls before the headers': () => undefined,
    'stalls in the body': (_request, response) => void response.writeHead(200).write('<html>'),
    'stalls during the update': editedExcept(lessonFile, () => undefined),
  };
  for (const [outage, respond] of Object.entries(outages)) {
    await test.step(`the old version opens when the host ${outage}`, async () => {
      host.respond = respond;
      host.dropConnections();
      await page.reload();
      await expect(page.getByText('Your run was restored')).toBeVisible();
      await expect(page.getByText(NOTICE)).toBeHidden();
    });
  }

  const otherTab = await context.newPage();
  await otherTab.goto(`${site}?lesson=added-later`);
  await expect(otherTab.getByRole('alert')).toContainText('does not exist');

  await test.step('the update downloads only the changed files', async () => {
    host.respond = editedExcept('', html(`${editedPage}<!-- added by the host -->`));
    host.dropConnections();
    await expect(async () => {
      await page.evaluate(() => dispatchEvent(new Event('online')));
      await expect(page.getByText(NOTICE)).toBeVisible({ timeout: 5000 });
    }).toPass({ timeout: 90_000 });
    expect(new Set(host.requested)).toEqual(new Set(['sw.js', '', 'real.html', ...added]));
    expect(added.length).toBeLessThan(10);
  });

  await test.step('Reload opens the new version and the same run without the host', async () => {
    host.respond = html('Unavailable', 503);
    await playground.goOffline();
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(page.getByText('Your run was restored')).toBeVisible();
    await playground.resume();
    await expect(await playground.request('get', 'foo')).toContainText('kept');
    await page.goto(`${site}?page=course`);
    await expect(page.getByRole('link', { name: /^Continue: Replicating/ })).toBeVisible();
    await expect(await openFirstLesson(page)).toContainText('Revised:');
    await expect(page.getByText(NOTICE)).toBeHidden();
  });

  await test.step('another tab offers the update for its link, and keeps its version', async () => {
    await expect(otherTab.getByText(NOTICE)).toBeVisible();
    await expect(otherTab).toHaveURL(/lesson=added-later/);
    await otherTab.getByRole('button', { name: 'Dismiss' }).click();
    await otherTab.getByRole('button', { name: 'Show all lessons' }).click();
    await expect(await openFirstLesson(otherTab)).not.toContainText('Revised:');
  });

  await test.step('the old files are deleted after that tab closes', async () => {
    const isCached = async (name: string): Promise<boolean> => {
      dispatchEvent(new Event('online'));
      return (await caches.match(name, { ignoreSearch: true })) !== undefined;
    };
    await otherTab.close();
    for (const name of assetsOnlyIn('dist', EDITED))
      await expect.poll(() => page.evaluate(isCached, name)).toBe(false);
    expect(await page.evaluate(isCached, lessonFile)).toBe(true);
  });
});

test('the local command’s page gives way to the next server on its port', async ({
  page,
  host,
}) => {
  host.respond = builtFiles('dist').serve;
  await page.goto(`${host.origin}/real.html`);
  await untilCached(page);
  host.respond = html('Another version');
  await page.goto(host.origin);
  await expect(page.getByText('Another version')).toBeVisible();
  host.respond = (request) => void request.socket.destroy();
  await page.goto(`${host.origin}/index.html?embed`);
  await expect(new Playground(page).member('etcd-3')).toBeVisible();
});
