import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { lessonFor, reproduceFinding } from '#analysis/findings/reproduce.ts';
import { elementAt } from '#base/assert.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const ENTRY = /^\{"level":"\w+","ts":"([^"]+)".*?"msg":"((?:[^"\\]|\\.)*)".*$/gm;

/** The ways in which a log viewer or a paste drops zap's fields. */
const CUTS: Readonly<Record<string, (text: string) => string>> = {
  'the time and the message': (text) => text.replaceAll(ENTRY, '$1 $2'),
  'JSON without fields': (text) => text.replaceAll(/("msg":"(?:[^"\\]|\\.)*").*$/gm, '$1}'),
};

const zap = (second: number, message: string, fields = ''): string =>
  `{"level":"warn","ts":"${new Date(Date.UTC(2026, 8, 14, 7, 0, second)).toISOString()}",` +
  `"caller":"etcdserver/server.go:1","msg":"${message}"${fields}}\n`;

const PROBE = 'prober detected unhealthy status';
const PEER = ',"remote-peer-id":"8605887cbbb4bae5"';
const READY = 'ready to serve client requests';

function findingsOf(input: string | Files): string[] {
  const result = resultOf(input);
  const findings = result.type === 'ok' ? result.diagnosis.findings : [];
  return findings.map(({ rule, isCertain }) => `${rule}${isCertain ? '' : '?'}`);
}

it('reports drops that name no peer as uncertain', () => {
  expect(diagnoseText(filesAt('excerpts/drops-without-a-peer.log')).findings).toMatchObject([
    { rule: 'peer-fields-missing', cause: 'network', isCertain: false, evidence: [{ count: 4 }] },
  ]);
});

it('reports a failed probe that is cut off before its error', () => {
  const line = zap(0, PROBE, `${PEER},"rtt":"0s"`);
  expect(findingsOf(line.replace('"0s"}', '"0').repeat(2))).toEqual(['peer-fields-missing?']);
  expect(findingsOf(line.repeat(2))).toEqual([]);
});

it.each([
  ['corrupt-alarm-after-a-full-quota', ['hash-mismatch', 'quota-exceeded']],
  ['corrupt-alarm-as-pairs', ['hash-mismatch']],
  ['corrupt-alarm-cut-by-a-pager', ['hash-mismatch']],
  ['corrupt-alarm-cut', ['hash-mismatch']],
  ['drops-long-before-a-disconnection', ['peer-fields-missing?']],
  ['member-keeps-campaigning', ['member-campaigning?']],
  ['probes-cut-in-the-error', ['peer-fields-missing?']],
])('reports the problem in %s.log', (name, findings) => {
  expect(findingsOf(filesAt(`cut/${name}.log`))).toEqual(findings);
});

it('does not say that the fields which it quotes are missing', () => {
  const input = filesAt('cut/probes-as-pairs.log');
  expect(findingsOf(input)).toEqual(['peer-fields-missing?']);
  const text = JSON.stringify(englishAdvice.rules['peer-fields-missing']);
  expect(text).toContain('could not be read');
  expect(text).not.toMatch(/lack|incomplete/);
});

