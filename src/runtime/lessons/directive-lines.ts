/** Reads the `keyword: text` lines of a lesson or a puzzle, and the translations below them. */

import {
  isLanguageTag,
  linesOf,
  splitNamedLine,
  translationsIn,
  type LessonText,
} from '#protocol/lesson-text.ts';
import { WRAP_HINT } from '#protocol/lesson-mistake.ts';
import { lessonError, type LessonError } from '#runtime/lessons/lesson.ts';

/** A `keyword: text` line. */
export interface Directive<Word> {
  readonly word: Word;
  readonly line: number;
  /** The raw text after the keyword. */
  readonly value: string;
  /** The text in every language. */
  readonly text: LessonText;
}

export interface DirectiveLines<Word> {
  readonly type: 'ok';
  readonly said: readonly Directive<Word>[];
  /** See {@link Lesson.script}. */
  readonly script: string;
  readonly languages: readonly string[];
  /** Line numbers of `---` separators. */
  readonly separators: readonly number[];
  /** See {@link Lesson.textLines}. */
  readonly textLines: readonly number[];
}

/** Maximum file length. */
export const CHARACTERS_MAX = 200_000;
const FIRST_LANGUAGE = 'en';

interface Syntax<Word> {
  /** What error messages call the file. */
  readonly noun: string;
  readonly keywords: readonly Word[];
  /** The keywords whose value is prose. */
  readonly textKeywords?: readonly Word[];
  /** Returns whether a line such as `host:2379` is meant to run, although it has a colon. */
  readonly isCommand?: (lines: readonly string[], at: number) => boolean;
  /**
   * Takes a line that is not a directive, and returns the index of the last one to skip.
   * @param isAfterText whether only blank lines separate it from a text
   */
  readonly skipOther: (
    lines: readonly string[],
    at: number,
    isAfterText: boolean,
  ) => number | LessonError;
}

/** @param translations the contents of the file's translation files */
export function parseDirectives<Word extends string>(
  text: string,
  { noun, keywords, textKeywords = [], isCommand, skipOther }: Syntax<Word>,
  translations: readonly string[] = [],
): DirectiveLines<Word> | LessonError {
  if (text.length > CHARACTERS_MAX)
    return lessonError(1, `a ${noun} has at most ${CHARACTERS_MAX} characters`);
  const lines = linesOf(text);
  const said: {
    readonly word: Word;
    readonly line: number;
    readonly value: string;
    readonly others: Map<string, string>;
  }[] = [];
  const script = [...lines];
  const separators: number[] = [];
  const textLines: number[] = [];
  let wasText = false;
  for (let at = 0; at < lines.length; at++) {
    if (lines[at]?.trim() === '') continue;
    const isAfterText = wasText;
    wasText = false;
    if (/^\s*-{3,}\s*$/.test(lines[at] ?? '')) {
      separators.push(at + 1);
      script[at] = '';
      continue;
    }
    const found = splitNamedLine(lines[at] ?? '');
    if (found === undefined || (found.isLoose && isCommand?.(lines, at) === true)) {
      const end = skipOther(lines, at, isAfterText);
      if (typeof end !== 'number') return end;
      at = end;
      continue;
    }
    const { name, value } = found;
    script[at] = '';
    if (value === '') return lessonError(at + 1, `${name}: needs a value`);
    const word = keywords.find((each) => each === name);
    const last = said.at(-1);
    const hint = textLines.at(-1) === at ? WRAP_HINT : '';
    wasText = word === undefined || textKeywords.includes(word);
    if (wasText) textLines.push(at + 1);
    if (word !== undefined) said.push({ word, line: at + 1, value, others: new Map() });
    else if (
      last !== undefined &&
      isLanguageTag(name) &&
      (said.length === 1 || said[0]?.others.has(name) === true)
    )
      last.others.set(name, value);
    else
      return lessonError(
        at + 1,
        `${name}: is not a keyword or a language of the title: use ${keywords.join(', ')}${hint}`,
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
    textLines,
    languages: [own, ...(said[0]?.others.keys() ?? [])],
  };
}
