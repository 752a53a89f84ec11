/** Alarms, hashes, and the size of the database. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { groupBy } from '#base/group-by.ts';
import type { Detection } from '#analysis/diagnose/rules/rule.ts';
import {
  findMember,
  latestPerMember,
  nameOf,
  quoteRows,
  type StatusRule,
} from '#analysis/diagnose/rules/status/status-rule.ts';
import { gauge, scrapedId } from '#analysis/diagnose/status/metrics.ts';
import type { Evidence, Values } from '#analysis/findings/diagnosis.ts';
import { humanBytes } from '#base/text/human-bytes.ts';

/** etcd raises the alarm before a write would cross the quota, so the size may stay below it. */
const NEARLY_FULL = 0.95;

interface Database {
  readonly member: string | undefined;
  readonly size: number;
  readonly inUse: number | undefined;
  /** Zero stands for the default in flags and in the status of early 3.6 releases. */
  readonly quota: number;
  readonly evidence: readonly Evidence[];
}

function databases(facts: Facts): Database[] {
  const fromStatus = facts.status.statusRuns.flat().map((row) => {
    const configured = findMember(facts, row)?.flags['quota-backend-bytes'];
    return {
      member: nameOf(facts, row),
      size: row.dbBytes ?? 0,
      inUse: row.inUseBytes,
      quota: row.quotaBytes ?? Number(configured ?? 0),
      evidence: [row.evidence],
    };
  });
  const fromMetrics = facts.status.scrapes.map((scrape) => {
    const size =
      gauge(scrape, 'etcd_mvcc_db_total_size_in_bytes') ??
      gauge(scrape, 'etcd_debugging_mvcc_db_total_size_in_bytes');
    const inUse = gauge(scrape, 'etcd_mvcc_db_total_size_in_use_in_bytes');
    const quota = gauge(scrape, 'etcd_server_quota_backend_bytes');
    return {
      member: nameOf(facts, { id: scrapedId(scrape) }),
      size: size?.value ?? 0,
      inUse: inUse?.value,
      quota: quota?.value ?? 0,
      evidence: [size, inUse, quota].flatMap((sample) => sample?.evidence ?? []),
    };
  });
  return [...fromStatus, ...fromMetrics];
}

const known = (bytes: number | undefined): string | undefined =>
  bytes !== undefined && bytes > 0 ? humanBytes(bytes) : undefined;

const sizes = (database: Database | undefined): Values => ({
  size: known(database?.size),
  inUse: known(database?.inUse),
  quota: known(database?.quota),
});

/** One alarm stops the whole cluster, so several members' alarms are one finding. */
function detectAlarm(facts: Facts, type: string): Detection[] {
  const alarms = facts.status.alarms.filter(({ alarm }) => alarm === type);
  if (alarms.length === 0) return [];
  const ids = [...new Set(alarms.flatMap(({ id }) => id ?? []))];
  const member = ids.length === 1 ? nameOf(facts, { id: ids[0] }) : undefined;
  const [largest] = databases(facts).toSorted((a, b) => b.size - a.size);
  return [{ member, values: sizes(largest), evidence: quoteRows(alarms) }];
}

/** Only the last comparison counts, because an earlier one may precede a repair. */
function detectDifferentHashes(facts: Facts): Detection[] {
  const run = facts.status.hashRuns.findLast((rows) => rows.length > 1) ?? [];
  const comparable = groupBy(run, (row) => `${row.hashRevision} ${row.compactRevision}`);
  return [...comparable.values()].flatMap((rows) => {
    const [most = [], odd, third] = [...groupBy(rows, ({ hash }) => hash).values()].toSorted(
      (a, b) => b.length - a.length,
    );
    if (odd === undefined) return [];
    const row = most.length > 1 && odd.length === 1 && third === undefined ? odd[0] : undefined;
    return {
      member: row && nameOf(facts, row),
      isCertain: false,
      values: { endpoints: run.map(({ endpoint }) => endpoint).join(',') },
      evidence: quoteRows([...odd, ...rows]),
    };
  });
}

export const DATABASE_RULES: readonly StatusRule[] = [
  {
    id: 'status-corrupt-alarm',
    cause: 'data-inconsistent',
    detect: (facts) =>
      detectAlarm(facts, 'CORRUPT').map((found) => ({
        ...found,
        isMemberUncertain: found.member !== undefined,
      })),
  },
  { id: 'status-hashes-differ', cause: 'data-inconsistent', detect: detectDifferentHashes },
  {
    id: 'status-nospace-alarm',
    cause: 'quota-full',
    detect: (facts) => detectAlarm(facts, 'NOSPACE'),
  },
  {
    // The default quota is never assumed, because large clusters raise it.
    id: 'status-at-quota',
    cause: 'quota-full',
    detect: (facts) =>
      detectAlarm(facts, 'NOSPACE').length > 0
        ? []
        : latestPerMember(
            databases(facts)
              .filter(({ size, quota }) => quota > 0 && size >= quota * NEARLY_FULL)
              .map((one) => ({ member: one.member, values: sizes(one), evidence: one.evidence })),
          ),
  },
];
