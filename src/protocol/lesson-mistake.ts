/** The mistakes in a lesson file that the page explains in the reader's language. */

export type LessonMistake =
  | { readonly type: 'unknown-command'; readonly command: string; readonly isAfterText: boolean }
  | { readonly type: 'missing-title' }
  /** The line continues the text above it. */
  | { readonly type: 'wrapped-text' }
  /** `output` is the terminal's, which is not translated. */
  | { readonly type: 'failed-action'; readonly output: string };

const ONE_LINE_RULE = 'a text must stay on one line';
/** Ends an error in a line that follows a text. */
export const WRAP_HINT = `. If this line continues the text above, join them: ${ONE_LINE_RULE}`;

/** Describes a mistake in English. */
export function formatLessonMistake(mistake: LessonMistake): string {
  switch (mistake.type) {
    case 'unknown-command':
      return mistake.isAfterText
        ? `unknown command "${mistake.command}"${WRAP_HINT}`
        : `unknown command "${mistake.command}". Correct it, or add an expect line if the error is intended`;
    case 'missing-title':
      return 'the title is missing: a lesson must start with lesson: TITLE';
    case 'wrapped-text':
      return `this line continues the text above. Join them: ${ONE_LINE_RULE}`;
    case 'failed-action':
      return `this action fails: ${mistake.output}`;
  }
}
