/**
 * Loads the package's largest script with V8's code cache. The cache of
 * `module.enableCompileCache` lacks the functions that are compiled on their first call.
 *
 * A cache is executable code, so it is stored only next to its script, never in a shared folder.
 * This file loads before that script and must import nothing from the project.
 */

import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, renameSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';

const CHECKSUM_BYTES = 20;
const WRITABLE_BY_GROUP = 0o020;
const WRITABLE_BY_ALL = 0o002;
/** Late enough to include the first requests, and before V8 discards the start-up code. */
const SAVE_AFTER_MILLIS = 5000;

/** Writes the cache of the script that was loaded without one. */
let pendingSave: (() => void) | undefined;

/** Detects stale and damaged caches. V8 compares only the source's length, and may crash. */
const checksumOf = (source: Buffer, data: Buffer): Buffer =>
  createHash('sha1').update(source).update(data).digest();

/** Returns whether only users who can already change the script can change a file or folder. */
function isProtected(path: string, scriptFile: string): boolean {
  // Windows has no such modes. A file there inherits its folder's permissions, as the script did.
  if (process.geteuid === undefined) return true;
  const [{ uid, gid, mode }, script] = [statSync(path), statSync(scriptFile)];
  const trustsGroup = gid === script.gid && (script.mode & WRITABLE_BY_GROUP) !== 0;
  const forbidden = WRITABLE_BY_ALL | (trustsGroup ? 0 : WRITABLE_BY_GROUP);
  return (mode & forbidden) === 0 && [0, script.uid, process.geteuid()].includes(uid);
}

function readCache(cacheFile: string, scriptFile: string, source: Buffer): Buffer | undefined {
  try {
    if (!isProtected(cacheFile, scriptFile)) return undefined;
    const stored = readFileSync(cacheFile);
    const data = stored.subarray(0, -CHECKSUM_BYTES);
    return checksumOf(source, data).equals(stored.subarray(-CHECKSUM_BYTES)) ? data : undefined;
  } catch {
    return undefined;
  }
}

function writeCache(cacheFile: string, script: Script, source: Buffer): void {
  // Other processes may be reading or writing the cache, so it is replaced in one step.
  const temporary = `${cacheFile}.${randomUUID()}`;
  try {
    // Creating the file first spares a read-only installation the rest of the work.
    writeFileSync(temporary, '', { flag: 'wx', mode: 0o644 });
    try {
      const data = script.createCachedData();
      writeFileSync(temporary, Buffer.concat([data, checksumOf(source, data)]));
      renameSync(temporary, cacheFile);
    } catch {
      unlinkSync(temporary);
    }
  } catch {
    // Without a cache, the next launch is only slower.
  }
}

/**
 * Runs a CommonJS script, so that a later `require` finds its exports.
 * @param file the script's real path
 * @returns whether a cache was used
 */
export function preload(file: string): boolean {
  const source = readFileSync(file);
  // The tag covers V8's version and flags, and the processor's features.
  const runtime = [process.version, process.platform, process.arch, cachedDataVersionTag()];
  const cacheFile = `${file}.${runtime.join('-')}.cache`;
  const mayCache = isProtected(dirname(file), file);
  const cachedData = mayCache ? readCache(cacheFile, file, source) : undefined;
  // The wrapper has no line break before the source, which keeps line numbers in stack traces.
  const script = new Script(
    `(function (exports, require, module, __filename, __dirname) {${source.toString()}\n})`,
    { filename: file, cachedData },
  );
  const isCached = script.cachedDataRejected === false;
  pendingSave = mayCache && !isCached ? () => writeCache(cacheFile, script, source) : undefined;

  const load = createRequire(file);
  const loaded = new Module(file);
  load.cache[file] = loaded;
  // The script's value is the wrapper above.
  const run = script.runInThisContext() as (...args: readonly unknown[]) => void;
  run(loaded.exports, load, loaded, file, dirname(file));
  loaded.loaded = true;
  return isCached;
}

/** Saves all functions that have been compiled so far, unless there is a valid cache. */
export function saveCodeCache(): void {
  pendingSave?.();
  pendingSave = undefined;
}

/** Saves the cache after a few seconds or at exit. Call this once a cluster is serving. */
export function scheduleCodeCache(): void {
  if (pendingSave === undefined) return;
  setTimeout(saveCodeCache, SAVE_AFTER_MILLIS).unref();
  process.off('exit', saveCodeCache).once('exit', saveCodeCache);
}
