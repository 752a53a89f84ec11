/** Chooses a finding's procedures and their steps, independently of the language. */

import type { Finding } from '#analysis/findings/diagnosis.ts';
import { managedProcedure, type Task } from '#analysis/findings/procedures/managed.ts';
import {
  isRestore,
  type Procedure,
  type ProcedureId,
} from '#analysis/findings/procedures/procedure.ts';
import { selfManagedProcedure } from '#analysis/findings/procedures/self-managed.ts';
import { STEPS, type StepDefinition, type StepId } from '#analysis/findings/procedures/steps.ts';
import type { ProvenTargets } from '#analysis/findings/procedures/targets.ts';
import { isBefore, isManaged, type Setup } from '#analysis/findings/setup.ts';
import { placeholdersIn } from '#base/text/template.ts';

interface PlannedStep {
  readonly id: StepId;
  /** Its targets are not filled in yet. */
  readonly command: string | undefined;
}

export interface Plan {
  readonly id: ProcedureId;
  /** Whether it refers to the platform's own procedure. */
  readonly isManaged: boolean;
  /** Whether each step is done on every member. */
  readonly isOnEveryMember: boolean;
  readonly targets: ProvenTargets;
  readonly steps: readonly PlannedStep[];
}

/** A managed platform sets the peer URLs and owns the files, so it has no task for those. */
const TASKS: Readonly<Record<ProcedureId, Task | undefined>> = {
  'replace-member': 'replace',
  'replace-inconsistent-member': 'replace',
  'add-member': 'replace',
  'move-member': 'replace',
  'readd-learner': 'replace',
  'remove-unstarted-member': 'replace',
  'update-peer-url': undefined,
  'replay-wal': undefined,
  'rebuild-from-member': 'restore',
  'restore-backup': 'restore',
  'reclaim-space': 'reclaim',
};

/** Leaves out each lookup whose results are proven, or that no later step needs. */
function stepsOf(procedure: Procedure, setup: Setup, targets: ProvenTargets): PlannedStep[] {
  const { premise, backup, repair, check } = procedure;
  const proven = Object.entries(targets).flatMap(([name, value]) => (value ? [name] : []));
  const needed = new Set<string>();
  const steps: PlannedStep[] = [];
  for (const id of [...premise, ...backup, ...repair, check].toReversed()) {
    const { effect, command: written, reveals = [] }: StepDefinition = STEPS[id];
    if (effect === 'looks-up' && !reveals.some((name) => needed.has(name))) continue;
    const command = typeof written === 'function' ? written(setup) : written;
    for (const name of placeholdersIn(command ?? '')) if (!proven.includes(name)) needed.add(name);
    steps.unshift({ id, command });
  }
  return steps;
}

function planOf(id: ProcedureId, { cause, setup, targets: all }: Finding): Plan[] {
  const { platform, isOnlyMember } = setup;
  const task = TASKS[id];
  // The only member has no peer to get data from, and its own database may be the damaged one.
  if (isOnlyMember && id.startsWith('replace-')) return [];
  if (isOnlyMember && id === 'rebuild-from-member' && cause === 'db-damaged') return [];
  if (id === 'readd-learner' && isBefore(setup, '3.4')) return [];
  const isOnEveryMember = isRestore(id) && !isOnlyMember;
  // One member's name and paths would be wrong on the others.
  const targets = isOnEveryMember ? { allEndpoints: all.allEndpoints, unit: all.unit } : all;
  const plan = (procedure: Procedure, isReferral: boolean): Plan[] => [
    {
      id,
      isManaged: isReferral,
      isOnEveryMember,
      targets,
      steps: stepsOf(procedure, setup, targets),
    },
  ];
  if (!isManaged(platform)) return plan(selfManagedProcedure(id, platform, setup), false);
  if (task === undefined) return [];
  const referral = managedProcedure(task, platform);
  if (referral === undefined) return plan(selfManagedProcedure(id, 'unknown', setup), false);
  // The platform's own tools do not tell which member differs.
  const isOddOneOut = id === 'replace-inconsistent-member';
  const premise = isOddOneOut ? (['findSharedRevision', 'findOddHash'] as const) : referral.premise;
  return plan({ ...referral, premise }, true);
}

export function planProcedures(offered: readonly ProcedureId[], finding: Finding): Plan[] {
  if (finding.isClientOnly === true) return [];
  // Without a quorum, no member can be removed. Replacing one stays an alternative, because the
  // cluster may have changed since the input was written.
  const { isPair, hasLostMajority } = finding.setup;
  const lacksQuorum = hasLostMajority || (isPair && finding.member !== undefined);
  const rank = (id: ProcedureId): number =>
    id === 'restore-backup' ? 2 : Number(lacksQuorum && id === 'replace-member');
  return offered.toSorted((a, b) => rank(a) - rank(b)).flatMap((id) => planOf(id, finding));
}
