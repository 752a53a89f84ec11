/** A text as part of a regular expression that finds just that text. */
export const patternText = (text: string): string =>
  text.replace(/[\\^$.*+?()[\]{}|/-]/g, String.raw`\$&`);
