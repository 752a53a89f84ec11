import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { builtFiles, serveSite } from '#node/server/page/site.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';

it('serves the built page on the next free port if the requested one is in use', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'site-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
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
