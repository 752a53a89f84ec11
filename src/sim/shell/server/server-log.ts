/**
 * Formats a member's log as zap JSON (3.5) or capnslog lines (3.4). The log is derived from the
 * trace on demand and is not part of the run.
 *
 * Deviations from etcd:
 * - There is no `caller` field, because the lines do not come from etcd's source.
 * - 3.4 uses the messages of its zap logger, followed by their fields.
 */

import { processRules } from '#etcd/api/releases/rules.ts';
import type { LogStyle, ServerLine } from '#terminal/etcd-flags/start.ts';
import { LOG_LEVELS } from '#etcd/server/contract/log-lines.ts';
import type { NodeId } from '#base/brand.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { civilDate } from '#base/calendar.ts';
import { decodePlain, isPlainRecord, type Serializable } from '#base/serializable.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { logLine } from '#etcd/raft/text/log-text.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { DerivedLog } from '#sim/network/derived-log.ts';
import type { RunOptions } from '#sim/run/options.ts';

/**
 * Log formatting options. The profile selects the format, and the epoch determines the timestamps.
 */
export type LogFormatOptions = Pick<RunOptions, 'profile' | 'epochMillis'> & LogStyle;

interface Entry {
  readonly level: string;
  /** `raft` for lines from the Raft library. */
  readonly logger: string;
  readonly message: string;
  readonly fields: Readonly<Record<string, Serializable>>;
}

/**
 * Formats a line that does not come from a member's trace.
 * @param at Virtual time in µs.
 */
export const formatServerLine = (
  form: LogFormatOptions,
  at: number,
  { level, message, fields }: ServerLine,
): string => lineOf(form, at, { level, logger: '', message, fields });

/**
 * Formats the log lines in a block of a member's trace. Returns `''` if there are none.
 * @param id The member's ID, used in Raft lines.
 * @param derived Adds its lines, if the block includes the simulator's events.
 */
export function formatMemberLog(
  form: LogFormatOptions,
  block: Bytes,
  id: NodeId,
  derived?: DerivedLog,
): string {
  let text = '';
  const { logsOwnVoteFirst } = processRules(form.profile);
  let isOwnVote = false;
  for (const event of decodeTrace(block)) {
    for (const line of derived?.linesFor(event) ?? [])
      text += formatServerLine(form, event.at, line);
    if (event.type === 'log') {
      const fields = decodePlain(event.fields);
      const level = LOG_LEVELS[event.level] ?? 'info';
      text +=
        level === 'debug'
          ? ''
          : lineOf(form, event.at, {
              ...event,
              level,
              fields: isPlainRecord(fields) ? fields : {},
            });
    } else if (event.type === 'raft') {
      const raftEvent = decodeEvent(event.event);
      const wasOwnVote = isOwnVote;
      isOwnVote = raftEvent.type === 'vote-received' && raftEvent.peer === id;
      for (const one of logsOwnVoteFirst
        ? withOwnVote(
            raftEvent,
            id,
            isOwnVote || (wasOwnVote && raftEvent.type === 'votes-counted'),
          )
        : [raftEvent]) {
        const line = logLine(one, id);
        if (line !== undefined && line.level !== 'DEBUG')
          text += lineOf(form, event.at, {
            level: line.level.toLowerCase(),
            logger: 'raft',
            message: decimalVoters(line.text),
            fields: {},
          });
      }
    }
  }
  return text;
}

/**
 * Adapts events for 3.5 and earlier, where a candidate records its own vote before requesting
 * others and does not log that tally.
 * @param isCounted Whether the event is about the candidate's own vote.
 */
function withOwnVote(event: RaftEvent, id: NodeId, isCounted: boolean): readonly RaftEvent[] {
  if (isCounted) return [];
  if (event.type !== 'became-pre-candidate' && event.type !== 'became-candidate') return [event];
  const message = event.type === 'became-candidate' ? 'MsgVoteResp' : 'MsgPreVoteResp';
  return [event, { type: 'vote-received', message, peer: id, rejected: false, term: event.term }];
}

