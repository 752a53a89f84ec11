/**
 * "When was it decided?": an outcome of the run is asked about, and the answer found beside the cluster, which goes on.
 */

import type { AskedOutcome } from '#protocol/explain/decided.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import type { DecidedState } from '#web/store/state.ts';

export function decidedActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const leaveDecided = (): void => store.setState({ decided: undefined });
  // The question also goes with its cluster, its branch or its lesson.
  store.subscribe(({ decided }, before) => {
    if (decided !== undefined || before.decided === undefined) return;
    end?.();
    end = undefined;
  });
  return {
    /** It is no longer asked. */
    leaveDecided,
    /** Asks when an outcome was decided. @param at when it came to this, about (virtual µs) */
    askDecided: (asked: AskedOutcome, at: number) => {
      leaveDecided();
      const begun: DecidedState = { asked, part: 0, answer: undefined };
      store.setState({ decided: begun });
      /** Another question may have been asked meanwhile, or another cluster begun. */
      const set = (changed: Partial<DecidedState>): void => {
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
      find().catch((error: unknown) =>
        set({
          answer: {
            type: 'failed',
            detail: error instanceof Error ? error.message : String(error),
          },
        }),
      );
    },
  };
}
