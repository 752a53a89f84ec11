/** Controller methods for playing, pausing, stepping and rewinding. */

import type { Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { playStep } from '#runtime/playback/step.ts';
import type { TimeControls } from '#protocol/controller.ts';

export function timeControls(session: Session): TimeControls {
  const { travel } = session;

  /** Pauses and displays a different time. */
  const look = (at: (run: LiveRun) => Promise<void>): Promise<void> =>
    session.turn(async () => {
      const { run } = session;
      if (run === undefined || session.hasFailed) return;
      const before = travel.viewedPast;
      if (session.isPlaying) {
        session.halt(run);
        run.savePosition();
      }
      await at(run);
      session.isOpeningView = false;
      await session.returnToHead();
      if (before !== undefined || travel.viewedPast !== undefined) session.updates.resetView();
    });

  return {
    play: () =>
      session.withRun((run) => {
        // Play skips an example's reading time.
        session.playback.delayMicros = 0;
        session.resume(run);
      }),
    pause: () =>
      session.turn(() => {
        const { run } = session;
        if (run === undefined || travel.viewedPast !== undefined) return;
        session.halt(run);
        run.savePosition();
      }),
    step: (size) =>
      session.withRun(async (run) => {
        session.halt(run);
        const from = run.moment;
        await playStep(run, size, session.loop.stops, () => travel.lastAction(run));
        travel.trail.add({ size, from, to: run.moment });
        run.savePosition();
      }),
    seek: (at) => {
      const seekId = travel.startSeek();
      return look((run) => travel.look(run, at, seekId));
    },
    // Each press counts, so it does not cancel the one before it.
    stepBack: (size) => {
      const seekId = travel.continueSeek();
      return look((run) => travel.lookBack(run, size, seekId));
    },
    setSpeed: (pace) =>
      session.turn(() => {
        session.playback.pace = pace;
      }),
    setVisible: (visible) =>
      session.turn(() => {
        session.visible = visible;
      }),
    setReducedMotion: (reduced) =>
      session.turn(() => {
        session.playback.reducesMotion = reduced;
      }),
  };
}
