/** Everything that the Build Raft page needs from the runtime, which it cannot import. */

import type {
  SolutionRunner,
  CheckOutcome,
  LiveAnswer,
  LiveConnection,
  SyntaxChecker,
} from '#protocol/build-raft/job.ts';
import type { LiveOptions } from '#protocol/build-raft/live.ts';
import type { CheckOptions, CheckProgress } from '#protocol/build-raft/verdict.ts';
import { connectLanguageService } from '#runtime/browser/build-raft/language-connection.ts';
import { SolutionHost } from '#runtime/browser/build-raft/solution-host.ts';
import { proxy } from 'comlink';
import type { WorkerJob } from '#runtime/browser/jobs/run-job.ts';
import { superviseCheck } from '#runtime/build-raft/deadline/supervise-check.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

/** The answer never rejects. After `end`, it never settles and no more progress is reported. */
function startCheck(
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
          resetWatchdog(heartbeat);
          onHeartbeat(heartbeat);
        }),
      ),
    );
    return outcome.finally(() => host.close());
  }, 'real');
  return { answer, end: () => current?.close() };
}

/** Starts a live cluster on a student's solution in a new worker. */
function startLive(source: string, options: LiveOptions): LiveConnection {
  const host = new SolutionHost();
  return {
    started: host.call<LiveAnswer>((api, resetWatchdog) =>
      api.startLive(source, options, proxy(resetWatchdog)),
    ),
    send: (command) => host.call<LiveAnswer>((api) => api.command(command)),
    close: () => host.close(),
  };
}

/** Parses code as the student types. A worker does it, because parsing can be very slow. */
function createSyntaxChecker(): SyntaxChecker {
  let host: SolutionHost | undefined;
  let isBusy = false;
  return {
    check: async (source) => {
      // The worker may never finish the older version, whose answer is no longer needed.
      if (isBusy) host?.close();
      if (host === undefined || host.isClosed) host = new SolutionHost();
      isBusy = true;
      const answer = await host.call(async (api) => await api.checkSyntax(source));
      isBusy = false;
      return answer.type === 'load-error' ? answer.error : undefined;
    },
    close: () => host?.close(),
  };
}

export const solutionRunner: SolutionRunner = {
  connectLanguageService,
  createSyntaxChecker,
  startCheck,
  startLive,
};
