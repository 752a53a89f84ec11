import { textStart } from '#base/text/shorten.ts';

/** A UTF-16 code unit takes up to 3 bytes, and most file systems allow 255. */
const LENGTH_MAX = 80;
const RESERVED_ON_WINDOWS = /^(?:con|prn|aux|nul|(?:com|lpt)[\d¹²³])(?= *(?:\.|$))/i;

/** Returns a file name for a run that is valid on Windows, macOS and Linux. */
export function runFileName(name: string, seed: number): string {
  const words = name.replaceAll(/[\s<>:"/\\|?*\p{Cc}\p{Cs}\p{Bidi_Control}]+/gu, ' ');
  const stem = textStart(words.replace(/^[ .]+/, ''), LENGTH_MAX).replace(/(?<![ .])[ .]+$/, '');
  return `${stem.replace(RESERVED_ON_WINDOWS, '$&_') || `run-${seed}`}.json`;
}
