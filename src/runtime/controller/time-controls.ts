/** Controller methods for playing, pausing, stepping and rewinding. */

import { LiveSlides } from '#runtime/controller/live-slides.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { pressForward } from '#runtime/playback/clicker.ts';
import { playStep } from '#runtime/playback/step.ts';
import type { StepSize, TimeControls } from '#protocol/controller.ts';

export function timeControls(session: Session): TimeControls {
  const { travel } = session;

  const look = (at: (run: LiveRun) => Promise<void>): Promise<void> =>
    session.turn(() => session.look(at));

  const step = async (run: LiveRun, size: StepSize): Promise<void> => {
    session.halt(run);
    const from = run.moment;
    await playStep(run, size, session.loop.stops, () => travel.lastAction(run));
    travel.trail.add({ size, from, to: run.moment });
    run.savePosition();
  };

  /** Each press counts, so it does not cancel the one before it. */
  const press = (act: (slides: LiveSlides) => Promise<void>): Promise<void> => {
    const seekId = travel.continueSeek();
    return session.turn(async () => {
      if (session.run !== undefined) await act(new LiveSlides(session, session.run, seekId));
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
    step: (size) => session.withRun((run) => step(run, size)),
    seek: (at) => {
      const seekId = travel.startSeek();
      return look((run) => travel.look(run, at, seekId));
    },
    // Each press counts, so it does not cancel the one before it.
    stepBack: (size) => {
      const seekId = travel.continueSeek();
      return look((run) => travel.lookBack(run, size, seekId));
    },
    nextBookmark: () =>
      press(async (slides) => {
        if (!(await pressForward(slides))) await slides.end();
      }),
    previousBookmark: () => press((slides) => slides.back()),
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
