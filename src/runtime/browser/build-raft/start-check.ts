/** Checks a student's solution in a new worker. */

import { proxy } from 'comlink';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { CheckOptions, CheckProgress } from '#protocol/build-raft/verdict.ts';
import { SolutionHost } from '#runtime/browser/build-raft/solution-host.ts';
import type { WorkerJob } from '#runtime/browser/jobs/run-job.ts';
import { superviseCheck } from '#runtime/build-raft/deadline/supervise-check.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

/** The answer never rejects. After `end`, it never settles and no more progress is reported. */
export function startCheck(
  source: string,
  options: CheckOptions,
  onProgress: (progress: CheckProgress) => void,
): WorkerJob<CheckOutcome> {
  let current: SolutionHost | undefined;
  const answer = superviseCheck((hang, onHeartbeat) => {
    const host = new SolutionHost();
    current = host;
    const outcome = host.call<CheckOutcome>((api, resetWatchdog) =>
      api.check(
        { source, options, hang },
        proxy((progress: CheckProgress) => {
          resetWatchdog();
          if (!host.isClosed) onProgress(progress);
        }),
        proxy((heartbeat: Heartbeat) => {
          resetWatchdog();
          onHeartbeat(heartbeat);
        }),
      ),
    );
    return outcome.finally(() => host.close());
  });
  return { answer, end: () => current?.close() };
}
