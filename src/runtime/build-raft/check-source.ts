/** Checks a solution in the sandbox. Call it in a worker, under `superviseCheck`. */

import { checkSolution } from '#analysis/build-raft/check.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { CheckOptions, CheckProgress } from '#protocol/build-raft/verdict.ts';
import {
  watchedProgram,
  type Heartbeat,
  type KnownHang,
} from '#runtime/build-raft/deadline/watched-program.ts';
import { loadTracedProgram } from '#runtime/build-raft/trace/traced-program.ts';

const PROGRESS_MILLIS = 100;

export interface CheckRequest {
  readonly source: string;
  readonly options: CheckOptions;
  readonly hang: KnownHang;
}

export async function checkSource(
  { source, options, hang }: CheckRequest,
  onProgress: (progress: CheckProgress) => void,
  onHeartbeat: (heartbeat: Heartbeat) => void,
): Promise<CheckOutcome> {
  const loaded = await loadTracedProgram(source, () => onHeartbeat({ call: 0, isExact: true }));
  if (loaded.type === 'error') return { type: 'load-error', error: loaded.error };
  let lastCall = 0;
  const program = watchedProgram(loaded.program, hang, (heartbeat) => {
    lastCall = heartbeat.call;
    onHeartbeat(heartbeat);
  });
  const check = checkSolution(program, options);
  for (let reportedAt = -Infinity; ;) {
    const next = check.next();
    if (next.done === true) {
      // Reading the variables can run the solution's code, which may be what hung.
      const isWanted = next.value.failure !== undefined && hang.call === undefined;
      if (isWanted) onHeartbeat({ call: lastCall, isExact: true });
      const changedVariables = isWanted ? loaded.changedVariables() : [];
      return { type: 'checked', result: next.value, changedVariables };
    }
    if (next.value.failure === undefined && performance.now() - reportedAt < PROGRESS_MILLIS)
      continue;
    reportedAt = performance.now();
    onProgress(next.value);
  }
}
