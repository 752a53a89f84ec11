/** Combines faults that show in peers' logs, status output or settings with every other kind. */

import { expect, it } from 'vitest';

import { MINUTE } from '#analysis/diagnose/rules/performance/timing.ts';
import { RULES } from '#analysis/diagnose/rules/table.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import {
  FAULTS,
  findingOf,
  GAPS,
  line,
  repairsOf,
  START,
} from '#node/cli/diagnose/testing/two-faults.ts';

/** Returns the text that a fault at this time adds to each file. */
type Fault = (time: number) => Files;

const MEMBERS = [1, 2, 3];
const idOf = (n: number) => `7c1e00000000000${n}`;
const peerUrl = (n: number) => `http://10.0.0.${n}:2380`;
const clientUrl = (n: number) => `http://10.0.0.${n}:2379`;
const CLUSTER = MEMBERS.map((n) => `m${n}=${peerUrl(n)}`).join();

const start = (n: number, time: number) =>
  line(time, 'starting an etcd server', {
    name: `m${n}`,
    'member-initialized': true,
    'initial-advertise-peer-urls': [peerUrl(n)],
    'advertise-client-urls': [clientUrl(n)],
  }) +
  line(time, 'restarting local member', { 'local-member-id': idOf(n), 'cluster-id': 'c1' }) +
  line(
    time,
    `${idOf(n)} switched to configuration voters=(${MEMBERS.map((one) => BigInt(`0x${idOf(one)}`)).join(' ')})`,
  );

/** Member `n` logs the same message every five seconds for a minute. */
const repeated =
  (n: number, msg: string, fields: object = {}): Fault =>
  (time) => ({
    [`m${n}.log`]: Array.from({ length: 13 }, (_, at) =>
      line(time + at * 5000, msg, { 'local-member-id': idOf(n), ...fields }),
    ).join(''),
  });

const probeFails = (error: string, peer = 3, reporter = 2) =>
  repeated(reporter, 'prober detected unhealthy status', { 'remote-peer-id': idOf(peer), error });

const output =
  (command: string, row: (n: number) => string, members = MEMBERS): Fault =>
  () => ({ 'status.txt': `$ etcdctl ${command}\n${members.map(row).join('\n')}\n` });

const status = (n: number, isLeader: boolean, errors = '') =>
  `${clientUrl(n)}, ${idOf(n)}, 3.5.16, 1.2 MB, ${isLeader}, false, 2, 58, 58, ${errors}`;
const alarm = (name: string) =>
  output('alarm list', (n) => `memberID:${BigInt(`0x${idOf(n)}`)} alarm:${name}`, [3]);
const memberList = (members: number[]) =>
  output(
    'member list',
    (n) =>
      n > 3
        ? `${idOf(n)}, unstarted, , ${peerUrl(n)}, , false`
        : `${idOf(n)}, started, m${n}, ${peerUrl(n)}, ${clientUrl(n)}, false`,
    members,
  );

/** The third member's settings have a mistake. */
const settings =
  (mistake: object): Fault =>
  () =>
    Object.fromEntries(
      MEMBERS.map((n) => [
        `m${n}.env`,
        Object.entries({
          NAME: `m${n}`,
          LISTEN_PEER_URLS: peerUrl(n),
          INITIAL_ADVERTISE_PEER_URLS: peerUrl(n),
          INITIAL_CLUSTER: CLUSTER,
          ...(n === 3 && mistake),
        })
          .map(([name, value]) => `ETCD_${name}=${value}\n`)
          .join(''),
      ]),
    );