/**
 * Converts configuration IDs to decimal, as Raft logs them in etcd 3.4 and 3.5. Later versions use
 * hex, as for all other IDs.
 */
const decimalVoters = (text: string): string =>
  text.replace(/ switched to configuration .*$/, (rest) =>
    rest.replace(/\b[0-9a-f]{1,16}\b(?=[ )])/g, (id) => BigInt(`0x${id}`).toString()),
  );

const SEVERITIES = ['debug', 'info', 'warn', 'error', 'panic', 'fatal'];

function lineOf(
  { profile, epochMillis, level: least = 'info', format }: LogFormatOptions,
  at: number,
  entry: Entry,
): string {
  const { level, logger, message, fields } = entry;
  const { date, time } = stampOf(epochMillis, at);
  if (processRules(profile).logsWithZap) {
    if (SEVERITIES.indexOf(level) < SEVERITIES.indexOf(least)) return '';
    if (format === 'console') {
      const pairs = Object.entries(fields).map(([name, value]) => `"${name}": ${jsonOf(value)}`);
      const columns = [
        `${date}T${time}Z`,
        level,
        logger,
        message,
        pairs.length === 0 ? '' : `{${pairs.join(', ')}}`,
      ];
      return `${columns.filter((column) => column !== '').join('\t')}\n`;
    }
    const head = [
      `"level":"${level}"`,
      `"ts":"${date}T${time}Z"`,
      ...(logger === '' ? [] : [`"logger":"${logger}"`]),
    ];
    const rest = Object.entries(fields).map(
      ([name, value]) => `${JSON.stringify(name)}:${jsonOf(value)}`,
    );
    return `{${[...head, `"msg":${JSON.stringify(message)}`, ...rest].join(',')}}\n`;
  }
  if (logger === 'raft')
    return `raft${date.replaceAll('-', '/')} ${time.slice(0, 8)} ${level.toUpperCase()}: ${message}\n`;
  const rest = Object.entries(fields).map(
    ([name, value]) => ` ${name}=${typeof value === 'string' ? value : jsonOf(value)}`,
  );
  return `${date} ${time} ${LETTERS[level] ?? 'I'} | etcdserver: ${message}${rest.join('')}\n`;
}

/** capnslog level letters. Fatal maps to critical. */
const LETTERS: Readonly<Record<string, string>> = { info: 'I', warn: 'W', error: 'E', fatal: 'C' };

/**
 * Serializes a field value as JSON. Member IDs are already strings, and integers too large for a
 * JSON number are written in full.
 */
function jsonOf(value: Serializable): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof Uint8Array) return JSON.stringify(toHex(value));
  if (Array.isArray(value)) return `[${value.map((item: Serializable) => jsonOf(item)).join(',')}]`;
  return `{${Object.entries(value)
    .map(
      ([name, item]: readonly [string, Serializable]) => `${JSON.stringify(name)}:${jsonOf(item)}`,
    )
    .join(',')}}`;
}

const DAY_MILLIS = 86_400_000;

/** Converts virtual time to a UTC date and time with microsecond precision. */
function stampOf(
  epochMillis: number,
  at: number,
): { readonly date: string; readonly time: string } {
  const millis = epochMillis + Math.floor(at / 1000);
  const { year, month, day } = civilDate(Math.floor(millis / DAY_MILLIS));
  const rest = millis % DAY_MILLIS;
  const digits = (value: number, length: number): string =>
    `${Math.floor(value)}`.padStart(length, '0');
  const seconds = `${digits(rest / 3_600_000, 2)}:${digits((rest / 60_000) % 60, 2)}:${digits((rest / 1000) % 60, 2)}`;
  return {
    date: `${year}-${digits(month, 2)}-${digits(day, 2)}`,
    time: `${seconds}.${digits(rest % 1000, 3)}${digits(at % 1000, 3)}`,
  };
}
