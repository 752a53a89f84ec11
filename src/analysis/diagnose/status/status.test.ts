import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { detectStatusFormats } from '#analysis/diagnose/status/read-status.ts';
import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

const recorded = (name: string) => readFileSync(`testdata/diagnose/status/${name}.txt`, 'utf8');

/** Returns each matching command of a recorded session, with its output. */
const commands = (name: string, pattern: RegExp) =>
  nonEmpty(
    recorded(name)
      .split(/^(?=\$ )/m)
      .map((text) => [text.slice(0, text.indexOf('\n')), text] as const)
      .filter(([command]) => pattern.test(command)),
    'commands',
  );

const rulesOf = (text: string) =>
  diagnoseText(text).findings.map(
    ({ rule, member, isCertain }) => `${rule} ${member ?? '-'}${isCertain ? '' : '?'}`,
  );

describe('output recorded from etcd 3.5.16', () => {
  it.each(['healthy', 'healthy-etcdctl-3.4', 'healthy-metrics'])('%s has no finding', (name) => {
    const { findings, files } = diagnoseText(recorded(name));
    expect(findings).toEqual([]);
    expect(files[0]?.kinds).toContain('status');
  });

  it.each(commands('healthy', /status|health|member/))('%s is recognized', (command, text) => {
    const formats = detectStatusFormats({ file: 0, fileName: 'a', firstLine: 1, text });
    expect(formats).toEqual([command.split(' ').slice(2, 4).join(' ')]);
  });

  it.each(commands('healthy', /member list/))('%s gives exact IDs and names', (_, text) => {
    expect(diagnoseText(text).members[0]).toMatchObject({
      name: 'a',
      id: '7fa0243da41856f2',
      peerUrls: ['http://127.0.0.1:25011'],
      clientUrls: ['http://127.0.0.1:25010'],
    });
  });

  it.each(commands('nospace', /endpoint|alarm list -w [^t]/))('%s shows NOSPACE', (_, text) => {
    expect(rulesOf(text)).toEqual(['status-nospace-alarm -']);
  });

  it.each(commands('member-down', /endpoint/))('%s shows the stopped member', (_, text) => {
    expect(rulesOf(text)).toEqual(['status-no-response 127.0.0.1:25030?']);
  });

  it.each(commands('no-quorum', /endpoint/))('%s shows the lost quorum', (command, text) => {
    expect(rulesOf(text)).toEqual([`status-no-leader -${command.includes('health') ? '?' : ''}`]);
  });
});

const ID = ['', 'a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2', 'c3c3c3c3c3c3c3c3'];
const url = (n: number) => `https://10.4.0.${n}:2379`;
const row = (n: number, isLeader: boolean, rest = '7, 90000, 90000, ') =>
  `${url(n)}, ${ID[n]}, 3.5.9, 25 MB, ${isLeader}, false, ${rest}\n`;
const oldRow = (n: number, isLeader: boolean) =>
  `| ${url(n)} | ${ID[n]} | 3.3.25 | 25 MB | ${isLeader} | 7 | 900 |\n`;
const newRow = (size: string, quota: string) =>
  `${url(1)}, ${ID[1]}, 3.6.4, 3.6.0, ${size}, 300 MB, 85%, ${quota}, true, false, 7, 9, 9, , , false`;
const listed = (n: number) => `${ID[n]}, started, m${n}, https://10.4.0.${n}:2380, ${url(n)}\n`;
const LIST = listed(1) + listed(2) + listed(3);
const UNSTARTED = 'd4d4d4d4d4d4d4d4, unstarted, , https://10.4.0.4:2380, , ';
const PROMPT = '# etcdctl endpoint status\n';
const json = (...clusterIds: number[]) =>
  JSON.stringify(
    clusterIds.map((cluster_id, at) => ({
      Endpoint: url(at + 1),
      Status: { header: { cluster_id, member_id: at + 1 }, version: '3.4.27', leader: 1 },
    })),
    null,
    2,
  );
const histogram = (name: string, fast: number, total: number) =>
  [`0.008"} ${fast}`, `0.256"} ${fast}`, `0.512"} ${total}`, `+Inf"} ${total}`]
    .map((end) => `etcd_disk_${name}_duration_seconds_bucket{le="${end}\n`)
    .join('');
const unhealthy = (error: string) => `${url(1)} is unhealthy: failed to commit proposal: ${error}`;
const v2 = (n: number, isUp: boolean) =>
  isUp
    ? `member ${ID[n]} is healthy: got healthy result from ${url(n)}\n`
    : `member ${ID[n]} is unreachable: [${url(n)}] are all unreachable\n`;

