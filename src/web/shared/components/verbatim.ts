/**
 * Attributes for a field that takes keys, values, commands or search terms, which the browser and
 * the on-screen keyboard must leave as typed. Most of them are not inherited from the document.
 */
export const VERBATIM = {
  autoCapitalize: 'off',
  autoComplete: 'off',
  autoCorrect: 'off',
  spellCheck: false,
} as const;
