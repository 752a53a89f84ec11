/** Stores the run files among several files that the user has chosen. */

import { decodeLeniently } from '#base/files/encoding.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { isEditedOnBoth, type AddedRuns, type OnRunProgress } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';

const HEAD_BYTES = 1024;

/** Spares logs, which can be huge, from being read whole. The controller has the last word. */
async function mayBeRun(file: File): Promise<boolean> {
  if (file.size > FILE_BYTES_MAX) return false;
  if (/\.json(?:\.gz)?$/i.test(file.name)) return true;
  const head = decodeLeniently(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()));
  return /"etcd-playground (?:run|trace)|^\S*#run=/.test(head);
}

/** @returns the files that are not runs in `others`. `runs` is undefined if that is all of them. */
export async function addRunFiles(
  tools: ActionContext,
  files: readonly File[],
  onProgress: OnRunProgress,
): Promise<{ readonly runs: AddedRuns | undefined; readonly others: readonly File[] }> {
  const others: File[] = [];
  let runs: AddedRuns | undefined;
  for (const [index, file] of files.entries()) {
    const report: OnRunProgress = (progress) =>
      onProgress(progress.total > 1 ? progress : { done: index, total: files.length });
    const bytes = await mayBeRun(file)
      .then((may) => (may ? file.arrayBuffer() : undefined))
      .catch(() => undefined);
    const { controller } = tools.env;
    const more = bytes && (await controller.addRuns(file.name, new Uint8Array(bytes), report));
    if (more === undefined) others.push(file);
    else
      runs = {
        added: (runs?.added ?? 0) + more.added,
        versions: (runs?.versions ?? 0) + (more.versions ?? 0),
        known: (runs?.known ?? 0) + more.known,
        failed: [...(runs?.failed ?? []), ...more.failed],
        // A lecture has room only for the first few.
        changes: [...(runs?.changes ?? []), ...(more.changes ?? [])].toSorted(
          (a, b) => Number(isEditedOnBoth(b)) - Number(isEditedOnBoth(a)),
        ),
        plans: [...(runs?.plans ?? []), ...(more.plans ?? [])],
      };
  }
  return { runs, others };
}
