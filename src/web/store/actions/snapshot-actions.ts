/**
 * Snapshot files of real clusters that somebody brings: read beside the cluster, which goes on until it is replaced.
 */

import { isGzip } from '#base/files/is-gzip.ts';
import { looksLikeBolt } from '#base/files/bolt.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';

/** Of a file, which tell what it is, compressed or not. */
const HEAD_BYTES = 16 * 1024;

/**
 * Whether a file begins as a database of etcd does; what else it may be is found out by reading all of it, which it may
 * be too large for.
 */
export async function isSnapshot(file: File): Promise<boolean> {
  try {
    const head = file.slice(0, HEAD_BYTES);
    const bytes = new Uint8Array(await head.arrayBuffer());
    if (!isGzip(bytes)) return looksLikeBolt(bytes);
    const reader = head.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
    const { value } = await reader.read();
    void reader.cancel().catch(() => undefined); // the rest was cut off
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
    void asked.answer.then((answer) => {
      // Another one may have been asked for meanwhile.
      store.setState((state) =>
        state.snapshot === snapshot ? { snapshot: { ...snapshot, answer } } : {},
      );
    });
  };
  return {
    openSnapshot: (file: File) => read(file, ''),
    /** Reads the snapshot file that was brought once more, with the keys that begin with this. */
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
