/** Plays every step of a lesson or an example as the page does, and checks its frames. */

import { simTime } from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import { guideOf } from '#runtime/course/guide-of.ts';
import { LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { Witness } from '#runtime/explain/testing/witness.ts';
import { playedStepOf, type LessonPlan } from '#runtime/lessons/played-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { CheckedPage, type CheckOptions } from './checked-page.ts';

/** Records a run in a separate simulator, up to a time. */
export function recordWitness(spec: ReturnType<Simulator['spec']>, to: number): Witness {
  const witness = new Witness();
  const sink = { block: (bytes: Uint8Array): void => witness.take(bytes) };
  const sim = Simulator.begin({ spec, programs: PROGRAMS, sink });
  advanceTo(sim, createEtcdHost(), simTime(to), () => witness.look(sim.now, sim.core));
  return witness;
}

/** Records a lesson's cluster up to the end of its last step. */
function witnessOf(plan: LessonPlan, cluster: number): Witness {
  const last = plan.steps.findLastIndex((step) => step?.cluster === cluster);
  const { spec, to } = playedStepOf(plan, last);
  return recordWitness(spec, to);
}

export async function checkLesson(
  name: string,
  text: string,
  options: CheckOptions,
): Promise<void> {
  const read = readLesson(text);
  if (read.type === 'error') throw new Error(`${name}:${read.line}: ${read.message}`);
  const page = new CheckedPage(options);
  const { session } = page;
  const planner = new LessonPlanner(read.lesson, session.environment);
  const plan = await planner.through(Infinity);
  if (plan.problem) throw new Error(`${name}:${plan.problem.line}: ${plan.problem.message}`);
  const guide = new (guideOf(read.lesson))(session, name, read.lesson, planner);
  session.guide = guide;
  const random = createPrng(1, name);
  for (const index of read.lesson.steps.keys()) {
    options.verdicts.place = `${name}, step ${index + 1}`;
    const { cluster, from, to } = playedStepOf(plan, index);
    if (cluster !== plan.steps[index - 1]?.cluster) page.witness = witnessOf(plan, cluster);
    await (index === 0 ? guide.begin(0) : guide.next());
    await page.check();
    await (guide.view.phase === 'asking' ? guide.choose('') : guide.showWay());
    // The frames are spread over the step. Those with news come first.
    let checked = 0;
    await page.playTo(session.playback.until ?? -1, ({ playhead, lastFacts }) => {
      const share = (playhead - from) / (to - from + 1) + (lastFacts > 0 ? 0.5 : 0);
      const isWanted = checked < options.framesPerStep * Math.min(1, share);
      if (isWanted) checked++;
      return isWanted;
    });
    await guide.skip();
    await page.check();
    if (to > from) await page.rewind(from, to, random);
  }
  await session.close();
}
