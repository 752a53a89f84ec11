/** Finds the commands, the times and the pacing of a clip. */

import { assertDefined, elementAt } from '#base/assert.ts';
import type { ClipSource } from '#protocol/clip.ts';
import type { LessonPhase, LessonView } from '#protocol/lesson.ts';
import { Clip, type ClipScript } from '#runtime/clips/clip.ts';
import type { Session } from '#runtime/controller/session.ts';
import { LessonGuide, type PlannedStep } from '#runtime/course/lesson-guide.ts';
import { LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { guidedViewOf, NO_MOVES } from '#runtime/lessons/guided/guided-view.ts';
import { tempoOf } from '#runtime/lessons/guided/tempo.ts';
import { lessonViewOf } from '#runtime/lessons/lesson-state.ts';
import { playedStepOf } from '#runtime/lessons/played-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { illustrationOf } from '#runtime/lessons/illustration-view.ts';
import { runPictureOf } from '#runtime/controller/run-picture.ts';

/** A checkpoint omits details of earlier events, so a replay starts this many virtual µs early. */
const LEAD_IN_MICROS = 30_000_000;

const guideOf = ({ guide }: Session): LessonGuide | undefined =>
  guide instanceof LessonGuide ? guide : undefined;

function rangeScript(session: Session, start: number, end: number): ClipScript {
  const run = assertDefined(session.run, 'a run');
  const { past, whole } = session.travel;
  const { pace } = session.playback;
  const head = Math.max(run.playhead, whole.headOf(run));
  const from = Math.floor(Math.max(past.floor, Math.min(start, head)));
  const view = guideOf(session)?.view;
  return {
    spec: run.sim.spec(),
    base: past.nearest(Math.max(past.floor, from - LEAD_IN_MICROS)),
    from,
    to: Math.floor(Math.max(from, Math.min(end, head))),
    reached: Math.max(run.playhead, session.shown?.playhead ?? 0, past.times.at(-1) ?? 0),
    pace: pace.type === 'fixed' ? pace : { type: 'adaptive' },
    overwrittenSince: session.updates.overwrittenSince,
    picture: view === undefined ? runPictureOf(session) : undefined,
    views: view && [view, view],
  };
}

function stepScript({ name, lesson, model, stepIndex }: PlannedStep): ClipScript {
  // An example's summary belongs to the step before it.
  const isSummary = (index: number): boolean =>
    lesson.steps[index]?.type === 'understand' &&
    lesson.steps[index].guide === undefined &&
    model.steps[index]?.cluster === model.steps[index - 1]?.cluster;
  const firstIndex = stepIndex - Number(isSummary(stepIndex));
  const first = playedStepOf(model, firstIndex);
  const last = playedStepOf(model, firstIndex + Number(isSummary(firstIndex + 1)));
  const { spec, to } = last;
  const { pace } = elementAt(lesson.steps, firstIndex);
  // The clip starts just before the first command, so that its effect can be seen.
  const from = Math.max(0, Math.min(first.from, (spec.commands[first.before]?.at ?? Infinity) - 1));
  const viewIn = (phase: LessonPhase): LessonView => {
    const state = { stepIndex, phase, chosen: undefined };
    const view = lessonViewOf(name, lesson, model, state, false);
    const [guided, { picture }] = [guidedViewOf(lesson, last, state, NO_MOVES), lesson];
    if (guided !== undefined) return { ...view, guided };
    return picture ? { ...view, illustration: illustrationOf(picture, last) } : view;
  };
  return {
    spec,
    from,
    to,
    pace: pace === undefined ? { type: 'adaptive' } : { type: 'fixed', rate: pace },
    tempo: last.guided && tempoOf([from, to], last.guided.busy, pace),
    overwrittenSince: first.from + 1,
    views: [viewIn('playing'), viewIn('standing')],
  };
}

async function scriptOf(session: Session, source: ClipSource): Promise<ClipScript> {
  switch (source.type) {
    case 'moment':
      return session.ask(() => {
        const { at = assertDefined(session.shown, 'a run').playhead, lesson } = source;
        const script = rangeScript(session, at, at);
        return script.views && lesson ? { ...script, views: [lesson, lesson] } : script;
      });
    case 'range':
      return session.ask(() => rangeScript(session, source.from, source.to));
    case 'step':
      return session.ask(() => stepScript(assertDefined(guideOf(session), 'a lesson').plannedStep));
    case 'outcome': {
      const read = readLesson(source.text);
      if (read.type === 'error') throw new Error(read.message);
      const { lesson } = read;
      const model = await new LessonPlanner(lesson, session.environment).through(source.stepIndex);
      if (model.problem !== undefined) throw new Error(model.problem.message);
      const script = stepScript({ ...source, lesson, model });
      return { ...script, from: script.to };
    }
  }
}

/** Returns undefined if the clip is too long or was closed. */
export async function openClip(
  session: Session,
  source: ClipSource,
  isClosed: () => boolean,
): Promise<Clip | undefined> {
  const clip = new Clip(session.environment, await scriptOf(session, source), isClosed);
  return (await clip.plan('speed' in source ? source.speed : 1)) ? clip : undefined;
}
