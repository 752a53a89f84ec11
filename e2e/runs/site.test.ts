import { expect } from '@playwright/test';
import { HARNESS_URL } from '../support/call-harness.ts';
import { Playground } from '../support/playground.ts';
import { test } from '../support/seed.ts';

/**
 * Tests for the built site as a static host serves it: under a subpath, with its own Content
 * Security Policy and no third-party requests.
 */
test.describe('the built site', () => {
  test.use({ serviceWorkers: 'allow' });

  test('loads under a subpath with no third-party requests or CSP violations @ci', async ({
    page,
  }) => {
    const problems: string[] = [];
    page.on('console', (message) => {
      if (message.type() === 'error') problems.push(message.text());
    });
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('requestfailed', (request) => problems.push(`failed: ${request.url()}`));
    page.on('response', (response) => {
      if (response.status() >= 400) problems.push(`${response.status()} ${response.url()}`);
    });
    const hosts = new Set<string>();
    page.on('request', (request) => hosts.add(new URL(request.url()).host));
    await page.goto('./');
    await expect(page.getByRole('main')).toBeVisible();
    await page.waitForLoadState('networkidle');
    expect(problems).toEqual([]);
    expect([...hosts]).toEqual([new URL(page.url()).host]);
  });

  test('blocks inline scripts and cross-origin requests', async ({ page }) => {
    await page.goto('./');
    const outcome = await page.evaluate(async (otherOrigin) => {
      const violations: string[] = [];
      document.addEventListener('securitypolicyviolation', (event) =>
        violations.push(event.effectiveDirective),
      );
      const script = document.createElement('script');
      script.textContent = 'globalThis.smuggled = true';
      document.body.append(script);
      await fetch(otherOrigin).catch(() => undefined);
      // Violation events fire asynchronously.
      for (let waited = 0; violations.length < 2 && waited < 100; waited++)
        await new Promise((resolve) => setTimeout(resolve, 50));
      return { violations, smuggled: 'smuggled' in globalThis };
    }, HARNESS_URL);
    expect(outcome.smuggled).toBe(false);
    expect(outcome.violations).toContain('script-src-elem');
    expect(outcome.violations).toContain('connect-src');
  });

  test('reloads offline @ci', async ({ page }) => {
    await page.goto('./');
    await page.evaluate(async () =>
      navigator.serviceWorker.ready.then((registration) => registration.active?.state),
    );
    await new Playground(page).goOffline();
    await page.reload();
    await new Playground(page).waitForLeader();
  });

  test('loads a page and a lesson without a network during the first visit', async ({ page }) => {
    const playground = new Playground(page);
    await page.goto('./?lesson=none');
    await playground.pause();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await playground.goOffline();
    await page.getByRole('button', { name: 'Show all lessons' }).click();
    await page.getByRole('main').getByRole('listitem').first().getByRole('link').click();
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  });

  test('searches without a network during the first visit', async ({ page }) => {
    await page.goto('./?page=docs');
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await new Playground(page).goOffline();
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await page.keyboard.type('split vote\n');
    await expect(page).toHaveURL(/lesson=split-votes/);
  });

  test('deletes its own stored data, and none of another site or deployment on the origin', async ({
    page,
  }) => {
    const playground = new Playground(page);
    await page.goto('./');
    await page.evaluate(async () => {
      await (
        await caches.open('etcd-playground-0123456789abcdef')
      ).put('/fork/offline.js', new Response(''));
      localStorage.setItem('other', '1');
      for (const name of ['real-clusters', 'etcd-playground/real-clusters']) {
        const request = indexedDB.open(name);
        await new Promise((resolve) => request.addEventListener('success', resolve));
        request.result.close();
      }
    });
    await playground.pause();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await page.getByRole('button', { name: 'Help, legend and shortcuts' }).click();
    await page.getByRole('button', { name: 'Delete all stored data' }).click();
    await playground.begin(async () =>
      page.getByRole('button', { name: 'Confirm deletion' }).click(),
    );
    const stored = async () => ({
      caches: await caches.keys(),
      databases: (await indexedDB.databases()).map(({ name = '' }) => name).toSorted(),
      workers: (await navigator.serviceWorker.getRegistrations()).length,
      other: localStorage.getItem('other'),
    });
    await expect
      .poll(() => page.evaluate(stored))
      .toEqual({
        caches: ['etcd-playground-0123456789abcdef'],
        databases: [
          expect.stringMatching(/^etcd-playground\/main\/run-\d+$/),
          'etcd-playground/main/runs',
          'real-clusters',
        ],
        workers: 0,
        other: '1',
      });
  });

  test('opens the third-party licenses from Help while offline', async ({ page, context }) => {
    await page.goto('./');
    await page.evaluate(async () =>
      navigator.serviceWorker.ready.then((registration) => registration.active?.state),
    );
    await new Playground(page).goOffline();
    await page.reload();
    await page.getByRole('button', { name: 'Help, legend and shortcuts' }).click();
    const opened = context.waitForEvent('page');
    await page.getByRole('link', { name: 'Third-party licenses' }).click();
    const notices = (await opened).locator('body');
    await expect(notices).toContainText('Third-party notices for etcd playground');
    await expect(notices).toContainText('SIL OPEN FONT LICENSE');
  });

  test('requests no animation frames while paused', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const playground = new Playground(page);
    await playground.open();
    /** Counts the page's `requestAnimationFrame` calls over ten frames. */
    const asked = async () =>
      page.evaluate(async () => {
        const request = window.requestAnimationFrame.bind(window);
        let count = 0;
        window.requestAnimationFrame = (draw) => {
          count++;
          return request(draw);
        };
        for (let frame = 0; frame < 10; frame++) await new Promise(request);
        window.requestAnimationFrame = request;
        return count;
      });
    await expect.poll(asked).toBeGreaterThanOrEqual(9);
    await playground.pause();
    await expect.poll(asked).toBe(0);
  });

  test('serves a web app manifest', async ({ page, request }) => {
    await page.goto('./');
    const href = await page.locator('link[rel=manifest]').getAttribute('href');
    const answer = await request.get(new URL(href ?? '', page.url()).href);
    expect(answer.headers()['content-type']).toContain('application/manifest+json');
    expect(await answer.json()).toMatchObject({ name: 'etcd playground', start_url: './' });
  });
});
