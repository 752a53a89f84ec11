/** Checks that a guided lesson shows what it mentions, and that its tasks have no dead ends. */

import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import {
  attemptOf,
  isPartOf,
  limitsOf,
  SETTLE_LINE,
  solutionOf,
} from '#runtime/lessons/guided/attempt.ts';
import { mentionsOf, missingPart } from '#runtime/lessons/guided/read-highlights.ts';
import {
  commandsOf,
  lessonError,
  mistakeAt,
  type Lesson,
  type LessonError,
  type LessonStep,
  type TaskAction,
  type TaskStep,
} from '#runtime/lessons/lesson.ts';
import type { PlayedLesson, PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { highlightId } from '#protocol/lesson-picture.ts';

export function checkGuided(lesson: Lesson, { steps }: PlayedLesson): readonly LessonError[] {
  return lesson.steps.flatMap((step, i) => {
    const played = steps[i];
    if (played === undefined) return [];
    const isTask = step.type === 'do' && step.actions.length > 0;
    return [...checkPicture(step, played), ...(isTask ? checkTask(lesson, i, step, played) : [])];
  });
}

function checkPicture(step: LessonStep, { guided }: PlayedStep): readonly LessonError[] {
  const { guide, line, type, text, because } = step;
  if (guide === undefined || guided === undefined) return [];
  // The text may name a member that has yet to be added.
  const isMentioned = (name: string): boolean =>
    [text, because].some((each) => Object.values(each ?? {})[0]?.includes(name) === true);
  // Only questions and tasks pause at their start.
  const atStart = type === 'predict' || type === 'do' ? guided.start.absent : [];
  const absent = [
    ...atStart.map((each) => [each, 'start'] as const),
    ...guided.end.absent.map((each) => [each, 'end'] as const),
  ].filter(([{ kind, name = '' }]) => kind !== 'member' || !isMentioned(name));
  const unseen = [text, because]
    .flatMap((each) => mentionsOf(Object.values(each ?? {})[0] ?? ''))
    .filter((each) => each.kind === 'entry' && missingPart(each, guide.picture) !== undefined);
  return [
    ...absent.map(([each, when]) =>
      lessonError(
        line,
        `nothing to highlight for ${highlightId(each)} at the ${when} of this step`,
      ),
    ),
    ...unseen.map(({ index }) =>
      lessonError(line, `entry ${index} is mentioned, but the log is hidden`),
    ),
  ];
}

function checkTask(
  lesson: Lesson,
  index: number,
  task: TaskStep,
  model: PlayedStep,
): readonly LessonError[] {
  const solution = solutionOf(lesson, index);
  if (solution === undefined || solution.length === 0) {
    // A misspelled action is the likely cause.
    const unknown = task.actions
      .flatMap((action) => tryAction(lesson, index, model, [], action).problem ?? [])
      .filter(({ mistake }) => mistake?.type === 'unknown-command');
    return unknown.length > 0
      ? unknown
      : [lessonError(task.line, 'the actions of this task cannot make up its solution')];
  }
  const attempt = limitsOf(model, model.from);
  const idle = playLessonSync(attemptOf(lesson, index, [[SETTLE_LINE]]).lesson, { attempt });
  if (idle.steps[index]?.isGoalMet === true)
    return [lessonError(task.line, 'this goal is met without any action')];
  return task.actions.flatMap((action) => {
    if (action === solution[0]) return [];
    const isNeeded = isPartOf(commandsOf(lesson, index), action);
    // Out of order, such an action gets the general response.
    if (isNeeded && action.idea === undefined) return [];
    // An alternative must work in place of the solution's last move.
    const before = action.idea === undefined ? solution.slice(0, -1) : [];
    const tried = tryAction(lesson, index, model, before, action);
    if (tried.problem !== undefined) return [tried.problem];
    return action.idea !== undefined || tried.steps[index]?.isGoalMet === true
      ? []
      : [lessonError(action.line, 'this action does not reach the goal, so it needs an idea:')];
  });
}

/** Plays an action after others. A problem is reported at the `run:` line that caused it. */
function tryAction(
  lesson: Lesson,
  index: number,
  model: PlayedStep,
  before: readonly TaskAction[],
  action: TaskAction,
): PlayedLesson {
  const moves = [...before, action].map(({ lines }) => lines);
  const attempt = attemptOf(lesson, index, moves, action.claims).lesson;
  const tried = playLessonSync(attempt, {
    attempt: limitsOf(model, model.to),
    rejectsUnknown: true,
  });
  if (tried.problem === undefined) return tried;
  const { line, message, mistake } = tried.problem;
  // The attempt has its own line numbers, except in the conditions that it took over.
  const text = attempt.script.split('\n')[line - 1] ?? '';
  const isCommand = mistake !== undefined || message.startsWith(`${text}\n`);
  const own = isCommand ? action.lineNumbers[action.lines.indexOf(text)] : undefined;
  const problem = mistakeAt(
    own ?? action.line,
    mistake ?? { type: 'failed-action', output: message },
  );
  return { ...tried, problem };
}
