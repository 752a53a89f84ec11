/** The formats in which etcd and its neighbors write a log entry. */

import { anyOf } from '#analysis/logs/reader/any-of.ts';
import {
  pairsToFields,
  partialField,
  quoteEnd,
  unescaped,
  valueStart,
} from '#analysis/logs/fields.ts';
import type { LogFormat, LogRecord } from '#analysis/logs/log-record.ts';
import { writerOfCaller, writerOfProgram, type Writer } from '#analysis/logs/reader/speakers.ts';

export interface Entry {
  readonly format: LogFormat;
  readonly writer: Writer;
  /** The text containing the entry's own timestamp, or empty. */
  readonly time: string;
  readonly level: LogRecord['level'];
  readonly logger?: string;
  readonly message: string;
  readonly fields: string;
  readonly isCut: boolean;
}

/** Levels by their initial. capnslog also has notice, trace and critical. */
const LEVELS: Readonly<Record<string, LogRecord['level']>> = {
  t: 'debug',
  d: 'debug',
  i: 'info',
  n: 'info',
  w: 'warn',
  e: 'error',
  c: 'fatal',
  f: 'fatal',
  p: 'fatal',
};

const levelOf = (name = ''): LogRecord['level'] =>
  name === 'dpanic' ? 'fatal' : LEVELS[name.charAt(0).toLowerCase()];

/** How pagers and `systemctl status` end a line that is too long. */
const ELLIPSIS = /(?:…|\w>)$/;

export const textEntry = (
  format: LogFormat,
  writer: Writer,
  message: string,
  { time = '', level = '', fields = '', logger = '' } = {},
): Entry => ({
  format,
  writer,
  time,
  level: levelOf(level),
  logger,
  message,
  fields,
  isCut: fields === '' && ELLIPSIS.test(message.slice(-2)),
});

/** Parses zap's JSON. The keys may be in any order, and either end may be missing. */
export function readZapJson(text: string, program: string): Entry | undefined {
  const from = valueStart(text, 'msg');
  if (from < 0 || text[from] !== '"') return undefined;
  const end = quoteEnd(text, from + 1);
  const message = unescaped(text.slice(from + 1, end < 0 ? undefined : end));
  // k0s and some collectors put a whole zap line into their own message.
  if (message.startsWith('{"')) return readZapJson(message, program);
  const head = text.slice(0, from);
  const isInOrder = head.includes('"caller"') && head.includes('"ts"');
  const header = isInOrder ? head : text;
  const caller = partialField(header, 'caller');
  const time = valueStart(header, 'ts');
  const writer = caller === undefined ? writerOfProgram(program) : writerOfCaller(caller, program);
  const isClient = /"logger": ?"(?:etcd-)?client"/.test(header);
  const isMember = writer !== 'etcd' && text.includes('"local-member-id"');
  return {
    format: 'zap JSON',
    writer: isClient ? 'other' : isMember ? 'etcd' : writer,
    time: time < 0 ? head : `"ts":${header.slice(time, time + 40)}`,
    level: levelOf(partialField(header, 'level')),
    message,
    fields: end < 0 ? '' : isInOrder ? text.slice(end + 1) : text,
    isCut: end < 0,
  };
}

type Parts = Readonly<Record<string, string | undefined>>;

interface Format {
  /** Matches the header. Its groups are passed to `read`, with the text that follows. */
  readonly header: RegExp;
  readonly read: (rest: string, parts: Parts, program: string) => Entry;
}

const simple = (format: LogFormat, writer: Writer, header: RegExp): Format => ({
  header,
  read: (rest, parts) => textEntry(format, writer, rest, parts),
});

/** Makes a format that etcd uses, but that does not prove who wrote the line. */
const shared = (format: LogFormat, writer: Writer, header: RegExp): Format => ({
  header,
  read(rest, parts, program) {
    const named = writerOfProgram(program);
    return textEntry(format, named === 'unknown' ? writer : named, rest, parts);
  },
});

