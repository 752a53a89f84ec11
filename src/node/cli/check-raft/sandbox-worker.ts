/** The worker thread that checks solutions in the sandbox, one after another. */

import { parentPort } from 'node:worker_threads';

import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { CheckProgress } from '#protocol/build-raft/verdict.ts';
import { checkSource, type CheckRequest } from '#runtime/build-raft/check-source.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

export type SandboxReport =
  | { readonly type: 'progress'; readonly progress: CheckProgress }
  | { readonly type: 'heartbeat'; readonly heartbeat: Heartbeat }
  | { readonly type: 'done'; readonly outcome: CheckOutcome };

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- This is not a window.
const report = (message: SandboxReport): void => parentPort?.postMessage(message);

async function check(request: CheckRequest): Promise<void> {
  const outcome = await checkSource(
    request,
    (progress) => report({ type: 'progress', progress }),
    (heartbeat) => report({ type: 'heartbeat', heartbeat }),
  );
  report({ type: 'done', outcome });
}

// A rejection ends the thread, and reaches its owner as an error.
parentPort?.on('message', (request: CheckRequest) => void check(request));
