/** Shortens text for display without cutting a character. Lengths are in UTF-16 code units. */

import type { Bytes } from '#base/bytes.ts';

/**
 * A character as a reader sees it: a flag, or a code point with its accents, skin tone and joined
 * emoji. The engine has no `Intl.Segmenter`.
 */
const CHARACTER =
  /\p{RI}{2}|.(?:[\p{M}\p{Emoji_Modifier}\u{e0020}-\u{e007f}]|\u200d\p{Extended_Pictographic}?){0,16}/gsu;

export const charactersOf = (text: string): readonly string[] => text.match(CHARACTER) ?? [];

function totalWithin(characters: readonly string[], max: number): number {
  let total = 0;
  for (const { length } of characters) {
    if (total + length > max) break;
    total += length;
  }
  return total;
}

/** Returns the leading characters that fit in `max`. */
export function textStart(text: string, max: number): string {
  if (text.length <= max) return text;
  // Every request gets a label, and an ASCII character never continues another.
  if (text.charCodeAt(max) < 0x80) return text.slice(0, max);
  return text.slice(0, totalWithin(charactersOf(text.slice(0, max + 2)), max));
}

/** Returns the trailing characters that fit in `max`. */
export const textEnd = (text: string, max: number): string =>
  text.slice(text.length - totalWithin(charactersOf(text).toReversed(), max));

/** Replaces the end of a text that is longer than `max` with an ellipsis, after `kept` at most. */
export const shorten = (text: string, max: number, kept = max): string =>
  text.length <= max ? text : `${textStart(text, kept)}…`;

/** Like {@link shorten}, but the ellipsis counts toward `max`. */
export const shortenToFit = (text: string, max: number): string => shorten(text, max, max - 1);

export const isContinuationByte = (byte: number | undefined): boolean =>
  byte !== undefined && (byte & 0xc0) === 0x80;

/**
 * Copies up to `max` leading bytes. It leaves out an incomplete UTF-8 sequence at the cut, which
 * would make text look like binary data.
 */
export function bytesStart(bytes: Bytes, max: number): Bytes {
  if (bytes.length < max) return bytes;
  let last = max - 1;
  while (last > max - 3 && isContinuationByte(bytes[last])) last--;
  const lead = bytes[last] ?? 0;
  const size = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : lead >= 0xc0 ? 2 : 1;
  return bytes.slice(0, last + size > max ? last : max);
}
