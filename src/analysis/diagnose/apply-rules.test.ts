import { expect, it } from 'vitest';
import { applyRules } from '#analysis/diagnose/apply-rules.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import { readStatus } from '#analysis/diagnose/status/read-status.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';

const FACTS: Facts = {
  occurrences: () => [],
  isWriterCertain: () => false,
  logs: [],
  isInEtcdLog: () => false,
  files: [],
  platformSigns: { platforms: [], units: [] },
  logEntries: 0,
  members: [],
  borrowedIds: [],
  incident: undefined,
  configured: [],
  status: readStatus([]),
};

const found = (
  cause: Cause,
  member: string | undefined,
  minute = 0,
  rest: Partial<Detection> = {},
): Rule => ({
  id: cause,
  cause,
  messages: [],
  detect: () => [
    {
      member,
      evidence: [{ file: 0, line: minute + 1, time: minute * 60_000, text: '', count: 1 }],
      ...rest,
    },
  ],
});

it.each<[string, Rule[], string[]]>([
  [
    'puts a lost quorum after every failure that led to it',
    [found('no-quorum', undefined), found('wal-damaged', 'a'), found('disk-full', 'b')],
    ['disk-full', 'wal-damaged', '> no-quorum'],
  ],
  [
    'does not link the failures of different members',
    [found('network', 'b'), found('disk-full', 'a')],
    ['disk-full', 'network'],
  ],
  [
    'puts a certain outage before a guess',
    [found('disk-slow', 'a', 0, { isCertain: false }), found('no-quorum', undefined)],
    ['no-quorum', 'disk-slow'],
  ],
  [
    'puts failing connections before late heartbeats',
    [
      found('disk-slow', 'a', 0, { isCertain: false }),
      found('network', 'b', 0, { isCertain: false }),
      found('no-quorum', undefined, 0, { isCertain: false }),
    ],
    ['network', '> no-quorum', 'disk-slow'],
  ],
  [
    'puts a current outage before an old one',
    [found('member-stalled', 'a'), found('no-quorum', undefined, 90)],
    ['no-quorum', 'member-stalled'],
  ],
  [
    'puts a minor finding last',
    [
      found('tls', undefined, 0, { isMinor: true }),
      found('disk-slow', 'a'),
      found('requests-slow', 'a'),
    ],
    ['disk-slow', '> requests-slow', 'tls'],
  ],
  [
    'merges reports of one problem',
    [found('quota-full', 'a'), found('quota-full', 'b')],
    ['quota-full'],
  ],
  [
    'drops a finding that another explains away in the same period',
    [
      found('network', 'b', 0, { rivals: { why: 'same-period', causes: ['disk-slow'] } }),
      found('disk-slow', 'a', 1),
    ],
    ['disk-slow'],
  ],
  [
    'keeps it if the other is much later',
    [
      found('network', 'b', 0, { rivals: { why: 'same-period', causes: ['disk-slow'] } }),
      found('disk-slow', 'a', 60),
    ],
    ['disk-slow', 'network'],
  ],
])('%s', (_, rules, expected) => {
  const findings = applyRules(rules, FACTS);
  expect(findings.map(({ role, cause }) => (role === 'cause' ? cause : `> ${cause}`))).toEqual(
    expected,
  );
});

const inLog = (rule: Rule): Rule => ({ ...rule, messages: [{ pattern: /log/ }] });

/** A stub of the line that ends a problem, with only the fields that `applyRules` reads. */
const endAt = (minute: number) => ({
  end: { file: 0, line: minute + 1, time: minute * 60_000, text: '', count: 1 } as Occurrence,
});

it.each<[string, Rule[], object]>([
  [
    'ends a problem with its last episode',
    [found('network', 'a', 1, endAt(2)), found('network', 'a', 5, endAt(6))],
    { isOver: true, values: { episodes: 2, lastFrom: '00:05:00 UTC', overAt: '00:06:00 UTC' } },
  ],
  [
    'keeps a problem open if it has come back',
    [found('network', 'a', 1, endAt(2)), found('network', 'a', 5, { isCertain: false })].map(inLog),
    { isCertain: false, values: { episodes: 2, lastFrom: '00:05:00 UTC' } },
  ],
  [
    'does not count two reports of one episode',
    [found('network', 'a', 1, endAt(4)), found('network', 'a', 2, endAt(5))],
    { values: expect.not.objectContaining({ episodes: 2 }) },
  ],
  [
    'does not reopen a problem for a weaker report without a later sign',
    [found('network', 'a', 1, endAt(4)), found('network', 'a', 2, { isCertain: false })].map(inLog),
    { isOver: true, isCertain: true },
  ],
])('%s', (_, rules, expected) => {
  expect(applyRules(rules, FACTS)).toMatchObject([expected]);
});

it.each<[string, Rule[], boolean]>([
  ['a different error', [found('tls', 'a', 1, endAt(2)), found('tls', 'a', 5)].map(inLog), false],
  [
    'status output, which has no time',
    [inLog(found('no-quorum', undefined, 1, endAt(2))), found('no-quorum', undefined, 5)],
    true,
  ],
])('reports a resolved problem within an open finding about %s', (_, rules, isUndated) => {
  const [open, ...others] = applyRules(rules, FACTS);
  expect([open?.isOver, others]).toEqual([undefined, []]);
  expect(open).toMatchObject({ past: [{ values: { overAt: '00:02:00 UTC' } }], isUndated });
  expect(open?.evidence.map(({ line }) => line)).toEqual([6, 2, 3]);
});
