/** Combines the events in all logs with the members that logged them. */

import type { ReadLogsResult } from '#analysis/incident/log/read-logs.ts';
import type { LogEvent } from '#analysis/incident/log/log-event.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';
import { compareNames, type Attribution } from '#analysis/logs/members/attribution.ts';
import { fileStem } from '#analysis/logs/reader/headings.ts';
import { elementAt } from '#base/assert.ts';

/** An event from a member's log line, with a time between `from` and `to`. */
export interface LogObservation<T extends LogEvent = LogEvent> {
  readonly told: T;
  readonly member: string;
  /** Name of the member that the line refers to. */
  readonly about: string;
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly ref: LineRef;
  /**
   * Whether the member is a guess, because the line does not name it and other members' lines
   * surround it.
   */
  readonly isGuess: boolean;
}

export interface AttributedLogs {
  /** All member names, including those that are only mentioned in others' logs. */
  readonly members: readonly string[];
  readonly signs: readonly LogObservation[];
  readonly nameOf: (id: string) => string;
}

/** Attributes every observation to a member. Times are still on each member's own clock. */
export function attributeLogs(
  { parts, files }: Extract<ReadLogsResult, { readonly type: 'ok' }>,
  { nameOf, writerOf }: Attribution,
): AttributedLogs {
  const signs: LogObservation[] = [];
  const seen = new Set<string>();
  for (const part of parts) {
    // A lane needs a title even if its member is unknown.
    const fallback = fileStem(elementAt(files, part.file).name);
    const hasNamedEnding = part.signs.some(
      ({ told, origin }) => told.type === 'ending' && origin.writerName !== undefined,
    );
    for (const { told, from, to, origin } of part.signs) {
      const { member = fallback, confidence } = writerOf(origin);
      const isGuess = confidence === 'guess';
      // A wrong guess about these lines would invent a start or a stop.
      const isSignal = told.type === 'ending' && told.how === 'signal';
      if (isGuess && (told.type === 'line' || told.type === 'boot' || (isSignal && hasNamedEnding)))
        continue;
      const key = JSON.stringify([member, from, told]);
      // The same log may have been provided twice.
      if (told.type !== 'line' && seen.has(key)) continue;
      seen.add(key);
      const about = 'peer' in told && told.peer !== '' ? nameOf(told.peer, origin) : '';
      signs.push({
        told,
        member,
        about,
        at: to - from > 1 ? (from + to) / 2 : from,
        from,
        to,
        ref: { file: part.file, line: origin.line },
        isGuess,
      });
    }
  }
  const members = new Set(
    signs.flatMap(({ member, about }) => (about === '' ? [member] : [member, about])),
  );
  for (const { told } of signs)
    if (told.type === 'configuration')
      for (const id of [...told.voters, ...told.learners]) members.add(nameOf(id));
  return { members: [...members].sort(compareNames), signs, nameOf };
}