describe('the type of an alarm', () => {
  const HEALTH = 'serving /health false due to an alarm';
  const QUOTA = zap(0, 'message exceeded backend quota; raising alarm');

  it.each([
    zap(0, 'alarm raised').replace('}\n', ',"alarm":"'),
    zap(0, HEALTH).replace('}\n', ',"alarm":"memberID:12 alarm:'),
    '2026-09-14T07:00:00.000Z\twarn\tetcdserver/apply.go:1\talarm raised\t{"alarm": "',
    '2026-09-14T07:00:00.000Z alarm raised alarm=',
    `2026-09-14T07:00:00.000Z ${HEALTH} alarm="memberID:12 alarm:`,
    '2026-09-14 07:00:00.000000 W | etcdserver/api/etcdhttp: /health error due to memberID:12 alarm:',
    '2026-09-14 07:00:00.000000 W | etcdserver: alarm ',
  ])('is read from as much as follows %s', (start) => {
    for (const marker of ['', '>', '…', '...'])
      for (const [words, finding] of [
        [['CORRUPT', 'CORR', 'C'], 'hash-mismatch'],
        [['NOSPACE', 'NOS'], 'quota-exceeded'],
        [['NO', 'N'], 'alarm-fields-missing?'],
      ] as const)
        for (const word of words)
          expect(findingsOf(`${start}${word}${marker}\n`), word + marker).toEqual([finding]);
  });

  describe.each(['', '>'])('in a line that is cut with "%s"', (marker) => {
    const cutAt = (value: string): string =>
      zap(0, HEALTH).replace('}\n', `,"alarm":"memberID:12${value}${marker}\n`);

    it.each([
      'Is this NOSPACE or something else?',
      'CORRUPT, I guess',
      'Can you help?',
      '# grep NOSPACE etcd.{log,1}',
    ])('does not come from the next line: %s', (next) => {
      expect(findingsOf(`${cutAt('')}${next}\n`)).toEqual(['alarm-fields-missing?']);
      expect(findingsOf(`${cutAt(' alarm:CORR')}${next}\n`)).toEqual(['hash-mismatch']);
    });

    it('leaves the output of alarm list its member', () => {
      const { findings } = diagnoseText(`${cutAt('')}memberID:4278255360 alarm:CORRUPT\n`);
      expect(findings).toMatchObject([{ cause: 'data-inconsistent', member: 'ff00ff00' }]);
    });
  });

  it('is read from a line that is both wrapped and cut', () => {
    const line = zap(0, HEALTH).replace('}\n', ',"alarm":"memberID:12 alarm:CORRUPT');
    for (const width of [60, 80, 100, 120])
      expect(findingsOf(line.replaceAll(new RegExp(`.{${width}}`, 'g'), '$&\n'))).toEqual([
        'hash-mismatch',
      ]);
  });

  it.each(['CONTAINER ID   IMAGE', 'C:\\Users\\me>', 'CLUSTER is down'])(
    'is not the start of the next line: %s',
    (next) => {
      const line = zap(0, HEALTH).replace('}\n', ',"alarm":"memberID:12 alarm:');
      expect(findingsOf(`${line}\n${next}\n`)).toEqual(['alarm-fields-missing?']);
    },
  );

  it.each(['alarm raised\talarm=CORRUPT from=ff', `${HEALTH}\talarm=memberID:12 alarm:CORRUPT`])(
    'is read from wrapped pairs: %s',
    (rest) => {
      const line = `2026-09-14T07:00:00.000Z\twarn\tetcdserver/server.go:12\t${rest}`;
      for (const text of [`${line}\nhello`, line.replaceAll(/.{60}/g, '$&\n')])
        expect(findingsOf(text), text).toEqual(['hash-mismatch']);
    },
  );

  it.each([
    ['CORRUPT', 'status-corrupt-alarm'],
    ['NOSPACE', 'status-nospace-alarm'],
  ])('keeps the member that alarm list names beside a cut %s', (type, rule) => {
    const { findings } = diagnoseText({
      'etcd.log': zap(0, HEALTH).replace('}\n', `,"alarm":"memberID:12 alarm:${type}>\n`),
      'alarms.txt': `memberID:4278255360 alarm:${type}\n`,
    });
    expect(findings).toMatchObject([{ rule, member: 'ff00ff00' }]);
    expect(findings[0]?.evidence).toHaveLength(2);
  });

  const capnslog = (rest: string): string => `2026-09-14 07:00:00.000000 W | ${rest}\n`;

  it.each([
    ['CORRUPT', 'hash-mismatch'],
    ['NOSPACE', 'quota-exceeded'],
  ])('is no fragment in a whole capnslog line about %s', (type, rule) => {
    const line = capnslog(`etcdhttp: /health error due to memberID:12 alarm:${type} `);
    const alarms = `memberID:12 alarm:${type}\n`;
    expect(findingsOf({ 'etcd.log': line, 'alarms.txt': alarms })).toEqual([rule]);
  });

  it('does not hide the member that a whole line names', () => {
    const { findings } = diagnoseText({
      'a.log': capnslog('etcdserver: alarm NOSPACE raised by>'),
      'b.log': capnslog('etcdserver: alarm NOSPACE raised by peer ff00ff00'),
    });
    expect(findings).toMatchObject([{ rule: 'quota-exceeded', member: 'ff00ff00' }]);
  });

  it('is read from a console line that wraps after its brace', () => {
    const line =
      `2026-09-14T07:00:00.000Z\twarn\tetcdserver/server.go:12\t${HEALTH}\t{\n` +
      '"alarm": "memberID:9657275197934254821 alarm:NOSPACE "}\n';
    expect(findingsOf(line)).toEqual(['quota-exceeded']);
  });

  it('is not read from the key of a request', () => {
    const line =
      '2026-09-14 07:00:00.000000 W | etcdserver: read-only range request ' +
      '"key:\\"/health error due to NOSPACE\\" " with result "size:5" took too long (150ms) to execute';
    expect(findingsOf(line)).not.toContain('quota-exceeded');
  });

  it('is read from the line that disarms it', () => {
    const disarmed = zap(9, 'alarm disarmed').replace('}', ',"alarm":"NOSP');
    expect(diagnoseText(QUOTA + disarmed).findings).toMatchObject([{ isOver: true }]);
  });

  it('has neither cause, and no replay, if it is not visible', () => {
    const diagnosis = diagnoseText(zap(0, HEALTH));
    const finding = elementAt(diagnosis.findings, 0);
    expect(finding).toMatchObject({ cause: 'unknown-alarm', isCertain: false });
    expect(reproduceFinding(finding, diagnosis)).toBeUndefined();
    expect(lessonFor(finding)).toBeUndefined();
  });

  it.each([HEALTH, 'alarm raised'])('is not taken from an earlier full quota for "%s"', (text) => {
    expect(findingsOf(QUOTA + zap(60, text))).toEqual(['quota-exceeded', 'alarm-fields-missing?']);
  });

  it.each([zap(0, '/health error due to timeout'), zap(0, HEALTH, ',"alarm":"memberID:12 "')])(
    'is not unknown in a whole line that shows no alarm: %s',
    (line) => {
      expect(findingsOf(line)).toEqual([]);
    },
  );
});

