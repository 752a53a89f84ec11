import { crc32c } from '#base/crc32c.ts';
import { utf8 } from '#base/bytes.ts';
import type { LessonAnswer } from '#runtime/lessons/lesson.ts';

/**
 * Orders answers by a hash of their text. The order says nothing about which one is correct, and
 * is the same on a projector, on the students' phones and in the printed plan.
 */
export function shuffleAnswers(
  question: string,
  answers: readonly LessonAnswer[],
): readonly LessonAnswer[] {
  const rank = ({ text }: LessonAnswer): number =>
    crc32c(utf8(`${Object.values(text)[0] ?? ''}${question}`));
  return answers.toSorted((a, b) => rank(a) - rank(b));
}
