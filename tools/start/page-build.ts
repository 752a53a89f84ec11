/** Builds the page for `npm start`, and reuses the result until a source file changes. */

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';

import { errorMessage } from '#base/error-message.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { cleanUp, move } from '../../src/node/files/busy-files.mjs';
import { generateIfChanged } from '../vite/catalogs.ts';
import { fingerprint } from '../vite/fingerprint.ts';
import { START_MODE } from './reload.ts';

/** Each complete build is a subfolder, named after the fingerprint of its inputs. */
const BUILDS = 'node_modules/.cache/start';
const UNFINISHED = 'unfinished-';
/** Everything that the build reads. npm's record stands for the installed packages. */
const INPUTS = [
  'content',
  'docs',
  'public',
  'src',
  'testdata/real-logs',
  'tools',
  'index.html',
  'LICENSE',
  'package.json',
  'tsconfig.json',
  'vite.config.ts',
  'node_modules/.package-lock.json',
];
const VITE = join(createRequire(import.meta.url).resolve('vite/package.json'), '../bin/vite.js');
/**
 * Minifying would take a quarter of the build's time, to save a local download. Vite's lock would
 * refuse a second server's build, although each build has its own folder.
 */
const FLAGS = ['--mode', START_MODE, '--minify', 'false', '--logLevel', 'error', '--bypass-lock'];

export type BuildState =
  | { readonly type: 'building'; readonly id: string }
  | { readonly type: 'built'; readonly id: string; readonly folder: string }
  | { readonly type: 'failed'; readonly id: string; readonly output: string };

const BUILDING: BuildState = { type: 'building', id: 'building' };

/** Returns a failed program's messages, without its command line and stack trace. */
const outputOf = (error: unknown): string =>
  stripVTControlCharacters(errorMessage(error))
    .replace(/^Command failed: .*/, '')
    .replace(/\n {4,}at [^]*/, '')
    .trim();

/** Mutable; one per server. Several servers can share a checkout. */
export class PageBuild {
  readonly #root: string;
  readonly #stop = new AbortController();
  #state: BuildState = BUILDING;
  #isBuilding = false;
  /** The fingerprint of `content` at the last full check. */
  #content = '';
  #work = Promise.resolve();

  constructor(root: string) {
    this.#root = root;
    // A reused build must not hide a mistake in a lesson.
    if (this.check().type === 'built') this.#work = this.#updateCatalogs();
  }

  /** The result of the last check. */
  get state(): BuildState {
    return this.#state;
  }

  /** Compares every input with the build, and starts a new one if they differ. */
  check(): BuildState {
    if (this.#isBuilding) return this.#state;
    this.#content = fingerprint(this.#root, ['content']);
    const id = this.#currentId();
    const folder = this.#folderOf(id);
    if (existsSync(folder)) this.#state = { type: 'built', id, folder };
    else if (this.#state.id !== `failed-${id}`) {
      [this.#state, this.#isBuilding] = [BUILDING, true];
      this.#work = this.#work.then(() => this.#build());
    }
    return this.#state;
  }

  /** Like {@link check}, but cheap enough to poll: it notices only edits to `content`. */
  checkContent(): BuildState {
    const state = this.#state;
    const isSame =
      state.type === 'built' &&
      existsSync(state.folder) &&
      fingerprint(this.#root, ['content']) === this.#content;
    return isSame ? state : this.check();
  }

  /** Cancels the build in progress. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.#work;
  }

  #currentId(): string {
    return fingerprint(this.#root, INPUTS).slice(0, 16);
  }

  #folderOf(name: string): string {
    return join(this.#root, BUILDS, name);
  }

  /** A half-written lesson must not take down the rest of the page. */
  #updateCatalogs(): Promise<void> {
    return generateIfChanged(this.#root).catch((error) => console.error(outputOf(error)));
  }

  async #build(): Promise<void> {
    console.error('Building the page…');
    // The catalogs are inputs, so they are written before the fingerprint is taken.
    await this.#updateCatalogs();
    const id = this.#currentId();
    try {
      await this.#runVite(id);
    } catch (error) {
      this.#state = { type: 'failed', id: `failed-${id}`, output: outputOf(error) };
    }
    if (this.#stop.signal.aborted) return;
    this.#isBuilding = false;
    const state = this.check();
    if (state.type === 'built') console.error('The page is ready.');
    if (state.type === 'failed') console.error(state.output);
  }

  /** Keeps the output only if it is complete, and no input changed in the meantime. */
  async #runVite(id: string): Promise<void> {
    mkdirSync(this.#folderOf(''), { recursive: true });
    const unfinished = mkdtempSync(this.#folderOf(`${UNFINISHED}${process.pid}-`));
    try {
      // A new process reads the current configuration, and leaves the client ports responsive.
      await promisify(execFile)(
        process.execPath,
        [VITE, 'build', ...FLAGS, '--outDir', unfinished],
        {
          cwd: this.#root,
          env: { ...process.env, NODE_ENV: 'production', KEEP_CATALOGS: '1', BUILD_ID: id },
          signal: this.#stop.signal,
        },
      );
      if (this.#currentId() !== id || existsSync(this.#folderOf(id))) return;
      await move(unfinished, this.#folderOf(id));
      for (const name of listFolder(this.#folderOf('')))
        if (name !== id && !isInProgress(name)) await cleanUp(this.#folderOf(name));
    } finally {
      await cleanUp(unfinished);
    }
  }
}

/** Returns whether a folder belongs to the build of a server that is still running. */
function isInProgress(name: string): boolean {
  if (!name.startsWith(UNFINISHED)) return false;
  try {
    // Signal 0 only tests whether the process exists.
    return process.kill(Number.parseInt(name.slice(UNFINISHED.length), 10), 0);
  } catch {
    return false;
  }
}
