/** Formatted text as plain data, for the page, the command line and reports. */

export interface TextSpan {
  readonly type: 'plain' | 'bold' | 'code';
  readonly text: string;
  /** The glossary term that the text names. */
  readonly term?: { readonly label: string; readonly means: string } | undefined;
}

export type RichText = readonly TextSpan[];

/** Template tag that emphasizes the interpolated values. */
export function richText(
  words: TemplateStringsArray,
  ...values: readonly (string | number)[]
): RichText {
  const parts: TextSpan[] = [];
  words.forEach((text, at) => {
    if (text !== '') parts.push({ type: 'plain', text });
    const value = values[at];
    if (value !== undefined) parts.push({ type: 'bold', text: String(value) });
  });
  return parts;
}

/** Splits text at its backticks, which enclose code. */
export const splitCode = (text: string): RichText =>
  text.split('`').map((part, at) => ({ type: at % 2 === 1 ? 'code' : 'plain', text: part }));

/** Joins the nonempty phrases with `between`. */
export function joinRichText(phrases: readonly RichText[], between: string): RichText {
  return phrases
    .filter((phrase) => phrase.length > 0)
    .flatMap((phrase, at): RichText =>
      at === 0 ? phrase : [{ type: 'plain', text: between }, ...phrase],
    );
}

/** Returns the phrase as plain text. */
export function toPlainText(phrase: RichText): string {
  return phrase.map((part) => part.text).join('');
}
