/** The database of remote cluster samples. The playground needs it only to delete its data. */

import { deleteDB, openDB, type DBSchema } from 'idb';
import type { Sample } from '#web/features/remote/sample-history.ts';

export const NAME = 'etcd-playground/real-clusters';
/** Used by earlier releases. Another site on the same origin could have a database of this name. */
export const OLD_NAME = 'real-clusters';
export const STORE = 'samples';

interface Stored extends Sample {
  readonly addresses: string;
}

export interface Samples extends DBSchema {
  readonly samples: {
    readonly key: [string, number];
    readonly value: Stored;
    readonly indexes: { readonly at: number };
  };
}

/**
 * Returns the samples of an earlier release; undefined if there is no such database or it belongs
 * to another site.
 */
export async function readOldSamples(): Promise<readonly Stored[] | undefined> {
  // Opening a database would create it.
  if (!(await indexedDB.databases()).some(({ name }) => name === OLD_NAME)) return undefined;
  const old = await openDB<Samples>(OLD_NAME);
  try {
    const isOurs =
      Array.from(old.objectStoreNames).join() === STORE &&
      String(old.transaction(STORE).store.keyPath) === 'addresses,at';
    return isOurs ? await old.getAll(STORE) : undefined;
  } finally {
    old.close();
  }
}

export async function deleteSamples(): Promise<void> {
  await deleteDB(NAME);
  if ((await readOldSamples()) !== undefined) await deleteDB(OLD_NAME);
}
