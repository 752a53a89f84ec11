/** Members that have no leader or do not respond. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { DELAYS, MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import type { Detection } from '#analysis/diagnose/rules/rule.ts';
import {
  latestPerMember,
  nameOf,
  quoteRows,
  type StatusRule,
  type Subject,
} from '#analysis/diagnose/rules/status/status-rule.ts';
import { gauge, scrapedId } from '#analysis/diagnose/status/metrics.ts';
import type { Probe, Quoted } from '#analysis/diagnose/status/status-report.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import { PROXY_RESPONSE } from '#analysis/logs/messages/network-error.ts';

const TLS_ERROR = /x509:|tls:/;
const NO_RESPONSE = /deadline exceeded|dial tcp|timed out|unreachable|^unhealthy$/;

const EXPLANATIONS: readonly Cause[] = [...MEMBER_FAILURES, ...DELAYS, 'stopped-from-outside'];

const unanswered = ({ status }: Facts): Quoted<Probe>[] =>
  status.probes.filter(
    ({ error = '' }) =>
      NO_RESPONSE.test(error) && !TLS_ERROR.test(error) && !PROXY_RESPONSE.test(error),
  );

/** Returns everything that says whether a member has a leader. */
function leaderViews({ status }: Facts): Quoted<Subject & { hasLeader: boolean | undefined }>[] {
  const fromMetrics = status.scrapes.flatMap((scrape) => {
    const sample = gauge(scrape, 'etcd_server_has_leader');
    if (sample === undefined) return [];
    return [{ id: scrapedId(scrape), hasLeader: sample.value === 1, evidence: sample.evidence }];
  });
  const fromProbes = status.probes.flatMap((probe) => {
    if (probe.error === undefined) return [{ ...probe, hasLeader: true }];
    return /no leader/i.test(probe.error) ? [{ ...probe, hasLeader: false }] : [];
  });
  return [...status.statusRuns.flat(), ...fromMetrics, ...fromProbes];
}

/** Whether a member that never reported a problem has a leader, which takes a quorum. */
function othersHaveLeader(facts: Facts): boolean {
  const views = leaderViews(facts);
  const troubled = [...views.filter(({ hasLeader }) => hasLeader === false), ...unanswered(facts)];
  const names = new Set(troubled.map((one) => nameOf(facts, one)));
  return views.some((view) => view.hasLeader === true && !names.has(nameOf(facts, view)));
}

const leaderless = (facts: Facts): Quoted<Subject>[] =>
  leaderViews(facts).filter(({ hasLeader }) => hasLeader === false);

const voters = ({ status }: Facts): Facts['status']['memberLists'][number] =>
  status.memberLists.at(-1)?.filter(({ isLearner }) => !isLearner) ?? [];

const countMembers = (facts: Facts, subjects: readonly Subject[]): number =>
  new Set(subjects.map((one) => nameOf(facts, one))).size;

/** Returns the checks that contradict every failed one: on another machine, or later. */
function contradictions(facts: Facts): Quoted<Probe>[] {
  const failed = unanswered(facts);
  const passed = facts.status.probes.filter(({ error }) => error === undefined);
  const found = failed.flatMap(
    (one) =>
      passed.find(
        (other) =>
          nameOf(facts, other) === nameOf(facts, one) &&
          (other.prompt !== one.prompt ||
            (other.evidence.file === one.evidence.file && other.evidence.line > one.evidence.line)),
      ) ?? [],
  );
  const isAboutAll = countMembers(facts, failed) > 1 && leaderless(facts).length === 0;
  return isAboutAll && found.length === failed.length ? found : [];
}

