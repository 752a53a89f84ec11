import { CHECKS, findProblems } from '#analysis/diagnose/config/checks/table.ts';
import { noProof } from '#analysis/diagnose/endings.ts';
import { CONNECTION_RULES } from '#analysis/diagnose/rules/clients/connection.ts';
import { REJECTION_RULES } from '#analysis/diagnose/rules/clients/rejections.ts';
import { STORAGE_TRACE_RULES } from '#analysis/diagnose/rules/clients/storage-traces.ts';
import { NOT_SERVING } from '#analysis/diagnose/rules/crashes/not-serving.ts';
import { RESOURCE_RULES } from '#analysis/diagnose/rules/crashes/resources.ts';
import { STOP_RULES } from '#analysis/diagnose/rules/crashes/stops.ts';
import { UNEXPLAINED_RULES } from '#analysis/diagnose/rules/crashes/unexplained.ts';
import { FORCED_CLUSTER_RULES } from '#analysis/diagnose/rules/membership/forced-cluster.ts';
import { LEARNER_RULES } from '#analysis/diagnose/rules/membership/learners.ts';
import { MEMBER_LIST_RULES } from '#analysis/diagnose/rules/membership/member-list.ts';
import { MOVED_MEMBERS } from '#analysis/diagnose/rules/membership/moved-members.ts';
import { UNSTARTED_RULES } from '#analysis/diagnose/rules/membership/unstarted.ts';
import { MISSING_FIELD_RULES } from '#analysis/diagnose/rules/missing-fields.ts';
import { CAMPAIGNING } from '#analysis/diagnose/rules/peers/campaigns.ts';
import { CLUSTER_ID_RULES } from '#analysis/diagnose/rules/peers/cluster-id.ts';
import { MEMBER_DOWN } from '#analysis/diagnose/rules/peers/down-members.ts';
import { NETWORK_RULES } from '#analysis/diagnose/rules/peers/network.ts';
import { QUORUM_RULES } from '#analysis/diagnose/rules/peers/quorum.ts';
import { TLS_RULES } from '#analysis/diagnose/rules/peers/tls.ts';
import { PERFORMANCE_RULES } from '#analysis/diagnose/rules/performance.ts';
import { REQUESTS_RULES } from '#analysis/diagnose/rules/requests.ts';
import { quotingFreeForm, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { REMOVED_FLAG_RULE } from '#analysis/diagnose/rules/startup/removed-flags.ts';
import { STARTUP_RULES } from '#analysis/diagnose/rules/startup.ts';
import { BITNAMI_RULES } from '#analysis/diagnose/rules/startup/bitnami.ts';
import { AVAILABILITY_RULES } from '#analysis/diagnose/rules/status/availability.ts';
import { DATABASE_RULES } from '#analysis/diagnose/rules/status/database.ts';
import { PROGRESS_RULES } from '#analysis/diagnose/rules/status/progress.ts';
import { SEPARATE_CLUSTER_RULES } from '#analysis/diagnose/rules/status/separate-clusters.ts';
import { STORAGE_RULES } from '#analysis/diagnose/rules/storage.ts';

const PEERS_RULES: readonly Rule[] = [
  ...TLS_RULES,
  ...CLUSTER_ID_RULES,
  MEMBER_DOWN,
  ...NETWORK_RULES,
  ...UNSTARTED_RULES,
  ...QUORUM_RULES,
];

/** Rules for the output of etcdctl and `/metrics`. */
const STATUS_RULES: readonly Rule[] = [
  ...DATABASE_RULES,
  ...SEPARATE_CLUSTER_RULES,
  ...AVAILABILITY_RULES,
  ...PROGRESS_RULES,
].map((rule) => ({ ...rule, messages: [], proof: noProof }));

/** Rules for configuration files: one for each check in `config/checks`. */
const CONFIG_RULES: readonly Rule[] = CHECKS.map(([id, cause]) => ({
  id,
  cause,
  messages: [],
  proof: noProof,
  detect: ({ configured }) =>
    findProblems(configured)
      .filter((problem) => problem.id === id)
      .map(({ member, evidence, values, isCertain = true }) => ({
        member: member?.name,
        evidence,
        values,
        isCertain,
      })),
}));

/** Among rules for the same cause, the more specific comes first. */
export const RULES: readonly Rule[] = [
  ...STORAGE_RULES,
  ...FORCED_CLUSTER_RULES,
  MOVED_MEMBERS,
  ...STARTUP_RULES,
  ...PEERS_RULES,
  ...PERFORMANCE_RULES,
  ...REQUESTS_RULES,
  ...STATUS_RULES,
  ...CONFIG_RULES,
  REMOVED_FLAG_RULE,
  ...[
    RESOURCE_RULES,
    STOP_RULES,
    LEARNER_RULES,
    MEMBER_LIST_RULES,
    CONNECTION_RULES,
    REJECTION_RULES,
    STORAGE_TRACE_RULES,
    BITNAMI_RULES,
    NOT_SERVING,
  ]
    .flat()
    .map(quotingFreeForm),
  CAMPAIGNING,
  ...MISSING_FIELD_RULES,
  ...UNEXPLAINED_RULES,
];
