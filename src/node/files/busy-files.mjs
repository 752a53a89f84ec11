/**
 * Moves and deletes files that another program, such as a Windows virus scanner, may have open.
 * It is JavaScript so that the test runner can load it before any dependency is installed.
 */
import fs from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const BUSY_CODES = new Set(['EPERM', 'EACCES', 'EBUSY']);
/** About ten seconds in total. */
const RETRY_MILLIS = [10, 50, 200, 500, 1000, 2000, 3000, 3000];

/**
 * Renames a file or folder, and retries while it is busy.
 * @param {string} from
 * @param {string} to
 */
export async function move(from, to, retryMillis = RETRY_MILLIS) {
  for (const millis of retryMillis) {
    try {
      return await fs.rename(from, to);
    } catch (error) {
      if (!BUSY_CODES.has(error.code)) throw error;
      await sleep(millis);
    }
  }
  return fs.rename(from, to);
}

/**
 * Deletes a file or folder if it exists. A failure is only a warning.
 * @param {string} path
 */
export async function cleanUp(path) {
  try {
    // The retries multiply at each level of folders.
    await fs.rm(path, { recursive: true, force: true, maxRetries: 1 });
  } catch (error) {
    console.error(`Could not delete ${path}: ${error.message}`);
  }
}
