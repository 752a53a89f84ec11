/** What a tab keeps, in the browser's database; and the files in which the first release kept it. */

import { deleteDB, openDB, type IDBPDatabase } from 'idb';
import type { Records } from '#runtime/workers/environment.ts';
import type { Bytes } from '#base/bytes.ts';

const STORE = 'records';

/** Longer than this nobody waits for a database that does not answer. */
const ANSWER_MILLIS = 5000;

/**
 * WebKit neither finishes nor aborts a transaction whose worker ends just after `commit()`, and its database answers
 * nobody from then on. Nothing but the browser's name tells of that.
 */
const hangsAfterCommit = (agent: string): boolean =>
  agent.includes('AppleWebKit/') && !agent.includes('Chrome/');

const opened = new Map<string, IDBPDatabase>();

async function openDatabase(name: string): Promise<IDBPDatabase> {
  const database = await openDB(name, 1, { upgrade: (made) => void made.createObjectStore(STORE) });
  await database.count(STORE); // it may open and then let nobody read
  return database;
}

function inTime<T>(answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error('the database does not answer')),
      ANSWER_MILLIS,
    );
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * @param folder where the first release kept the same, from the root of the origin private file system. Rejects where
 * the browser refuses
 * @param ended closes the database, once what was handed to it is written
 */
export async function openRecords(folder: readonly string[], ended: AbortSignal): Promise<Records> {
  const name = folder.join('/');
  const database = await inTime(openDatabase(name));
  opened.set(name, database);
  ended.addEventListener('abort', () => database.close());
  const endsWithTab = hangsAfterCommit(navigator.userAgent);
  return {
    endsWithTab,
    read: async () => {
      const { store } = database.transaction(STORE);
      const [names, values] = await Promise.all([store.getAllKeys(), store.getAll()]);
      return new Map(names.map((key, i) => [key as string, values[i] as Bytes])); // as written below
    },
    write: async (changes) => {
      const transaction = database.transaction(STORE, 'readwrite', { durability: 'relaxed' });
      const { store, done } = transaction;
      for (const [key, bytes] of changes)
        void (bytes === undefined ? store.delete(key) : store.put(whole(bytes), key)).catch(
          () => undefined,
        ); // `done` says so too
      if (!endsWithTab) transaction.commit(); // from here on the browser finishes it without this tab
      await done;
    },
    readFirstForm: () => readFiles([...folder, 'run']),
    removeFirstForm: () => removeFolder(folder),
  };
}

/** A part of a buffer would be stored with all of it. */
const whole = (bytes: Bytes): Bytes =>
  bytes.byteLength === bytes.buffer.byteLength ? bytes : bytes.slice();

/** Removes what this tab keeps under a name; what another one keeps stays. */
export async function removeRecords(folder: readonly string[]): Promise<void> {
  const name = folder.join('/');
  const database = opened.get(name);
  if (database === undefined) return;
  database.close();
  opened.delete(name);
  await deleteDB(name);
  await removeFolder(folder);
}

/** Undefined where the browser has no such files, or lets nobody have them. */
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
