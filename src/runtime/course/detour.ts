/**
 * "What if?": suspends a lesson and gives the user a copy of its cluster. The detour takes the
 * place of the lesson's guide, which therefore sees nothing that happens in the copy.
 */

import type { Session } from '#runtime/controller/session.ts';
import type { Guide } from '#runtime/controller/session-hooks.ts';
import type { StepGuide } from '#runtime/course/step-guide.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

/** Captures the lesson's run and playback, and returns a function that restores them. */
function suspend(session: Session, guide: StepGuide, run: LiveRun): () => Promise<void> {
  const { playback, updates, travel, decider } = session;
  const { until, tempo, delayMicros, pace, inLesson } = playback;
  const { overwrittenSince } = updates;
  const [spec, head] = [run.sim.spec(), Math.floor(run.playhead)];
  const viewedAt = travel.viewedPast?.playhead;
  const planned = run.sim.tentative;
  // A member that is taken over only shows its prompt again while time runs.
  const resumes = session.isPlaying || decider?.isAsked === true;
  return async () => {
    const restored = await session.runs.openAt(spec, head);
    if (planned.length > 0) restored.sim.scheduleTentative(planned);
    Object.assign(playback, { until, tempo, delayMicros, pace, inLesson });
    updates.overwrittenSince = overwrittenSince;
    session.guide = guide;
    guide.moved(run, restored);
    session.decider = decider;
    decider?.moved(restored);
    if (viewedAt !== undefined) await travel.look(restored, viewedAt, travel.startSeek());
    else if (resumes) session.resume(restored);
    updates.lesson = guide.view;
  };
}

/** Starts a detour, paused at the displayed time. Must be called from the session's queue. */
export async function startDetour(session: Session, guide: StepGuide): Promise<void> {
  const { run, shown } = session;
  if (run === undefined || shown === undefined) return;
  const [{ view }, spec, now] = [guide, run.sim.spec(), Math.floor(shown.playhead)];
  const detour: Guide = {
    hasLearnerCommands: false,
    isExperiment: true,
    origin: guide.origin,
    picture: guide.picture,
    passed: () => Promise.resolve(),
    played: () => Promise.resolve(false),
    moved: () => undefined,
    leave: () => guide.leave(),
    endDetour: suspend(session, guide, run),
  };
  guide.leave();
  session.guide = detour;
  session.playback.pace = { type: 'adaptive' };
  await session.runs.openAt(
    { ...spec, commands: spec.commands.filter(({ at }) => at <= now) },
    now,
  );
  session.updates.lesson = { ...view, isSuspended: true };
}
