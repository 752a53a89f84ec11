/**
 * Text with emphasis. Interpolated values (a member, term or index) are emphasized, and the
 * surrounding words are not.
 */

/** One segment of rich text. */
export interface RichTextPart {
  readonly text: string;
  readonly strong: boolean;
}

export type RichText = readonly RichTextPart[];

/** Template tag that emphasizes the interpolated values. */
export function richText(
  words: TemplateStringsArray,
  ...values: readonly (string | number)[]
): RichText {
  const parts: RichTextPart[] = [];
  words.forEach((text, at) => {
    if (text !== '') parts.push({ text, strong: false });
    const value = values[at];
    if (value !== undefined) parts.push({ text: String(value), strong: true });
  });
  return parts;
}

/** Joins the nonempty phrases with `between`. */
export function joinRichText(phrases: readonly RichText[], between: string): RichText {
  return phrases
    .filter((phrase) => phrase.length > 0)
    .flatMap((phrase, at) => (at === 0 ? phrase : [{ text: between, strong: false }, ...phrase]));
}

/** Returns the phrase as plain text. */
export function toPlainText(phrase: RichText): string {
  return phrase.map((part) => part.text).join('');
}
