/** English messages for the lesson player. Lesson content is in the lesson files. */

export const englishPlayer = {
  /** Formats the 1-based position of a lesson step. */
  position: (step: number, steps: number): string => `Step ${step} of ${steps}`,
  shortPosition: (step: number, steps: number): string => `${step} of ${steps}`,
  allLessons: 'All lessons',
  allExamples: 'All examples',
};
