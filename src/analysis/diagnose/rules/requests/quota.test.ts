import { describe, expect, it } from 'vitest';
import { diagnoseText, type TestInput } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt } from '#analysis/diagnose/testing/recordings.ts';
import { capnslog, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { elementAt } from '#base/assert.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const [A, B] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2'];

const log = (...lines: (string | string[])[]): string => `${lines.flat().join('\n')}\n`;
const start = (at: number, quota?: string, id = A): string[] => [
  zap(at, 'restarting local member', { 'local-member-id': id }),
  ...(quota === undefined ? [] : [zap(at + 0.1, 'enabled backend quota', { 'quota-size': quota })]),
];
const raised = (at: number, alarm = 'NOSPACE', from = A) =>
  zap(at, 'alarm raised', { alarm, from });
const disarmed = (at: number, alarm = 'NOSPACE') => zap(at, 'alarm disarmed', { alarm });
const exceeded = (at: number, quota: string) =>
  zap(at, 'message exceeded backend quota; raising alarm', { 'quota-size': quota });

const findingOf = (input: TestInput) => elementAt(diagnoseText(input).findings, 0);
const rulesOf = (input: TestInput) => diagnoseText(input).findings.map(({ rule }) => rule);

describe('the quota after a restart', () => {
  const full = [...start(0, '2.1 MB'), raised(5)];

  it('is the new one, and only the alarm remains', () => {
    const finding = findingOf(filesAt('stale/quota-already-raised.log'));
    expect(finding).toMatchObject({ cause: 'quota-full', values: { quota: '537 MB' } });
    const { title, fix } = describeFinding(finding, englishAdvice);
    expect(JSON.stringify(title)).toContain('must still be disarmed');
    expect(JSON.stringify(fix[0])).toMatch(/disarm the alarm.*If one is still larger, raise/);
  });

  it.each<[string, string[], string | undefined, string | undefined]>([
    ['unchanged', start(9, '2.1 MB'), '2.1 MB', undefined],
    ['lowered', start(9, '900 kB'), '900 kB', '2.1 MB'],
    ['raised and reverted', [...start(9, '1.1 GB'), ...start(20, '2.1 MB')], '2.1 MB', undefined],
    ['not logged', start(9), undefined, '2.1 MB'],
    ['exceeded again', [...start(9, '4.2 MB'), disarmed(12), raised(20)], '4.2 MB', undefined],
    ['raised before the disarming', [...start(9, '4.2 MB'), disarmed(12)], '4.2 MB', '2.1 MB'],
  ])('is stated correctly if it is %s', (_, later, quota, oldQuota) => {
    const { rule, values } = findingOf(log(full, later));
    expect([rule, values['quota'], values['oldQuota']]).toEqual([
      'quota-exceeded',
      quota,
      oldQuota,
    ]);
  });

  it('counts as raised only once every member has it', () => {
    const [a, b] = [log(full, start(9, '537 MB')), log(start(0, '2.1 MB', B), raised(5))];
    expect(findingOf({ 'a.log': a, 'b.log': b })).toMatchObject({
      rule: 'quota-exceeded',
      values: { higherQuota: '537 MB', membersBehind: 'b' },
    });
    expect(rulesOf({ 'a.log': a, 'b.log': b + log(start(20, '537 MB', B)) })).toEqual([
      'quota-raised',
    ]);
  });

  it('is unknown in capnslog', () => {
    const { values } = findingOf(
      log(
        capnslog(5, `etcdserver: alarm NOSPACE raised by peer ${A}`),
        capnslog(9, `etcdserver: restarting member ${A} in cluster ${B} at commit index 9`),
      ),
    );
    expect(values['hiddenSince']).toBe('10:00:09');
  });

  it('is the default if etcd logs the unset flag', () => {
    expect(findingOf(log(exceeded(5, '0 B'))).values['quota']).toBe('2.1 GB');
  });
});

describe('an alarm that comes back', () => {
  const twice = [raised(1), disarmed(9), raised(20, 'NOSPACE', B)];

  it('is open, and is described by its last occurrence', () => {
    const { isOver, member, values } = findingOf(log(twice));
    expect([isOver, member]).toEqual([undefined, B]);
    expect(values).toMatchObject({ episodes: 2, lastFrom: '10:00:20 UTC' });
  });

  it('is counted once for all members, and ends with the last disarming', () => {
    const own = (id: string) => log(start(0, '2.1 MB', id), twice, disarmed(30));
    expect(findingOf({ 'a.log': own(A), 'b.log': own(B) }).values).toMatchObject({
      episodes: 2,
      overAt: '10:00:30 UTC',
    });
  });

  it('is not counted again when a member catches up', () => {
    const { values } = findingOf({
      'a.log': log(start(0, '2.1 MB'), raised(1), disarmed(9), zap(60, 'compact tree index')),
      'b.log': log(start(30, '2.1 MB', B), raised(31), disarmed(31.1)),
    });
    expect(values).not.toHaveProperty('episodes');
  });
});

describe('a cut health check', () => {
  const cut = (at: number) => zap(at, 'serving /health false due to an alarm');
  const once = [raised(10), cut(12), disarmed(19)];

  it('belongs to the NOSPACE alarm around it', () => {
    expect(diagnoseText(filesAt('stale/quota-repaired-cut-lines.log')).findings).toMatchObject([
      { rule: 'quota-exceeded', isOver: true },
    ]);
    expect(rulesOf(log(once, raised(30), cut(32), disarmed(39)))).toEqual(['quota-exceeded']);
  });

  it('belongs to the NOSPACE alarm around it in capnslog', () => {
    const lines = [
      capnslog(1, `etcdserver: alarm NOSPACE raised by peer ${A}`),
      capnslog(2, 'etcdserver/api/etcdhttp: /health error due to memberID:12 al'),
      capnslog(9, 'etcdserver: alarm disarmed action:DEACTIVATE memberID:12 alarm:NOSPACE'),
    ];
    expect(rulesOf(log(lines))).toEqual(['quota-exceeded']);
  });

  it.each([
    ['before the alarm', [cut(1), ...once]],
    ['after the alarm', [...once, cut(25)]],
    ['between two alarms', [...once, cut(25), raised(30), disarmed(39)]],
    ['during an alarm that is still active', [...once, raised(30), cut(32)]],
    ['beside an unreadable alarm', [raised(10), zap(11, 'alarm raised'), cut(12), disarmed(19)]],
    ['before a CORRUPT alarm is disarmed', [...once, disarmed(19.1, 'CORRUPT')]],
    ['before an unreadable alarm is disarmed', [...once, zap(19.1, 'alarm disarmed')]],
  ])('is reported %s', (_, lines) => {
    expect(rulesOf(log(lines))).toContain('alarm-fields-missing');
  });

  it('does not hide a CORRUPT alarm', () => {
    const lines = [raised(10), raised(11, 'CORRUPT'), cut(12), disarmed(19)];
    expect(rulesOf(log(lines))[0]).toBe('hash-mismatch');
  });
});

it('counts one alarm if the clocks of two members are minutes apart', () => {
  const { values } = findingOf({
    'a.log': log(start(0, '2.1 MB'), raised(10), disarmed(100)),
    'b.log': log(start(0, '2.1 MB', B), raised(130), disarmed(220)),
  });
  expect(values).not.toHaveProperty('episodes');
});
