/**
 * End-of-step work: delivers watch events and runs the member's internal calls (inner-calls.ts)
 * until none can make progress.
 */

import { drive } from '#etcd/server/loop/storage-loop.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { advanceRecipe } from '#etcd/server/requests/lock-protocol.ts';
import { onClientItem, openCall, resumeBlockedCalls } from '#etcd/server/requests/dispatch.ts';
import { deliverSnapshots } from '#etcd/server/snapshot/stream.ts';
import { armTimers, armVictims } from '#etcd/server/loop/timers.ts';
import { deliverV2Watches } from '#etcd/server/v2/keys.ts';
import { deliverWatches } from '#etcd/server/watch/streams.ts';

/** Runs until every internal call is waiting for a later step. */
export function settle(server: ServerState): void {
  for (;;) {
    resumeBlockedCalls(server);
    armTimers(server);
    deliverWatches(server);
    deliverV2Watches(server);
    deliverSnapshots(server);
    armVictims(server);
    if (!runInner(server)) return;
    drive(server);
    if (server.halt !== undefined) return;
  }
}

/**
 * Passes replies to their recipes and makes the resulting calls.
 * @returns whether any work was done
 */
function runInner(server: ServerState): boolean {
  const replies = server.out.takeInner();
  for (const reply of replies) {
    const recipe = server.inner.recipeOf(reply);
    if (recipe !== undefined) advanceRecipe(server, recipe, reply);
  }
  const asks = server.inner.takeQueuedCalls();
  for (const ask of asks) {
    if (ask.type === 'call') openCall(server, ask);
    else onClientItem(server, ask);
  }
  return replies.length > 0 || asks.length > 0;
}
