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
  type Lesson,
  type LessonError,
  type LessonStep,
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
  if (solution === undefined || solution.length === 0)
    return [lessonError(task.line, 'the actions of this task cannot make up its solution')];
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
    const moves = [...before, action].map(({ lines }) => lines);
    const tried = playLessonSync(attemptOf(lesson, index, moves, action.claims).lesson, {
      attempt: limitsOf(model, model.to),
    });
    if (tried.problem !== undefined)
      return [lessonError(action.line, `this action fails: ${tried.problem.message}`)];
    return action.idea !== undefined || tried.steps[index]?.isGoalMet === true
      ? []
      : [lessonError(action.line, 'this action does not reach the goal, so it needs an idea:')];
  });
}
