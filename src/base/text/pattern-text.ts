/** Escapes a string for literal use in a regular expression. */
export const patternText = (text: string): string =>
  text.replace(/[\\^$.*+?()[\]{}|/-]/g, String.raw`\$&`);
