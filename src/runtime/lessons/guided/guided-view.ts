/** Builds the part of a lesson's view that only guided lessons have. */

import { attemptOf, isPartOf, solutionOf, type Move } from '#runtime/lessons/guided/attempt.ts';
import { commandsOf, type Lesson, type TaskAction } from '#runtime/lessons/lesson.ts';
import type { LessonState } from '#runtime/lessons/lesson-state.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import {
  highlightId,
  type GuidedView,
  type TaskActionView,
  type TaskFeedback,
} from '#protocol/lesson-picture.ts';

/** The learner's progress in a guided task. */
export interface TaskProgress {
  readonly moves: readonly Move[];
  /** The step as it runs with those moves. */
  readonly played: PlayedStep | undefined;
  /** The response to the last move, which is shown once the move has played. */
  readonly feedback: TaskFeedback | undefined;
}

export const NO_MOVES: TaskProgress = { moves: [], played: undefined, feedback: undefined };

/** Returns the explanation that replaces `because:` for the learner's own route, if any. */
export function otherwiseOf(
  lesson: Lesson,
  stepIndex: number,
  moves: readonly Move[],
): LessonText | undefined {
  const step = lesson.steps[stepIndex];
  return step?.type === 'do' && !attemptOf(lesson, stepIndex, moves).isExact
    ? step.otherwise
    : undefined;
}

export function guidedViewOf(
  lesson: Lesson,
  { guided, from, spec, before }: PlayedStep,
  { stepIndex, phase }: LessonState,
  { moves, feedback }: TaskProgress,
): GuidedView | undefined {
  const step = lesson.steps[stepIndex];
  if (step?.guide === undefined || guided === undefined) return undefined;
  const { highlights, highlightsAfter, pictureBefore, teaches = [], ...guide } = step.guide;
  const isAtStart = phase === 'asking' || (phase === 'doing' && moves.length === 0);
  const { transcript, absent } = isAtStart ? guided.start : guided.end;
  const hidden = new Set(absent.map(highlightId));
  const { remaining } = attemptOf(lesson, stepIndex, moves);
  const actions = step.type === 'do' ? step.actions : [];
  // A task only plays without moves when its solution is shown.
  const used =
    moves.length === 0 && phase !== 'doing'
      ? (solutionOf(lesson, stepIndex) ?? [])
      : moves.flatMap((move) => actions.filter(({ lines }) => lines === move));
  const verdictOf = (action: TaskAction): TaskActionView['verdict'] => {
    if (moves.length === 0) return used.includes(action) ? 'right' : undefined;
    if (!moves.includes(action.lines)) return undefined;
    if (moves.at(-1) === action.lines && feedback?.type === 'unmet') return undefined;
    if (moves.at(-1) === action.lines && phase !== 'doing')
      return phase === 'playing' ? undefined : phase === 'mistake' ? 'wrong' : 'right';
    if (isPartOf(remaining, action)) return undefined;
    return isPartOf(commandsOf(lesson, stepIndex), action) ? 'right' : 'wrong';
  };
  // The solution's highlights would dim the members of the learner's own route.
  const after = otherwiseOf(lesson, stepIndex, moves) === undefined ? highlightsAfter : [];
  const taught = lesson.steps.map((each) => each.guide?.teaches ?? []);
  const rules = { added: teaches, earlier: taught.slice(0, stepIndex).flat() };
  return {
    ...guide,
    ...(taught.flat().length + guide.ending.rules.length > 0 && { rules }),
    // The events at `from` belong to the previous step, unless this step's command caused them.
    ending: { ...guide.ending, since: Math.min(from + 1, spec.commands[before]?.at ?? Infinity) },
    ...(isAtStart && pictureBefore && { picture: pictureBefore }),
    marksOnlyBold: lesson.marksOnlyBold,
    transcript,
    highlights: (phase === 'standing' ? after : highlights).filter(
      (each) => !hidden.has(highlightId(each)),
    ),
    actions: actions.map((action) => ({
      label: action.label,
      lines: action.lines,
      isUsed: moves.includes(action.lines) && !isPartOf(remaining, action),
      verdict: verdictOf(action),
      turns: used.length < 2 ? [] : used.flatMap((each, i) => (each === action ? [i + 1] : [])),
    })),
    feedback: phase === 'playing' ? undefined : feedback,
  };
}
