/** Learners that do not become voting members. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { MINUTE, roundedDuration, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { episodesOf, isFinal, spanOf, unresolved } from '#analysis/diagnose/rules/recurring.ts';
import { quoteKinds, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { CONFIGURATION_SWITCHED } from '#analysis/logs/messages/raft.ts';

/** etcdserver/server.go, the errors that clients get, and k3s */
const STILL_LEARNER: LogMessage = {
  pattern:
    /^rejecting promote learner|can only promote a learner member which is in sync|too many learner members in cluster|rpc not supported for learner|Learner \S+ stalled at|has not yet been promoted from learner/i,
  fields: { ready: 'learner-ready-percent' },
  speakers,
};

/** membership/cluster.go, etcdctl, kubeadm, k3s and Talos */
const PROMOTED: LogMessage = {
  pattern:
    /^promote member|promoted in cluster|was promoted as a voting member|node has joined the cluster|Promoted learner|etcd data store connection OK|successfully promoted etcd member|service\[etcd\]\(Running\): Health check successful/,
  speakers,
  isGeneric: true,
};

/** With `--v=5`, kubeadm prints each layer of its last error on a separate line. */
const JOIN_ABORTED: LogMessage = { pattern: /error creating local etcd static pod/, speakers };

/** kubeadm gives up after two minutes. */
const TOO_LONG = 100 * SECOND;

function detectWaiting(facts: Facts): Detection[] {
  const waiting = unresolved(facts.occurrences(STILL_LEARNER), [
    ...facts.occurrences(PROMOTED),
    ...facts
      .occurrences(CONFIGURATION_SWITCHED)
      .filter(({ values }) => values['learners'] === undefined),
  ]);
  const lines = episodesOf(waiting, 30 * MINUTE).at(-1) ?? [];
  const isLong = spanOf(lines) >= TOO_LONG;
  // etcdctl tries only once, so its promotion may just have come too early.
  const hasGivenUp =
    (lines.length > 0 &&
      unresolved(facts.occurrences(JOIN_ABORTED), lines.slice(0, 1)).length > 0) ||
    lines.some((one) => isFinal(one) && !one.text.startsWith('Error: etcdserver: can only'));
  if (!isLong && !hasGivenUp) return [];
  return [
    {
      member: undefined,
      isCertain: isLong,
      evidence: quoteKinds(lines),
      signs: facts.occurrences(STILL_LEARNER),
      values: { duration: isLong ? roundedDuration(spanOf(lines)) : undefined },
      until: lines.at(-1)?.time,
    },
  ];
}

const TOO_MANY = failure({
  id: 'learners-exceed-limit',
  cause: 'learner-stuck',
  // etcdserver/bootstrap.go in 3.6
  messages: [
    {
      pattern:
        /(?:^|(?:bootstrap failed|discovery failed|start etcd): )membership: too many learner member/,
      speakers,
    },
  ],
});

export const LEARNER_RULES: readonly Rule[] = [
  TOO_MANY,
  {
    id: 'learner-not-promoted',
    cause: 'learner-stuck',
    messages: [STILL_LEARNER, JOIN_ABORTED, PROMOTED],
    detect: (facts) => (TOO_MANY.detect(facts).length > 0 ? [] : detectWaiting(facts)),
  },
];
