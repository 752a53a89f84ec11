/** Slow disks, and members that fall behind. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Detection } from '#analysis/diagnose/rules/rule.ts';
import {
  latestPerMember,
  nameOf,
  type StatusRule,
} from '#analysis/diagnose/rules/status/status-rule.ts';
import { gauge, scrapedId } from '#analysis/diagnose/status/metrics.ts';
import { formatDuration } from '#base/text/go-duration.ts';

/** With fewer samples, two or three slow writes at startup would decide the 99th percentile. */
const SAMPLES_MIN = 500;
/** etcdctl queries one member after another, so a busy cluster's indexes differ by thousands. */
const REPLICATION_LAG_MAX = 20_000;
/** etcd rejects proposals beyond this (maxGapBetweenApplyAndCommitIndex in v3_server.go). */
const APPLY_LAG_MAX = 5000;

/** Reports members for which more than 1% of a histogram's samples exceed `seconds`. */
function detectSlowP99(facts: Facts, histogram: string, seconds: number): Detection[] {
  const detections = facts.status.scrapes.flatMap((scrape) => {
    const buckets = scrape.get(`${histogram}_bucket`) ?? [];
    const total =
      buckets.find(({ labels }) => labels['le'] === '+Inf') ?? gauge(scrape, `${histogram}_count`);
    if (total === undefined || total.value < SAMPLES_MIN) return [];
    const exceeded = buckets
      .map((bucket) => ({ ...bucket, limit: Number(bucket.labels['le']) }))
      .filter(({ value, limit }) => limit >= seconds && value < total.value * 0.99)
      .toSorted((a, b) => a.limit - b.limit)
      .at(-1);
    if (exceeded === undefined) return [];
    const values = {
      worst: formatDuration(Math.round(exceeded.limit * 1e9)),
      count: total.value - exceeded.value,
      total: total.value,
    };
    const member = nameOf(facts, { id: scrapedId(scrape) });
    return [{ member, values, evidence: [exceeded.evidence, total.evidence] }];
  });
  return latestPerMember(detections);
}

function detectReplicationLag(facts: Facts): Detection[] {
  const detections = facts.status.statusRuns.flatMap((run) => {
    const [leader, second] = run.filter(({ isLeader }) => isLeader);
    if (leader?.index === undefined || second !== undefined) return [];
    const { index: leaderIndex } = leader;
    return run.flatMap((row) => {
      const count = leaderIndex - (row.index ?? leaderIndex);
      // A learner is expected to lag, and a member without a leader has its own rule.
      const isFollower = !row.isLearner && row.hasLeader !== false;
      if (!isFollower || row.clusterId !== leader.clusterId || count <= REPLICATION_LAG_MAX)
        return [];
      const values = { count, peer: nameOf(facts, leader) };
      const evidence = [row.evidence, leader.evidence];
      return [{ member: nameOf(facts, row), isCertain: false, values, evidence }];
    });
  });
  return latestPerMember(detections);
}

function detectApplyLag(facts: Facts): Detection[] {
  const fromStatus = facts.status.statusRuns.flat().map((row) => ({
    id: row.id,
    committed: row.isLearner ? undefined : row.index,
    applied: row.appliedIndex,
    evidence: [row.evidence],
  }));
  const fromMetrics = facts.status.scrapes.map((scrape) => {
    const committed = gauge(scrape, 'etcd_server_proposals_committed_total');
    const applied = gauge(scrape, 'etcd_server_proposals_applied_total');
    const evidence = [committed, applied].flatMap((sample) => sample?.evidence ?? []);
    return {
      id: scrapedId(scrape),
      committed: committed?.value,
      applied: applied?.value,
      evidence,
    };
  });
  const detections = [...fromStatus, ...fromMetrics].flatMap((one) => {
    const { committed = 0, applied = 0, evidence } = one;
    const count = committed - applied;
    // A newer etcdctl prints 0 for a 3.3 member, which does not report its applied index.
    if (applied === 0 || count <= APPLY_LAG_MAX) return [];
    return [{ member: nameOf(facts, one), isCertain: false, values: { count }, evidence }];
  });
  return latestPerMember(detections);
}

// etcd's FAQ asks for 10 ms and 25 ms. The limits here leave room for an ordinary cloud disk.
const slowFsync = (facts: Facts): Detection[] =>
  detectSlowP99(facts, 'etcd_disk_wal_fsync_duration_seconds', 0.064);
const slowCommit = (facts: Facts): Detection[] =>
  detectSlowP99(facts, 'etcd_disk_backend_commit_duration_seconds', 0.128);

export const PROGRESS_RULES: readonly StatusRule[] = [
  { id: 'status-slow-fsync', cause: 'disk-slow', detect: slowFsync },
  {
    id: 'status-slow-commit',
    cause: 'disk-slow',
    detect: (facts) => {
      const reported = new Set(slowFsync(facts).map(({ member }) => member));
      return slowCommit(facts).filter(({ member }) => !reported.has(member));
    },
  },
  {
    id: 'status-replication-lag',
    cause: 'network',
    rivals: { why: 'same-member', causes: ['disk-slow', 'member-stalled'] },
    detect: detectReplicationLag,
  },
  { id: 'status-apply-lag', cause: 'requests-slow', detect: detectApplyLag },
];
