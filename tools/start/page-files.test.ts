/** Serves a tiny project, built by the real Vite, as `npm start` serves the playground. */

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import fs from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { serveSite } from '#node/server/page/site.ts';
import { currentPageFiles } from './page-files.ts';
import { ID_PATH } from './reload.ts';

const SLOW = { timeout: 240_000, interval: 20 };
vi.setConfig({ testTimeout: 600_000 });

/** The build counts itself, and waits for as long as the file `hold` exists. */
const CONFIG = `
import { appendFileSync, existsSync } from 'node:fs';
import { reloadOnChange } from '../../tools/start/reload.ts';
const held = {
  name: 'held',
  async writeBundle() {
    appendFileSync('builds', '.');
    while (existsSync('hold')) await new Promise((resolve) => setTimeout(resolve, 20));
  },
};
export default { plugins: [reloadOnChange(), held] };`;
const MAIN = `console.log(import.meta.glob('/content/*', { query: '?raw', eager: true }));`;
const GENERATOR = `
import { readFileSync } from 'node:fs';
if (readFileSync('content/a.play', 'utf8') === 'broken') throw new Error('a.play: line 1');`;

let root = '';
const stops: (() => Promise<void>)[] = [];
const builds = (): number => readFileSync(join(root, 'builds'), 'utf8').length;
const folders = (): string[] => readdirSync(join(root, 'node_modules/.cache/start'));
const logged = (): string => vi.mocked(console.error).mock.calls.join('\n');

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

async function start() {
  const site = await serveSite(() => currentPageFiles(root), '127.0.0.1', 0, vi.fn());
  const stop = () => site.close();
  stops.push(stop);
  const get = async (path: string) => (await fetch(`http://127.0.0.1:${site.port}${path}`)).text();
  const settled = () =>
    vi.waitFor(async () => {
      const html = await get('/');
      expect(html).not.toContain('Compiling the page');
      return html;
    }, SLOW);
  const script = async () => get(/src="(\/assets[^"]+)/.exec(await settled())?.[1] ?? '/');
  /** Returns whether the script of an open page would reload it. */
  const reloads = async (html: string) => !html.includes(`data-id="${await get(ID_PATH)}"`);
  return { get, settled, script, reloads, stop };
}

beforeEach(() => {
  vi.spyOn(console, 'error').mockReturnValue();
  // The project's configuration imports a plugin by a relative path.
  mkdirSync('.cache', { recursive: true });
  root = mkdtempSync(resolve('.cache', 'start-'));
  write('vite.config.ts', CONFIG);
  write('index.html', '<body><script type="module" src="/src/main.js"></script></body>');
  write('src/main.js', MAIN);
  write('tools/generate-catalogs.ts', GENERATOR);
  write('content/a.play', 'first');
  write('builds', '');
});

afterEach(async () => {
  for (const stop of stops.splice(0)) await stop();
  vi.restoreAllMocks();
  await cleanUp(root);
});

it('shows progress, and then reuses the build in the next server', async () => {
  write('hold', '');
  const first = await start();
  const progress = await first.get('/?lesson=a');
  expect(progress).toContain('<progress>');
  expect(await first.reloads(progress)).toBe(false);
  unlinkSync(join(root, 'hold'));
  const page = await first.settled();
  expect([await first.reloads(progress), await first.reloads(page)]).toEqual([true, false]);
  write('content/.DS_Store', '');
  expect(await (await start()).get('/')).toBe(page);
  expect(builds()).toBe(1);
});

it('builds in two servers of one checkout at once', async () => {
  write('hold', '');
  const first = await start();
  await vi.waitFor(() => expect(builds()).toBe(1), SLOW);
  const second = await start();
  await vi.waitUntil(() => builds() === 2 || logged().includes('error'), SLOW);
  unlinkSync(join(root, 'hold'));
  expect(logged()).not.toContain('error');
  for (const server of [first, second]) expect(await server.script()).toContain('first');
});

it('follows an edit with an old date, a deleted lesson and an edited source file', async () => {
  const backdate = (): void => utimesSync(join(root, 'content/a.play'), 1e9, 1e9);
  backdate();
  write('content/b.play', 'second');
  const server = await start();
  const page = await server.settled();
  write('content/a.play', 'fresh');
  backdate();
  expect(await server.reloads(page)).toBe(true);
  expect(await server.script()).toMatch(/fresh[^]*second/);
  unlinkSync(join(root, 'content/b.play'));
  expect(await server.script()).not.toContain('second');
  write('src/main.js', 'console.log("rewritten");');
  expect(await server.script()).toContain('rewritten');
  expect(folders()).toHaveLength(1);
});

it('discards a build that was interrupted or overtaken by an edit', async () => {
  write('hold', '');
  const interrupted = await start();
  await vi.waitFor(() => expect(builds()).toBe(1), SLOW);
  await interrupted.stop();
  // A killed server cannot clean up. No process has this ID.
  write(`node_modules/.cache/start/unfinished-${2 ** 30}-x/index.html`, 'half');
  const server = await start();
  await vi.waitFor(() => expect(builds()).toBe(2), SLOW);
  write('content/a.play', 'later');
  unlinkSync(join(root, 'hold'));
  expect(await server.script()).toContain('later');
  expect([builds(), folders().length]).toEqual([3, 1]);
});

it('serves a build despite a rejected rename and a failed clean-up', async () => {
  const busy = Object.assign(new Error('in use'), { code: 'EPERM' });
  const rename = vi.spyOn(fs, 'rename').mockRejectedValueOnce(busy);
  vi.spyOn(fs, 'rm').mockRejectedValue(busy);
  write('node_modules/.cache/start/old/index.html', 'old');
  expect(await (await start()).script()).toContain('first');
  expect([builds(), rename.mock.calls.length]).toEqual([1, 2]);
  expect(logged()).toMatch(/Could not delete .*old: in use/);
});

it('shows a compile error as text in place of the old page, until it is fixed', async () => {
  const server = await start();
  await server.settled();
  write('src/main.js', 'const <b>;');
  const failure = await server.settled();
  expect(failure).toMatch(/could not be compiled[^]*src.main\.js[^]*const &lt;b>/);
  expect(failure).not.toMatch(/Command failed|Getter/);
  expect(await server.reloads(failure)).toBe(false);
  write('src/main.js', MAIN);
  expect(await server.reloads(failure)).toBe(true);
  expect(await server.script()).toContain('first');
});

it('reports a mistake in a lesson at every start, and still serves the page', async () => {
  write('content/a.play', 'broken');
  expect(await (await start()).script()).toContain('broken');
  expect(logged()).toContain('a.play: line 1');
  vi.mocked(console.error).mockClear();
  await start();
  await vi.waitFor(() => expect(logged()).toContain('a.play: line 1'), SLOW);
});