it.each([
  `2026-09-14T07:00:00.000Z\twarn\trafthttp/probing_status.go:68\t${PROBE}\t` +
    '{"remote-peer-id": "8605887cbbb4bae5", "error": "dial tcp 127.0.0.1:23391: i/o ti>',
  '2026-09-14 07:00:00.000000 W | rafthttp: health check for peer 8605887cbbb4bae5 could not ' +
    'connect: dial tcp 127.0.0.1:23391: conn',
])('reports a failed probe that is cut off in its error: %s', (line) => {
  expect(findingsOf(`${line}\n`.repeat(2))).toEqual(['peer-fields-missing?']);
});

describe("a failed probe in capnslog's format", () => {
  const probe = (error: string): string =>
    '2026-09-14 07:00:00.000000 W | rafthttp: health check for peer 8605887cbbb4bae5 could not ' +
    `connect: ${error}\n`;

  it.each([
    'dial tcp 10.0.0.1:2380: connect: connection refused',
    'dial tcp [::1]:2380: getsockopt: no route to host',
    'dial tcp 10.0.0.1:2380: connect: network is unreachable',
    'dial tcp 10.0.0.1:2380: i/o timeout',
    'dial tcp: lookup etcd-2 on 10.0.0.53:53: no such host',
    'dial tcp: lookup etcd-2 on 10.0.0.53:53: server misbehaving',
  ])('is reported wherever "%s" is cut', (error) => {
    for (const end of sampleEvery(5, [...Array(error.length).keys()]))
      for (const text of [error.slice(0, end), `${error.slice(0, end)}>`])
        expect(findingsOf(probe(text).repeat(2)), text).toEqual(['peer-fields-missing?']);
  });

  it.each([
    'socket: too many open files',
    'connect: permission denied',
    'connect: cannot assign requested address',
    'connect: protocol error',
    'lookup etcd-2 on 10.0.0.53:53: lame referral',
    'lookup etcd-2 on 10.0.0.53:53: no answer from DNS server',
    'lookup etcd-2 on 10.0.0.53:53: dial udp 10.0.0.53:53: socket: too many open files',
  ])('is not taken for a cut one if it ends in "%s"', (error) => {
    const log = probe(`dial tcp 10.0.0.1:2380: ${error}`).repeat(3);
    expect(findingsOf(log)).not.toContain('peer-fields-missing?');
  });
});

