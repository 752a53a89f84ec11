/** Matches log records against the messages that the rules look for. */

import type { LogMessage, Occurrence } from '#analysis/diagnose/facts/log-message.ts';
import { MessageIndex } from '#analysis/diagnose/facts/message-index.ts';
import { SilenceTracker } from '#analysis/diagnose/facts/silence.ts';
import { thinOut } from '#analysis/diagnose/facts/thin-out.ts';
import { detach, field, partialField } from '#analysis/logs/fields.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';

/** A message's occurrences are thinned out when there are more than this. */
const OCCURRENCES_MAX = 4000;
/** Limits on the characters of a quoted message, and of each field after it. */
const MESSAGE_MAX = 500;
const FIELD_MAX = 120;
const QUOTED_FIELDS_MAX = 6;

/** Prefixes that may or may not be part of the message: a package name, or a program's verdict. */
const OPTIONAL_PREFIX =
  /^(?:panic|Error|etcdserver|raft|wal|snap|mvcc|auth|lease|backend|compactor|discovery): /;

/** Drops the middle of a long text, because etcd puts the error or the duration at the end. */
const shortened = (text: string, max: number): string =>
  text.length <= max ? text : `${text.slice(0, max * 0.6)}…${text.slice(-max * 0.4 + 1)}`;

function search(message: LogMessage, record: LogRecord, text: string): RegExpExecArray | null {
  const { speakers, pattern, stack, when } = message;
  if (when?.(record) === false) return null;
  if (!(speakers?.includes(record.speaker) ?? record.speaker === 'etcd')) return null;
  let match = pattern.exec(text);
  if (match === null && (record.isGuess || record.format === 'Go panic')) {
    const prefix = OPTIONAL_PREFIX.exec(text)?.[0];
    if (prefix !== undefined) match = pattern.exec(text.slice(prefix.length));
  }
  return match === null || stack?.test(record.stack) === false ? null : match;
}

/** Returns a match's values, and its text with the fields that supplied them. */
function describe(
  message: LogMessage,
  { fields }: LogRecord,
  match: RegExpExecArray,
  text: string,
): Pick<Occurrence, 'values' | 'text'> {
  const values: Record<string, string | undefined> = {};
  const groups: Readonly<Record<string, string | undefined>> = match.groups ?? {};
  for (const name in groups) {
    const value = groups[name];
    values[name] = value === undefined ? undefined : detach(value);
  }
  const quoted = [shortened(text, MESSAGE_MAX)];
  for (const [name, keys] of fields === '' ? [] : Object.entries(message.fields ?? {}))
    for (const key of typeof keys === 'string' ? [keys] : keys) {
      if (values[name] !== undefined) break;
      const value = key === 'error' ? errorOf(fields) : field(fields, key);
      values[name] = value;
      if (value !== undefined && value !== '' && key !== 'error')
        quoted.push(`${key}=${shortened(value, FIELD_MAX)}`);
    }
  const evidence = quoted.slice(0, QUOTED_FIELDS_MAX + 1).join(' ');
  return { values, text: detach(evidence.replaceAll('\n', ' ')) };
}

function errorOf(fields: string): string | undefined {
  const error = partialField(fields, 'error');
  return error === undefined ? undefined : detach(error);
}

export class OccurrenceCollector {
  readonly found: Map<LogMessage, Occurrence[]>;
  private readonly index: MessageIndex<LogMessage>;
  private readonly limits = new Map<LogMessage, number>();
  private readonly silence = new SilenceTracker();

  constructor(messages: readonly LogMessage[]) {
    this.found = new Map(messages.map((message) => [message, []]));
    this.index = new MessageIndex([...this.found.keys()]);
  }

  /** Returns whether the record matches any message. */
  add(record: LogRecord): boolean {
    const silenceBefore = this.silence.add(record);
    const matched: LogMessage[] = [];
    this.match(record, silenceBefore, matched);
    if (record.otherReading !== undefined) {
      const { message, fields } = record.otherReading;
      this.match({ ...record, message, fields }, silenceBefore, matched);
    }
    return matched.length > 0;
  }

  /** Adds an occurrence for each message that the record matches and that is not in `matched`. */
  private match(record: LogRecord, silenceBefore: number | undefined, matched: LogMessage[]): void {
    const { file, line, time, level, fields } = record;
    const error = partialField(fields, 'error');
    const raw = error === undefined ? record.message : `${record.message}: ${error}`;
    // Go quotes the errors in capnslog's messages, which escapes the quotes inside them.
    const text = raw.includes('\\"') ? raw.replaceAll('\\"', '"') : raw;
    for (const message of this.index.candidates(text)) {
      const match = matched.includes(message) ? null : search(message, record, text);
      if (match === null) continue;
      matched.push(message);
      const { values, text: evidence } = describe(message, record, match, text);
      this.keep(message, {
        file,
        line,
        time,
        source: detach(record.source),
        writerId: field(fields, 'local-member-id'),
        member: undefined,
        level,
        text: evidence,
        count: 1,
        values,
        silenceBefore,
      });
    }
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
