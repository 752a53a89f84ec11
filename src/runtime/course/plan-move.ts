/** Simulates the learner's next move in a guided task. */

import { MoveBudget } from '#runtime/course/move-budget.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import {
  actionOf,
  attemptOf,
  feedbackOf,
  limitsOf,
  SETTLE_LINE,
  type Move,
} from '#runtime/lessons/guided/attempt.ts';
import type { TaskProgress } from '#runtime/lessons/guided/guided-view.ts';
import type { Lesson, TaskStep } from '#runtime/lessons/lesson.ts';
import { ENDLESS } from '#runtime/lessons/guided/attempt-settler.ts';
import { LESSON_CLIENT } from '#runtime/lessons/play-lesson.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';

const LONG_RUNNING = /\b(?:watch|keep-alive)\b/;

export interface OpenTask {
  readonly lesson: Lesson;
  readonly task: TaskStep;
  /** The step with the lesson's own solution. */
  readonly model: PlayedStep;
  readonly progress: TaskProgress;
}

/** Returns the progress after the move. If it cannot run, only the feedback changes. */
export async function planMove(
  open: OpenTask,
  move: Move,
  environment: ReplayEnvironment,
): Promise<TaskProgress> {
  const planned = await simulateMove(open, move, environment);
  const { withinMicros } = open.task;
  const isMissed = planned.feedback?.type === 'mistake' || planned.feedback?.type === 'unmet';
  if (isMissed && withinMicros !== undefined) {
    // The longer wait is only shown if it helps.
    const longer = await simulateMove(open, move, environment, withinMicros);
    return longer.feedback === undefined ? longer : planned;
  }
  const [line = '', ...rest] = move;
  if (planned.feedback?.type !== 'endless' || !LONG_RUNNING.test(line)) return planned;
  // Such a command is not meant to finish, so it counts if it reaches the goal while it runs.
  const client = `&${LESSON_CLIENT}_${open.progress.moves.length + 1}`;
  const running = await simulateMove(open, [`${client} ${line}`, ...rest], environment);
  return running.feedback === undefined ? running : planned;
}

async function simulateMove(
  { lesson, task, model, progress }: OpenTask,
  move: Move,
  environment: ReplayEnvironment,
  waitMicros = 0,
): Promise<TaskProgress> {
  const refuse = (message: string): TaskProgress => ({
    ...progress,
    feedback: message === ENDLESS ? { type: 'endless' } : { type: 'refused', message },
  });
  const action = actionOf(task, move);
  const lines = action?.lines ?? move.flatMap((text) => text.split(/\r?\n/));
  if (lines.some((line) => /\bplay\s+(?:new|load)\b/.test(line)))
    return refuse('a task cannot start a new cluster');
  const index = lesson.steps.indexOf(task);
  const moves = [...progress.moves, lines];
  const limits = limitsOf(model, progress.played?.to ?? model.from);
  // Raising the limit instead would change the time of the earlier moves.
  const wait = Array.from({ length: Math.floor(waitMicros / limits.settle) }, () => SETTLE_LINE);
  const attempt = attemptOf(lesson, index, waitMicros > 0 ? [...moves, wait] : moves);
  if (attempt.isExact && attempt.remaining.length === 0)
    return { moves, played: model, feedback: undefined };
  const before = attemptOf(lesson, index, progress.moves).lesson.script.split('\n').length;
  const budget = new MoveBudget(before + 1);
  const { steps, problem } = await planLesson(attempt.lesson, environment, {
    attempt: limits,
    ...(action === undefined && { budget }),
  });
  if (budget.isSpent) return { ...progress, feedback: { type: 'excessive' } };
  const played = steps[index];
  if (problem !== undefined || played === undefined) return refuse(problem?.message ?? ENDLESS);
  return { moves, played, feedback: feedbackOf(attempt, action, played) };
}
