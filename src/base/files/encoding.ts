/** Turns a user's file into characters. It is UTF-8, unless a byte order mark says UTF-16. */

import type { Bytes } from '#base/bytes.ts';

export interface FileDecoder {
  readonly decode: (bytes?: Bytes, options?: { stream: boolean }) => string;
}

/** Browsers and Node have it, but this module compiles without the types of either. */
declare const TextDecoder: new (label: string, options: { fatal: boolean }) => FileDecoder;

function encodingOf([first, second]: Bytes): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Returns a decoder for the file that starts with `head`. Invalid bytes become U+FFFD. */
export const lenientDecoder = (head: Bytes): FileDecoder =>
  new TextDecoder(encodingOf(head), { fatal: false });

/** Decodes a file or its beginning. Invalid bytes become U+FFFD. */
export const decodeLeniently = (bytes: Bytes): string => lenientDecoder(bytes).decode(bytes);

/** Decodes a whole file. Returns undefined if it is binary or has a different encoding. */
export function decodeStrictly(bytes: Bytes): string | undefined {
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    // UTF-32 and unmarked UTF-16 can decode without an error, but their first letter has a NUL.
    return text.slice(0, 2).includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}
