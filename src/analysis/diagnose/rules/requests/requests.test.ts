import { describe, expect, it } from 'vitest';
import { REQUESTS_RULES } from '#analysis/diagnose/rules/requests.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { capnslog, journal, routine, zap } from '#analysis/diagnose/testing/timed-lines.ts';

const findingsOf = (lines: string[]) =>
  diagnoseText(lines.join('\n')).findings.filter(({ rule }) =>
    REQUESTS_RULES.some(({ id }) => id === rule),
  );
const rulesOf = (lines: string[]) => findingsOf(lines).map(({ rule }) => rule);

const slow = (at: number, took: string, fields: object = {}) =>
  zap(at, 'apply request took too long', { took, request: 'key:"/shop/cart" ', ...fields });
const three = [slow(20, '700ms'), slow(21, '1.7s'), slow(22, '2.7s')];
const trace = (at: number, duration: string) => zap(at, 'trace[41] range', { duration });
const failed = (error: string) => zap(1, 'failed to apply request', { error });
const apiServer = (error: string) =>
  `E0506 10:00:01.000000       1 status.go:71] apiserver received an error: ${error}`;

describe('slow requests', () => {
  it.each<[string, string[], string[]]>([
    ['an excerpt of one', [slow(1, '130ms'), trace(1, '131ms')], ['requests-slow']],
    [
      '3.3',
      [
        capnslog(
          1,
          'etcdserver: read-only range request "key:\\"/a\\" " with result "size:5" took too long (1.2s) to execute',
        ),
      ],
      ['requests-slow'],
    ],
    ['two in a long log', [...routine(), slow(5, '130ms'), slow(9, '112ms')], []],
    [
      'two in a healthy excerpt',
      [...routine(6), slow(5, '130ms'), trace(5, '131ms'), slow(9, '112ms')],
      [],
    ],
    [
      'many in a long log',
      [...routine(), ...Array.from({ length: 10 }, (_, at) => slow(at + 2, '150ms'))],
      ['requests-slow'],
    ],
    [
      'during an election',
      [...routine(), ...three, zap(22, 'raft.node: a1 elected leader b2 at term 3')],
      [],
    ],
    [
      'password hashing',
      [slow(1, '180ms', { request: 'header:<ID:1 > auth_user_add:<name:ann>' })],
      [],
    ],
    [
      'a large range',
      [slow(1, '2s', { response: 'range_response_count:52000 size:81000000' })],
      ['requests-slow-large-range'],
    ],
    [
      'ReadIndex',
      [zap(1, 'waiting for ReadIndex response took too long, retrying'), slow(2, '1.4s')],
      ['requests-slow-read-index'],
    ],
    [
      'a defragmentation',
      [...three, zap(22, 'finished defragmenting directory', { took: '4s' })],
      ['requests-slow-defragmentation'],
    ],
    [
      'a long compaction',
      [...three, zap(22, 'finished scheduled compaction', { took: '4s' })],
      ['requests-slow-compaction'],
    ],
    [
      'a quick compaction',
      [...three, zap(21, 'finished scheduled compaction', { took: '4ms' })],
      ['requests-slow'],
    ],
    ['a backlog', [apiServer('etcdserver: too many requests')], ['requests-backlog']],
    ['an HTTP rate limit', [zap(1, 'revoked lease'), apiServer('429 too many requests')], []],
    [
      'a failed leader',
      [apiServer('etcdserver: request timed out, possibly due to previous leader failure')],
      [],
    ],
  ])('%s', (_, lines, expected) => {
    expect(rulesOf(lines)).toEqual(expected);
  });

  it('reads the duration and size of a slow read in capnslog', () => {
    const line = capnslog(
      1,
      'etcdserver: read-only range request "key:\\"/a\\" " with result ' +
        '"range_response_count:4100 size:9200000" took too long (1.24s) to execute',
    );
    expect(findingsOf([line])[0]?.values).toMatchObject({
      worst: '1.2s',
      keys: 4100,
      megabytes: 9.2,
    });
  });

  it('counts each request once, and those during slow writes', () => {
    const sync = zap(22, 'slow fdatasync', { took: '3s' });
    expect(findingsOf([...three, trace(22, '2.7s'), sync, slow(200, '110ms')])).toMatchObject([
      { rule: 'requests-slow-disk', role: 'consequence', values: { count: 4, someDuring: 3 } },
    ]);
  });
});

