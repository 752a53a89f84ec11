/**
 * Actions for snapshot files from real clusters. Files are read in the background, and the current
 * cluster keeps running until it is replaced.
 */

import { errorMessage } from '#base/error-message.ts';
import { isGzip } from '#base/files/is-gzip.ts';
import { looksLikeBolt } from '#base/files/bolt.ts';
import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';

/** Number of leading bytes used to detect the file type, compressed or not. */
const HEAD_BYTES = 16 * 1024;

/**
 * Returns true if a file starts like an etcd database. Checks only the head, because a snapshot may
 * be too large to read in full as other file types are.
 */
export async function isSnapshot(file: File): Promise<boolean> {
  try {
    const head = file.slice(0, HEAD_BYTES);
    const bytes = new Uint8Array(await head.arrayBuffer());
    if (!isGzip(bytes)) return looksLikeBolt(bytes);
    const reader = head.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
    const { value } = await reader.read();
    void reader.cancel().catch(() => undefined); // the stream is truncated, so an error is expected
    return value !== undefined && looksLikeBolt(value);
  } catch {
    return false;
  }
}

export function snapshotActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const read = (file: File, prefix: string): void => {
    end?.();
    const asked = env.readSnapshot(file, prefix);
    end = asked.end;
    const snapshot = { file, prefix, answer: undefined };
    store.setState({ snapshot, dialog: 'snapshot', unopened: undefined });
    const show = (answer: SnapshotImportResult): void => {
      // Ignore the result if a newer read has started.
      store.setState((state) =>
        state.snapshot === snapshot ? { snapshot: { ...snapshot, answer } } : {},
      );
    };
    asked.answer.then(show, (error: unknown) => {
      if (isLoadFailure(error))
        store.setState({ snapshot: undefined, dialog: undefined, loadFailed: true });
      // The worker most likely ran out of memory.
      else show({ type: 'error', problem: 'unreadable', detail: errorMessage(error) });
    });
  };
  return {
    openSnapshot: (file: File) => read(file, ''),
    /** Rereads the imported snapshot with a different key prefix. */
    readSnapshot: (prefix: string) => {
      const { snapshot } = store.getState();
      if (snapshot !== undefined) read(snapshot.file, prefix);
    },
    leaveSnapshot: () => {
      end?.();
      end = undefined;
      if (store.getState().snapshot !== undefined) store.setState({ snapshot: undefined });
    },
  };
}
