/** Durations in coreutils syntax. */

import { parseDuration } from '#terminal/text/duration.ts';

/** Parses `5`, `1.5s`, `2m` or `1d` into microseconds. Returns undefined if invalid. */
export function parseIntervalMicros(text: string): number | undefined {
  if (/^(?:\d*\.)?\d+d$/.test(text)) return Number(text.slice(0, -1)) * 86_400_000_000;
  const parsed = parseDuration(/^(?:\d*\.)?\d+$/.test(text) ? `${text}s` : text);
  return parsed.type === 'error' || parsed.nanos < 0 ? undefined : Math.round(parsed.nanos / 1000);
}
