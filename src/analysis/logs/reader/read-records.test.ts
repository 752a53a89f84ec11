import { describe, expect, it } from 'vitest';
import { field } from '#analysis/logs/fields.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import { recordsOf } from '#analysis/logs/testing/records-of.ts';

const TIME = '2024-05-06T07:08:09.101Z';
const MESSAGE = 'failed to reach the peer URL';
const ERROR = 'Get "https://10.1.0.2:2380/version": dial tcp 10.1.0.2:2380: i/o timeout';
const ENTRY = { level: 'warn', ts: TIME, caller: 'etcdserver/cluster_util.go:288', msg: MESSAGE };
const ZAP = JSON.stringify({ ...ENTRY, error: ERROR });
const CONSOLE = `${TIME}\twarn\t${ENTRY.caller}\t${MESSAGE}\t{"error": ${JSON.stringify(ERROR)}}`;
const TEXT = 'health check for peer 7c1d could not connect: dial tcp 10.1.0.2:2380: i/o timeout';
const CAPNSLOG = `2024-05-06 07:08:09.101000 W | rafthttp: ${TEXT}`;
const PANIC = [
  'panic: page 12 already freed',
  '',
  'goroutine 1 [running]:',
  'go.etcd.io/bbolt.(*freelist).free(0xc000123000, 0x5)',
  '\t/go/pkg/mod/go.etcd.io/bbolt@v1.3.7/freelist.go:175 +0x2d5',
  '',
  'goroutine 9 [select]:',
  'go.etcd.io/etcd/wal.(*filePipeline).run(0xc000456000)',
];

const read = (...lines: readonly string[]) => recordsOf(`${lines.join('\n')}\n`);
const syslog = (program: string, text: string) => `May  6 09:08:09 node-1 ${program}: ${text}`;

const WRAPPERS: readonly (readonly [
  name: string,
  wrap: (text: string) => string,
  source: string,
])[] = [
  ['nothing', (text) => text, ''],
  ['journalctl', (text) => syslog('etcd[7]', text), 'node-1'],
  ['journalctl --no-hostname', (text) => `May 06 07:08:09 etcd[7]: ${text}`, ''],
  ['journalctl in French', (text) => `févr. 06 07:08:09 node-1 etcd[7]: ${text}`, 'node-1'],
  ['-o short-full', (text) => `Mon 2024-05-06 09:08:09 CEST node-1 etcd[7]: ${text}`, 'node-1'],
  ['-o short-monotonic', (text) => `[  812.101000] node-1 etcd[7]: ${text}`, 'node-1'],
  ['-o short-unix', (text) => `1714979289.101000 node-1 etcd[7]: ${text}`, 'node-1'],
  [
    '-o with-unit',
    (text) => `Mon 2024-05-06 07:08:09 UTC node-1 etcd.service[7]: ${text}`,
    'node-1',
  ],
  [
    '-o verbose',
    (text) =>
      `Mon 2024-05-06 07:08:09.101000 UTC [s=1;i=2]\n    _HOSTNAME=node-1\n    MESSAGE=${text}`,
    'node-1',
  ],
  ['-o export', (text) => `__CURSOR=s=1\nMESSAGE=${text}\n_HOSTNAME=node-1\n`, 'node-1'],
  ['-o json-pretty', (text) => `{\n\t"MESSAGE" : ${JSON.stringify(text)}\n}`, ''],
  ['-o json-sse', (text) => `data: ${JSON.stringify({ MESSAGE: text })}\n`, ''],
  ['RFC 3164', (text) => `<30>${syslog('etcd', text.replaceAll('\t', '#011'))}`, 'node-1'],
  ['rsyslog', (text) => `2024-05-06T09:08:09.101000+02:00 node-1 etcd: ${text}`, 'node-1'],
  ['RFC 5424', (text) => `<30>1 ${TIME} node-1 etcd 7 - [a b="c"] ${text}`, 'node-1'],
  ['MicroK8s', (text) => syslog('microk8s.daemon-etcd[7]', text), 'node-1'],
  ['kubectl', (text) => `[pod/etcd-0/etcd] 2024-05-06T07:08:09.101000111Z ${text}`, 'etcd-0'],
  ['kubectl describe', (text) => `      Message:   ${text}`, ''],
  ['CRI', (text) => `${TIME} stderr F ${text}`, ''],
  [
    'CRI, in parts',
    (text) => `${TIME} stderr P ${text.slice(0, 22)}\n${TIME} stderr F ${text.slice(22)}`,
    '',
  ],
  ['Docker', (text) => JSON.stringify({ log: `${text}\n`, stream: 'stderr', time: TIME }), ''],
  ['Compose with colors', (text) => `^[[36metcd-1  |#033[0m ${text}`, 'etcd-1'],
  ['Compose in the journal', (text) => syslog('docker[7]', `etcd-1 | ${text}`), 'etcd-1'],
  ['Swarm', (text) => `db_etcd.2.k3j4h5g6f7d8@worker-1    | ${text}`, 'db_etcd.2'],
  ['talosctl', (text) => `10.5.0.2: ${text}`, '10.5.0.2'],
  ['grep -n', (text) => `412:${text}`, ''],
  ['grep in the journal', (text) => `/var/log/syslog:${syslog('etcd[7]', text)}`, 'node-1'],
  [
    'k0s',
    (text) =>
      syslog(
        'k0s[7]',
        `time="2024-05-06 07:08:09" level=info msg=${JSON.stringify(text)} component=etcd`,
      ),
    'node-1',
  ],
  ['stern, around the journal', (text) => `a-0 logs ${syslog('etcd[7]', text)}`, 'node-1'],
  ['goreman', (text) => `07:08:09 etcd1 | ${text}`, 'etcd1'],
  ['k9s', (text) => `│ ${text}    │`, ''],
  ['Ansible', (text) => `    ${JSON.stringify(text)},`, ''],
  ['a quoted list', (text) => `> - \`${text}\``, ''],
  ['HTML', (text) => `<details><pre>${text.replaceAll('"', '&quot;')}</pre></details>`, ''],
  ['smart quotes', (text) => text.replaceAll(/"([^"]*)"/g, '“$1”'), ''],
];

