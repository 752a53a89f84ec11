import { createContext, use } from 'react';
import type { SavedFailure } from '#protocol/build-raft/failure-file.ts';
import type { FileNotice } from '#web/features/build-raft/page/Notices.tsx';
import { readFailureFile } from '#web/features/build-raft/saved/saved-failure.ts';

export interface OpenedFailure extends SavedFailure {
  readonly fileName: string;
}

/** Shows a failure from a file in place of the student's own work, which stays as it is. */
export const OpenFailure = createContext<(opened: OpenedFailure) => void>(() => undefined);

/** Returns a function that opens a failure file, or reports why it cannot. */
export function useOpenFailure(onNotice: (notice: FileNotice) => void): (file: File) => void {
  const open = use(OpenFailure);
  return (file) =>
    void readFailureFile(file).then((read) =>
      read.type === 'ok'
        ? open({ ...read, fileName: file.name })
        : onNotice({ type: 'badFailure', name: file.name, problem: read.problem }),
    );
}
