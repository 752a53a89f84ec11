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
import { linesOf, splitNamedLine } from '#protocol/lesson-text.ts';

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

export const STEP_KEYWORDS = ['see', 'predict', 'do', 'understand'] as const;

const nameOf = (line = ''): string | undefined => splitNamedLine(line)?.name;
const isStepLine = (line?: string): boolean => STEP_KEYWORDS.some((word) => word === nameOf(line));

/** Returns whether a step begins outside of any command, such as a here-document. */
function hasStep(lines: readonly string[]): boolean {
  const last = lines.findLastIndex(isStepLine);
  for (let at = 0; at <= last; at++) {
    if (isStepLine(lines[at]) && !isExpected(lines, at)) return true;
    const end = nameOf(lines[at]) === undefined ? endOfCommand(lines, at, false) : at;
    if (typeof end === 'number') at = end;
  }
  return false;
}

/** Returns whether a file starts with a title, or is a lesson that lacks one. */
export function isLesson(text: string): boolean {
  const lines = linesOf(text.slice(0, CHARACTERS_MAX));
  if (nameOf(lines.find((line) => !/^\s*(?:#|$)/.test(line))) === 'lesson') return true;
  // A log or a note may have a single line such as `see: URL`.
  const typical = lines.filter(
    (line) => /^(?:play|etcdctl) /.test(line) || KEYWORDS.some((word) => word === nameOf(line)),
  );
  return typical.length > 1 && hasStep(lines);
}

/**
 * Splits a lesson into directives and script.
 * @param translations the contents of its translation files
 */
export function parseLessonLines(
  text: string,
  translations: readonly string[] = [],
): LessonLines | LessonError {
  // The title lists the languages, so without it, a translation would be blamed.
  if (!linesOf(text).some((line) => nameOf(line) === 'lesson'))
    return mistakeAt(1, { type: 'missing-title' });
  return parseDirectives(
    text,
    {
      noun: 'lesson',
      keywords: KEYWORDS,
      textKeywords: TEXT_KEYWORDS,
      isCommand: isExpected,
      skipOther: endOfCommand,
    },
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
