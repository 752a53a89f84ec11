/** The page's connection to a worker that runs a student's code. */

import { wrap, type Remote } from 'comlink';
import { errorMessage } from '#base/error-message.ts';
import type { WorkerFailure } from '#protocol/build-raft/job.ts';
import type { SolutionApi } from '#runtime/browser/build-raft/solution-worker.ts';
import { startWatchdog, type Watchdog } from '#runtime/build-raft/deadline/watchdog.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

export class SolutionHost {
  readonly #worker = new Worker(new URL('./solution-worker.ts', import.meta.url), {
    type: 'module',
  });
  readonly #api = wrap<SolutionApi>(this.#worker);
  /** Settles each pending call, or abandons it if there is no failure. */
  readonly #pending = new Map<(failure?: WorkerFailure) => void, Watchdog>();
  #hasReported = false;
  #failure: WorkerFailure | undefined;
  #isClosed = false;

  constructor() {
    this.#worker.onerror = ({ message }) => this.#fail('died', message || '');
  }

  /**
   * Makes a call under a watchdog. `onProgress` resets those of this call and of later ones.
   * A failure ends the worker. The
   * promise never rejects, and never settles after `close`.
   */
  call<T>(
    request: (api: Remote<SolutionApi>, onProgress: Watchdog['reset']) => Promise<T>,
  ): Promise<T | WorkerFailure> {
    return new Promise((resolve) => {
      if (this.#failure !== undefined) resolve(this.#failure);
      if (this.#isClosed) return;
      const watchdog = startWatchdog(() => this.#fail('hung', ''));
      const settle = (result?: T | WorkerFailure): void => {
        watchdog.stop();
        if (this.#pending.delete(settle) && result !== undefined) resolve(result);
      };
      this.#pending.set(settle, watchdog);
      if (this.#hasReported) watchdog.reset();
      request(this.#api, (heartbeat) => this.#onProgress(heartbeat)).then(
        settle,
        (error: unknown) => this.#fail('died', errorMessage(error)),
      );
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  close(): void {
    this.#isClosed = true;
    this.#worker.terminate();
    for (const settle of this.#pending.keys()) settle(this.#failure);
  }

  #onProgress(heartbeat: Heartbeat | undefined): void {
    this.#hasReported = true;
    for (const watchdog of this.#pending.values()) watchdog.reset(heartbeat);
  }

  #fail(reason: WorkerFailure['reason'], detail: string): void {
    if (this.#isClosed) return;
    this.#failure = { type: 'worker-failed', reason, detail };
    this.close();
  }
}
