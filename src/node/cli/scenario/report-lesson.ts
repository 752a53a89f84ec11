/**
 * Runs a lesson from the command line. Follows the lesson's own solution and checks every answer
 * and goal against the outcome. Questions that name a rule are rerun with that rule broken.
 * Finally, the lesson is played as the page plays it.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { readScript } from '#base/files/script.ts';
import { isLanguageTag, wrappedLinesIn } from '#protocol/lesson-text.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { playLessonSync, correctAnswersOf } from '#runtime/lessons/check-lesson.ts';
import { mistakeAt, type LessonError } from '#runtime/lessons/lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { checkPlayedLesson } from '#runtime/course/check-played-lesson.ts';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';

/** Finds the translation files of a lesson, such as `zh-CN/NAME.txt` beside `NAME.play`. */
function readTranslations(lessonFile: string): readonly { path: string; text: string }[] {
  const folder = dirname(lessonFile);
  const name = `${basename(lessonFile, extname(lessonFile))}.txt`;
  return readdirSync(folder)
    .filter((language) => isLanguageTag(language) && existsSync(join(folder, language, name)))
    .flatMap((language) => {
      const path = join(folder, language, name);
      const read = readScript(readFileSync(path), { lessons: true });
      if (read.type === 'ok') return [{ path, text: read.text }];
      console.error(`${path}: ${read.message}`);
      return [];
    });
}

/** Runs a lesson file, prints the results and returns the exit code. */
export async function reportLesson(
  file: string,
  text: string,
  broken: readonly BrokenRule[],
): Promise<number> {
  const translations = readTranslations(file);
  for (const { path, text: pairs } of translations) {
    const wrapped = wrappedLinesIn(pairs).map((line) => mistakeAt(line, { type: 'wrapped-text' }));
    if (wrapped.length > 0) return reportErrors(path, wrapped);
  }
  const read = readLesson(
    text,
    translations.map((each) => each.text),
  );
  if (read.type === 'error') return reportErrors(file, [read]);
  const { lesson } = read;
  const played = playLessonSync(lesson, {
    broken,
    print: (said) => void process.stdout.write(said),
  });
  const [language = ''] = lesson.languages;
  console.log(`\n${lesson.title[language] ?? ''}`);
  for (const [i, step] of played.steps.entries()) {
    const { type, text: said } = lesson.steps[i] ?? { type: 'see', text: lesson.title };
    const right =
      step.choices.length === 0 ? '' : ` → ${correctAnswersOf(step).join(', ') || 'none'}`;
    console.log(
      `${`${i + 1}`.padStart(3)} ${(step.to / MICROS_PER_SECOND).toFixed(3).padStart(8)} s  ${type}: ${said[language] ?? ''}${right}`,
    );
  }
  if (played.problem !== undefined) return reportErrors(file, [played.problem]);
  if (broken.length > 0) return 0;
  for (const { line, message } of lintLesson(lesson, played))
    console.log(`${file}:${line}: suggestion: ${message}`);
  return reportErrors(file, await checkPlayedLesson(lesson, played));
}

function reportErrors(file: string, problems: readonly LessonError[]): number {
  for (const { line, message } of problems)
    console.error(`${file}:${line}: ${message.replaceAll('\n', '\n  ')}`);
  return problems.length === 0 ? 0 : 1;
}
