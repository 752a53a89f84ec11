/** Collects the occurrences of messages in all files, and the clues to who wrote them. */

import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { thinOut } from '#analysis/logs/occurrences/thin-out.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { LogStreams } from '#analysis/logs/occurrences/log-streams.ts';
import {
  isFreeForm,
  LOG_MESSAGES,
  MessageMatcher,
  type MatchedRecord,
} from '#analysis/logs/occurrences/match-messages.ts';

/** A message's occurrences are thinned out when there are more than this. */
const OCCURRENCES_MAX = 4000;

export class OccurrenceCollector {
  readonly found: Map<LogMessage, Occurrence[]>;
  readonly streams = new LogStreams();
  private readonly matcher: MessageMatcher;
  private readonly limits = new Map<LogMessage, number>();

  /** @param others messages to look for in addition to the table */
  constructor(others: readonly MessageKind[] = []) {
    this.found = new Map([...LOG_MESSAGES, ...others.flat()].map((message) => [message, []]));
    this.matcher = new MessageMatcher([...this.found.keys()]);
  }

  /** Call it for every record, in order. */
  add(record: LogRecord): MatchedRecord {
    const matched = this.matcher.match(record);
    const { origin, matches } = matched;
    if (record.speaker !== 'etcd' && matches.length === 0) return matched;
    const stream = this.streams.of(origin);
    stream.add(matched);
    const silenceBefore = stream.measureSilence(record);
    const { file, line, time, isZoneUnknown, level } = record;
    for (const { message, values, text, isAtStart } of matches)
      this.keep(message, {
        file,
        line,
        time,
        isZoneUnknown,
        source: origin.source,
        origin,
        member: undefined,
        level,
        text,
        count: 1,
        isFreeForm: isFreeForm(record, isAtStart),
        values,
        silenceBefore,
      });
    return matched;
  }

  private keep(message: LogMessage, occurrence: Occurrence): void {
    const all = this.found.get(message) ?? [];
    if (all.push(occurrence) <= (this.limits.get(message) ?? OCCURRENCES_MAX)) return;
    const samples = thinOut(all);
    this.found.set(message, samples);
    // With very many sources, thinning out achieves little and must not run for every line.
    this.limits.set(message, Math.max(OCCURRENCES_MAX, 2 * samples.length));
  }
}
