/**
 * Stores remote cluster samples in IndexedDB, keyed by endpoints, so that the timeline survives a
 * reload. Samples contain only data that members show to any reader, and never user names,
 * passwords or certificates.
 */

import { deleteDB, openDB, type IDBPDatabase } from 'idb';

import type { RemoteClusterView } from '#protocol/remote.ts';
import { NAME, OLD_NAME, readOldSamples, STORE, type Samples } from '#web/app/sample-database.ts';
import type { SampleStore } from '#web/features/remote/sample-history.ts';

/**
 * Schema version. Increment it when {@link RemoteClusterView} changes incompatibly, which discards
 * older samples.
 */
const SCHEMA_VERSION = 1;
/** Samples expire after a week. */
const OLD_MILLIS = 7 * 86_400_000;

async function moveOldSamples(database: IDBPDatabase<Samples>): Promise<void> {
  const samples = await readOldSamples();
  if (samples === undefined) return;
  const { store, done } = database.transaction(STORE, 'readwrite');
  await Promise.all([...samples.map((sample) => store.put(sample)), done]);
  await deleteDB(OLD_NAME);
}

async function open(): Promise<IDBPDatabase<Samples>> {
  const database = await openDB<Samples>(NAME, SCHEMA_VERSION, {
    upgrade: (made) => {
      for (const name of Array.from(made.objectStoreNames)) made.deleteObjectStore(name);
      made.createObjectStore(STORE, { keyPath: ['addresses', 'at'] }).createIndex('at', 'at');
    },
    blocking: () => database.close(), // a newer page needs to upgrade the schema
  });
  // If this fails, the old samples stay where they are until the next visit.
  await moveOldSamples(database).catch(() => undefined);
  return database;
}

const addressesOf = ({ endpoints }: RemoteClusterView): string =>
  endpoints
    .map(({ url }) => url)
    .toSorted()
    .join();

const samplesOf = (addresses: string): IDBKeyRange =>
  IDBKeyRange.bound([addresses, 0], [addresses, Infinity]);

/** Creates the sample store. If the browser blocks IndexedDB, it loads and saves nothing. */
export function createSampleStore(limit: number): SampleStore {
  let database: Promise<IDBPDatabase<Samples>> | undefined;
  const inDatabase = async <T>(
    work: (opened: IDBPDatabase<Samples>) => Promise<T>,
    otherwise: T,
  ): Promise<T> => {
    try {
      return await work(await (database ??= open()));
    } catch {
      return otherwise;
    }
  };
  return {
    earlier: (cluster) =>
      inDatabase(async (opened) => {
        const { store, done } = opened.transaction(STORE, 'readwrite');
        for (
          let old = await store
            .index('at')
            .openCursor(IDBKeyRange.upperBound(Date.now() - OLD_MILLIS));
          old !== null;
          old = await old.continue()
        )
          await old.delete();
        const samples = await store.getAll(samplesOf(addressesOf(cluster)));
        await done;
        return samples.map(({ at, cluster: seen }) => ({ at, cluster: seen }));
      }, []),
    keep: (sample) =>
      inDatabase(async (opened) => {
        const { store, done } = opened.transaction(STORE, 'readwrite', { durability: 'relaxed' });
        const addresses = addressesOf(sample.cluster);
        await store.put({ ...sample, addresses });
        if ((await store.count(samplesOf(addresses))) > limit)
          await (await store.openCursor(samplesOf(addresses)))?.delete();
        await done;
      }, undefined),
  };
}
