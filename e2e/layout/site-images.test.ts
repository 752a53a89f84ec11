/** Tests for the site's favicon, home screen icons, link preview and README animation. */
import { readFileSync } from 'node:fs';
import { expect, type APIRequestContext, type Page } from '@playwright/test';
import sharp from 'sharp';
import { test } from '../support/seed.ts';

/** Returns the image's decoded size in px. */
async function sizeOf(
  page: Page,
  address: string,
): Promise<{ readonly width: number; readonly height: number }> {
  return page.evaluate(async (src) => {
    const picture = new Image();
    picture.src = src;
    await picture.decode();
    return { width: picture.naturalWidth, height: picture.naturalHeight };
  }, address);
}

async function expectLoads(
  request: APIRequestContext,
  address: string,
  type: string,
): Promise<void> {
  const answer = await request.get(address);
  expect(answer.status(), address).toBe(200);
  expect(answer.headers()['content-type'], address).toContain(type);
}

test('every icon linked from the page loads and has its declared size', async ({
  page,
  request,
}) => {
  await page.goto('./');
  const icons = await page
    .locator('link[rel=icon], link[rel=apple-touch-icon]')
    .evaluateAll((links) =>
      links.map((link) => ({
        href: link.getAttribute('href') ?? '',
        sizes: link.getAttribute('sizes') ?? '',
      })),
    );
  expect(icons.length).toBeGreaterThanOrEqual(3);
  for (const { href, sizes } of icons) {
    const address = new URL(href, page.url()).href;
    await expectLoads(request, address, href.endsWith('.svg') ? 'image/svg+xml' : 'image/png');
    const size = await sizeOf(page, address);
    expect(size.width).toBeGreaterThan(0);
    if (sizes !== '') expect(`${size.width}x${size.height}`).toBe(sizes);
  }
});

test('every manifest icon has its declared size, and one is large enough for a splash screen', async ({
  page,
  request,
}) => {
  await page.goto('./');
  const manifest = new URL(
    (await page.locator('link[rel=manifest]').getAttribute('href')) ?? '',
    page.url(),
  ).href;
  const { icons } = (await (await request.get(manifest)).json()) as {
    readonly icons: readonly { readonly src: string; readonly sizes: string }[];
  }; // Shape of a web app manifest.
  const found = await Promise.all(
    icons.map(async ({ src, sizes }) => ({
      sizes,
      size: await sizeOf(page, new URL(src, manifest).href),
    })),
  );
  for (const { sizes, size } of found)
    if (sizes !== 'any') expect(`${size.width}x${size.height}`).toBe(sizes);
  expect(Math.max(...found.map(({ size }) => size.width))).toBeGreaterThanOrEqual(512);
});

test('the HTML describes the site to link previews, which run no scripts', async ({ request }) => {
  const html = await (await request.get('./')).text();
  for (const name of ['description', 'og:title', 'og:description'])
    expect(html).toMatch(new RegExp(`="${name}" content="[^"]*etcd[^"]*Raft`));
  expect(html).toContain('name="twitter:card"');
});

test('the README animation loops, lasts 10 to 15 seconds and is under 1.5 MB', async () => {
  const file = readFileSync('docs/picture.gif');
  const { delay = [], loop } = await sharp(file).metadata();
  const millis = delay.reduce((sum, each) => sum + each, 0);
  expect(loop).toBe(0);
  expect(millis).toBeGreaterThanOrEqual(10_000);
  expect(millis).toBeLessThanOrEqual(15_000);
  expect(file.length).toBeLessThan(1_500_000);
});

test('the social preview image loads and is 1200 × 630', async ({ page, request }) => {
  await page.goto('./');
  const address = new URL('social.png', page.url()).href;
  await expectLoads(request, address, 'image/png');
  expect(await sizeOf(page, address)).toEqual({ width: 1200, height: 630 });
});
