import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { builtFiles, serveSite } from '#node/server/page/site.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';

it('serves the built page on the next free port if the requested one is in use', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'site-'));
  onTestFinished(() => cleanUp(folder));
  const serve = async (port: number): Promise<number> => {
    const site = await serveSite(
      () => builtFiles(folder),
      '127.0.0.1',
      port,
      (_request, socket) => void socket.destroy(),
    );
    onTestFinished(() => site.close());
    return site.port;
  };
  await expect(serve(0)).rejects.toThrow('the page has not been built');
  writeFileSync(join(folder, 'index.html'), 'the page');
  const taken = await serve(await freeClientPort(1));
  const next = await serve(taken);
  expect(next).toBeGreaterThan(taken);
  expect(await (await fetch(`http://127.0.0.1:${next}/`)).text()).toBe('the page');
  expect((await fetch(`http://127.0.0.1:${next}/missing.js`)).status).toBe(404);
});

describe('the built files', () => {
  /** Larger than a socket's buffers even when compressed, so that the response has to pause. */
  const CONTENT = randomBytes(500_000).toString('hex');
  const SCRIPT = 'assets/page-1a2b3c4d.js';
  const FONT = 'assets/font-1a2b3c4d.woff2';

  async function openSite() {
    const folder = mkdtempSync(join(tmpdir(), 'site-'));
    onTestFinished(() => cleanUp(folder));
    mkdirSync(join(folder, 'assets'));
    for (const name of ['index.html', 'sw.js', SCRIPT, FONT])
      writeFileSync(join(folder, name), CONTENT);
    const site = await serveSite(
      () => builtFiles(folder),
      '127.0.0.1',
      0,
      (_request, socket) => void socket.destroy(),
    );
    onTestFinished(() => site.close());
    return async (path: string, headers: Record<string, string> = {}) => {
      const response = await fetch(`http://127.0.0.1:${site.port}/${path}`, { headers });
      return { status: response.status, headers: response.headers, text: await response.text() };
    };
  }

  it.each([
    { path: '', accepted: 'gzip', encoding: 'gzip' },
    { path: SCRIPT, accepted: 'gzip, deflate, br', encoding: 'gzip' },
    { path: SCRIPT, accepted: 'identity', encoding: null },
    { path: FONT, accepted: 'gzip', encoding: null },
  ])('send /$path with encoding $encoding for $accepted', async ({ path, accepted, encoding }) => {
    const get = await openSite();
    const { headers, text } = await get(path, { 'accept-encoding': accepted });
    expect(headers.get('content-encoding')).toBe(encoding);
    expect(headers.get('vary')).toBe('Accept-Encoding');
    expect(text).toBe(CONTENT);
  });

  it('send a range uncompressed', async () => {
    const get = await openSite();
    const { headers, text } = await get(SCRIPT, {
      'accept-encoding': 'gzip',
      range: 'bytes=0-4999',
    });
    expect(headers.get('content-encoding')).toBeNull();
    expect(text).toBe(CONTENT.slice(0, 5000));
  });

  it('are cached for good only if they exist and have a hashed name', async () => {
    const get = await openSite();
    expect((await get(SCRIPT)).headers.get('cache-control')).toContain('immutable');
    expect((await get('assets/missing.js')).headers.get('cache-control')).toBeNull();
    for (const path of ['', 'index.html', 'sw.js']) {
      const { headers } = await get(path);
      expect(headers.get('cache-control')).toBe('no-cache');
      expect((await get(path, { 'if-none-match': String(headers.get('etag')) })).status).toBe(304);
    }
  });
});
