/** Starts a live cluster on a student's solution in a new worker. */

import { proxy } from 'comlink';
import type { LiveAnswer, LiveConnection } from '#protocol/build-raft/job.ts';
import type { LiveOptions } from '#protocol/build-raft/live.ts';
import { SolutionHost } from '#runtime/browser/build-raft/solution-host.ts';

export function startLive(source: string, options: LiveOptions): LiveConnection {
  const host = new SolutionHost();
  return {
    started: host.call<LiveAnswer>((api, resetWatchdog) =>
      api.startLive(source, options, proxy(resetWatchdog)),
    ),
    send: (command) => host.call<LiveAnswer>((api) => api.command(command)),
    close: () => host.close(),
  };
}
