/**
 * Builds a printable lesson sheet for instructors, with the text, questions, answers and estimated
 * duration.
 */

import type { LessonStep, Lesson } from '#runtime/lessons/lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type { LessonSheet, LessonText, SheetStep } from '#protocol/lesson.ts';

/** Speed of reading English aloud. */
const WORDS_A_SECOND = 2.2;
/** Seconds allowed for voting, tasks and discussion, by step type. */
const TALK: Readonly<Record<LessonStep['type'], number>> = {
  see: 5,
  predict: 50,
  do: 60,
  understand: 20,
};
/** Approximate playback speed for steps that do not set one. */
const USUAL_SPEED = 1 / 4;
/** Maximum time spent watching one step, in seconds. */
const WATCHED_MAX = 40;

const wordsOf = (text: LessonText | undefined): number =>
  Object.values(text ?? {})[0]?.split(/\s+/).length ?? 0;

function secondsOf(beat: LessonStep, { from, to }: PlayedStep): number {
  const answers =
    beat.type === 'predict' ? beat.answers.reduce((sum, { text }) => sum + wordsOf(text), 0) : 0;
  const read = (wordsOf(beat.text) + wordsOf(beat.because) + answers) / WORDS_A_SECOND;
  return (
    TALK[beat.type] + read + Math.min(WATCHED_MAX, (to - from) / 1e6 / (beat.pace ?? USUAL_SPEED))
  );
}

function stepOf(beat: LessonStep, played: PlayedStep, script: string, end: number): SheetStep {
  const right = played.choices.filter(({ isTrue }) => isTrue).map(({ name }) => name);
  const lines = script.split('\n').slice(beat.line, end);
  return {
    type: beat.type,
    text: beat.text,
    because: beat.because,
    answers:
      beat.type === 'predict'
        ? beat.answers.map(({ text, idea }, i) => ({
            text,
            idea,
            isTrue: right.includes(`${i + 1}`),
          }))
        : [],
    clicked: beat.type === 'predict' && beat.click !== undefined ? right[0] : undefined,
    way:
      beat.type === 'do'
        ? lines.map((line) => line.trim()).filter((line) => line !== '' && !line.startsWith('#'))
        : [],
    seconds: Math.round(secondsOf(beat, played)),
  };
}

export function sheetOf(name: string, lesson: Lesson, { beats }: PlayedLesson): LessonSheet {
  const { title, chapter, belief, source, separators, script } = lesson;
  const count = script.split('\n').length;
  return {
    name,
    title,
    chapter,
    belief,
    source,
    beats: lesson.beats.flatMap((beat, i) => {
      const played = beats[i];
      const next = lesson.beats[i + 1]?.line ?? count + 1;
      const end = separators.find((line) => line > beat.line && line < next) ?? next;
      return played === undefined ? [] : [stepOf(beat, played, script, end - 1)];
    }),
  };
}
