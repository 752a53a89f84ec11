/** Injects each fault in the simulator, and expects the members' logs to be diagnosed as it. */

import { describe, expect, it } from 'vitest';

import { pause } from '#analysis/chaos/fault-plans/guided-faults.ts';
import { EVERY_FAULT } from '#analysis/chaos/fault-plans/mix.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { RULES } from '#analysis/diagnose/rules/table.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { CAUSES, type Cause } from '#analysis/findings/cause.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { lessonFor, reproduceFinding } from '#analysis/findings/reproduce.ts';
import { FAULTS_BY_RULE } from '#analysis/findings/reproduce/variants.ts';
import { bareDiagnosis, bareFinding } from '#analysis/findings/testing/bare-diagnosis.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { COURSE_LESSONS } from '#node/cli/testing/course-files.ts';
import { chaosLogs, scenarioLogs } from '#node/cli/testing/member-logs.ts';

const CLUSTERS = [
  { profile: '3.4.23', size: 3 },
  { profile: '3.5', size: 5 },
  { profile: '3.6', size: 3 },
] as const;

/** A bad configuration has a scenario only for the rules that say which mistake it is. */
const WITHOUT_SCENARIO: readonly Cause[] = [
  'file-permissions',
  'db-damaged',
  'bad-config',
  'peer-url-changed',
  'out-of-memory',
  'file-limit',
  'membership-conflict',
  'member-change-rejected',
  'learner-stuck',
  'snapshot-failed',
  'unknown-alarm',
  'defrag-failed',
  'stopped-from-outside',
  'crashed',
  'member-not-serving',
  'program-crashed',
  'client-cannot-connect',
  'client-timeout',
  'client-api-missing',
  'request-too-large',
  'revision-compacted',
];
const WHOLE_CLUSTER: ReadonlySet<Cause> = new Set(['separate-clusters', 'no-quorum']);
/** The simulator shows these rejections only to the client. */
const SEEN_BY_CLIENTS: ReadonlySet<string> = new Set(['auth-permission', 'auth-no-user']);
const CAUSED_BY_CLIENTS = new Set([...SEEN_BY_CLIENTS, 'tls-no-certificate', 'tls-scheme']);

function runAndDiagnose(finding: Finding, from: Diagnosis, withTerminal: boolean): Diagnosis {
  const scenario = assertDefined(
    reproduceFinding({ ...finding, member: 'm2' }, from),
    'a scenario',
  );
  const { logs, terminal } = scenarioLogs(scenario);
  return diagnoseText(withTerminal ? { ...logs, 'terminal.txt': terminal } : logs);
}

describe.each(sampleEvery(3, CLUSTERS))('$size members of $profile', ({ profile, size }) => {
  it.each(
    sampleEvery(
      3,
      CAUSES.filter((cause) => !WITHOUT_SCENARIO.includes(cause)),
    ),
  )('finds %s', (cause) => {
    // 3.6 does not log an alarm from its gRPC quota check, so a user needs `etcdctl alarm list`.
    const withTerminal = cause === 'quota-full' && profile === '3.6';
    const from = bareDiagnosis(size, { version: profile });
    const [first] = runAndDiagnose(bareFinding(cause), from, withTerminal).findings;
    expect(first).toMatchObject({ cause, member: WHOLE_CLUSTER.has(cause) ? undefined : 'etcd-2' });
  });

  it('finds nothing in a chaos run without faults', () => {
    const micros = 8_000_000;
    const calm = {
      ...EVERY_FAULT,
      *plan() {
        yield pause(micros);
      },
    };
    const { members, findings } = diagnoseText(
      chaosLogs(seedPlan(size + 9, size, micros, calm, [], profile)),
    );
    expect(members.filter(({ hasLog }) => hasLog)).toHaveLength(size);
    expect(findings).toEqual([]);
  });
});

it('reproduces a 3.6 binary that is too old in a 3.7 cluster', () => {
  const cause = 'version-mismatch';
  const from = bareDiagnosis(3, { version: '3.6' });
  expect(reproduceFinding(bareFinding(cause), from)).toContain('--profile 3.7');
  const [first] = runAndDiagnose(bareFinding(cause), from, false).findings;
  expect(first).toMatchObject({ cause, member: 'etcd-2' });
});

it.each(sampleEvery(8, Object.keys(FAULTS_BY_RULE)))(
  'finds the rule %s in its own scenario',
  (rule) => {
    const { cause } = assertDefined(
      RULES.find(({ id }) => id === rule),
      rule,
    );
    const isSeenByClients = SEEN_BY_CLIENTS.has(rule);
    const { findings } = runAndDiagnose(
      bareFinding(cause, { rule }),
      bareDiagnosis(3),
      isSeenByClients,
    );
    expect(findings[0]).toMatchObject({
      rule,
      member: CAUSED_BY_CLIENTS.has(rule) ? undefined : 'etcd-2',
    });
  },
);

it.each(WITHOUT_SCENARIO)('offers no scenario for %s', (cause) => {
  expect(reproduceFinding(bareFinding(cause), bareDiagnosis(3))).toBeUndefined();
});

it('links only to lessons that exist', () => {
  const linked = CAUSES.flatMap((cause) => lessonFor(bareFinding(cause)) ?? []);
  expect(linked).toContain('nospace');
  expect(COURSE_LESSONS).toEqual(expect.arrayContaining(linked));
});
