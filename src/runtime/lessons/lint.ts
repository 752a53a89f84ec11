/**
 * Readability checks for valid lessons. The bundled lessons must pass them (see lessons.test.ts).
 */

import type { LessonStep, Lesson, LessonError } from '#runtime/lessons/lesson.ts';
import type { PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type { LessonText } from '#protocol/lesson.ts';

const STEPS_MAX = 10;
const WORDS_MAX = 25;
/** Maximum number of words in a step's opening text. */
const STEP_WORDS_MAX = 30;
/** Characters that count as one word in languages written without spaces. */
const CHARACTERS = 2;

/** Returns readability warnings with their line numbers. */
export function lintLesson(lesson: Lesson, { beats }: PlayedLesson): readonly LessonError[] {
  const advice: LessonError[] = [];
  const say = (line: number, message: string): void =>
    void advice.push({ type: 'error', line, message });
  const extra = lesson.beats[STEPS_MAX];
  if (extra !== undefined)
    say(extra.line, `${lesson.beats.length} steps: keep a lesson to at most ${STEPS_MAX}`);
  for (const { line, text } of [
    { line: 1, text: lesson.title },
    ...lesson.beats.flatMap(textsOf),
  ]) {
    for (const language of lesson.languages) {
      const said = text[language];
      if (said === undefined) say(line, `missing translation: ${language}`);
      else
        for (const sentence of sentencesOf(said))
          if (wordsOf(sentence) > WORDS_MAX) say(line, `sentence is too long: ${sentence}`);
    }
  }
  for (const { line, text } of lesson.beats)
    for (const said of Object.values(text))
      if (wordsOf(said) > STEP_WORDS_MAX) say(line, `text is too long: ${said}`);
  for (const [i, beat] of lesson.beats.entries()) {
    if (beat.type !== 'predict') continue;
    const wrong = beat.answers.filter(
      ({ idea }, n) => idea === undefined && beats[i]?.choices[n]?.isTrue === false,
    );
    for (const { line } of wrong)
      say(line, 'this wrong answer needs an idea: line that explains the misconception');
  }
  return advice;
}

function textsOf(
  beat: LessonStep,
): readonly { readonly line: number; readonly text: LessonText }[] {
  const at = (text: LessonText | undefined, line = beat.line) =>
    text === undefined ? [] : [{ line, text }];
  const own = [...at(beat.text), ...at(beat.because)];
  if (beat.type === 'do') return [...own, ...at(beat.hint)];
  if (beat.type !== 'predict') return own;
  return [
    ...own,
    ...beat.answers.flatMap(({ line, text, idea }) => [...at(text, line), ...at(idea, line)]),
    ...at(beat.click?.idea),
  ];
}

const sentencesOf = (text: string): readonly string[] =>
  text.split(/(?<=[.!?:;]["”)]?)\s+|(?<=[。！？：；][”）]?)/).filter((each) => each !== '');

function wordsOf(text: string): number {
  const dense = text.match(/[\u3040-\u30ff\u3400-\u9fff]/g)?.length ?? 0;
  return dense > 0 ? dense / CHARACTERS : text.split(/\s+/).length;
}
