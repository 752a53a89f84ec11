/** Detects non-breaking and other special spaces that make a scenario's line fail. */

import { repairSpaces, SPECIAL_SPACE } from '#terminal/paste/repair.ts';

/** Names the first unquoted special space in the failed lines, which editors do not show. */
export function spaceHint(lines: readonly string[], firstLine: number): string {
  for (const [at, line] of lines.entries()) {
    if (!SPECIAL_SPACE.test(line)) continue;
    const repaired = repairSpaces(line);
    const column = line.split('').findIndex((unit, index) => unit !== repaired[index]) + 1;
    if (column > 0)
      return `\nLine ${firstLine + at} has a non-breaking or other special space in column ${column}. Use an ordinary space between words.`;
  }
  return '';
}

/** Returns whether a special space joined a command or a flag to the word next to it. */
export const hasJoinedWords = (line: string, output: string): boolean =>
  SPECIAL_SPACE.test(line) && /command not found|unknown (?:command|flag)/.test(output);
