/** Plans a late step of a lesson without simulating earlier clusters that cannot affect it. */

import { LessonPlanner, type Planner } from '#runtime/course/plan-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import type { LessonPlan } from '#runtime/lessons/played-lesson.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { splitPrefix } from '#protocol/course/command-prefix.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { playWords } from '#terminal/shell/play-words.ts';

/** The size of the part of a lesson before a `play new`. */
interface Skipped {
  readonly lines: number;
  readonly steps: number;
  readonly clusters: number;
  readonly processes: number;
}

/**
 * Returns how many numbered processes a line starts. The shell outlives a cluster, so the result is
 * undefined for any line that might change its state in another way, such as by setting a variable.
 */
function processesOf(text: string): number | undefined {
  const parsed = parseScenarioLine(text);
  if (parsed.type === 'error') return undefined;
  const { body } = parsed;
  if (body.type !== 'command') return 0;
  if (body.open || /[$`]|\b(?:exec|load)\b/.test(body.line)) return undefined;
  if (playWords(body.line) !== undefined) return 0;
  if (!/^etcdctl [^;&|<>]*$/.test(splitPrefix(body.line).command)) return undefined;
  return body.name === undefined ? 1 : 0;
}

function skippableBefore({ script, steps }: Lesson, step: number): Skipped {
  let skipped: Skipped = { lines: 0, steps: 0, clusters: 0, processes: 0 };
  // This shell command would list the skipped lines.
  if (script.includes('history')) return skipped;
  const lines = script.split('\n').slice(0, steps[step]?.line);
  const starts = lines.flatMap((text, index) => (/^\s*play\s+new\b/.test(text) ? [index] : []));
  for (const [clusters, start] of starts.entries()) {
    let { processes } = skipped;
    for (const text of lines.slice(skipped.lines, start)) {
      const count = processesOf(text);
      if (count === undefined) return skipped;
      processes += count;
    }
    const earlier = steps.filter(({ line }) => line <= start);
    skipped = { lines: start, steps: earlier.length, clusters, processes };
  }
  return skipped;
}

/** Returns the rest of a lesson, with the same line numbers. */
const restOf = (lesson: Lesson, { lines, steps }: Skipped): Lesson => ({
  ...lesson,
  steps: lesson.steps.slice(steps),
  separators: lesson.separators.filter((line) => line > lines),
  script: lesson.script.split('\n').fill('', 0, lines).join('\n'),
});

/** A planner for tested lessons only, since it assumes that the skipped lines run. Mutable. */
export class SkippingPlanner implements Planner {
  readonly #lesson: Lesson;
  readonly #environment: ReplayEnvironment;
  #rest: { readonly skipped: Skipped; readonly planner: LessonPlanner } | undefined;

  constructor(lesson: Lesson, environment: ReplayEnvironment) {
    this.#lesson = lesson;
    this.#environment = environment;
  }

  async through(step: number): Promise<LessonPlan> {
    if (this.#rest === undefined || step < this.#rest.skipped.steps) {
      const skipped = skippableBefore(this.#lesson, step);
      const planner = new LessonPlanner(restOf(this.#lesson, skipped), this.#environment, {
        firstProcess: skipped.processes + 1,
      });
      this.#rest = { skipped, planner };
    }
    const { skipped, planner } = this.#rest;
    const { steps, problem } = await planner.through(step - skipped.steps);
    return {
      steps: [
        ...Array.from({ length: skipped.steps }, () => undefined),
        ...steps.map((each) => ({ ...each, cluster: each.cluster + skipped.clusters })),
      ],
      problem,
    };
  }
}
