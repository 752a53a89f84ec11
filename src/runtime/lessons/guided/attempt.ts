/**
 * Turns the learner's moves in a guided task into a script. An attempt is simulated like the rest
 * of the lesson, and then played back.
 */

import {
  commandsOf,
  type Lesson,
  type LessonCondition,
  type TaskAction,
  type TaskStep,
} from '#runtime/lessons/lesson.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { splitPrefix } from '#protocol/course/command-prefix.ts';
import type { TaskFeedback } from '#protocol/lesson-picture.ts';

/** The lines of one action or typed command. */
export type Move = readonly string[];

/** A comment line at which time passes until the goal is met. */
export const SETTLE_LINE = '# settle';
const WAIT = /^(?:play\s+(?:run|until|step)\b|wait\s|expect(?:-exit)?\s)/;
/** Waits that can fail once the learner has left the solution. */
const ASSERTION = /^(?:play\s+(?:run\s+)?until\b|expect)/;

/** The least virtual µs that pass after a move, which is enough for a write to commit. */
const SETTLE_MICROS_MIN = 300_000;
/** Virtual µs that a command may take beyond the solution's time. etcdctl gives up after 5 s. */
const COMMAND_MICROS_MAX = 30_000_000;

const tidy = (line: string): string => line.trim().replaceAll(/\s+/g, ' ');
const commandsIn = (move: Move): readonly string[] =>
  move.map(tidy).filter((line) => !WAIT.test(line));

/** Returns the index after the move and its waits, if the solution continues with it at `from`. */
function follow(solution: readonly string[], from: number, move: Move): number | undefined {
  let at = from;
  const skipWaits = (): void => {
    while (WAIT.test(solution[at] ?? '')) at++;
  };
  const commands = commandsIn(move);
  for (const line of commands) {
    skipWaits();
    if (tidy(solution[at++] ?? '') !== line) return undefined;
  }
  if (commands.length === 0 || solution[at]?.startsWith('<') === true) return undefined;
  skipWaits();
  return at;
}

/** Returns the action that a move stands for. A typed command may leave out client and member. */
export function actionOf({ actions }: TaskStep, move: Move): TaskAction | undefined {
  const text = commandsIn(move).join('\n');
  const exact = actions.find(({ lines }) => lines.join('\n') === move.join('\n'));
  const similar = actions.filter(({ lines }) => {
    const own = commandsIn(lines).join('\n');
    return own === text || splitPrefix(own).command === text;
  });
  return exact ?? (similar.length === 1 ? similar[0] : undefined);
}

export interface Attempt {
  /** The lesson up to the task, whose commands are the learner's. */
  readonly lesson: Lesson;
  /** Whether every move so far was the solution's. */
  readonly isExact: boolean;
  /** Whether every move before the last one was the solution's. */
  readonly wasExact: boolean;
  readonly isFirstMove: boolean;
  /** Whether the last move was the solution's next one. */
  readonly isOnTrack: boolean;
  /** The part of the solution that the learner has not made yet. */
  readonly remaining: readonly string[];
}

/** @param checks replace the task's own, which describe the solution */
export function attemptOf(
  lesson: Lesson,
  step: number,
  moves: readonly Move[],
  checks: readonly LessonCondition[] = [],
): Attempt {
  const solution = commandsOf(lesson, step);
  const lines: string[] = [];
  let [at, isExact, wasExact, isOnTrack] = [0, true, true, true];
  for (const move of moves) {
    const next = follow(solution, at, move);
    isOnTrack = next !== undefined;
    wasExact = isExact;
    isExact &&= isOnTrack;
    const own = next === undefined ? move : solution.slice(at, next);
    if (isExact) lines.push(...own);
    else if (isOnTrack) lines.push(...own.filter((line) => !ASSERTION.test(line)), SETTLE_LINE);
    else lines.push(...own, ...(wasExact && WAIT.test(own.at(-1) ?? '') ? [] : [SETTLE_LINE]));
    at = next ?? at;
  }
  const first = lesson.steps[step]?.line ?? 0;
  return {
    lesson: {
      ...lesson,
      steps: lesson.steps
        .slice(0, step + 1)
        .map((each, i) => (i === step ? { ...each, checks } : each)),
      separators: lesson.separators.filter((line) => line < first),
      textLines: lesson.textLines.filter((line) => line < first),
      script: [...lesson.script.split('\n').slice(0, first), ...lines].join('\n'),
    },
    isExact,
    wasExact,
    isFirstMove: moves.length === 1,
    isOnTrack,
    remaining: solution.slice(at),
  };
}

/** Limits for simulating an attempt, in virtual µs. */
export interface AttemptLimits {
  /** The longest wait for the goal after a move. */
  readonly settle: number;
  /** The time at which the attempt is abandoned, because a command does not finish. */
  readonly deadline: number;
}

/** @param now the time at which the last move starts */
export function limitsOf({ from, to }: PlayedStep, now: number): AttemptLimits {
  const settle = to - from + SETTLE_MICROS_MIN;
  return { settle, deadline: now + 2 * settle + COMMAND_MICROS_MAX };
}

/** Returns the response to the last move of an attempt, or undefined if it completes the task. */
export function feedbackOf(
  { isExact, wasExact, isFirstMove, isOnTrack, remaining }: Attempt,
  action: TaskAction | undefined,
  { isGoalMet, isRuledOut }: PlayedStep,
): TaskFeedback | undefined {
  if (isExact) return remaining.length === 0 ? undefined : { type: 'progress' };
  // After other moves, an action that is a mistake at first can be the right one.
  if (isGoalMet && !isFirstMove) return undefined;
  // An idea describes the cluster as the solution's moves leave it, and may be false of another.
  if (wasExact && !isOnTrack && action?.idea !== undefined)
    return { type: 'mistake', text: action.idea };
  if (isGoalMet) return undefined;
  if (isRuledOut) return { type: 'ruled-out' };
  return { type: isOnTrack && remaining.length > 0 ? 'progress' : 'unmet' };
}

/** Returns whether an action is part of the given lines of a solution. */
export const isPartOf = (solution: readonly string[], { lines }: TaskAction): boolean =>
  solution.some((_, at) => follow(solution, at, lines) !== undefined);

/** Returns the actions that make up a task's solution, or undefined if its buttons cannot. */
export function solutionOf(lesson: Lesson, step: number): readonly TaskAction[] | undefined {
  const task = lesson.steps[step];
  const solution = commandsOf(lesson, step);
  const from = (at: number): readonly TaskAction[] | undefined => {
    if (at === solution.length) return [];
    for (const action of task?.type === 'do' ? task.actions : []) {
      const next = follow(solution, at, action.lines);
      const rest = next === undefined ? undefined : from(next);
      if (rest !== undefined) return [action, ...rest];
    }
    return undefined;
  };
  return from(0);
}
