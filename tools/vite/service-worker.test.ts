import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { build } from 'vite';
import { expect, it, vi } from 'vitest';
import type { Site } from './service-worker.ts';

async function workerScript(): Promise<string> {
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      rolldownOptions: {
        input: fileURLToPath(new URL('service-worker.ts', import.meta.url)),
        output: { format: 'iife' },
      },
    },
  });
  if (!('output' in built)) throw new Error('the build has no single output');
  return built.output[0].code;
}

it('claims the open tabs, but activates without waiting for their busy workers', async () => {
  const claim = vi.fn(() => new Promise(() => undefined));
  const self = Object.assign(new EventTarget(), { clients: { claim } });
  const SITE: Site = { version: '1', hashes: {}, pages: [] };
  const location = { href: 'https://example.com/sw.js' };
  runInNewContext(await workerScript(), { self, SITE, URL, location });
  const waitUntil = vi.fn();
  self.dispatchEvent(Object.assign(new Event('activate'), { waitUntil }));
  expect(claim).toHaveBeenCalledOnce();
  expect(waitUntil).not.toHaveBeenCalled();
});
