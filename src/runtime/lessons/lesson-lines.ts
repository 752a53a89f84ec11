/**
 * Splits a lesson into its directives (`word: text`, with translations on the following lines) and
 * the remaining scenario script.
 */

import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { lastLineOfCommand } from '#terminal/shell/parse.ts';
import { isExpected } from '#sim/scenario/lookahead.ts';
import { lessonError, mistakeAt, type LessonError } from '#runtime/lessons/lesson.ts';
import { isProse } from '#runtime/lessons/wrapped-text.ts';
import { WRAP_HINT } from '#protocol/lesson-mistake.ts';
import {
  CHARACTERS_MAX,
  parseDirectives,
  type Directive,
  type DirectiveLines,
} from '#runtime/lessons/directive-lines.ts';
import { linesOf } from '#protocol/lesson-text.ts';

/** Directive keywords. See docs/reference/lesson-format.md. */
const KEYWORDS = [
  'lesson',
  'chapter',
  'belief',
  'language',
  'glossary',
  'source',
  'see',
  'predict',
  'do',
  'understand',
  'because',
  'moment',
  'pace',
  'show',
  'draw',
  'decided',
  'label',
  'on',
  'when',
  'answer',
  'click',
  'if',
  'ever',
  'never',
  'idea',
  'rule',
  'again',
  'goal',
  'hint',
  'keep',
  'take',
  'picture',
  'picture-before',
  'highlight',
  'highlight-after',
  'caption',
  'teaches',
  'ends-on',
  'check',
  'note',
  'snippet',
  'snippet-title',
  'sample-answer',
  'action',
  'run',
  'goal-output',
  'goal-command',
  'goal-earlier',
  'otherwise',
  'within',
] as const;
export type LessonKeyword = (typeof KEYWORDS)[number];

const TEXT_KEYWORDS: readonly LessonKeyword[] = [
  'lesson',
  'chapter',
  'belief',
  'source',
  'see',
  'predict',
  'do',
  'understand',
  'because',
  'otherwise',
  'label',
  'answer',
  'idea',
  'hint',
  'caption',
  'note',
  'snippet',
  'snippet-title',
  'sample-answer',
  'action',
];

export type LessonDirective = Directive<LessonKeyword>;
export type LessonLines = DirectiveLines<LessonKeyword>;

/** Returns whether the first line that is not blank or a comment starts with `lesson:`. */
export function isLesson(text: string): boolean {
  const first = linesOf(text.slice(0, CHARACTERS_MAX)).find(
    (line) => line.trim() !== '' && !line.trim().startsWith('#'),
  );
  return first !== undefined && /^\s*lesson:/.test(first);
}

/**
 * Splits a lesson into directives and script.
 * @param translations the contents of its translation files
 */
export function parseLessonLines(
  text: string,
  translations: readonly string[] = [],
): LessonLines | LessonError {
  return parseDirectives(
    text,
    { noun: 'lesson', keywords: KEYWORDS, textKeywords: TEXT_KEYWORDS, skipOther: endOfCommand },
    translations,
  );
}

/**
 * Returns the index of the last line of the command that starts at `first`. All lines inside an
 * open loop belong to the command, even if they look like directives.
 */
function endOfCommand(
  lines: readonly string[],
  first: number,
  isAfterText: boolean,
): number | LessonError {
  const line = lines[first] ?? '';
  if (isAfterText && isProse(line, lines) && !isExpected(lines, first))
    return mistakeAt(first + 1, { type: 'wrapped-text' });
  const hint = isAfterText ? WRAP_HINT : '';
  const parsed = parseScenarioLine(line);
  if (parsed.type === 'error') return lessonError(first + 1, parsed.message + hint);
  if (parsed.body.type !== 'command' || !parsed.body.open) return first;
  const last = lastLineOfCommand(parsed.body.line, lines, first);
  return typeof last === 'string' ? lessonError(first + 1, last + hint) : last;
}
