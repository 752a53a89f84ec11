/**
 * Extracts the original text of the lines that support events. This is a second pass, because a day
 * of logs is too large to keep in memory.
 */

import { readTextChunks } from '#base/files/text-chunks.ts';
import { LOG_BYTES_MAX } from '#base/files/read-error.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import type { LogFile, ReadingProgress, LineRef } from '#analysis/logs/log-file.ts';
import { withoutUserInfo } from '#analysis/logs/user-info.ts';

/** Maximum characters kept per line. */
const LINE_MAX = 2000;

/** Line text keyed by {@link lineKey}. */
export type Quotes = Readonly<Record<string, string>>;

export const lineKey = ({ file, line }: LineRef): string => `${file}:${line}`;

/** Extracts the lines that an incident refers to. */
export function* quoteLines(
  given: readonly LogFile[],
  { events, elections, successions }: Incident,
): Generator<ReadingProgress, Quotes> {
  const quotes: Record<string, string> = {};
  const refs = [...events, ...elections, ...successions].flatMap(({ lines }) => lines);
  for (const [file, { bytes }] of given.entries()) {
    const wanted = [
      ...new Set(refs.filter((ref) => ref.file === file).map(({ line }) => line)),
    ].toSorted((a, b) => a - b);
    let [next, line, characters] = [0, 0, 0];
    for (const text of readTextChunks(bytes, LOG_BYTES_MAX)) {
      for (let at = 0; at < text.length && next < wanted.length;) {
        const found = text.indexOf('\n', at);
        const end = found < 0 ? text.length : found;
        line++;
        if (line === wanted[next]) {
          quotes[lineKey({ file, line })] = withoutUserInfo(text.slice(at, end)).slice(0, LINE_MAX);
          next++;
        }
        at = end + 1;
      }
      if (next === wanted.length) break;
      characters += text.length;
      yield { file, characters };
    }
  }
  return quotes;
}
