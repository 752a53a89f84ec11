/**
 * Converts recorded incident logs to the formats that users have: journals, containers, log
 * collectors and grep output.
 */

import { plainLogs, type Recording } from '#node/cli/incident/testing/recorded.ts';
import type { LogFile } from '#analysis/logs/log-file.ts';
import { utf8 } from '#base/bytes.ts';

interface TimedLine {
  readonly member: string;
  /** ISO 8601 time. A line without one inherits the previous line's. */
  readonly time: string;
  readonly text: string;
  /** 1-based line number. */
  readonly number: number;
}

const TIME = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d\.\d+)/;

function linesOf({ logs }: Recording): readonly (readonly TimedLine[])[] {
  return logs.map(({ member, text }) => {
    const lines = text.trimEnd().split('\n');
    let time = '';
    const first = lines.find((line) => TIME.test(line)) ?? '';
    return lines.map((line, at) => {
      const found = TIME.exec(line) ?? (time === '' ? TIME.exec(first) : null);
      if (found !== null) time = `${found[1]}T${found[2]}`;
      return { member, time, text: line, number: at + 1 };
    });
  });
}

/** Writes one file per member. */
const files =
  (write: (line: TimedLine) => string) =>
  (recording: Recording): readonly LogFile[] =>
    linesOf(recording).map((lines) => ({
      name: `${lines[0]?.member ?? ''}.log`,
      bytes: utf8(lines.map((line) => `${write(line)}\n`).join('')),
    }));

/** Writes all members' lines to one file, sorted by time. */
const together =
  (write: (line: TimedLine) => string) =>
  (recording: Recording): readonly LogFile[] => {
    const lines = linesOf(recording).flat().toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0)); // prettier-ignore
    return [{ name: 'all.log', bytes: utf8(lines.map((line) => `${write(line)}\n`).join('')) }];
  };

/** Formats a syslog timestamp, such as `Dec 18 22:25:31`. */
function syslogTime(time: string): string {
  const [, month, day, clock] = new Date(`${time.slice(0, 19)}Z`).toUTCString().replace(/^\w+, (\d+) (\w+) \d+ (\S+) GMT$/, ' $2 $1 $3').split(' '); // prettier-ignore
  return `${month} ${String(Number(day)).padStart(2)} ${clock}`;
}

const journalEntry = ({ member, time, text }: TimedLine): Readonly<Record<string, unknown>> => ({
  _HOSTNAME: member,
  PRIORITY: '6',
  __REALTIME_TIMESTAMP: `${Date.parse(`${time.slice(0, 19)}Z`) / 1000}${time.slice(20, 26).padEnd(6, '0')}`,
  SYSLOG_IDENTIFIER: 'etcd',
  _PID: '812',
  MESSAGE: text,
});

/** Sorts a line's fields like `jq -cS`. */
const withSortedFields = (text: string): string =>
  JSON.stringify(
    JSON.parse(text),
    [...text.matchAll(/"([^"]+)":/g)].map(([, name = '']) => name).toSorted(),
  );

export type LogFormatVariant = readonly [
  name: string,
  form: (recording: Recording) => readonly LogFile[],
];

export const LOG_FORMAT_VARIANTS: readonly LogFormatVariant[] = [
  ['from journalctl -o json', files((line) => JSON.stringify(journalEntry(line)))],
  [
    'from journalctl -o json, as bytes',
    files((line) =>
      JSON.stringify({
        ...journalEntry(line),
        MESSAGE: [...utf8(`\u001b[1m${line.text}\u001b[0m`)],
      }),
    ),
  ],
  [
    'from journalctl -o json, all members in one',
    together((line) => JSON.stringify(journalEntry(line))),
  ],
  [
    'from journalctl -o short-iso',
    files(({ member, time, text }) => `${time.slice(0, 19)}+0000 ${member} etcd[812]: ${text}`),
  ],
  [
    'from syslog',
    files(({ member, time, text }) => `${syslogTime(time)} ${member} etcd[812]: ${text}`),
  ],
  [
    'from syslog in RFC 5424 format',
    files(({ member, time, text }) => `<30>1 ${time}Z ${member} etcd 812 - - ${text}`),
  ],
  [
    'from journalctl -o short-full',
    together(
      ({ member, time, text }) =>
        `Fri ${time.slice(0, 19).replace('T', ' ')} UTC ${member} etcd[812]: ${text}`,
    ),
  ],
  [
    'from a journal in Chinese',
    together(
      ({ member, time, text }) =>
        `${Number(time.slice(5, 7))}月 ${time.slice(8, 19).replace('T', ' ')} ${member} etcd[812]: ${text}`,
    ),
  ],
  [
    'prefixed with host addresses',
    together(({ member, text }) => `10.0.0.${member.slice(-1)}: ${text}`),
  ],
  [
    'with sorted fields',
    files(({ text }) => (text.startsWith('{"') ? withSortedFields(text) : text)),
  ],
  [
    'with the newest line first',
    ({ logs }) =>
      logs.map(({ member, text }) => ({
        name: `${member}.log`,
        bytes: utf8(`${text.trimEnd().split('\n').toReversed().join('\n')}\n`),
      })),
  ],
  ['copied from a web page', files(({ text }) => text.replaceAll(' ', '\u00a0'))],
  ['from a container runtime', files(({ time, text }) => `${time}Z stderr F ${text}`)],
  [
    'from docker, reformatted with spaces',
    files(
      ({ time, text }) =>
        `{"log": ${JSON.stringify(`${text}\n`)}, "stream": "stderr", "time": "${time}Z"}`,
    ),
  ],
  [
    'from Fluent Bit',
    together(({ member, time, text }) =>
      JSON.stringify({ '@timestamp': `${time}Z`, log: text, kubernetes: { pod_name: member } }),
    ),
  ],
  [
    'from kubectl logs --prefix --timestamps',
    together(({ member, time, text }) => `[pod/${member}/etcd] ${time}Z ${text}`),
  ],
  [
    'from stern',
    together(({ member, text }) => `\u001b[36m${member}\u001b[0m \u001b[36metcd\u001b[0m ${text}`),
  ],
  ['from grep -n', files(({ member, text, number }) => `${member}.log:${number}:${text}`)],
  [
    'as a table',
    together(({ member, time, text }) => `${time}Z,${member},"${text.replaceAll('"', '""')}"`),
  ],
  [
    'reformatted by jq',
    files(({ text }) => (text.startsWith('{"') ? JSON.stringify(JSON.parse(text), null, 2) : text)),
  ],
  [
    'from tail, with file names',
    (recording) => [
      {
        name: 'all.log',
        bytes: utf8(
          recording.logs
            .map(({ member, text }) => `==> /var/log/${member}.log <==\n${text}\n`)
            .join(''),
        ),
      },
    ],
  ],
  [
    'saved by PowerShell',
    (recording) =>
      plainLogs(recording).map(({ name }, at) => {
        const text = `\ufeff${recording.logs[at]?.text.replaceAll('\n', '\r\n') ?? ''}`;
        return {
          name,
          bytes: new Uint8Array(Uint16Array.from(text, (letter) => letter.charCodeAt(0)).buffer),
        };
      }),
  ],
];
