/** Combines the events in all logs with the members that logged them. */

import type { ReadLogsResult } from '#analysis/incident/log/read-logs.ts';
import type { LogEvent } from '#analysis/incident/log/log-event.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';
import { compareNames, type Attribution } from '#analysis/logs/members/attribution.ts';
import { fileStem } from '#analysis/logs/reader/headings.ts';
import { elementAt } from '#base/assert.ts';

/** An event from a member's log line, with a time between `from` and `to`. */
export interface LogObservation<T extends LogEvent = LogEvent> {
  readonly logged: T;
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
  readonly observations: readonly LogObservation[];
  readonly nameOf: (id: string) => string;
}

/** Attributes every observation to a member. Times are still on each member's own clock. */
export function attributeLogs(
  { parts, files }: Extract<ReadLogsResult, { readonly type: 'ok' }>,
  { nameOf, writerOf }: Attribution,
): AttributedLogs {
  const observations: LogObservation[] = [];
  const seen = new Set<string>();
  for (const part of parts) {
    // A lane needs a title even if its member is unknown.
    const fallback = fileStem(elementAt(files, part.file).name);
    const hasNamedEnding = part.observations.some(
      ({ logged, origin }) => logged.type === 'ending' && origin.writerName !== undefined,
    );
    for (const { logged, from, to, origin } of part.observations) {
      const { member = fallback, confidence } = writerOf(origin);
      const isGuess = confidence === 'guess';
      // A wrong guess about these lines would invent a start or a stop.
      const isSignal = logged.type === 'ending' && logged.how === 'signal';
      if (
        isGuess &&
        (logged.type === 'line' || logged.type === 'boot' || (isSignal && hasNamedEnding))
      )
        continue;
      const key = JSON.stringify([member, from, logged]);
      // The same log may have been provided twice.
      if (logged.type !== 'line' && seen.has(key)) continue;
      seen.add(key);
      const about = 'peer' in logged && logged.peer !== '' ? nameOf(logged.peer, origin) : '';
      observations.push({
        logged,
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
    observations.flatMap(({ member, about }) => (about === '' ? [member] : [member, about])),
  );
  for (const { logged } of observations)
    if (logged.type === 'configuration')
      for (const id of [...logged.voters, ...logged.learners]) members.add(nameOf(id));
  return { members: [...members].sort(compareNames), observations, nameOf };
}
