import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  truncateSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { elementAt } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { preload, saveCodeCache, scheduleCodeCache } from '#node/cli/playground/code-cache.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const sourceOf = (answer: number): string =>
  `exports.answer = () => ${answer};\nexports.stack = function where() { return new Error().stack; };`;

/** Writes a script and launches it once, which creates its cache. */
function install() {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'code cache-')));
  onTestFinished(() => cleanUp(folder));
  const file = join(folder, 'script.cjs');
  writeFileSync(file, sourceOf(1), { mode: 0o644 });
  const launch = () => {
    const isCached = preload(file);
    const script = createRequire(file)(file) as { answer(): number; stack(): string };
    const result = { isCached, answer: script.answer(), stack: script.stack() };
    saveCodeCache();
    return result;
  };
  expect(launch()).toMatchObject({ isCached: false, answer: 1 });
  const cache = join(folder, elementAt(readdirSync(folder).toSorted(), 1));
  return { folder, file, cache, launch };
}

function flipByte(file: string): void {
  const bytes = readFileSync(file);
  const middle = bytes.length >> 1;
  bytes.writeUInt8(bytes.readUInt8(middle) ^ 0xff, middle);
  writeFileSync(file, bytes);
}

describe('the code cache', () => {
  it('is used by the next launch, and keeps names and lines in stack traces', () => {
    const { file, cache, launch } = install();
    const { ino } = statSync(cache);
    const { stack, ...result } = launch();
    expect(result).toEqual({ isCached: true, answer: 1 });
    expect(stack).toContain(`where [as stack] (${file}:2:`);
    expect(statSync(cache).ino).toBe(ino);
  });

  it('is replaced when the script changes but keeps its length', () => {
    const { file, launch } = install();
    writeFileSync(file, sourceOf(2));
    expect(launch()).toMatchObject({ isCached: false, answer: 2 });
    expect(launch()).toMatchObject({ isCached: true, answer: 2 });
  });

  it.each([
    ['empty', (cache: string) => truncateSync(cache, 0)],
    ['truncated', (cache: string) => truncateSync(cache, 100)],
    ['corrupt', flipByte],
  ])('is replaced when it is %s', (_, damage) => {
    const { cache, launch } = install();
    damage(cache);
    expect(launch()).toMatchObject({ isCached: false, answer: 1 });
    expect(launch().isCached).toBe(true);
  });

  it('leaves no file behind when it cannot be written', () => {
    const { folder, cache, launch } = install();
    unlinkSync(cache);
    mkdirSync(cache);
    expect(launch()).toMatchObject({ isCached: false, answer: 1 });
    expect(readdirSync(folder)).toHaveLength(2);
  });

  it('is saved while a cluster keeps running', () => {
    const { file, cache } = install();
    unlinkSync(cache);
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    preload(file);
    scheduleCodeCache();
    vi.runAllTimers();
    expect(preload(file)).toBe(true);
  });

  it('is ignored when other users can write it or its folder, except on Windows', () => {
    const { folder, cache, launch } = install();
    const isWindows = process.platform === 'win32';
    chmodSync(cache, 0o666);
    expect(launch().isCached).toBe(isWindows);
    for (const mode of [0o770, 0o1777]) {
      chmodSync(folder, mode);
      expect(launch().isCached).toBe(isWindows);
    }
    chmodSync(folder, 0o755);
    expect(launch().isCached).toBe(true);
  });

  it('is ignored when another user owns it', (context) => {
    skipIfMissing(context, {
      isMissing: process.geteuid?.() !== 0,
      skipReason: 'only root can change the owner of a file',
    });
    const { cache, launch } = install();
    chownSync(cache, 1, 1);
    expect(launch().isCached).toBe(false);
  });
});
