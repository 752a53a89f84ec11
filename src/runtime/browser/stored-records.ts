/**
 * Persists records in IndexedDB, and reads the files that the first release used instead.
 */

import { deleteDB, openDB, unwrap, type IDBPDatabase } from 'idb';
import type { LockedRecords, RecordChanges } from '#runtime/workers/environment.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

const STORE = 'records';
const RELAXED = { durability: 'relaxed' } as const;

/** Timeout for an unresponsive database. Giving up on one that is only slow would hide the run. */
const TIMEOUT_MILLIS = 20_000;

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

function withTimeout<T>(answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error('the database is not responding')),
      TIMEOUT_MILLIS,
    );
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Opens the record store. Rejects if the browser denies access.
 * @param folder path of the first release's data in the origin private file system
 */
export async function openRecords(folder: readonly string[]): Promise<LockedRecords> {
  const name = folder.join('/');
  const database = await withTimeout(openDatabase(name));
  return {
    read: async (prefix = '') => {
      const { store } = database.transaction(STORE);
      const range = IDBKeyRange.bound(prefix, `${prefix}\uFFFF`);
      const [names, values] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
      // `write` only stores string keys and byte values.
      return new Map(names.map((key, i) => [key as string, values[i] as Bytes]));
    },
    write: (changes, absent = []) => writeRecords(unwrap(database), changes, absent),
    readLegacyFiles: () => readFiles([...folder, 'run']),
    removeLegacyFiles: () => removeFolder(folder),
    close: () => database.close(),
    remove: async () => {
      database.close();
      await withTimeout(deleteDB(name));
      await removeFolder(folder);
    },
  };
}

/**
 * Writes in one transaction, and lets the browser commit it. After an explicit `commit()`, Firefox
 * would store the other changes of a failed request, and WebKit would hang if the tab closed.
 */
function writeRecords(
  database: IDBDatabase,
  changes: RecordChanges,
  absent: readonly string[],
): Promise<void> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(STORE, 'readwrite', RELAXED);
    transaction.oncomplete = () => resolve();
    // The `done` promise of idb rejects earlier, before the transaction has its error.
    transaction.onabort = () => reject(transaction.error ?? new Error('the write was aborted'));
    const store = transaction.objectStore(STORE);
    try {
      // Adding a record checks that it is absent without a further round trip.
      for (const key of absent) {
        store.add(EMPTY_BYTES, key);
        if (!changes.has(key)) store.delete(key);
      }
      for (const [key, bytes] of changes) {
        if (bytes === undefined) store.delete(key);
        else store.put(whole(bytes), key);
      }
    } catch (error) {
      // A large value may fail to copy. The browser would still commit the changes before it.
      transaction.abort();
      throw error;
    }
  });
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
