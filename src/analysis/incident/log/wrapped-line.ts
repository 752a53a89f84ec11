/**
 * Unwraps log lines that a collector stores as JSON with metadata: `journalctl -o json`, Docker's
 * log files, Fluent Bit, Filebeat and Promtail. They are converted to the plain format that the
 * journal and Docker print, so that one parser handles them all.
 */

import { isRecord } from '#base/serializable.ts';
import { normalizeText } from '#base/files/text.ts';
import { formatLogTime } from '#analysis/incident/log/time.ts';
import { fromUtf8 } from '#base/bytes.ts';

type Entry = Readonly<Record<string, unknown>>;

/** Field names for the line, its time and its writer. The first one present is used. */
const TEXTS = ['MESSAGE', 'log', 'message', 'line'] as const;
const TIMES = ['time', '@timestamp', 'timestamp'] as const;
const WRITERS = [
  'CONTAINER_NAME',
  '_HOSTNAME',
  'kubernetes.pod_name',
  'kubernetes.pod.name',
  'container_name',
  'container.name',
] as const;

function textAt(entry: Entry, path: string): string | undefined {
  let value: unknown = entry;
  for (const name of path.split('.')) value = isRecord(value) ? value[name] : undefined;
  return typeof value === 'string' ? value : undefined;
}

const first = (entry: Entry, paths: readonly string[]): string | undefined => {
  for (const path of paths) {
    const text = textAt(entry, path);
    if (text !== undefined) return text;
  }
  return undefined;
};

/** Returns the wrapped line. The journal stores lines with color codes as byte arrays. */
function lineOf(entry: Entry): string | undefined {
  const { MESSAGE: bytes } = entry;
  if (!Array.isArray(bytes)) return first(entry, TEXTS);
  return normalizeText(fromUtf8(Uint8Array.from(bytes.filter((byte) => typeof byte === 'number'))));
}

/** Returns the entry's time. The journal uses Unix microseconds. */
function timeOf(entry: Entry): string {
  const micros = textAt(entry, '__REALTIME_TIMESTAMP') ?? '';
  if (!/^\d{15,17}$/.test(micros)) return first(entry, TIMES) ?? '';
  return formatLogTime(Number(micros) / 1000);
}

/**
 * Unwraps a line from a CSV cell, in which quotes are doubled. The preceding columns give its time
 * and source.
 */
function cellOf(text: string): string | undefined {
  const object = text.indexOf('"{""');
  const begin =
    object >= 0 || !text.endsWith('"') ? object : (/^[^"]*[,;](?=")/.exec(text)?.[0].length ?? -1);
  if (begin < 0) return undefined;
  const end = object < 0 ? text.length - 1 : text.lastIndexOf('}"') + 1;
  const line = text.slice(begin + 1, end > begin ? end : undefined).replaceAll('""', '"');
  return `${text.slice(0, begin).replaceAll(/[",;]/g, ' ')}${line}`;
}

/** Joins the lines of a pretty-printed JSON object, as `jq` writes it. */
export class JsonLineJoiner {
  private open: string[] = [];
  /** How many lines before the last one the joined object's message appeared. */
  behind = 0;

  /** Returns the next complete line or object, or undefined while an object is incomplete. */
  take(text: string): string | undefined {
    this.behind = 0;
    const isInside = this.open.length > 0 && /^(?:\s|\}$)/.test(text);
    if (!isInside && text !== '{') {
      this.open = [];
      return text;
    }
    if (!isInside) this.open = [];
    this.open.push(text);
    if (text !== '}') return undefined;
    const message = this.open.findIndex((line) => /^\s*"msg":/.test(line));
    this.behind = message < 0 ? 0 : this.open.length - 1 - message;
    const whole = this.open.join('');
    this.open = [];
    return whole;
  }
}

/** Returns a wrapped line in plain form, or the text unchanged if it is not wrapped. */
export function unwrapped(text: string): string {
  const cell = cellOf(text);
  if (cell !== undefined) return cell;
  if (!text.startsWith('{') || text.includes('"msg":"')) return text;
  let entry: unknown;
  try {
    entry = JSON.parse(text);
    // etcd's own line, reformatted with spaces between its parts.
    if (isRecord(entry) && textAt(entry, 'msg') !== undefined) return JSON.stringify(entry);
  } catch {
    // Not JSON, or nested too deeply for `JSON.stringify`.
    return text;
  }
  if (!isRecord(entry)) return text;
  const line = lineOf(entry);
  if (line === undefined) return text;
  const program = textAt(entry, 'SYSLOG_IDENTIFIER') ?? textAt(entry, '_COMM');
  const front = [
    timeOf(entry),
    first(entry, WRITERS) ?? '',
    program === undefined ? '' : `${program}[${textAt(entry, '_PID') ?? 0}]:`,
  ];
  return [...front.filter((word) => word !== ''), line.trimEnd()].join(' ');
}
