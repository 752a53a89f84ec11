/**
 * Actions for "Find the point of no return". The analysis runs in the background while the cluster
 * keeps running.
 */

import { errorMessage } from '#base/error-message.ts';
import type { QueriedOutcome } from '#protocol/explain/decision-point.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import type { DecisionPointState } from '#web/store/state.ts';

export function decisionPointActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const leaveDecided = (): void => store.setState({ decided: undefined });
  // Cancel the search whenever the query is cleared, including by a change of cluster, branch or
  // lesson.
  store.subscribe(({ decided }, before) => {
    if (decided !== undefined || before.decided === undefined) return;
    end?.();
    end = undefined;
  });
  return {
    /** Cancels and clears the query. */
    leaveDecided,
    /**
     * Starts the search for an outcome's decision point.
     * @param at approximate time of the outcome, in virtual µs
     */
    queryDecisionPoint: (asked: QueriedOutcome, at: number) => {
      leaveDecided();
      const begun: DecisionPointState = { asked, part: 0, answer: undefined };
      store.setState({ decided: begun });
      /** Ignore updates if the query or the cluster has changed in the meantime. */
      const set = (changed: Partial<DecisionPointState>): void => {
        store.setState(({ decided }) =>
          decided?.asked === asked ? { decided: { ...decided, ...changed } } : {},
        );
      };
      const find = async (): Promise<void> => {
        const run = await env.controller.replayed(asked, at);
        if (store.getState().decided?.asked !== asked) return;
        if (run === undefined) return set({ answer: { type: 'absent' } });
        const found = env.findDecision(run, (part) => set({ part }));
        end = found.end;
        set({ answer: await found.answer });
      };
      find().catch((error: unknown) => {
        if (isLoadFailure(error)) store.setState({ loadFailed: true });
        set({ answer: { type: 'failed', detail: errorMessage(error) } });
      });
    },
  };
}