function readConsole(rest: string, parts: Parts, program: string): Entry {
  const end = /\s\{"/.exec(rest)?.index ?? rest.length;
  const { caller, logger } = parts;
  const writer = caller === undefined ? writerOfProgram(program) : writerOfCaller(caller, program);
  return textEntry(
    'zap console',
    logger?.endsWith('client') === true ? 'other' : writer,
    rest.slice(0, end).trimEnd(),
    { ...parts, fields: rest.slice(end) },
  );
}

function readBracketed(rest: string, parts: Parts, program: string): Entry {
  const isQuoted = rest.startsWith('"');
  const found = isQuoted ? quoteEnd(rest, 1) : rest.indexOf(']');
  const end = found < 0 ? rest.length : found;
  const message = unescaped(rest.slice(isQuoted ? 1 : 0, end));
  const { caller = '' } = parts;
  // In this format, gRPC logs for the program around etcd, such as Milvus.
  const writer = /^(?:grpclog|zapgrpc)\//.test(caller) ? 'other' : writerOfCaller(caller, program);
  const fields = pairsToFields(rest.slice(end));
  return textEntry('bracketed log', writer, message, { ...parts, fields });
}

/** The first line that the Go runtime prints when a program crashes. */
const CRASH =
  /^(?=panic: |fatal error: |unexpected fault address |SIG(?:BUS|SEGV|ILL|ABRT|QUIT|TRAP|FPE|SYS): |runtime: out of memory)/;

/** The first header that matches decides. */
const FORMATS: readonly Format[] = [
  simple(
    'capnslog',
    'etcd',
    /^(?:(?<time>[\d-]{1,10} [\d:.]{8,18}|[\d:.]{1,18}) )?(?<level>[TDINWEC]) \| (?:(?<logger>[\w/.-]+): )?/,
  ),
  simple('Raft log', 'etcd', /^raft ?(?<time>\d{4}\/\d\d\/\d\d [\d:.]+) (?:(?<level>[A-Z]+): )?/),
  // Columns are separated by tabs, or by spaces in pasted text.
  {
    header:
      /^(?:(?<time>\d[\dT:.Ze+-]{9,40})\s+)?(?<level>debug|info|warn|error|dpanic|panic|fatal)\s+(?:(?<logger>[\w.-]+)\s+)?(?<caller>\S{1,200}\.go:\d+)\s+/i,
    read: readConsole,
  },
  {
    header: /^(?<time>\d[\dT:.Ze+-]{9,40})\t(?<level>debug|info|warn|error|dpanic|panic|fatal)\t/i,
    read: readConsole,
  },
  shared('Go panic', 'unknown', CRASH),
  shared(
    'gRPC log',
    'etcd',
    /^(?<level>INFO|WARNING|ERROR|FATAL): (?<time>\d{4}\/\d\d\/\d\d [\d:.]+) /,
  ),
  simple('klog', 'other', /^(?<level>[IWEF])(?<time>\d{4} [\d:.]{8,15}) +\d+ \S{1,200}:\d+\] /),
  {
    header:
      /^\[(?<time>\d{4}\/\d\d\/\d\d [\d:.]+ [\d:+-]+)\] \[(?<level>[A-Z]+)\] \[(?<caller>[^\]]*)\] \[/,
    read: readBracketed,
  },
  simple(
    'Bitnami script',
    'other',
    /^(?:[\w-]+ )?\d\d:\d\d:\d\d\.\d\d +(?:(?<level>[A-Z]+) +==> ?)?/,
  ),
  // Patroni
  simple(
    'Python log',
    'other',
    /^(?<time>[\d-]{10} [\d:]{8},\d{3}) (?:- )?(?<level>[A-Z]+)(?::| -) /,
  ),
  // APISIX. Its level `crit` does not end the process.
  simple(
    'nginx log',
    'other',
    /^(?<time>\d{4}\/\d\d\/\d\d [\d:]{8}) \[[a-z]{4,6}\] \d+#\d+: (?:\*\d+ )?/,
  ),
  // These package names are safe to remove. Others, such as `wal:`, also start error messages.
  shared('capnslog', 'etcd', /^(?:etcdmain|embed|rafthttp|(?:pkg|etcdserver)\/[\w/]+): /),
  // etcd prints these to standard error before it has a logger.
  shared(
    'plain text',
    'etcd',
    /^(?=error verifying flags|flag provided but not defined|flag needs an argument|invalid (?:boolean )?value "[^"]*" for (?:flag )?-)/,
  ),
  // Go's standard logger
  shared('plain text', 'unknown', /^(?<time>\d{4}\/\d\d\/\d\d \d\d:\d\d:[\d.]+) /),
];

const ANY_HEADER = anyOf(
  FORMATS.map(({ header }) => header),
  'i',
);

/** Parses an entry that starts at the start of the text. */
export function readEntry(text: string, program: string): Entry | undefined {
  if (text.startsWith('{')) return readZapJson(text, program);
  if (!ANY_HEADER.test(text)) return undefined;
  for (const { header, read } of FORMATS) {
    const found = header.exec(text);
    if (found !== null) return read(text.slice(found[0].length), found.groups ?? {}, program);
  }
  return undefined;
}

/** Finds the start of one of etcd's entries anywhere in a line. */
export const ENTRY_START =
  /\{"level":"|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{1,9} [A-Z] \| |raft\d{4}\/\d\d\/\d\d \d\d:|\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:?\d\d)?\s{1,9}(?:debug|info|warn|error|dpanic|panic|fatal)\s/;