/** Each key starts with the rule that reports the fault. */
const OBSERVED: Readonly<Record<string, Fault>> = {
  'peer-dns': probeFails('dial tcp: lookup m3.example: no such host'),
  'peer-no-route': probeFails('dial tcp 10.0.0.3:2380: connect: no route to host'),
  'peer-timeout': probeFails('dial tcp 10.0.0.3:2380: i/o timeout'),
  'peer-refused': probeFails('dial tcp 10.0.0.3:2380: connect: connection refused'),
  'peer-down': (time) => ({
    'm2.log':
      line(time - 5000, 'peer became active', { 'peer-id': idOf(3) }) +
      Object.values(probeFails('dial tcp 10.0.0.3:2380: connect: connection refused')(time)).join(
        '',
      ),
  }),
  'peer-disconnected': repeated(
    2,
    'dropped internal Raft message since sending buffer is full (overloaded network)',
    { 'remote-peer-id': idOf(3), 'remote-peer-active': false },
  ),
  'tls-scheme': probeFails('tls: first record does not look like a TLS handshake', 1),
  'tls-no-certificate, from a client': repeated(2, 'rejected connection on client endpoint', {
    'remote-addr': '10.9.9.9:40000',
    error: "tls: client didn't provide a certificate",
  }),
  'quorum-lost': repeated(2, `${idOf(2)} is starting a new election at term 2`),
  'quota-exceeded': repeated(2, 'message exceeded backend quota; raising alarm'),
  'member-unstarted': memberList([1, 2, 3, 4]),
  'status-unstarted-members': memberList([1, 2, 3, 4, 5, 6]),
  'status-corrupt-alarm': alarm('CORRUPT'),
  'status-nospace-alarm': alarm('NOSPACE'),
  'status-hashes-differ': output(
    'endpoint hashkv --rev 9',
    (n) => `${clientUrl(n)}, ${n === 3 ? 2985565321 : 989735263}`,
  ),
  'status-several-leaders': output('endpoint status', (n) => status(n, true)),
  'status-no-leader': output(
    'endpoint status',
    (n) => status(n, false, 'etcdserver: no leader'),
    [2, 3],
  ),
  'status-no-leader, from health checks': output(
    'endpoint health',
    (n) => `${clientUrl(n)} is unhealthy: failed to commit proposal: context deadline exceeded`,
  ),
  'config-different-tokens': settings({ INITIAL_CLUSTER_TOKEN: 'other' }),
  'config-force-new-cluster': settings({ FORCE_NEW_CLUSTER: true }),
};

const failure =
  (id: string, n: number): Fault =>
  (time) => ({ [`m${n}.log`]: start(n, time) + line(time + 1, FAULTS[id]) });

/** Across members, rules yield to causes, so one failure stands for each cause. */
const FAILURES = [
  ...new Map(
    RULES.flatMap(({ id, cause }) => (id in FAULTS ? [[cause, id] as const] : [])).toReversed(),
  ).values(),
];

/** Adds the faults to the logs of members that started a day earlier. */
function inputOf(logs: number[], ...faults: Files[]): Files {
  const day = START - 86_400_000;
  const files = Object.fromEntries(
    logs.map((n) => [`m${n}.log`, start(n, day) + line(day + 1, 'ready to serve client requests')]),
  );
  for (const [name, text] of faults.flatMap((one) => Object.entries(one)))
    files[name] = (files[name] ?? '') + text;
  return files;
}

type NamedFault = readonly [string, Fault];

/** The third member's log is missing, as it often is when a machine cannot be reached. */
const LOGS = [1, 2];
const aloneOf = ([name, fault]: NamedFault) =>
  findingOf(name.replace(/,.*/, ''), inputOf(LOGS, fault(START)));

/** Returns the cases in which either fault no longer gets the repair that it gets alone. */
function hiddenRepairs(a: NamedFault, b: NamedFault): string[] {
  const needs = [[a, b] as const, [b, a] as const].map(([one, other]) => ({
    label: `${one[0]} by ${other[0]}`,
    alone: aloneOf(one),
  }));
  // Status output and settings have no time, so one order is enough.
  const isTimed = [a, b].every(
    ([, fault]) => JSON.stringify(fault(0)) !== JSON.stringify(fault(1)),
  );
  const inputs = GAPS.flatMap((gap) => [
    inputOf(LOGS, a[1](START), b[1](START + MINUTE + gap)),
    inputOf(LOGS, b[1](START), a[1](START + MINUTE + gap)),
  ]);
  const results = inputs.slice(0, isTimed ? undefined : 1).map(diagnoseText);
  return needs.flatMap(({ label, alone }) => {
    const [needed] = repairsOf(alone);
    const isOffered = results.every(({ findings }) =>
      findings.some((one) => one.cause === alone.cause && repairsOf(one)[0] === needed),
    );
    return needed === undefined || isOffered ? [] : label;
  });
}

/** The pairs that are not two independent faults. */
const EXPLAINED = [
  // Both are signs of the same broken link.
  /^peer-\S+ by peer-/,
  // A member that has failed, or that has the wrong token, cannot be reached.
  /^peer-\S+ by (?:\S+ on m3|config-different-tokens)$/,
  // Elections alone only suggest a lost quorum. Repairing the cause loses less than a rebuild.
  /^quorum-lost by (?:\S+ on m2|tls-scheme|config-different-tokens)/,
  // No member can be removed without a quorum.
  /^member-unstarted by (?:quorum-lost|status-unstarted-members)/,
  // One output contradicts the other.
  /^status-(?:no-leader|unstarted-members)[^]* by status-several-leaders/,
  // Both have the same repair, and each member's first mistake is reported.
  /^config-\S+ by config-/,
];

