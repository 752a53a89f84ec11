/** Helpers for the code that turns directives into a lesson. */

import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import type { LessonCondition } from '#runtime/lessons/lesson.ts';
import type { LessonDirective } from '#runtime/lessons/lesson-lines.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';

/** Aborts parsing. Caught in `readLesson`. */
export class LessonSyntaxError extends Error {
  readonly line: number;
  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

export function readCondition({ value, line }: LessonDirective): LessonCondition {
  const parsed = parsePredicate(value, { events: EVENT_KINDS });
  if (parsed.type === 'error') throw new LessonSyntaxError(line, parsed.message);
  return { line, text: value, predicate: parsed.predicate };
}

export const listOf = (text: string, separator: string): string[] =>
  text.split(separator).map((item) => item.trim());
