/** "Can this happen?": a state is drawn, and answered beside the cluster, which goes on. */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { drawn } from '#analysis/reachability/examples.ts';
import type { Answer } from '#analysis/reachability/check.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { presentDrawing } from '#web/store/present-drawing.ts';
import type { PossibleState } from '#web/store/state.ts';

export function possibleActions({ env, store, send }: ActionContext) {
  let end: (() => void) | undefined;
  const set = (possible: Partial<PossibleState>): void => {
    store.setState((state) => ({ possible: { ...state.possible, ...possible } }));
  };
  const draw = (drawing: StateSketch, about?: PossibleState['about']): void => {
    end?.();
    set({ drawing, about, answer: undefined });
  };
  const drawPresent = async (): Promise<void> => {
    const members = store.getState().frame?.members.filter(({ learner }) => !learner) ?? [];
    const from = Math.max(1, ...members.map(({ firstIndex }) => firstIndex));
    const to = Math.max(from, ...members.map(({ lastIndex }) => lastIndex));
    const present = presentDrawing(members, await env.controller.log({ from, to }));
    if (present === undefined) set({ about: 'too-much' });
    else draw(present.drawing, { leftOut: present.leftOut, lower: present.lower });
  };
  return {
    /** Changes the state of which one asks whether it can happen. */
    draw,
    /** Opens the drawing with a state that is given as text. */
    drawText: (text: string) => {
      draw(drawn(text), undefined);
      store.setState({ dialog: 'possible' });
    },
    /** Draws the running cluster. */
    drawPresent: () => send(drawPresent()),
    /** Asks whether what is drawn can happen. */
    askPossible: () => {
      const { drawing } = store.getState().possible;
      end?.();
      const asked = env.judgeDrawing(drawing);
      end = asked.end;
      set({ answer: 'asked' });
      // Without the search nothing is known.
      const found = asked.answer.catch((error: unknown): Answer | undefined => {
        if (!isLoadFailure(error)) return { type: 'not-found', steps: 0 };
        store.setState({ loadFailed: true });
        return undefined;
      });
      void found.then((answer) => {
        // It may have been changed meanwhile.
        if (store.getState().possible.drawing === drawing) set({ answer });
      });
    },
  };
}
