/**
 * Deletes the data that the playground keeps besides the run. Other sites may share the origin, as
 * all of an owner's GitHub Pages do, and so may another deployment of the playground.
 */

import { ownCaches, siteUrl } from '#web/app/offline-caches.ts';
import { deleteLessonFiles } from '#web/app/own-lessons.ts';
import { deleteSamples } from '#web/app/sample-database.ts';

async function deleteCaches(): Promise<void> {
  for (const name of await ownCaches()) await caches.delete(name);
}

/** A worker that stayed registered would fill its cache again. */
async function unregisterWorker(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  // The registration that matches may be that of a site further up the path.
  if (registration?.scope === siteUrl()) await registration.unregister();
}

async function deleteLearnerWork(): Promise<void> {
  localStorage.removeItem('etcd-playground.build-raft.1');
  localStorage.removeItem('etcd-playground.build-raft-failure.1');
  localStorage.removeItem('etcd-playground.practice.1');
  sessionStorage.removeItem('etcd-playground.polls');
  sessionStorage.removeItem('etcd-playground.notes-open');
  // The browser notifies only the other tabs, and this one may show the work too.
  dispatchEvent(new StorageEvent('storage'));
}

/** Never rejects: a browser that refuses one of these APIs has stored nothing in it. */
export async function deleteSiteData(): Promise<void> {
  await Promise.allSettled([
    deleteCaches(),
    unregisterWorker(),
    deleteSamples(),
    deleteLearnerWork(),
    deleteLessonFiles(),
  ]);
}