/** How many such pairs each fault forms with those after it, so that no new one goes unnoticed. */
const EXPLAINED_COUNTS: Readonly<Record<string, number>> = {
  'peer-dns': 16,
  'peer-no-route': 16,
  'peer-timeout': 16,
  'peer-refused': 16,
  'peer-down': 16,
  'peer-disconnected': 15,
  'tls-scheme': 1,
  'quorum-lost': 15,
  'member-unstarted': 1,
  'status-unstarted-members': 1,
  'status-several-leaders': 1,
  'config-different-tokens': 1,
};

const ALL: readonly NamedFault[] = [
  ...Object.entries(OBSERVED),
  ...MEMBERS.flatMap((n) => FAILURES.map((id) => [`${id}, on m${n}`, failure(id, n)] as const)),
];

it('has a fault for each rule with a repair that yields to another', () => {
  const yielding = RULES.filter(({ id, rivals }) => rivals && STEPS_BY_RULE.get(id)?.procedures);
  expect(yielding.map(({ id }) => id).filter((id) => !(id in OBSERVED || id in FAULTS))).toEqual(
    [],
  );
});

it.each(sampleEvery(18, Object.entries(OBSERVED)))(
  'keeps both repairs when %s meets another fault',
  (name, fault) => {
    const others = ALL.slice(ALL.findIndex(([other]) => other === name) + 1);
    const hidden = others.flatMap((other) => hiddenRepairs([name, fault], other));
    expect(hidden.filter((label) => !EXPLAINED.some((one) => one.test(label)))).toEqual([]);
    expect(hidden.length, name).toBe(EXPLAINED_COUNTS[name] ?? 0);
  },
);

const noRoute = assertDefined(OBSERVED['peer-no-route'], 'a fault');
const causesIn = (files: Files) =>
  diagnoseText(files)
    .findings.flatMap(({ rule, role }) => (role === 'cause' ? rule : []))
    .toSorted();

it('reports a member that was cut off for hours before it failed', () => {
  const running = probeFails('dial tcp 10.0.0.2:2380: i/o timeout', 2, 3);
  const after = (gap: number) =>
    causesIn(
      inputOf(
        MEMBERS,
        noRoute(START),
        running(START),
        failure('disk-full', 3)(START + MINUTE + gap),
      ),
    );
  expect(GAPS.map(after)).toEqual([['disk-full'], ['disk-full', 'peer-no-route']]);
});

it.each(FAILURES)('keeps a proven loss of quorum when the survivor fails with %s', (id) => {
  const log = Object.values(filesAt('incidents/two-of-three-lost/m3.log')).join('');
  const end = Math.max(...(log.match(/(?<="ts":")[^"]+/g) ?? []).map((one) => Date.parse(one)));
  for (const gap of GAPS)
    expect(repairsOf(findingOf('quorum-lost', log + line(end + gap, FAULTS[id])))).toContain(
      'rebuild-from-member',
    );
});

it('reports no lost quorum if a member that fails was refused by only one peer', () => {
  const rounds = [1, 3].map((n) =>
    repeated(2, `${idOf(2)} [logterm: 2, index: 9] sent MsgVote request to ${idOf(n)} at term 3`),
  );
  const lines = [OBSERVED['quorum-lost'], OBSERVED['peer-refused'], ...rounds].flatMap(
    (fault) => fault?.(START)['m2.log']?.split(/(?<=\n)/) ?? [],
  );
  const outage = { 'm2.log': lines.toSorted().join('') };
  expect(findingOf('quorum-lost', inputOf([2], outage)).isCertain).toBe(true);
  const removal = failure('removed-member-started', 2)(START + MINUTE + 1000);
  expect(
    diagnoseText(inputOf([2], outage, removal)).findings.map(({ rule }) => rule),
  ).not.toContain('quorum-lost');
});

it('does not blame a member’s failure for peers that refuse its connections', () => {
  const refusals = [1, 3].map((n) =>
    probeFails(`dial tcp 10.0.0.${n}:2380: connect: connection refused`, n)(START),
  );
  const input = inputOf([2], ...refusals, failure('start-compaction', 2)(START + MINUTE + 1000));
  expect(causesIn(input)).toEqual(['peer-refused', 'start-compaction']);
});

it('adds nothing if the unreachable peer may be the member that failed', () => {
  const anonymous = { 'other.log': line(START, FAULTS['wal-checksum']) };
  expect(causesIn(inputOf(LOGS, anonymous, noRoute(START + MINUTE)))).toEqual(['wal-checksum']);
});

it.each([
  ['status-no-leader', 'status-no-leader, from health checks', 'tls-no-certificate, from a client'],
  ['member-unstarted', 'member-unstarted', 'tls-scheme'],
])('keeps %s as uncertain if a TLS error only might explain it', (rule, ...names) => {
  const faults = names.map((name) => assertDefined(OBSERVED[name], name)(START));
  expect(findingOf(rule, inputOf(LOGS, ...faults))).toMatchObject({
    role: 'cause',
    isCertain: false,
  });
});
