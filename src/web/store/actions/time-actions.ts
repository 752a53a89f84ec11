/** Playback actions: play, pause, step, seek and speed. */

import type { PlaybackSpeed } from '#protocol/frame.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { noteActionInTakeover } from '#web/store/actions/takeover-actions.ts';
import { layoutOptionsOf, stepOf } from '#web/store/navigation/layout.ts';
import type { StepChoice } from '#web/store/saved/preferences.ts';
import { isMoving } from '#web/store/reading-time.ts';

export function timeActions({ env, store, send, prefer }: ActionContext) {
  let wanted: number | undefined;
  let fetching = false;
  const fetch = async (): Promise<void> => {
    fetching = true;
    try {
      for (let at = wanted; at !== undefined; at = wanted) {
        wanted = undefined;
        await env.controller.seek(at);
      }
    } finally {
      fetching = false;
    }
  };
  const advance = (call: Promise<unknown>): void => {
    noteActionInTakeover(store);
    send(call);
  };
  const play = (): void => advance(env.controller.play());
  return {
    play,
    playOrPause: () => (isMoving(store.getState()) ? send(env.controller.pause()) : play()),
    step: () => advance(env.controller.step(stepOf(store.getState()))),
    setStepSize: (step: StepChoice) =>
      prefer({ [layoutOptionsOf(store.getState()).stepPreference]: step }),
    /** Steps backward by the selected step size. */
    stepBack: () => send(env.controller.stepBack(stepOf(store.getState()))),
    nextBookmark: () => advance(env.controller.nextBookmark()),
    previousBookmark: () => send(env.controller.previousBookmark()),
    /**
     * Displays the run at a time (µs). While a seek is in flight, only the latest request is kept.
     */
    seek: (at: number) => {
      wanted = at;
      if (!fetching) send(fetch());
    },
    setSpeed: (pace: PlaybackSpeed) => send(env.controller.setSpeed(pace)),
    setVisible: (visible: boolean) => send(env.controller.setVisible(visible)),
    setReducedMotion: (reduced: boolean) => send(env.controller.setReducedMotion(reduced)),
  };
}
