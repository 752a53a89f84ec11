import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

type Input = Parameters<typeof diagnoseText>[0];

const rulesIn = (input: Input): string[] => diagnoseText(input).findings.map(({ rule }) => rule);
const reportOf = (input: Input): string =>
  markdownReport(diagnoseText(input), englishAdvice, { mask: false });

const failedStart = (flag: string, prefix: string): string =>
  `flag provided but not defined: -${flag}
Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd -h | --help
    Show the help information about etcd.

  etcd --config-file
    Path to the server configuration file.

  etcd gateway
    Run the stateless pass-through etcd TCP connection forwarding proxy.
`.replaceAll(/^(?!$(?!\n))/gm, prefix);

it.each([
  [
    'kubectl logs',
    '',
    'experimental-initial-corrupt-check',
    'with `--feature-gates=InitialCorruptCheck=true`',
  ],
  [
    'journald',
    'May 06 10:00:01 cp-1 etcd[812]: ',
    'experimental-memory-mlock',
    'to `--memory-mlock`',
  ],
  ['Docker Compose', 'etcd-1  | ', 'discovery', 'v2 discovery has no direct replacement'],
  [
    'docker logs -t',
    '2025-05-06T10:00:01.000000000Z ',
    'experimental-bogus',
    '`--experimental-bogus` is misspelled',
  ],
])('gives advice for an unknown flag in %s', (_, prefix, flag, advice) => {
  const log = failedStart(flag, prefix);
  expect(rulesIn(log)).toEqual(['start-unknown-flag']);
  expect(reportOf(log)).toContain(advice);
});

const FLAGS = ['--experimental-initial-corrupt-check=false', '--experimental-memory-mlock'];
const pod = (version: string): string => `kind: Pod
spec:
  containers:
  - image: registry.k8s.io/etcd:${version}-0
    command: [etcd, --name=a, ${FLAGS.join(', ')}]
`;
const UNIT = `[Service]\nExecStart=/usr/bin/etcd --name=a ${FLAGS.join(' ')}\n`;
const ENV = 'ETCD_NAME=a\nETCD_DATA_DIR=/d\nETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true\n';
const YAML = 'name: a\ndata-dir: /d\nexperimental-initial-corrupt-check: true\n';
const VERSION = 'etcd Version: 3.7.1\n';

describe('a configuration with removed flags', () => {
  it('names every replacement for a 3.7 image', () => {
    expect(rulesIn(pod('3.7.1'))).toEqual(['config-undefined-flag']);
    expect(reportOf(pod('3.7.1'))).toContain('`--feature-gates=InitialCorruptCheck=false`');
    expect(reportOf(pod('3.7.1'))).toContain('`--experimental-memory-mlock` to `--memory-mlock`');
  });

  it.each<[Input, string]>([
    [pod('3.6.4'), 'etcd 3.6.4 accepts both'],
    [`etcd --name=a --data-dir=/d ${FLAGS.join(' ')}\n`, 'a setting that etcd 3.7 removes'],
    [UNIT, 'does not show the etcd version'],
    [{ 'etcd.service': UNIT, version: VERSION }, 'a flag that etcd 3.7.1 no longer has'],
    [ENV, '`ETCD_FEATURE_GATES=InitialCorruptCheck=true`'],
    [YAML, '`feature-gates: InitialCorruptCheck=true`'],
    [{ 'etcd.yml': YAML, version: VERSION }, 'a setting that etcd 3.7.1 ignores'],
  ])('is reported, case %#', (input, text) => {
    expect(rulesIn(input)).toEqual(['config-removed-flag']);
    expect(reportOf(input)).toContain(text);
  });

  it('is not reported for 3.5, which lacks the replacements', () => {
    expect(rulesIn(pod('3.5.16'))).toEqual([]);
  });
});

it('accepts a gate of 3.7 in a configuration without a version', () => {
  expect(rulesIn('etcd --name=a --data-dir=/d --feature-gates=PriorityRequest=true\n')).toEqual([]);
});

it('reads the tables and alarms of etcdctl 3.7', () => {
  const { files, findings } = diagnoseText(`┌──────────────────┬─────────┐
│        ID        │ STATUS  │
├──────────────────┼─────────┤
│ 8e9e05c52164694d │ started │ a │ http://a:2380 │ http://a:2379 │ false │
└──────────────────┴─────────┘
│ a:2379 │ 8e9e05c52164694d │ 3.7.1 │ 3.7.0 │ 2.1 GB │ 2.1 GB │ 0% │ 2.1 GB │ true │ false │ 2 │ 4 │ 4 │ memberID:10276657743932975437 alarm:NOSPACE │  │ false │
│ a:2379 │ true │ 2ms │  │
│ a:2379 │ 1827592406 │ 3 │
memberID:10276657743932975437 alarm:NOSPACE
`);
  const formats = [
    'member list',
    'endpoint status',
    'endpoint health',
    'endpoint hashkv',
    'alarm list',
  ];
  expect(files).toMatchObject([{ formats, notUnderstood: 0 }]);
  expect(findings[0]).toMatchObject({ cause: 'quota-full', member: 'a' });
});
