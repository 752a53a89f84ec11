/** Actions on time: running, pausing, stepping, looking at an instant, and the pace. */

import type { Pace } from '#protocol/frame.ts';
import type { Tools } from '#web/store/actions/tools.ts';
import { stepOf } from '#web/store/state.ts';
import { withMilestone, type Milestone } from '#web/store/milestones.ts';

export function timeActions({ env, store, send, prefer }: Tools) {
  let wanted: number | undefined;
  let fetching = false;
  const fetch = async (): Promise<void> => {
    fetching = true;
    try {
      for (let at = wanted; at !== undefined; at = wanted) {
        wanted = undefined;
        await env.conductor.seek(at);
      }
    } finally {
      fetching = false;
    }
  };
  const reach = (milestone: Milestone): void => {
    prefer({ seen: withMilestone(store.getState().preferences.seen, milestone) });
  };
  return {
    reach,
    play: () => send(env.conductor.play()),
    playOrPause: () => {
      const playing = store.getState().frame?.playing ?? false;
      if (playing) reach('pause');
      send(playing ? env.conductor.pause() : env.conductor.play());
    },
    step: () => {
      reach('step');
      send(env.conductor.step(stepOf(store.getState())));
    },
    /** One step of the chosen size, into the past. */
    stepBack: () => send(env.conductor.stepBack(stepOf(store.getState()))),
    /** Looks at an instant of the run (µs). While one is being fetched only the newest wish is kept. */
    seek: (at: number) => {
      wanted = at;
      if (!fetching) send(fetch());
    },
    setPace: (pace: Pace) => send(env.conductor.setPace(pace)),
    setVisible: (visible: boolean) => send(env.conductor.setVisible(visible)),
    setReducedMotion: (reduced: boolean) => send(env.conductor.setReducedMotion(reduced)),
  };
}