function detectNoLeader(facts: Facts): Detection[] {
  if (othersHaveLeader(facts) || contradictions(facts).length > 0) return [];
  const listed = voters(facts);
  // The tables of 3.3 show a missing leader only if they include every voting member.
  const allFollowers = facts.status.statusRuns.filter(
    (run) =>
      listed.length > 0 &&
      listed.every(({ id }) => run.some((row) => row.id === id && row.hasLeader === undefined)),
  );
  const without = [...leaderless(facts), ...allFollowers.flat()];
  const silent = unanswered(facts);
  const failedChecks = silent.filter(({ request }) => request === 'health');
  if (without.length === 0 && countMembers(facts, failedChecks) < 2) return [];
  const names = new Set(without.map((one) => nameOf(facts, one)));
  const down = countMembers(
    facts,
    silent.filter(
      ({ request, error, ...one }) =>
        (request === 'status' || error === 'unreachable') && !names.has(nameOf(facts, one)),
    ),
  );
  const affected = countMembers(facts, [...without, ...silent]);
  const endpoints = new Set([...without, ...silent].flatMap(({ endpoint }) => endpoint ?? []));
  return [
    {
      member: undefined,
      isCertain: without.length > 0 && affected > 1 && affected * 2 >= listed.length,
      values: {
        leaderless: names.size === 0 ? undefined : names.size,
        down: down === 0 ? undefined : down,
        endpoints: affected > 1 && endpoints.size > 0 ? [...endpoints].join(',') : undefined,
      },
      evidence: quoteRows([...without, ...silent]),
      rivals: {
        why: 'same-period',
        causes: without.length === 0 ? ['client-cannot-connect', 'tls'] : [],
        // A problem between the peers may be the cause, but the outage is still real.
        isGuess: ({ isClientOnly }) => isClientOnly !== true,
      },
    },
  ];
}

/** Returns whether too many members fail their checks for the rest to have a quorum. */
export function majorityFailsChecks(facts: Facts): boolean {
  const failed = countMembers(facts, [...leaderless(facts), ...unanswered(facts)]);
  const size = voters(facts).length || new Set(facts.logs.flatMap(({ writers }) => writers)).size;
  return detectNoLeader(facts).length > 0 && failed > 1 && 2 * failed >= size;
}

const perEndpoint = (facts: Facts, rows: readonly Quoted<Subject>[]): Detection[] =>
  latestPerMember(
    rows.map((row) => ({
      member: nameOf(facts, row),
      values: { endpoint: row.endpoint },
      evidence: [row.evidence],
    })),
  );

export const AVAILABILITY_RULES: readonly StatusRule[] = [
  {
    id: 'status-member-isolated',
    cause: 'network',
    rivals: { why: 'same-member', causes: ['tls', 'cluster-id-mismatch', 'member-removed'] },
    detect: (facts) =>
      othersHaveLeader(facts)
        ? perEndpoint(facts, leaderless(facts)).map((one) => ({ ...one, isCertain: false }))
        : [],
  },
  {
    id: 'status-checks-disagree',
    cause: 'client-cannot-connect',
    detect: (facts) => {
      const passed = contradictions(facts);
      const evidence = quoteRows([...unanswered(facts).slice(0, 3), ...passed]);
      return passed.length === 0 ? [] : [{ member: undefined, isCertain: false, evidence }];
    },
  },
  {
    id: 'status-no-response',
    cause: 'network',
    // A timeout says little, so anything that explains it takes its place.
    rivals: { why: 'same-member', causes: [...EXPLANATIONS, 'member-down'] },
    detect: (facts) => {
      if (detectNoLeader(facts).length > 0 || contradictions(facts).length > 0) return [];
      const isolated = new Set(leaderless(facts).map((one) => nameOf(facts, one)));
      const silent = unanswered(facts).filter((probe) => !isolated.has(nameOf(facts, probe)));
      return perEndpoint(facts, silent).map((one) => ({
        ...one,
        isCertain: false,
        rivals: {
          why: 'same-period',
          causes: [
            // Unless another member responds, the problem may just as well be on the client's side.
            ...(othersHaveLeader(facts) ? [] : (['client-cannot-connect', 'no-quorum'] as const)),
            // An unknown address may belong to any member.
            ...(facts.members.some(({ name }) => name === one.member) ? [] : EXPLANATIONS),
          ],
        },
      }));
    },
  },
  {
    id: 'status-unstarted-members',
    cause: 'no-quorum',
    detect: (facts) => {
      const listed = voters(facts);
      const unstarted = listed.filter(({ name }) => name === undefined);
      if (unstarted.length === 0 || unstarted.length * 2 < listed.length) return [];
      // The list is outdated if the cluster has a leader after it was printed.
      const { file, line } = unstarted[0]?.evidence ?? { file: 0, line: 0 };
      const hasRecovered = leaderViews(facts).some(
        ({ hasLeader, evidence }) =>
          hasLeader === true && (evidence.file !== file || evidence.line > line),
      );
      const values = { down: unstarted.length, voters: listed.length };
      return hasRecovered ? [] : [{ member: undefined, values, evidence: quoteRows(unstarted) }];
    },
  },
  { id: 'status-no-leader', cause: 'no-quorum', detect: detectNoLeader },
];
