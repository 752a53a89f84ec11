/** Checks when the development server runs the generator, which here only counts its runs. */

import { mkdirSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createServer, type ViteDevServer } from 'vite';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { contentCatalogs } from './catalogs.ts';

const GENERATOR = `
import { appendFileSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
const lesson = readFileSync('content/a.play', 'utf8');
appendFileSync('runs', lesson + ' ');
if (lesson === 'broken') process.exit(1);
writeFileSync('src/list.json', lesson);`;

let root = '';
const runs = (): string => readFileSync(join(root, 'runs'), 'utf8').trim();

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

async function start(): Promise<ViteDevServer> {
  const server = await createServer({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [contentCatalogs()],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  onTestFinished(() => server.close());
  return server;
}

beforeEach(() => {
  vi.stubEnv('KEEP_CATALOGS', '');
  vi.spyOn(console, 'error').mockReturnValue();
  root = realpathSync(mkdtempSync(join(tmpdir(), 'catalogs-')));
  write('tools/generate-catalogs.ts', GENERATOR);
  write('content/a.play', 'first');
  write('src/list.json', '');
});

afterEach(async () => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  await cleanUp(root);
});

it('generates at startup only if a lesson or a list changed', async () => {
  await start();
  write('content/.DS_Store', '');
  await start();
  expect(runs()).toBe('first');
  write('content/a.play', 'edited');
  await start();
  write('src/list.json', 'reverted by Git');
  await start();
  expect(runs()).toBe('first edited edited');
});

it('retries after a failure, but only once for ten changes', async () => {
  write('content/a.play', 'broken');
  const { watcher, config } = await start();
  const change = (): boolean => watcher.emit('all', 'change', join(root, 'content/a.play'));
  const failures = vi.spyOn(config.logger, 'error');
  for (let i = 0; i < 10; i++) change();
  await vi.waitUntil(() => failures.mock.calls.length > 0, { timeout: 300_000 });
  // Each run announces itself as soon as the previous one has ended.
  expect(console.error).toHaveBeenCalledTimes(2);
  expect(runs()).toBe('broken broken');
});
