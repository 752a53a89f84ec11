/** A returning visitor gets one complete version of the site, whatever the host does. */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { builtFiles } from '#node/server/page/site.ts';
import { filesOf } from '../../tools/serve-site.mjs';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { Playground } from '../support/playground.ts';
import { test as base } from '../support/seed.ts';

interface Host {
  respond: RequestListener;
  origin: string;
  requested: string[];
  readonly dropConnections: () => void;
}

const BASE = '/moved/here/';
const EDITED = 'node_modules/.cache/edited-site';
const NOTICE = 'A new version is available.';
const DIVERTED = 'This site has moved or needs a sign-in.';
const AWAITING = 'This link may need a newer version.';

const deployed = (dir: string): RequestListener => filesOf({ dir, base: BASE, cachesAll: true });
const html =
  (text: string, status = 200): RequestListener =>
  (_request, response) =>
    void response.writeHead(status, { 'content-type': 'text/html' }).end(text);

const redirect =
  (status: number, target: (path: string) => string): RequestListener =>
  (request, response) =>
    void response.writeHead(status, { location: target(String(request.url)) }).end();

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

const untilOffered = (page: Page): Promise<void> =>
  expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await expect(page.getByText(NOTICE)).toBeVisible({ timeout: 5000 });
  }).toPass({ timeout: 90_000 });

/** Runs in the page. Keeps the old worker busy until the page sends the new one a message. */
async function delayTakeover(): Promise<void> {
  const registration = await navigator.serviceWorker.ready;
  registration.addEventListener('updatefound', () => {
    const worker = registration.installing;
    if (worker === null) return;
    const timer = setInterval(() => {
      if (worker.state === 'installed') void fetch('icon.svg');
    }, 4);
    const post = worker.postMessage.bind(worker);
    worker.postMessage = (message: unknown) => {
      clearInterval(timer);
      setTimeout(() => post(message), 1000);
    };
  });
}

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

test('an edited lesson reaches a returning visitor @ci', async ({ page, context, host }) => {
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
  await expect(otherTab.getByText(AWAITING)).toBeVisible();
  await expect(otherTab.getByText('does not exist')).toBeHidden();

  await test.step('the update downloads only the changed files', async () => {
    host.respond = editedExcept('', html(`${editedPage}<!-- added by the host -->`));
    host.dropConnections();
    await untilOffered(page);
    expect(new Set(host.requested)).toEqual(new Set(['sw.js', '', 'real.html', ...added]));
    expect(added).toContainEqual(expect.stringContaining('site-index'));
    expect(added.length).toBeLessThan(10);
  });

  await test.step('both tabs save their clusters, and promise to keep them', async () => {
    await expect(page.getByText(NOTICE)).toContainText('will be preserved');
    await expect(otherTab.getByText(NOTICE)).toContainText('will be preserved');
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

  await test.step('a rollback is offered although requests delayed the takeover', async () => {
    await page.evaluate(delayTakeover);
    host.respond = deployed('dist');
    await untilOffered(page);
  });
});

test('a returning visitor can follow the host’s redirect, and keeps the offline copy', async ({
  page,
  host,
}) => {
  test.slow(); // fills the cache twice
  const link = `${host.origin}${BASE}?lesson=added-later`;
  const follow = page.getByRole('button', { name: 'Continue', exact: true });
  const missing = page.getByRole('alert').filter({ hasText: 'does not exist' });
  await page.goto(`${host.origin}${BASE}?page=course`);
  await untilCached(page);

  await test.step('a deleted cache is filled again', async () => {
    const keys = await keepOnly(page);
    await page.evaluate(async () => {
      for (const name of await caches.keys()) await caches.delete(name);
    });
    await page.reload();
    const countFiles = async (): Promise<number> => {
      const [name] = await caches.keys();
      return name === undefined ? 0 : (await (await caches.open(name)).keys()).length;
    };
    await expect.poll(() => page.evaluate(countFiles), { timeout: 120_000 }).toBe(keys.length);
  });

  // The same server under another name is another origin.
  const other = host.origin.replace('127.0.0.1', 'localhost');
  const diversions = [
    ['a sign-in page', redirect(302, () => `${other}/sign-in`), `${other}/sign-in`],
    ['a new address', redirect(301, (path) => other + path), link.replace(host.origin, other)],
  ] as const;
  for (const [place, divert, address] of diversions) {
    await test.step(`Continue leads to ${place}`, async () => {
      host.respond = (request, response) =>
        (other.endsWith(`/${request.headers.host}`) ? html('Arrived') : divert)(request, response);
      await page.goto(link);
      await expect(page.getByText(DIVERTED)).toBeVisible();
      await expect(page).toHaveURL(link);
      await follow.click();
      await expect(page.getByText('Arrived')).toBeVisible();
      await expect(page).toHaveURL(address);
    });
  }

  await test.step('Continue returns to the copy if the redirect has ended', async () => {
    await page.goto(link);
    await expect(follow).toBeVisible();
    host.respond = html('Not found', 404);
    await follow.click();
    await expect(missing).toBeVisible();
    await expect(page).toHaveURL(link);
  });

  await test.step('a lecture link waits for the check, and the copy opens offline', async () => {
    host.respond = () => undefined;
    await page.goto(`${host.origin}${BASE}?lecture=added-later`);
    await expect(page.getByText(AWAITING)).toBeVisible();
    host.respond = (request) => void request.socket.destroy();
    host.dropConnections();
    await expect(missing).toBeVisible();
    await page.goto(host.origin + BASE);
    await expect(new Playground(page).member('etcd-3')).toBeVisible();
  });
});

test('a released service worker hands over to this version @ci', async ({ page, host }) => {
  const worker = readFileSync('e2e/released/worker-1/sw.txt');
  host.respond = (request, response) =>
    request.url === `${BASE}sw.js`
      ? void response.writeHead(200, { 'content-type': 'text/javascript' }).end(worker)
      : html('released-page')(request, response);
  await page.goto(host.origin + BASE);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register('./sw.js');
  });
  await untilCached(page);
  host.respond = deployed('dist');
  // The released page offers a reload after this exchange.
  const answer = await page.evaluate(async () => {
    const workers = navigator.serviceWorker;
    workers.oncontrollerchange = () => workers.controller?.postMessage('released-page');
    const answered = new Promise((resolve) => (workers.onmessage = ({ data }) => resolve(data)));
    await (await workers.ready).update();
    return answered;
  });
  expect(answer).toBe('outdated');
  host.respond = html('Unavailable', 503);
  await page.reload();
  await expect(new Playground(page).member('etcd-3')).toBeVisible();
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
