/**
 * The log of a member as its process prints it: zap's JSON in 3.5, capnslog's lines in 3.4. It is made from the trace
 * when somebody reads it and is no part of the run. Named deviations: there is no `caller` (the lines are not of etcd's
 * source); 3.4 has the texts of its zap logger, with their fields behind them.
 */

import type { LogStyle, ServerLine } from '#terminal/etcd-flags/start.ts';
import { LOG_LEVELS } from '#etcd/server/contract/log-lines.ts';
import type { NodeId } from '#base/brand.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { civilDate } from '#base/calendar.ts';
import { isFrom } from '#base/etcd-version.ts';
import { decodePlain, isPlainRecord, type Serializable } from '#base/serializable.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { logLine } from '#etcd/raft/text/log-text.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { RunOptions } from '#sim/run/options.ts';

/** What lines need to know: the profile decides the form, the epoch what time it is. */
export type LogForm = Pick<RunOptions, 'profile' | 'epochMillis'> & LogStyle;

interface Entry {
  readonly level: string;
  /** `raft` for the core's lines. */
  readonly logger: string;
  readonly message: string;
  readonly fields: Readonly<Record<string, Serializable>>;
}

/** A line that no member wrote. @param at virtual µs */
export const serverLine = (
  form: LogForm,
  at: number,
  { level, message, fields }: ServerLine,
): string => lineOf(form, at, { level, logger: '', message, fields });

/** The lines of a block of a member's trace, `''` if it has none. @param id who the member is, for the core's lines */
export function logText(form: LogForm, block: Bytes, id: NodeId): string {
  let text = '';
  const isOld = !isFrom(form.profile, '3.6');
  let isOwnVote = false;
  for (const event of decodeTrace(block)) {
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
      const told = decodeEvent(event.event);
      const wasOwnVote = isOwnVote;
      isOwnVote = told.type === 'vote-received' && told.peer === id;
      for (const one of isOld
        ? withOwnVote(told, id, isOwnVote || (wasOwnVote && told.type === 'votes-counted'))
        : [told]) {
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
 * Up to 3.5 a candidate counts its own vote at once, before it asks others, and does not tell the count.
 * @param isCounted the event is about that vote
 */
function withOwnVote(event: RaftEvent, id: NodeId, isCounted: boolean): readonly RaftEvent[] {
  if (isCounted) return [];
  if (event.type !== 'became-pre-candidate' && event.type !== 'became-candidate') return [event];
  const message = event.type === 'became-candidate' ? 'MsgVoteResp' : 'MsgPreVoteResp';
  return [event, { type: 'vote-received', message, peer: id, rejected: false, term: event.term }];
}

/** Raft of etcd 3.4 and 3.5 writes the ids of a configuration in decimal, later ones in hex like all others. */
const decimalVoters = (text: string): string =>
  text.replace(/ switched to configuration .*$/, (rest) =>
    rest.replace(/\b[0-9a-f]{1,16}\b(?=[ )])/g, (id) => BigInt(`0x${id}`).toString()),
  );

const SEVERITIES = ['debug', 'info', 'warn', 'error', 'panic', 'fatal'];

function lineOf(
  { profile, epochMillis, level: least = 'info', format }: LogForm,
  at: number,
  entry: Entry,
): string {
  const { level, logger, message, fields } = entry;
  const { date, time } = stampOf(epochMillis, at);
  if (profile !== '3.4.23') {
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

/** capnslog's letters: what is fatal is critical. */
const LETTERS: Readonly<Record<string, string>> = { info: 'I', warn: 'W', error: 'E', fatal: 'C' };

/** A member's ids are texts in its fields; a number that JSON cannot hold is written whole. */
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

/** Virtual time as a date and a time of day with microseconds, in UTC. */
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