it.each([
  ['one follower', row(2, false)],
  [
    'three followers of 3.3, which may be part of five',
    [1, 2, 3].map((n) => oldRow(n, false)).join(''),
  ],
  ['a leader change between two commands', row(1, true) + PROMPT + row(2, true, '8, 9, 9, ')],
  ['a leader change during one command', LIST + row(1, true) + row(2, true, '8, 90000, 90000, ')],
  ['one member at two addresses', row(1, true) + row(1, true).replace('10.4.0.1', '127.0.0.1')],
  ['a busy cluster', row(1, true) + row(2, false, '7, 87000, 86900, ')],
  ['a lagging learner', row(1, true) + row(2, false, '7, 9, 9, ').replace('false, 7', 'true, 7')],
  ['a learner in a health check', unhealthy('etcdserver: rpc not supported for learner')],
  ['a large database with an unknown quota', row(1, true).replace('25 MB', '2.1 GB')],
  ['a quota that is shown as zero', newRow('2.1 GB', '0 B')],
  ['a database at half its quota', newRow('4.1 GB', '8.6 GB')],
  ['a list before and after a member starts', listed(1) + UNSTARTED + '\n' + listed(1) + listed(2)],
  ['one cluster ID', json(5, 5)],
  ['rare slow fsyncs', histogram('wal_fsync', 9950, 10_000)],
  ['too few fsyncs', histogram('wal_fsync', 50, 60)],
  ['a healthy v2 cluster', v2(1, true) + v2(2, true) + 'cluster is healthy'],
])('reports nothing for %s', (_, text) => {
  expect(causesOf(text)).toEqual([]);
});

it.each([
  [`${LIST}memberID:${BigInt(`0x${ID[2]}`)} alarm:CORRUPT`, 'status-corrupt-alarm m2?'],
  [LIST + UNSTARTED, 'member-unstarted d4d4d4d4d4d4d4d4'],
  [`${listed(1)}${UNSTARTED}true`, 'member-unstarted d4d4d4d4d4d4d4d4'],
  ['{"health":"false","reason":"ALARM NOSPACE"}', 'status-nospace-alarm -'],
  [newRow('2.1 GB', '2.1 GB'), `status-at-quota ${ID[1]}`],
  [
    'etcd_mvcc_db_total_size_in_bytes 2.1e+09\netcd_server_quota_backend_bytes 2.147483648e+09',
    'status-at-quota -',
  ],
  [json(5, 6), 'status-separate-clusters -'],
  [listed(1) + PROMPT + listed(2), 'status-separate-clusters -?'],
  [
    (listed(1) + PROMPT + listed(2)).replaceAll(/\w{16}/g, '8e9e05c52164694d'),
    'status-separate-clusters -?',
  ],
  [row(1, true) + row(2, true), 'status-several-leaders -'],
  [row(1, true) + row(2, true, '3, 9, 9, '), 'status-several-leaders -?'],
  [
    (row(1, true) + row(2, true)).replaceAll(/\w{16}/g, '8e9e05c52164694d'),
    'status-several-leaders -?',
  ],
  [LIST + [1, 2, 3].map((n) => oldRow(n, false)).join(''), 'status-no-leader -'],
  ['etcd_server_has_leader 0', 'status-no-leader -?'],
  [v2(1, false) + v2(2, false), 'status-no-leader -?'],
  [`${listed(1)}${UNSTARTED}false`, 'status-unstarted-members -'],
  [
    LIST + row(1, true) + row(3, false, '7, 9, 9, etcdserver: no leader'),
    'status-member-isolated m3?',
  ],
  [v2(1, true) + v2(2, true) + v2(3, false), `status-no-response ${ID[3]}?`],
  [LIST + row(1, true) + row(2, false, '7, 900, 900, '), 'status-replication-lag m2?'],
  [LIST + row(1, true, '7, 90000, 80000, '), 'status-apply-lag m1?'],
  [
    `${histogram('wal_fsync', 900, 1000)}etcd_server_id{server_id="${ID[2]}"} 1\n${LIST}`,
    'status-slow-fsync m2',
  ],
  [histogram('backend_commit', 900, 1000), 'status-slow-commit -'],
])('case %#: reports $1', (text, expected) => {
  expect(rulesOf(text)).toEqual([expected]);
});

it.each([
  [unhealthy('x509: certificate signed by unknown authority'), 'tls'],
  [
    `transport: authentication handshake failed: tls: bad certificate\n${unhealthy('context deadline exceeded')}`,
    'tls',
  ],
  [
    '[{"endpoint":"a:2379","health":false,"error":"x509: certificate has expired or is not yet valid"}]',
    'tls',
  ],
  [unhealthy('etcdserver: user name is empty'), 'auth'],
  [unhealthy('etcdserver: authentication failed, invalid user ID or password'), 'auth'],
])('case %#: reports a rejected client as $1, and not as a member that is down', (text, cause) => {
  expect(causesOf(text)).toEqual([`${cause} -`]);
});

it('keeps the scrapes of two members apart', () => {
  const scrape = (n: number, fast: number) =>
    `${histogram('wal_fsync', fast, 1000)}etcd_server_id{server_id="${ID[n]}"} 1\n`;
  expect(diagnoseText(scrape(1, 1000) + scrape(2, 900)).findings).toMatchObject([
    {
      member: ID[2],
      values: { worst: '256ms', count: 100, total: 1000 },
      evidence: [{ line: 7 }, { line: 9 }],
    },
  ]);
});
