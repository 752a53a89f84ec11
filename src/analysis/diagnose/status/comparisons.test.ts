/** Checks output that must be compared: hashes, and health checks beside other input. */

import { describe, expect, it } from 'vitest';

import { causesOf, diagnoseText, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, filesAt } from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf } from '#analysis/diagnose/testing/subsets.ts';

const url = (n: number): string => `http://10.0.0.${n + 1}:2379`;

const FORMATS: Record<string, (hashes: readonly number[]) => string[]> = {
  simple: (all) => all.map((hash, n) => `${url(n)}, ${hash}`),
  'simple with a revision': (all) => all.map((hash, n) => `${url(n)}, ${hash}, 40`),
  table: (all) => all.map((hash, n) => `| ${url(n)} | ${hash} |`),
  'table with a revision': (all) => all.map((hash, n) => `| ${url(n)} | ${hash} |   40 |`),
  json: (all) => [
    JSON.stringify(
      all.map((hash, n) => ({
        Endpoint: url(n),
        HashKV: { header: { revision: 40 }, hash, compact_revision: -1 },
      })),
    ),
  ],
  fields: (all) =>
    all.flatMap((hash, n) => [
      '"Revision" : 40',
      `"Endpoint" : "${url(n)}"`,
      `"Hash" : ${hash}`,
      '',
    ]),
};

describe.each(Object.entries(FORMATS))('`endpoint hashkv` as %s', (_, print) => {
  it.each([
    [[7, 7, 7], []],
    [[7, 9, 7], ['data-inconsistent 10.0.0.2:2379']],
    [[7, 9], ['data-inconsistent -']],
    [[7, 8, 9], ['data-inconsistent -']],
  ])('reads %j as %j', (hashes, expected) => {
    const { findings } = diagnoseText(print(hashes).join('\n'));
    expect(findings.map(({ cause, member }) => `${cause} ${member ?? '-'}`)).toEqual(expected);
  });
});

it('is never certain that the odd hash is the wrong one', () => {
  expect(diagnoseText(adviceInput('hashkv.txt')).findings).toMatchObject([
    { member: '127.0.0.1:23261', isCertain: false },
  ]);
});

it('does not compare the hashes of different revisions', () => {
  expect(rulesOf(`${url(0)}, 7, 40`, `${url(1)}, 9, 41`)).toEqual([]);
});

it('keeps a failed health check, whichever logs without an error are added', () => {
  const health = adviceInput('empty-majority-health.txt');
  const logs = [
    filesAt('incidents/healthy-rolling-restart'),
    adviceInput('empty-majority-same-id'),
  ];
  for (const some of logs.flatMap(subsetsOf))
    expect(causesOf({ ...health, ...some }).join(), Object.keys(some).join()).toMatch(
      /network (?:cp1|127.0.0.1:23341)/,
    );
});

const check = (host: string, result: string): string[] => [
  `root@${host}:~# etcdctl endpoint health --cluster`,
  ...[0, 1, 2].map((n) => `${url(n)} is ${result}`),
];
const passed = (host: string) => check(host, 'healthy: successfully committed proposal');
const failed = (host: string) => check(host, 'unhealthy: context deadline exceeded');

it.each([
  ['fail on one machine only', 'status-checks-disagree', [...passed('ash'), ...failed('elm')]],
  ['fail and then pass', 'status-checks-disagree', [...failed('ash'), ...passed('ash')]],
  ['pass and then fail', 'status-no-leader', [...passed('ash'), ...failed('ash')]],
])('reports health checks that %s as %s', (_, rule, lines) => {
  expect(rulesOf(...lines)).toEqual([rule]);
});
