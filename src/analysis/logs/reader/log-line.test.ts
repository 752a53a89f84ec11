import { describe, expect, it } from 'vitest';
import { recordsOf } from '#analysis/logs/testing/records-of.ts';
import { logEventOf } from '#analysis/incident/log/log-event.ts';
import { LOG_MESSAGES, MessageMatcher } from '#analysis/logs/occurrences/match-messages.ts';
import { utf8 } from '#base/bytes.ts';
import { inYear, NO_YEAR, parseLogTimestamp, formatLogTime } from '#analysis/logs/time.ts';

const matcher = new MessageMatcher(LOG_MESSAGES);

const TIME = '2024-05-06T07:08:09.101112Z';
const LEADS = '8e9e05c52164694d became leader at term 7';
const JSON_LINE = `{"level":"info","ts":"${TIME}","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"${LEADS}"}`;

const readLine = (text: string) =>
  recordsOf(text).find(({ speaker, isGuess }) => speaker !== 'other' && !isGuess);

describe('a log line', () => {
  it.each([
    ['as 3.5 and 3.6 write it', JSON_LINE, '', '07:08:09.101'],
    ['from docker compose', `node-1  | ${JSON_LINE}`, 'node-1', '07:08:09.101'],
    [
      'from kubectl with prefix and timestamps',
      `[pod/node-1/etcd] 2024-05-06T07:08:10.5Z ${JSON_LINE}`,
      'node-1',
      '07:08:09.101',
    ],
    [
      'from a container runtime',
      `2024-05-06T07:08:10.5Z stderr F ${JSON_LINE}`,
      '',
      '07:08:09.101',
    ],
    [
      'from a file of docker',
      JSON.stringify({ log: `${JSON_LINE}\n`, stream: 'stderr', time: '2024-05-06T07:08:10Z' }),
      '',
      '07:08:09.101',
    ],
    [
      'from Fluent Bit',
      JSON.stringify({ log: JSON_LINE, kubernetes: { pod_name: 'node-1' } }, null, 1).replaceAll(
        '\n',
        '',
      ),
      'node-1',
      '07:08:09.101',
    ],
    [
      'from a journal as JSON',
      JSON.stringify({ _HOSTNAME: 'node-1', SYSLOG_IDENTIFIER: 'etcd', MESSAGE: JSON_LINE }),
      'node-1',
      '07:08:09.101',
    ],
    [
      'of 3.4 in a journal as JSON, with its bytes',
      JSON.stringify({
        __REALTIME_TIMESTAMP: '1714979289101112',
        _HOSTNAME: 'node-1',
        SYSLOG_IDENTIFIER: 'etcd',
        MESSAGE: [...utf8(LEADS)],
      }),
      'node-1',
      '07:08:09.101',
    ],
    [
      'from a table',
      `${TIME},node-1,"${JSON_LINE.replaceAll('"', '""')}"`,
      'node-1',
      '07:08:09.101',
    ],
    ['with blanks', JSON_LINE.replaceAll('":', '": ').replaceAll(',"', ', "'), '', '07:08:09.101'],
    ['from grep -n', `node-1.log:16:${JSON_LINE}`, 'node-1.log', '07:08:09.101'],
    ['from grep -C', `node-1.log-16-${JSON_LINE}`, 'node-1.log', '07:08:09.101'],
    ['from grep', `node-1.log:${JSON_LINE}`, 'node-1.log', '07:08:09.101'],
    ['from a journal', `May  6 07:08:09 node-1 etcd[12]: ${JSON_LINE}`, 'node-1', '07:08:09.101'],
    ['without its first letters', JSON_LINE.slice(24), '', '07:08:09.101'],
    [
      'in the console form of 3.6',
      `${TIME}\tinfo\traft\traft@v3.6.0/raft.go:988\t${LEADS}`,
      '',
      '07:08:09.101',
    ],
    [
      'in that form with fields, pasted with spaces',
      `${TIME}  info  raft  raft@v3.6.0/raft.go:988  ${LEADS}  {"a": "b"}`,
      '',
      '07:08:09.101',
    ],
    ['of Raft in 3.4', `raft2024/05/06 07:08:09 INFO: ${LEADS}`, '', '07:08:09.000'],
    ['of 3.4 in a journal', `May  6 07:08:09 node-1 etcd[12]: ${LEADS}`, 'node-1', '07:08:09.000'],
  ])('parses a line %s', (_name, text, source, time) => {
    const line = readLine(text);
    if (line === undefined) throw new Error('no line of a log');
    expect(line.source).toBe(source);
    expect(formatLogTime(line.time ?? 0).slice(11, 23)).toBe(time);
    const matched = matcher.match(line);
    expect(logEventOf(matched)).toEqual({ type: 'role', role: 'leader', term: 7 });
    expect(matched.origin.writerId).toBe('8e9e05c52164694d');
  });

  it('does not misread a number in a truncated line', () => {
    const [line] = recordsOf(
      `{"level":"info","ts":"${TIME}","msg":"8e9e05c52164694d became leader at term 1`,
    );
    expect(line !== undefined && logEventOf(matcher.match(line))).toBe(undefined);
  });

  it.each([
    ['time="2024-05-06T07:08:09Z" level=info msg="starting containerd"'],
    ['I0506 07:08:09.123456       1 server.go:152] Version: v1.30.0'],
    ['May  6 07:08:09 node-1 sshd[77]: Accepted publickey for root'],
    [''],
  ])('ignores a line from another program: %s', (text) => {
    expect(readLine(text)).toBe(undefined);
  });

  it.each([
    [
      '2024-05-06 07:08:09.123456 W | wal: sync duration of 2.5s, expected less than 1s',
      { type: 'slow-sync', took: 2500 },
    ],
    [
      '2024-05-06 07:08:09.123456 N | pkg/osutil: received terminated signal, shutting down...',
      { type: 'ending', how: 'signal' },
    ],
    [
      '2024-05-06 07:08:09.123456 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 1m1.5s, to ab12)',
      { type: 'heartbeat-late', peer: 'ab12', over: 61_500 },
    ],
    [
      'May  6 07:08:09 node-1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL',
      { type: 'killed' },
    ],
    ['panic: runtime error: index out of range', { type: 'ending', how: 'panic' }],
    [
      `{"level":"info","ts":"${TIME}","msg":"ab12 switched to configuration voters=(43794) learners=(17 16)"}`,
      { type: 'configuration', voters: ['ab12'], learners: ['11', '10'] },
    ],
    [
      '2024-05-06 07:08:09.123456 I | etcdserver: alarm disarmed action:DEACTIVATE memberID:43794 alarm:NOSPACE ',
      { type: 'alarm', peer: 'ab12', alarm: 'NOSPACE', state: 'disarmed' },
    ],
    [
      '2024-05-06 07:08:09.123456 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 2s)',
      { type: 'heartbeat-late', peer: '', over: 2000 },
    ],
    [
      '2024-05-06 07:08:09.123456 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 12.5m',
      { type: 'heartbeat-late', peer: '', over: 0 },
    ],
    [
      '2024-05-06 07:08:09.123456 E | rafthttp: failed to read ab12 on stream Message (read: connection timed out)',
      { type: 'stream-lost', peer: 'ab12', loss: 'silent', isGone: false },
    ],
    [`{"level":"info","ts":"${TIME}","msg":"removed member","cluster-id":"e8`, undefined],
    [`{"level":"warn","ts":"${TIME}","msg":"alarm raised","alarm":"NOS`, undefined],
    ['We never saw slow fdatasync.', undefined],
  ])('extracts the event from: %s', (text, event) => {
    const [line] = recordsOf(text);
    expect(line === undefined ? undefined : logEventOf(matcher.match(line))).toEqual(event);
  });
});

describe('timestamps', () => {
  it.each([
    ['2024-05-06T07:08:09.101+0200', '2024-05-06T05:08:09.101Z'],
    ['2024-05-06T07:08:09-03:30', '2024-05-06T10:38:09.000Z'],
    ['"ts":1714979289.5,', '2024-05-06T07:08:09.500Z'],
  ])('parses a zone offset or Unix seconds: %s', (text, expected) => {
    expect(formatLogTime(parseLogTimestamp(text)?.at ?? 0)).toBe(expected);
  });

  it('applies the given year when there is none, including on a leap day', () => {
    const stamp = parseLogTimestamp('Feb 29 23:59:59 node etcd[1]:');
    expect(formatLogTime(inYear(stamp?.at ?? 0, 2024))).toBe('2024-02-29T23:59:59.000Z');
    expect(formatLogTime(stamp?.at ?? 0).slice(0, 4)).toBe(String(NO_YEAR));
  });
});