it.each(['peer became inactive', 'received signal; shutting down'])(
  'reports probes that fail long before "%s", unless they have stopped failing',
  (message) => {
    const probes = Array.from({ length: 60 }, (_, at) => zap(5 * at, PROBE)).join('');
    expect(findingsOf(probes + zap(300, message))).toEqual(['peer-fields-missing?']);
    for (const at of [400, 900])
      expect(findingsOf(probes + zap(at, message) + zap(at + 5, PROBE))).toEqual([]);
  },
);

describe.each(Object.entries(CUTS))('a log that is reduced to %s', (_, cut) => {
  it.each([
    'dropped internal Raft message since sending buffer is full (overloaded network)',
    PROBE,
    'failed to reach the peer URL',
    'failed to get version',
    'rejected Raft message from removed member',
    'rejected stream from remote peer because it was removed',
  ])('has an uncertain finding for "%s"', (message) => {
    const log = [0, 5, 10].map((second) => zap(second, message, PEER)).join('');
    expect(findingsOf(cut(log))).toEqual(['peer-fields-missing?']);
  });

  it.each([
    'discovery failed',
    'bootstrap failed',
    'checkInitialHashKV failed',
    'creating peer listener failed',
    'failed to preallocate space when creating a new WAL',
    'failed to save Raft hard state and entries',
  ])('has an uncertain finding for "%s"', (message) => {
    const log = zap(0, READY) + zap(5, message, ',"error":"no space left on device"');
    expect(findingsOf(cut(log))).toEqual(['error-fields-missing?']);
  });

  it.each(['../real-logs/12-nospace', 'repairs/free-space-3.5', 'advice/corrupt-leader/cp2.log'])(
    'does not guess the type of the alarm in %s',
    (path) => {
      expect(findingsOf(mapFiles(filesAt(path), cut))).toEqual(['alarm-fields-missing?']);
    },
  );

  it('does not guess the type of the alarm that fails a health check', () => {
    const log = zap(0, 'serving /health false due to an alarm', ',"alarm":"alarm:NOSPACE"');
    expect(findingsOf(cut(log))).toEqual(['alarm-fields-missing?']);
  });

  it.each([
    ['message exceeded backend quota; raising alarm', 'quota-exceeded'],
    ['failed compaction hash check', 'hash-mismatch'],
  ])('takes the cause of an alarm from "%s"', (message, rule) => {
    expect(findingsOf(cut(zap(0, message) + zap(0, 'alarm raised')))).toEqual([rule]);
  });

  it('has an uncertain finding if an outage lasts longer than a restart', () => {
    const log = zap(0, 'peer became inactive') + zap(200, PROBE);
    expect(findingsOf(cut(log))).toEqual(['peer-fields-missing?']);
  });

  it('keeps the finding beside an unrelated one', () => {
    const log = zap(0, 'invalid auth token').repeat(9) + zap(5, PROBE) + zap(10, PROBE);
    expect(findingsOf(cut(log))).toContain('peer-fields-missing?');
  });

  it.each([
    ['the peer is back', zap(0, PROBE) + zap(3, 'peer became active') + zap(5, PROBE)],
    ['the member has just started', zap(0, 'starting remote peer') + zap(30, PROBE)],
    ['the peer may be restarting', zap(0, 'peer became inactive') + zap(49, PROBE)],
    ['the probes have stopped failing', zap(0, PROBE) + zap(600, READY)],
  ])('has no finding if %s', (_case, log) => {
    expect(findingsOf(cut(log))).toEqual([]);
  });

  it.each(['01-fresh-start', '10-learner-promoted', '11-leader-removed'])(
    'does not report the routine failures in %s',
    (name) => {
      const logs = Object.entries(filesAt(`../real-logs/${name}`)).filter(([path]) =>
        path.endsWith('.log'),
      );
      for (const some of [nonEmpty(logs, 'logs'), ...logs.map((one) => [one])])
        expect(findingsOf(mapFiles(Object.fromEntries(some), cut)).join()).not.toContain('fields');
    },
  );
});
