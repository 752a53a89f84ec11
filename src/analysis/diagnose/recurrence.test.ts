import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { diagnoseText, type TestInput } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, mapFiles, recordedRepair } from '#analysis/diagnose/testing/recordings.ts';
import { clientv3, routine, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { masked } from '#analysis/findings/report/sanitize.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { messages as chineseAdvice } from '#i18n/zh-CN/advice.ts';
import { listFolder } from '#node/files/list-folder.ts';

function recording(name: string): Record<string, string> {
  const folder = `testdata/diagnose/recurring/${name}`;
  return Object.fromEntries(
    listFolder(folder).map((file) => [
      file.replace('.gz', ''),
      gunzipSync(readFileSync(`${folder}/${file}`)).toString(),
    ]),
  );
}

/** Returns the explanations of the findings with a cause. */
const textOf = (input: TestInput, cause: string, advice = englishAdvice): string =>
  diagnoseText(input)
    .findings.filter((one) => one.cause === cause)
    .flatMap((one) => describeFinding(one, advice).what)
    .map((sentence) => sentence.map(({ text }) => text).join(''))
    .join(' ');

describe('a problem that comes back', () => {
  it.each([
    ['pause-short', 'member-stalled', 'began at 14:17:32 UTC and ended at 14:17:36 UTC.'],
    [
      'quorum-healed',
      'no-quorum',
      'began at 14:17:50 UTC. The log shows that it ended at 14:18:01',
    ],
    ['quorum-ongoing', 'no-quorum', 'began at 14:17:50 UTC.'],
    ['crash', 'crashed', 'began in line'],
  ])('is counted in %s', (name, cause, last) => {
    expect(textOf(recording(name), cause)).toContain(
      `This happened 3 times. The last episode ${last}`,
    );
  });

  it.each([
    ['wiped', 'data-lost', /at least 3 times. The last episode began at 17:31:46 UTC.$/],
    ['empty-majority', 'data-lost', /2 times. .* began at 17:32:09 UTC. .* ended at 17:32:2/],
    ['stale-majority', 'data-lost', /2 times. .* began at 17:32:31 UTC. .* ended at 17:32:/],
    ['forced', 'member-removed', /2 times. .* began at 17:31:57 UTC. .* ended at 17:32:/],
  ])('is counted across the repairs in %s', (name, cause, expected) => {
    expect(textOf(recording(name), cause)).toMatch(expected);
  });

  it('gives the figures of the outage whose end it states', () => {
    expect(textOf(recording('quorum-healed'), 'no-quorum')).toMatch(/From 14:17:5\d UTC/);
  });

  it('names the port of the last failed start', () => {
    const failed = (at: number, port: number) =>
      zap(at, 'discovery failed', {
        level: 'fatal',
        error: `listen tcp 127.0.0.1:${port}: bind: address already in use`,
      });
    const lines = [
      failed(1, 2380),
      zap(5, 'restarting local member', { 'local-member-id': 'a1a1a1a1a1a1a1a1' }),
      zap(6, 'ready to serve client requests'),
      failed(20, 2379),
    ];
    expect(diagnoseText(lines.join('\n')).findings[0]?.values).toMatchObject({
      port: '2379',
      episodes: 2,
    });
  });

  it('is not counted once for each member that has no leader', () => {
    const text = textOf(adviceInput('peer-addresses-changed'), 'no-quorum');
    expect(text).toMatch(/reads fail\.$/);
  });

  it('ends with the last of more outages than are examined', () => {
    const replayed = mapFiles(recording('quorum-healed'), (text) =>
      Array.from({ length: 16 }, (_, at) =>
        text.replaceAll('2027-01-04T14', `2027-01-04T${String(at).padStart(2, '0')}`),
      ).join(''),
    );
    expect(textOf(replayed, 'no-quorum')).toMatch(
      /at least \d+ times\. The last episode began at 15:17:50 UTC\. .* ended at 15:18:01 UTC/,
    );
  });

  const syncs = (...times: number[]) =>
    times.map((at) => zap(at, 'slow fdatasync', { took: '2s' }));

  it.each([
    ['one episode', syncs(10, 20, 30), /10 ms\.$/],
    ['an open episode', syncs(10, 20, 300, 310), /2 separate .* began at 10:04:58 UTC\.$/],
    [
      'an episode that the log outlasts',
      [...syncs(10, 20, 300, 310), zap(900, 'compact tree index')],
      /began at 10:04:58 UTC and ended at 10:05:10 UTC\.$/,
    ],
  ])('describes slow writes in %s', (_, lines, expected) => {
    expect(textOf({ 'oak.log': [...routine(), ...lines].join('\n') }, 'disk-slow')).toMatch(
      expected,
    );
  });
});

const zapAt = (seconds: number, ...[msg, fields]: [string, object?]): string =>
  zap(0, msg, { ...fields, ts: new Date(Date.UTC(2025, 4, 6, 10, 0, seconds)).toISOString() });

const logOf = (lines: readonly string[]) => ({ 'oak.log': [...routine(), ...lines].join('\n') });

const times = (count: number, from: number, step = 1): number[] =>
  Array.from({ length: count }, (_, at) => from + at * step);

const rejected = (error: string) => (at: number) =>
  zapAt(at, 'rejected connection', { 'remote-addr': '10.0.0.9:4100', error });
const expired = rejected('tls: failed to verify certificate: x509: certificate has expired');

describe('an error that repeats', () => {
  const LINES: readonly [string, (at: number) => string][] = [
    ['tls', expired],
    ['auth', (at) => zapAt(at, 'invalid password', { 'user-name': 'app' })],
    ['requests-slow', (at) => zapAt(at, 'apply request took too long', { took: '900ms' })],
    ['cluster-id-mismatch', (at) => zapAt(at, 'request cluster ID mismatch')],
    ['data-inconsistent', (at) => zapAt(at, 'found hash mismatch')],
    ['member-change-rejected', (at) => zapAt(at, 'rejecting member add request')],
    ['request-too-large', (at) => clientv3(at, 'etcdserver: request is too large')],
    ['client-cannot-connect', (at) => clientv3(at, 'dial tcp 10.0.0.1:2379: connection refused')],
  ];

  it.each(LINES)('has its bursts counted for %s', (cause, line) => {
    const input = logOf([10, 300, 900].flatMap((from) => times(12, from)).map(line));
    expect(textOf(input, cause)).toContain(
      '3 bursts, more than a minute apart. The last burst lasted from 10:15:00 UTC to 10:15:11 UTC.',
    );
    expect(textOf(input, cause, chineseAdvice)).toMatch(/3 个时段.*10:15:00 UTC 至 10:15:11 UTC/);
  });

  it.each(LINES)('has no count for one long burst of %s', (cause, line) => {
    expect(textOf(logOf(times(40, 10, 20).map(line)), cause)).toMatch(/^(?!.*burst)./);
  });

  it.each([
    ['in order', (lines: string[]) => lines],
    ['in reverse', (lines: string[]) => lines.toReversed()],
  ])('is counted in a log that is too long to keep, %s', (_, order) => {
    const lines = [10, 10_000, 20_000].flatMap((from) => times(4500, from, 2)).map(expired);
    expect(textOf(logOf(order(lines)), 'tls')).toContain(
      '3 bursts, more than a minute apart. The last burst lasted from 15:33:20 UTC to 18:03:18 UTC.',
    );
  });

  it('gives only the last time of a periodic line', () => {
    expect(textOf(logOf(times(4500, 10, 90).map(expired)), 'tls')).toMatch(
      /^(?!.*burst).*The last of these messages is from 02:28:40 UTC/,
    );
  });

  it('does not take the lines that were dropped from a long log for gaps', () => {
    const syncs = times(4500, 10, 5).map((at) =>
      zapAt(at, 'slow fdatasync', { took: `${1000 + ((at * 7919) % 997)}ms` }),
    );
    expect(textOf(logOf(syncs), 'disk-slow')).toMatch(/^(?!.*episode)./);
  });

  it.each([
    [[600, 1200, 1800], 4000],
    [[2031, 6051, 6071, 6091], 10],
  ])('does not mix up pauses at %j with the late heartbeats of a long log', (pauses, from) => {
    const late = (millis: number) => (at: number) =>
      zapAt(at, 'leader failed to send out heartbeat on time; took too long', {
        to: 'b1b1b1b1b1b1b1b1',
        'exceeded-duration': `${millis + ((at * 7919) % 389)}ms`,
      });
    const isAwake = (at: number) => pauses.every((end) => at > end || at < end - 10);
    const input = logOf(
      [...pauses, ...times(6000, from, 2).filter(isAwake)]
        .toSorted((a, b) => a - b)
        .map((at) => late(pauses.includes(at) ? 8000 : 10)(at)),
    );
    expect(textOf(input, 'disk-slow')).toMatch(/^(?!.*episode)./);
    expect(textOf(input, 'member-stalled')).toMatch(/^(?!.*last episode)./);
  });

  it('is not counted twice because of a log in local time', () => {
    const local = times(5, 10).map(
      (at) =>
        `2025-05-06 18:00:${at}.000000 W | rafthttp: request cluster ID mismatch (got a want b)`,
    );
    const utc = times(5, 10).map((at) => zapAt(at, 'request cluster ID mismatch'));
    const input = { 'elm.log': local.join('\n'), ...logOf(utc) };
    expect(textOf(input, 'cluster-id-mismatch')).toMatch(/^(?!.*burst)./);
  });
});

describe('a member that is down', () => {
  it('is said to have come back before', () => {
    expect(textOf(recording('quorum-ongoing'), 'member-down')).toContain(
      'Its log shows 2 earlier restarts.',
    );
  });
});

it('counts a directory that was copied again after a repair', () => {
  const { before, after } = recordedRepair('copied-directory-3.5');
  const later = mapFiles(before, (text) => text.replaceAll(/\d{4}(?=-\d\d-\d\dT)/g, '2031'));
  const twice = mapFiles(after, (text, file) => text + (later[file] ?? ''));
  expect(textOf(after, 'data-lost')).toMatch(/^(?!.*This happened)./);
  expect(textOf(twice, 'data-lost')).toMatch(/^(?!.*no later sign).*This happened 2 times/);
});

const fatal = (at: number, error: string) => zap(at, 'discovery failed', { level: 'fatal', error });
const NOT_LOCAL = 'listen tcp 10.0.0.7:2380: bind: cannot assign requested address';
const SERVED = [
  zap(5, 'restarting local member', { 'local-member-id': 'a1a1a1a1a1a1a1a1' }),
  zap(6, 'ready to serve client requests'),
];

it('names a corrected setting within the finding about the next one', () => {
  const input = logOf([
    fatal(1, NOT_LOCAL),
    ...SERVED,
    fatal(20, 'couldn\'t find local name "oak" in the initial cluster configuration'),
  ]);
  const { findings } = diagnoseText(input);
  expect(findings.map(({ rule, isOver }) => [rule, isOver])).toEqual([
    ['start-name-not-listed', undefined],
  ]);
  expect(textOf(input, 'bad-config')).toMatch(/past problem: .*10.0.0.7.*until 10:00:06 UTC/);
  expect(textOf(input, 'bad-config', chineseAdvice)).toContain('持续到 10:00:06 UTC');
});

it('masks the names in a past problem', () => {
  const input = logOf([
    fatal(1, 'couldn\'t find local name "payroll7" in the initial cluster configuration'),
    ...SERVED,
    fatal(20, NOT_LOCAL),
  ]);
  const diagnosis = diagnoseText(input);
  expect(JSON.stringify(diagnosis.findings[0]?.past)).toContain('payroll7');
  expect(JSON.stringify(masked(diagnosis))).not.toContain('payroll7');
});
