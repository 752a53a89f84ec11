/** Controller methods for playing, pausing, stepping and rewinding. */

import type { Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { playStep } from '#runtime/playback/playback.ts';
import type { TimeControls } from '#protocol/controller.ts';

export function timeControls(session: Session): TimeControls {
  const { travel } = session;

  /** Pauses and displays a different time. */
  const look = (at: (run: LiveRun, lookNumber: number) => Promise<void>): Promise<void> => {
    const lookNumber = travel.startSeek();
    return session.turn(async () => {
      const { run } = session;
      if (run === undefined || session.hasFailed) return;
      const before = travel.viewedPast;
      if (session.isPlaying) {
        session.halt(run);
        run.savePosition();
      }
      await at(run, lookNumber);
      if (before !== undefined || travel.viewedPast !== undefined) session.updates.resetView();
    });
  };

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
        await playStep(run, size, session.loop.stops);
        run.savePosition();
        if (travel.whole.arrive(run)) session.updates.timelineChanged();
      }),
    seek: (at) => look((run, lookNumber) => travel.look(run, at, lookNumber)),
    stepBack: (size) => look((run, lookNumber) => travel.lookBack(run, size, lookNumber)),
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
