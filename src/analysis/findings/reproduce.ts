/** Connects a finding to the playground: a scenario with the same fault, and a lesson about it. */

import type { Cause } from '#analysis/findings/cause.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { clusterFor } from '#analysis/findings/reproduce/cluster.ts';
import { FAULTS_BY_CAUSE, type Sign } from '#analysis/findings/reproduce/faults.ts';
import { FAULTS_BY_RULE } from '#analysis/findings/reproduce/variants.ts';

export interface Reproduction {
  readonly scenario: string;
  readonly sign: Sign;
  /** The simulated member that gets the fault. Empty for a configured cluster. */
  readonly member: string;
}

/** Returns a scenario that injects the finding's fault, if the simulator can produce it. */
export function reproductionOf(finding: Finding, diagnosis: Diagnosis): Reproduction | undefined {
  const own = finding.evidence.filter(({ isPast }) => isPast !== true);
  const isAboutConfiguration =
    own.length > 0 && own.every(({ file }) => diagnosis.files[file]?.kinds.join() === 'config');
  if (isAboutConfiguration && diagnosis.configuredCluster !== undefined)
    return { scenario: diagnosis.configuredCluster, sign: 'configured', member: '' };
  const fault = FAULTS_BY_RULE[finding.rule] ?? FAULTS_BY_CAUSE[finding.cause];
  if (fault === undefined) return undefined;
  const cluster = clusterFor(finding, diagnosis, fault.sizeMin ?? 1);
  const scenario = `${fault.lines(cluster, finding.values).join('\n')}\n`;
  return { scenario, sign: fault.sign, member: cluster.target.name };
}

export const reproduceFinding = (finding: Finding, diagnosis: Diagnosis): string | undefined =>
  reproductionOf(finding, diagnosis)?.scenario;

const LESSONS: Readonly<Partial<Record<Cause, string>>> = {
  'disk-full': 'persistence',
  'disk-failing': 'replacing-a-member',
  'version-mismatch': 'rolling-restarts',
  'wal-damaged': 'replacing-a-member',
  'db-damaged': 'replacing-a-member',
  'member-removed': 'membership-changes',
  'data-lost': 'replacing-a-member',
  'cluster-id-mismatch': 'replacing-a-member',
  'separate-clusters': 'cluster-health',
  'data-inconsistent': 'disaster-recovery',
  'quota-full': 'nospace',
  'member-stalled': 'latency',
  'disk-slow': 'latency',
  network: 'partitions',
  'member-down': 'quorum',
  'no-quorum': 'quorum',
  'requests-slow': 'latency',
};

/** Returns the ID of the lesson that explains the finding, if there is one. */
export const lessonFor = ({ cause }: Finding): string | undefined => LESSONS[cause];