describe('the quota', () => {
  const raised = zap(1, 'alarm raised', { alarm: 'NOSPACE', from: 'a1a1a1a1a1a1a1a1' });
  const disarmed = zap(9, 'alarm disarmed', { alarm: 'NOSPACE' });

  it.each([
    raised,
    capnslog(1, 'etcdserver: alarm NOSPACE raised by peer a1a1a1a1a1a1a1a1'),
    capnslog(1, 'etcdserver: applying raft message exceeded backend quota'),
    capnslog(1, 'etcdhttp: /health error due to an alarm memberID:77 alarm:NOSPACE'),
    zap(1, 'serving /health false due to an alarm', { alarm: 'memberID:77 alarm:NOSPACE ' }),
    failed('etcdserver: no space'),
    apiServer('etcdserver: mvcc: database space exceeded'),
    'Error: etcdserver: mvcc: database space exceeded',
    journal(1, 'k3s[9]', 'level=warning msg="Alarms on etcd server: [memberID:77 alarm:NOSPACE]"'),
  ])('is full: %s', (line) => {
    expect(rulesOf([line])).toEqual(['quota-exceeded']);
  });

  it.each([
    zap(1, 'enabled backend quota with default value', { 'quota-size': '2.1 GB' }),
    zap(1, 'alarm raised', { alarm: 'CORRUPT' }),
    capnslog(1, 'etcdserver: no space left on device'),
    disarmed,
  ])('is not full: %s', (line) => {
    expect(rulesOf([line])).toEqual([]);
  });

  it('says that the alarm was disarmed only if it stayed so', () => {
    expect(findingsOf([raised, disarmed])[0]?.values['overAt']).toBe('10:00:09 UTC');
    const again = zap(20, 'alarm raised', { alarm: 'NOSPACE' });
    expect(findingsOf([raised, disarmed, again])[0]?.values).not.toHaveProperty('overAt');
  });
});

describe('authentication', () => {
  it.each([
    ['auth-token', capnslog(1, 'auth: invalid auth token: abcdefgh.41')],
    [
      'auth-token',
      journal(1, 'patroni[9]', "ERROR: <InvalidAuthToken error: 'etcdserver: invalid auth token'>"),
    ],
    [
      'auth-jwt',
      `${zap(1, 'failed to parse a JWT token', { error: 'Token is expired' })}\n${zap(1, 'invalid auth token')}`,
    ],
    ['auth-old-revision', failed('auth: revision in header is old')],
    ['auth-password', zap(1, 'invalid password', { 'user-name': 'ann' })],
    [
      'auth-password',
      capnslog(1, 'etcdserver: invalid authentication request to user ann was issued'),
    ],
    ['auth-password', 'Error: etcdserver: authentication failed, invalid user ID or password'],
    ['auth-permission', failed('auth: permission denied')],
    ['auth-permission', apiServer('etcdserver: permission denied')],
    ['auth-no-user', failed('auth: user name is empty')],
  ])('%s: %s', (rule, line) => {
    expect(rulesOf([line])).toEqual([rule]);
  });

  it.each([
    ['the startup warning', [zap(1, 'simple token is not cryptographically signed')]],
    ['an expired token', [zap(1, 'deleted a simple token', { 'user-name': 'ann' })]],
    ['file permissions', [failed('open /srv/auth: permission denied')]],
    ['one rejected token in a long log', [...routine(), zap(9, 'invalid auth token')]],
  ])('ignores %s', (_, lines) => {
    expect(rulesOf(lines)).toEqual([]);
  });

  it('names the user who lacks a permission', () => {
    const request = 'header:<ID:1 username:"ann" auth_revision:4 > put:<key:"a" value_size:1 >';
    const line = zap(1, 'failed to apply request', { request, error: 'auth: permission denied' });
    expect(findingsOf([line])[0]?.values['user']).toBe('ann');
  });

  it('does not quote a token', () => {
    const [finding] = findingsOf([capnslog(1, 'auth: invalid auth token: abcdefgh.41')]);
    expect(finding?.evidence[0]?.text).toMatch(/invalid auth token: …$/);
  });
});
