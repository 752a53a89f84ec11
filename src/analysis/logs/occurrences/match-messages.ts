/** Matches log records against the table of messages. */

import { detach, field, partialField } from '#analysis/logs/fields.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import {
  BEFORE_NAME,
  COMMAND_LINE,
  flagsOf,
  IDENTIFYING_MESSAGES,
  MEMBER_ADDED,
} from '#analysis/logs/messages/identity.ts';
import { LINK_MESSAGES } from '#analysis/logs/messages/links.ts';
import type { LineOrigin, LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { RAFT_MESSAGES } from '#analysis/logs/messages/raft.ts';
import { SERVER_MESSAGES } from '#analysis/logs/messages/server.ts';
import { MessageIndex } from '#analysis/logs/occurrences/message-index.ts';
import { withoutUserInfo } from '#analysis/logs/user-info.ts';
import { textEnd, textStart } from '#base/text/shorten.ts';

/** The table: every message that the incident analysis or the attribution needs. */
export const LOG_MESSAGES: readonly LogMessage[] = [
  ...IDENTIFYING_MESSAGES,
  ...RAFT_MESSAGES,
  ...LINK_MESSAGES,
  ...SERVER_MESSAGES,
];

export interface Match extends Pick<Occurrence, 'values' | 'text'> {
  readonly message: LogMessage;
  /** False if other text precedes the message, such as a sentence that quotes it. */
  readonly isAtStart: boolean;
}

export interface MatchedRecord {
  readonly record: LogRecord;
  readonly matches: readonly Match[];
  readonly origin: LineOrigin;
}

/** Returns whether a program other than etcd may have worded a matched line. */
export const isFreeForm = ({ speaker, isGuess }: LogRecord, isAtStart: boolean): boolean =>
  speaker === 'other' || (isGuess && !isAtStart);

/** Limits on the characters of a quoted message, and of each field after it. */
const MESSAGE_MAX = 500;
const FIELD_MAX = 120;
const QUOTED_FIELDS_MAX = 6;

/** Prefixes that may or may not be part of the message: a package name, or a program's verdict. */
const OPTIONAL_PREFIX =
  /^(?:panic|Error|etcdserver|raft|wal|snap|mvcc|auth|lease|backend|compactor|discovery): /;

/** Drops the middle of a long text, because etcd puts the error or the duration at the end. */
const shortened = (text: string, max: number): string =>
  text.length <= max ? text : `${textStart(text, max * 0.6)}…${textEnd(text, max * 0.4 - 1)}`;

function search(message: LogMessage, record: LogRecord, text: string): RegExpExecArray | null {
  const { speakers, pattern, stack, when } = message;
  if (record.isLookalike === true && message.matchesLookalikes !== true) return null;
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
  record: LogRecord,
  match: RegExpExecArray,
  text: string,
): Match {
  const values: Record<string, string | undefined> = {};
  const groups: Readonly<Record<string, string | undefined>> = match.groups ?? {};
  for (const name in groups) {
    const value = groups[name];
    values[name] = value === undefined ? undefined : detach(value);
  }
  const quoted = [shortened(text, MESSAGE_MAX)];
  if (record.fields !== '') {
    const fields = withoutUserInfo(record.fields);
    readFields(message.fields, fields, values, quoted);
    readFields(message.unquotedFields, fields, values);
  }
  readFragments(message.fragments, record, values, quoted);
  const evidence = quoted.slice(0, QUOTED_FIELDS_MAX + 1).join(' ');
  return {
    message,
    values,
    text: detach(evidence.replaceAll('\n', ' ')),
    isAtStart: match.index === 0,
  };
}

/** Fills in the missing `values` from zap's fields, and appends those fields to `quoted`. */
function readFields(
  names: LogMessage['fields'],
  fields: string,
  values: Record<string, string | undefined>,
  quoted?: string[],
): void {
  if (names === undefined) return;
  for (const name in names) {
    const keys = names[name] ?? [];
    for (const key of typeof keys === 'string' ? [keys] : keys) {
      if (values[name] !== undefined) break;
      const value = key === 'error' ? errorOf(fields) : field(fields, key);
      values[name] = value;
      if (value !== undefined && value !== '' && key !== 'error')
        quoted?.push(`${key}=${shortened(value, FIELD_MAX)}`);
    }
  }
}

/** Adds fragments of the missing `values`, and quotes those that the message does not show. */
function readFragments(
  readers: LogMessage['fragments'],
  record: LogRecord,
  values: Record<string, string | undefined>,
  quoted: string[],
): void {
  if (readers === undefined) return;
  for (const [name, read] of Object.entries(readers)) {
    const value = values[name] === undefined ? read(record) : undefined;
    if (value === undefined) continue;
    values[`${name}Fragment`] = detach(value);
    if (!record.message.includes(value)) quoted.push(`${name}=${value}`);
  }
}

function errorOf(fields: string): string | undefined {
  const error = partialField(fields, 'error');
  return error === undefined ? undefined : detach(error);
}

/** Returns the writer's name. A command line is often cut off, but may still include it. */
function nameIn(match: Match, { fields }: LogRecord): string | undefined {
  if (match.message !== COMMAND_LINE || match.values.args !== undefined) return flagsOf(match).name;
  const name = /"--?name(?:=|", ?")([^"]+)"/.exec(fields)?.[1];
  return name === undefined ? undefined : detach(name);
}

function originOf(record: LogRecord, source: string, matches: readonly Match[]): LineOrigin {
  const { file, line, speaker, fields } = record;
  let writerId =
    speaker === 'etcd' || matches.length > 0 ? field(fields, 'local-member-id') : undefined;
  // 3.5 logs the ID 0 until it has read its own.
  if (writerId === '0') writerId = undefined;
  let writerName: string | undefined;
  let peerId: string | undefined;
  let isBeforeName = false;
  for (const match of matches) {
    const { message, values } = match;
    writerId ??= values.selfId;
    // A member also logs its own addition.
    if (message !== MEMBER_ADDED) peerId ??= values.peerId;
    if (!IDENTIFYING_MESSAGES.includes(message)) continue;
    writerName ??= nameIn(match, record);
    isBeforeName ||= BEFORE_NAME.includes(message);
  }
  return { file, line, source, writerId, writerName, peerId, isBeforeName };
}

export class MessageMatcher {
  private readonly index: MessageIndex<LogMessage>;
  /** A copy of the latest source, which consecutive lines share. */
  private source = '';

  constructor(messages: readonly LogMessage[]) {
    this.index = new MessageIndex(messages);
  }

  match(record: LogRecord): MatchedRecord {
    const matches: Match[] = [];
    this.addMatches(record, matches);
    if (record.otherReading !== undefined) {
      const { message, fields } = record.otherReading;
      this.addMatches({ ...record, message, fields }, matches);
    }
    if (record.source !== this.source) this.source = detach(record.source);
    return { record, matches, origin: originOf(record, this.source, matches) };
  }

  private addMatches(record: LogRecord, matches: Match[]): void {
    const error = partialField(record.fields, 'error');
    const raw = error === undefined ? record.message : `${record.message}: ${error}`;
    // Go quotes the errors in capnslog's messages, which escapes the quotes inside them.
    const text = withoutUserInfo(raw.includes('\\"') ? raw.replaceAll('\\"', '"') : raw);
    for (const message of this.index.candidates(text)) {
      const found = search(message, record, text);
      if (found !== null && !matches.some((one) => one.message === message))
        matches.push(describe(message, record, found, text));
    }
  }
}
