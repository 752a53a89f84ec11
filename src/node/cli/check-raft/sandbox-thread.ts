/** Checks solutions in a worker thread, which is replaced if one of them hangs or crashes it. */

import type { Worker } from 'node:worker_threads';

import type { SandboxReport } from '#node/cli/check-raft/sandbox-worker.ts';
import { startWorker } from '#node/cli/check-raft/start-worker.ts';
import { TimeLimitError, type TimeLimit } from '#node/cli/check-raft/time-limit.ts';
import type { CheckOutcome, WorkerFailure } from '#protocol/build-raft/job.ts';
import type { CheckOptions, CheckProgress } from '#protocol/build-raft/verdict.ts';
import type { CheckRequest } from '#runtime/build-raft/check-source.ts';
import { startStopwatch } from '#runtime/build-raft/deadline/stopwatch.ts';
import { superviseCheck } from '#runtime/build-raft/deadline/supervise-check.ts';
import { startWatchdog } from '#runtime/build-raft/deadline/watchdog.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

const POLL_MILLIS = 250;

export class SandboxThread {
  #worker: Worker | undefined;

  /**
   * Wait for the outcome before checking the next solution.
   * @throws TimeLimitError
   */
  check(
    source: string,
    options: CheckOptions,
    limit: TimeLimit,
    onProgress: (progress: CheckProgress) => void,
  ): Promise<CheckOutcome> {
    return superviseCheck(
      (hang, onHeartbeat) =>
        this.#attempt({ source, options, hang }, limit, onProgress, onHeartbeat),
      'processor',
    );
  }

  close(): void {
    void this.#worker?.terminate();
    this.#worker = undefined;
  }

  #attempt(
    request: CheckRequest,
    limit: TimeLimit,
    onProgress: (progress: CheckProgress) => void,
    onHeartbeat: (heartbeat: Heartbeat) => void,
  ): Promise<CheckOutcome> {
    const worker = (this.#worker ??= startWorker('sandbox-worker'));
    return new Promise((resolve, reject) => {
      const finish = (outcome: CheckOutcome | TimeLimitError): void => {
        clearInterval(poll);
        watchdog.stop();
        worker.off('message', onReport).off('error', onError);
        if (outcome instanceof TimeLimitError) reject(outcome);
        else resolve(outcome);
      };
      const fail = (reason: WorkerFailure['reason'], detail: string): void => {
        this.close();
        finish({ type: 'worker-failed', reason, detail });
      };
      const onError = (error: Error): void => fail('died', error.stack ?? String(error));
      const onReport = (report: SandboxReport): void => {
        watchdog.reset(report.type === 'heartbeat' ? report.heartbeat : undefined);
        if (report.type === 'progress') onProgress(report.progress);
        else if (report.type === 'heartbeat') onHeartbeat(report.heartbeat);
        else finish(report.outcome);
      };
      const poll = setInterval(() => {
        if (!limit.isExceeded) return;
        this.close();
        finish(new TimeLimitError());
      }, POLL_MILLIS);
      const watchdog = startWatchdog(() => fail('hung', ''), startStopwatch());
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- This is not a window.
      worker.on('message', onReport).on('error', onError).postMessage(request);
    });
  }
}
