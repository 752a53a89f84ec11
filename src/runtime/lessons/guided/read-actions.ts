/** Parses the buttons of a guided task. */

import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { LessonSyntaxError, readCondition } from '#runtime/lessons/directives.ts';
import type { TaskAction } from '#runtime/lessons/lesson.ts';
import type { LessonDirective, LessonKeyword } from '#runtime/lessons/lesson-lines.ts';

const OF_ACTION: ReadonlySet<LessonKeyword> = new Set(['run', 'idea', 'if']);
/** Actions are selected with the keys 1 to 9. */
const ACTIONS_MAX = 9;

export function readActions(directives: readonly LessonDirective[]): readonly TaskAction[] {
  const groups: { readonly action: LessonDirective; readonly own: LessonDirective[] }[] = [];
  for (const each of directives) {
    if (each.word === 'action') groups.push({ action: each, own: [] });
    if (!OF_ACTION.has(each.word)) continue;
    const group = groups.at(-1);
    if (group === undefined)
      throw new LessonSyntaxError(each.line, `${each.word}: must follow an action:`);
    group.own.push(each);
  }
  const extra = groups[ACTIONS_MAX];
  if (extra !== undefined)
    throw new LessonSyntaxError(extra.action.line, `a task has at most ${ACTIONS_MAX} actions`);
  return groups.map(({ action, own }) => {
    const lines = own.filter(({ word }) => word === 'run').map(readRun);
    if (lines.length === 0) throw new LessonSyntaxError(action.line, 'action: needs a run:');
    return {
      line: action.line,
      label: action.text,
      lines,
      idea: own.find(({ word }) => word === 'idea')?.text,
      claims: own.filter(({ word }) => word === 'if').map(readCondition),
    };
  });
}

function readRun({ value, line }: LessonDirective): string {
  const parsed = parseScenarioLine(value);
  if (parsed.type === 'error') throw new LessonSyntaxError(line, parsed.message);
  return value;
}
