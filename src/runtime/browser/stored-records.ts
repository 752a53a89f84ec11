/**
 * Persists records in IndexedDB, and reads the files that the first release used instead.
 */

import { deleteDB, openDB, type IDBPDatabase } from 'idb';
import type { LockedRecords } from '#runtime/workers/environment.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

const STORE = 'records';
const RELAXED = { durability: 'relaxed' } as const;

/** Timeout for an unresponsive database. Giving up on one that is only slow would hide the run. */
const TIMEOUT_MILLIS = 20_000;
/** The timeout in a browser whose database is known to hang. */
const HANG_TIMEOUT_MILLIS = 5000;

/**
 * In WebKit, a transaction whose worker exits right after `commit()` neither completes nor aborts,
 * and the database then hangs for everyone. This can only be detected from the user agent.
 */
const hangsAfterCommit = (agent: string): boolean =>
  agent.includes('AppleWebKit/') && !agent.includes('Chrome/');

async function openDatabase(name: string): Promise<IDBPDatabase> {
  const database = await openDB(name, 1, {
    upgrade: (made) => void made.createObjectStore(STORE),
    // Another tab is deleting the run, and would otherwise wait for this one to close.
    blocking: () => database.close(),
  });
  await database.count(STORE); // A database can open and still be unreadable.
  // Chromium may count a rejected write against the quota until the next commit, and so reject all
  // later writes, even after a reload. An empty transaction commits without a quota check.
  await database.transaction(STORE, 'readwrite', RELAXED).done.catch(() => undefined);
  return database;
}

function withTimeout<T>(answer: Promise<T>, millis: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('the database is not responding')), millis);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Opens the record store. Rejects if the browser denies access.
 * @param folder path of the first release's data in the origin private file system
 */
export async function openRecords(folder: readonly string[]): Promise<LockedRecords> {
  const name = folder.join('/');
  const endsWithTab = hangsAfterCommit(navigator.userAgent);
  const timeout = endsWithTab ? HANG_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
  const database = await withTimeout(openDatabase(name), timeout);
  return {
    endsWithTab,
    read: async (prefix = '') => {
      const { store } = database.transaction(STORE);
      const range = IDBKeyRange.bound(prefix, `${prefix}\uFFFF`);
      const [names, values] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
      // `write` only stores string keys and byte values.
      return new Map(names.map((key, i) => [key as string, values[i] as Bytes]));
    },
    write: async (changes, absent = []) => {
      const transaction = database.transaction(STORE, 'readwrite', RELAXED);
      const { store, done } = transaction;
      let denial: unknown;
      const noteDenial = (error: unknown): void => {
        if (error instanceof Error && error.name === 'ConstraintError') denial = error;
      };
      try {
        // Adding a record is the only check that needs no reply before the commit.
        for (const key of absent) {
          store.add(EMPTY_BYTES, key).catch(noteDenial);
          if (!changes.has(key)) store.delete(key).catch(() => undefined);
        }
        for (const [key, bytes] of changes)
          void (bytes === undefined ? store.delete(key) : store.put(whole(bytes), key)).catch(
            () => undefined,
          ); // `done` reports the same error.
      } catch (error) {
        // A large value may fail to copy. The browser would still commit the changes before it.
        void done.catch(() => undefined);
        transaction.abort();
        throw error;
      }
      // From here on, the browser completes the transaction even if the tab closes.
      if (!endsWithTab) transaction.commit();
      await done.catch((error: unknown) => Promise.reject(denial ?? error));
    },
    readLegacyFiles: () => readFiles([...folder, 'run']),
    removeLegacyFiles: () => removeFolder(folder),
    close: () => database.close(),
    remove: async () => {
      database.close();
      await withTimeout(deleteDB(name), timeout);
      await removeFolder(folder);
    },
  };
}

/** Copies a subarray, because storing a view would store its entire buffer. */
const whole = (bytes: Bytes): Bytes =>
  bytes.byteLength === bytes.buffer.byteLength ? bytes : bytes.slice();

/** Returns the origin private file system's root, or undefined if it is unsupported or denied. */
async function openRoot(): Promise<FileSystemDirectoryHandle | undefined> {
  try {
    return await navigator.storage.getDirectory();
  } catch {
    return undefined;
  }
}

const isMissing = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'NotFoundError';

async function readFiles(path: readonly string[]): Promise<ReadonlyMap<string, Bytes>> {
  const files = new Map<string, Bytes>();
  let folder = await openRoot();
  try {
    for (const name of path) folder = await folder?.getDirectoryHandle(name);
  } catch (error) {
    if (isMissing(error)) return files;
    throw error;
  }
  if (folder === undefined) return files;
  for await (const handle of folder.values())
    if (handle instanceof FileSystemFileHandle)
      files.set(handle.name, new Uint8Array(await (await handle.getFile()).arrayBuffer()));
  return files;
}

async function removeFolder(path: readonly string[]): Promise<void> {
  let parent = await openRoot();
  try {
    for (const name of path.slice(0, -1)) parent = await parent?.getDirectoryHandle(name);
    await parent?.removeEntry(path.at(-1) ?? '', { recursive: true });
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}
