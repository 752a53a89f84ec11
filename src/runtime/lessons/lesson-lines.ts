/**
 * Splits a lesson into its directives (`word: text`, with translations on the following lines) and
 * the remaining scenario script.
 */

import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { lastLineOfCommand } from '#terminal/shell/parse.ts';
import { lessonError, type LessonError } from '#runtime/lessons/lesson.ts';
import { isLanguageTag, linesOf, translationsIn, type LessonText } from '#protocol/lesson-text.ts';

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
  'check',
  'note',
  'snippet',
  'snippet-title',
  'sample-answer',
  'action',
  'run',
  'goal-output',
] as const;
export type LessonKeyword = (typeof KEYWORDS)[number];

/** A `keyword: text` line in a lesson. */
export interface LessonDirective {
  readonly word: LessonKeyword;
  readonly line: number;
  /** The raw text after the keyword. */
  readonly value: string;
  /** The text in every language. */
  readonly text: LessonText;
}

export interface LessonLines {
  readonly type: 'ok';
  readonly said: readonly LessonDirective[];
  /** See {@link Lesson.script}. */
  readonly script: string;
  readonly languages: readonly string[];
  /** Line numbers of `---` separators. */
  readonly separators: readonly number[];
}

/** Maximum file length. */
const CHARACTERS_MAX = 200_000;
const FIRST_LANGUAGE = 'en';

/** Returns whether the first line that is not blank or a comment starts with `lesson:`. */
export function isLesson(text: string): boolean {
  const first = linesOf(text.slice(0, CHARACTERS_MAX)).find(
    (line) => line.trim() !== '' && !line.trim().startsWith('#'),
  );
  return first !== undefined && /^\s*lesson:/.test(first);
}

const wordOf = (text: string): LessonKeyword | undefined => KEYWORDS.find((word) => word === text);

/**
 * Splits a lesson into directives and script.
 * @param translations the contents of its translation files
 */
export function parseLessonLines(
  text: string,
  translations: readonly string[] = [],
): LessonLines | LessonError {
  if (text.length > CHARACTERS_MAX)
    return lessonError(1, `a lesson has at most ${CHARACTERS_MAX} characters`);
  const lines = linesOf(text);
  const said: {
    readonly word: LessonKeyword;
    readonly line: number;
    readonly value: string;
    readonly others: Map<string, string>;
  }[] = [];
  const script = [...lines];
  const separators: number[] = [];
  for (let at = 0; at < lines.length; at++) {
    if (/^\s*-{3,}\s*$/.test(lines[at] ?? '')) {
      separators.push(at + 1);
      script[at] = '';
      continue;
    }
    const found = /^\s*([A-Za-z][A-Za-z0-9-]*):(?:\s+(?!\s)(.*))?$/.exec(lines[at] ?? '');
    if (found === null) {
      const end = endOfCommand(lines, at);
      if (typeof end !== 'number') return end;
      at = end;
      continue;
    }
    const [, name = '', value = ''] = found;
    script[at] = '';
    if (value.trim() === '') return lessonError(at + 1, `${name}: needs a value`);
    const word = wordOf(name);
    const last = said.at(-1);
    if (word !== undefined)
      said.push({ word, line: at + 1, value: value.trim(), others: new Map() });
    else if (
      last !== undefined &&
      isLanguageTag(name) &&
      (said.length === 1 || said[0]?.others.has(name) === true)
    )
      last.others.set(name, value.trim());
    else
      return lessonError(
        at + 1,
        `${name}: is not a keyword or a language of the title: use ${KEYWORDS.join(', ')}`,
      );
  }
  const translationsOf = translationsIn(translations);
  for (const { value, others } of said)
    for (const [language, translated] of translationsOf(value))
      if (!others.has(language)) others.set(language, translated);
  const own = said.find(({ word }) => word === 'language')?.value ?? FIRST_LANGUAGE;
  return {
    type: 'ok',
    said: said.map(({ word, line, value, others }) => ({
      word,
      line,
      value,
      text: { [own]: value, ...Object.fromEntries(others) },
    })),
    script: script.join('\n'),
    separators,
    languages: [own, ...(said[0]?.others.keys() ?? [])],
  };
}

/**
 * Returns the index of the last line of the command that starts at `first`. All lines inside an
 * open loop belong to the command, even if they look like directives.
 */
function endOfCommand(lines: readonly string[], first: number): number | LessonError {
  const parsed = parseScenarioLine(lines[first] ?? '');
  if (parsed.type === 'error') return lessonError(first + 1, parsed.message);
  if (parsed.body.type !== 'command' || !parsed.body.open) return first;
  const last = lastLineOfCommand(parsed.body.line, lines, first);
  return typeof last === 'string' ? lessonError(first + 1, last) : last;
}
