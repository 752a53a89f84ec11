/** Actions for "Can this happen?". The sketched state is checked in the background. */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { showTool } from '#web/store/navigation/analyze-route.ts';
import type { ReachabilityState } from '#web/store/state.ts';

export function reachabilityActions({ env, store, send, prefer }: ActionContext) {
  let end: (() => void) | undefined;
  const set = (possible: Partial<ReachabilityState>): void => {
    store.setState((state) => ({ possible: { ...state.possible, ...possible } }));
  };
  const draw = (drawing: StateSketch, about?: ReachabilityState['about']): void => {
    end?.();
    set({ drawing, about, answer: undefined });
  };
  const drawPresent = async (): Promise<void> => {
    const members = store.getState().frame?.members.filter(({ learner }) => !learner) ?? [];
    const from = Math.max(1, ...members.map(({ firstIndex }) => firstIndex));
    const to = Math.max(from, ...members.map(({ lastIndex }) => lastIndex));
    const log = await env.controller.log({ from, to });
    const { sketchCluster } = await import('#web/store/sketch-cluster.ts');
    const present = sketchCluster(members, log);
    if (present === undefined) set({ about: 'too-much' });
    else draw(present.drawing, { leftOut: present.leftOut, lower: present.lower });
  };
  return {
    /** Replaces the sketch. */
    draw,
    /** Opens the sketch editor with a state. */
    openSketch: (drawing: StateSketch) => {
      draw(drawing);
      store.setState(showTool('reachability'));
    },
    /** Sketches the running cluster's state. */
    drawPresent: () => send(drawPresent()),
    /** Opens the log with square entries, like those of a sketch. */
    showSquares: () => {
      prefer({ log: true });
      store.setState({ hasSquares: true });
    },
    /** Checks whether the sketched state is reachable, and resolves to the answer that is shown. */
    checkSketchReachability: (drawing: StateSketch) => {
      end?.();
      const asked = env.checkSketch(drawing);
      end = asked.end;
      set({ drawing, answer: 'asked' });
      // Treat a failed search as inconclusive.
      const found = asked.answer.catch((error: unknown): ReplayedResult | undefined => {
        if (!isLoadFailure(error)) return { type: 'not-found', steps: 0 };
        store.setState({ loadFailed: true });
        return undefined;
      });
      return found.then((answer) => {
        // Ignore the result if the sketch has changed since.
        if (store.getState().possible.drawing !== drawing) return undefined;
        set({ answer });
        return answer;
      });
    },
  };
}
