import * as fc from 'fast-check';

/** Characters of one to 18 bytes, some of which consist of several code points. */
const CHARACTERS = ['a', 'é', 'e\u0301', '是', '𠮷', '😀', '👍🏽', '🇨🇳', '🇩🇪', '1️⃣', '❤️', '👨‍👩‍👧'];

/** A text that is too long for a label, split into the characters that a reader sees. */
export const anyCharacters = fc.array(fc.constantFrom(...CHARACTERS), {
  minLength: 30,
  maxLength: 90,
});

/** Returns every start of the text that ends between two characters. */
export const startsOf = (characters: readonly string[]): readonly string[] =>
  Array.from({ length: characters.length + 1 }, (_, n) => characters.slice(0, n).join(''));