describe.each(WRAPPERS)('lines wrapped by %s', (_name, wrap, source) => {
  it('yield the same entries', () => {
    const records = read(...[ZAP, CONSOLE, CAPNSLOG, TEXT].map((text) => `${wrap(text)}\n`));
    expect(records.map(({ message }) => message)).toEqual([MESSAGE, MESSAGE, TEXT, TEXT]);
    expect(records.map(({ level }) => level)).toEqual(['warn', 'warn', 'warn', undefined]);
    expect(records.slice(0, 2).map(({ fields }) => field(fields, 'error'))).toEqual([ERROR, ERROR]);
    for (const record of records) expect(record).toMatchObject({ speaker: 'etcd', source });
    expect(records[0]?.time).toBe(Date.parse(TIME));
  });

  it("yield a panic with the crashed goroutine's stack", () => {
    const [panic, ...rest] = read(...PANIC.map((text) => (text === '' ? '' : wrap(text))));
    expect(panic).toMatchObject({ message: PANIC[0], level: 'fatal', isGuess: false });
    expect(panic?.stack).toContain('freelist.go:175');
    expect(panic?.stack).not.toContain('filePipeline');
    expect(rest).toEqual([]);
  });
});

describe('line breaks', () => {
  const LINES = [syslog('etcd[7]', ZAP), CAPNSLOG, syslog('etcd[7]', TEXT), ZAP, CAPNSLOG];
  const contents = (text: string) =>
    recordsOf(`${text}\n`).map(({ message, fields }) => [message, field(fields, 'error')]);
  const EXPECTED = contents(LINES.join('\n'));
  const WIDTHS = Array.from({ length: 85 }, (_, at) => 50 + at);

  it.each([
    ['in the middle of words', (width: number) => `.{1,${width}}`, (row: string) => row],
    ['and then trimmed', (width: number) => `.{1,${width}}`, (row: string) => row.trimEnd()],
    ['and then quoted', (width: number) => `.{1,${width}}`, (row: string) => `> ${row}`],
    [
      'after spaces',
      (width: number) => `.{1,${width}}$|.{1,${width - 1}} |.{${width}}`,
      (row: string) => row,
    ],
    [
      'and then indented',
      (width: number) => `\\S.{0,${width - 1}}(?= |$)|\\S+`,
      (row: string) => row.replace(/^(?!May|2024|\{)/, '  '),
    ],
    ['at spaces', (width: number) => `\\S.{0,${width - 1}}(?= |$)|\\S+`, (row: string) => row],
  ])('are undone if lines were wrapped %s', (_name, pattern, finish) => {
    for (const width of WIDTHS) {
      const rows = LINES.flatMap((line) => line.match(new RegExp(pattern(width), 'g')) ?? []);
      expect(contents(rows.map(finish).join('\n')), `width ${width}`).toEqual(EXPECTED);
    }
  });

  it('are undone across chunks', () => {
    const records = recordsOf(`${CAPNSLOG}\n${ZAP.slice(0, 100)}\n`, `${ZAP.slice(100)}\n${ZAP}\n`);
    expect(records.map(({ line, message }) => [line, message])).toEqual([
      [1, TEXT],
      [2, MESSAGE],
      [4, MESSAGE],
    ]);
  });

  it.each([
    ZAP,
    CONSOLE,
    CAPNSLOG,
    syslog('etcd[7]', TEXT),
    syslog('etcd[7]', ZAP),
    `etcd-1 | ${ZAP}`,
    JSON.stringify({ log: `${CAPNSLOG}\n`, stream: 'stderr', time: TIME }),
  ])('are restored between entries that run together: %s', (line) => {
    expect(contents(`${line} ${line} ${line}`)).toEqual(contents(`${line}\n${line}\n${line}`));
  });

  it.each([
    [TEXT, TEXT, TEXT],
    [CAPNSLOG, 'Then the member stopped.'],
    [CAPNSLOG, 'error verifying flags, expected IP in URL for binding'],
    [ZAP, 'listen tcp 10.1.0.1:2380: bind: address already in use'],
    [ZAP.slice(30, 130), ZAP.slice(30, 130)],
  ])('are kept between separate lines: %s', (...lines) => {
    expect(read(...lines)).toHaveLength(lines.length);
  });
});

describe('an entry', () => {
  it.each([
    [JSON.stringify({ msg: MESSAGE, ts: 1_714_979_289.101, level: 'warn' }), MESSAGE],
    [JSON.stringify({ payload: ZAP }), MESSAGE],
    [`It keeps logging \`${CAPNSLOG}\` all day.`, TEXT],
    [`W | rafthttp: ${TEXT}`, TEXT],
    [`:09.101000 W | ${TEXT}`, TEXT],
    [
      `[2024/05/06 07:08:09.101 +00:00] [WARN] [wal.go:712] ["slow fdatasync"] [took=2s]`,
      'slow fdatasync',
    ],
    ['WARNING: 2024/05/06 07:08:09 grpc: Server.Serve failed', 'grpc: Server.Serve failed'],
  ])("is read as etcd's warning: %s", (text, message) => {
    expect(read(text)).toMatchObject([{ speaker: 'etcd', level: 'warn', message }]);
  });

  it.each([
    [JSON.stringify({ ...ENTRY, caller: 'auth/handler.go:31' }), 'other'],
    [JSON.stringify({ ...ENTRY, caller: 'v3@v3.5.9/retry_interceptor.go:62' }), 'other'],
    [syslog('k3s[7]', 'time="2024-05-06T07:08:09Z" level=error msg="no space left"'), 'other'],
    [syslog('k3s[7]', 'E0506 07:08:09.101000       7 status.go:71] timed out'), 'other'],
    [syslog('patroni[7]', '2024-05-06 07:08:09,101 ERROR: Request failed'), 'other'],
    ['etcd 07:08:09.10 INFO  ==> Initializing etcd', 'other'],
    ['panic: oops\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:9 +0x1d', 'other'],
    [syslog('kernel', 'Out of memory: Killed process 7 (etcd)'), 'system'],
    [syslog('k3s[7]', ZAP), 'etcd'],
    ['flag provided but not defined: -nmae', 'etcd'],
  ])('is attributed to its writer: %s', (text, speaker) => {
    expect(read(text)).toMatchObject([{ speaker, isGuess: false }]);
  });

  it("is not etcd's if it comes from a container next to etcd's", () => {
    const records = read(`db-1 | ${CAPNSLOG}`, 'web-1 | disk is full', 'db-1 | disk is full');
    expect(records.map(({ speaker }) => speaker)).toEqual(['etcd', 'other', 'etcd']);
  });

  it("takes the journal's year and zone from a line with both timestamps", () => {
    const [first] = read(syslog('systemd[1]', 'Started etcd.'), syslog('etcd[7]', ZAP));
    expect(formatLogTime(first?.time ?? 0)).toBe('2024-05-06T07:08:09.000Z');
  });

  it('is read if both of its ends are cut off', () => {
    expect(read(ZAP.slice(30, ZAP.indexOf(' the peer')))).toMatchObject([
      { message: 'failed to reach', isCut: true },
    ]);
  });

  it("has zap's stack trace", () => {
    const [record] = read(
      JSON.stringify({ ...ENTRY, level: 'panic', stacktrace: 'a.b\n\tc.go:1' }),
    );
    expect(record).toMatchObject({ level: 'fatal', stack: 'a.b\n\tc.go:1' });
  });

  it('has the stack trace that its envelope contains', () => {
    const entry = JSON.stringify({ _HOSTNAME: 'a', MESSAGE: PANIC.join('\n') });
    const [record, ...rest] = read(entry);
    expect(record).toMatchObject({ source: 'a', message: PANIC[0] });
    expect(record?.stack).toContain('freelist.go');
    expect(rest).toEqual([]);
  });

  it('shares the stack trace of a fault with the line that announces it', () => {
    const records = read(
      'unexpected fault address 0x7f00',
      'fatal error: fault',
      ...PANIC.slice(1),
    );
    expect(records.map(({ stack }) => stack.includes('freelist.go'))).toEqual([true, true]);
  });
});
