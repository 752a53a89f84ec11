/** Checks the output of the programs around etcd, in the forms in which it gets pasted. */

import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { journal, klog, routine } from '#analysis/diagnose/testing/timed-lines.ts';

/** Throws if the input is refused. */
const rulesIn = (lines: readonly string[]): string[] =>
  diagnoseText(`${lines.join('\n')}\n`).findings.map(({ rule }) => rule);

const logged = (prefix: (at: number) => string) => (events: string[]) =>
  events.map((event, at) => `${prefix(at)}[talos] service[etcd](Running): ${event}`);

describe.each([
  ['dial tcp 127.0.0.1:2379: connect: connection refused', 'client-refused'],
  ['context deadline exceeded', 'client-timeout'],
])('a health check of Talos that fails with %s', (error, rule) => {
  const [failure, success] = [`Health check failed: ${error}`, 'Health check successful'];

  describe.each<[string, (events: string[]) => string[]]>([
    ['the console', logged((at) => `[   4${at}.120000] `)],
    ['dmesg', logged((at) => `10.2.0.7: user: warning: [2025-05-06T10:00:0${at}.5Z]: `)],
    ['the dashboard', logged((at) => `06/05/2025 10:00:0${at} `)],
    [
      'the service’s events',
      (events) => [
        'NODE     10.2.0.7',
        'ID       etcd',
        'STATE    Running',
        ...events
          .toReversed()
          .map(
            (event, at) =>
              `${at === 0 ? 'EVENTS' : '      '}   [Running]: ${event} (${at + 3}s ago)`,
          ),
      ],
    ],
  ])('in %s', (_, print) => {
    it('is no finding if the next one succeeds', () => {
      expect(rulesIn(print([failure, success]))).toEqual([]);
    });

    it('is a finding if it is the last', () => {
      expect(rulesIn(print([success, failure]))).toEqual([rule]);
    });
  });
});

it.each(['200/CHDIR', '203/EXEC', '217/USER'])(
  'reads status=%s, wherever a pager cuts the lines',
  (status) => {
    const lines = [
      '× etcd.service - Store',
      `   Main PID: 7 (code=exited, status=${status})`,
      '',
      journal(
        1,
        '(etcd)[7]',
        `etcd.service: Failed at step ${status.slice(4)} spawning /opt/bin/etcd: No such file`,
      ),
      journal(1, 'systemd[1]', `etcd.service: Main process exited, code=exited, status=${status}`),
    ];
    for (let width = 45; width < 110; width += 4)
      expect(rulesIn(lines.map((line) => line.slice(0, width))), `${width}`).toEqual([
        'start-service-unit',
      ]);
  },
);

it.each([
  [
    'ERROR',
    'Headless service domain does not have an IP per initial member',
    ['script-headless-service'],
  ],
  ['WARN ', 'Cluster not healthy, not adding self to cluster for now', ['script-cannot-join']],
  [
    'ERROR',
    'The ETCD_ROOT_PASSWORD environment variable is empty or not set.',
    ['script-invalid-setting'],
  ],
  ['INFO ', 'Validating settings in ETCD_* env vars..', []],
  ['INFO ', 'There is no data from previous deployments', []],
])('reads Bitnami’s %s %s', (level, text, expected) => {
  for (const prefix of ['etcd ', ' ', 'kv-1  | etcd '])
    expect(rulesIn([`${prefix}10:00:01.20 ${level} ==> ${text}`])).toEqual(expected);
});

it.each([
  "invalid character '<' looking for beginning of value",
  'Get http://10.0.0.1:2379/health: proxyconnect tcp: dial tcp 10.9.9.9:3128: i/o timeout',
])('blames a proxy, and not the quorum, for %s', (reason) => {
  const lines = [1, 2, 3].flatMap((n) => [
    `failed to check the health of member ${n}a2b3c4d5e6f7a8b on http://10.0.0.${n}:2379: ${reason}`,
    `member ${n}a2b3c4d5e6f7a8b is unreachable: [http://10.0.0.${n}:2379] are all unreachable`,
  ]);
  expect(rulesIn(lines)).toEqual(['client-proxy']);
});

const trace = (text: string) => klog(1, `Trace[51]: ${text}`, 'I');

describe('a trace of kube-apiserver', () => {
  const slow = trace('"List etcd3" key:/jobs (started: 2025-05-06 10:00:00) (total time: 2.4s):');

  it.each([
    slow,
    trace(
      '"GuaranteedUpdate etcd3: *core.Node" (started: 2025-05-06 10:00:00) (total time: 1.5s):',
    ),
    trace('"List(recursive=true) etcd3" key:/pods (06-May-2025 10:00:00.1) (total time: 1900ms):'),
    'Trace[51]: ["GuaranteedUpdate etcd3" key:/leases/a,type:*coordination.Lease 2100ms (10:00:00.1)',
    journal(1, 'k3s[9]', 'Trace[51]:  ---"Txn call completed" 2099ms (10:00:02.2)]'),
    'Trace[51]: [2.2s] [2.1s] Transaction committed',
  ])('shows a slow request in %s', (line) => {
    expect(rulesIn([line])).toEqual(['client-storage-slow']);
  });

  it('is no finding if it is the only one in a long log', () => {
    expect(rulesIn([...routine(), slow])).toEqual([]);
  });

  it('is no finding if the storage is a SQL database', () => {
    expect(rulesIn([klog(0, 'Kine available at unix://kine.sock', 'I'), slow])).toEqual([]);
  });
});
