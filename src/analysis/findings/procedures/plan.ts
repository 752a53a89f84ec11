/** Chooses a finding's procedures and their steps, independently of the language. */

import type { Finding, RepairContext } from '#analysis/findings/diagnosis.ts';
import { GUIDES } from '#analysis/findings/procedures/managed.ts';
import {
  isRestore,
  type OfferedId,
  type Procedure,
  type ProcedureId,
} from '#analysis/findings/procedures/procedure.ts';
import { selfManagedProcedure } from '#analysis/findings/procedures/self-managed.ts';
import type { StepDefinition } from '#analysis/findings/procedures/step-definition.ts';
import { STEPS, type StepId } from '#analysis/findings/procedures/steps.ts';
import type { ProvenTargets } from '#analysis/findings/procedures/targets.ts';
import { isBefore, isManaged, type Setup } from '#analysis/findings/setup.ts';
import { elementAt } from '#base/assert.ts';
import { placeholdersIn } from '#base/text/template.ts';

interface PlannedStep {
  readonly id: StepId;
  /** Its targets are not filled in yet. */
  readonly command: string | undefined;
  readonly link: string | undefined;
  /** Whether it is taken only if the operator cannot rule out a changed history. */
  readonly isOptional: boolean;
  readonly hasHint: boolean;
}

export interface Plan {
  readonly id: ProcedureId;
  /** Whether the steps are the platform's own instead of etcd's. */
  readonly isManaged: boolean;
  /** Whether each step is done on every member. */
  readonly isOnEveryMember: boolean;
  readonly targets: ProvenTargets;
  readonly steps: readonly PlannedStep[];
}

/** These are for members whose data is known to differ. */
const ALWAYS_COMPARED: readonly ProcedureId[] = ['move-member', 'replace-inconsistent-member'];

/** Returns the steps in the order in which they are taken, and those that are optional. */
function outline(
  { premise, backup, comparison, repair, hashCheck = [], check }: Procedure,
  history: Setup['history'],
): { ids: readonly StepId[]; optional?: readonly StepId[] } {
  const around = (...middle: StepId[]) => [
    ...premise,
    ...backup,
    ...middle,
    ...repair,
    ...hashCheck,
    check,
  ];
  if (comparison === undefined) return { ids: around() };
  if (history === 'changed') return { ids: around(...comparison) };
  return { ids: around('askHistory', ...comparison), optional: [...comparison, ...hashCheck] };
}

/** Leaves out each lookup whose results are proven, or that no later step needs. */
function stepsOf(procedure: Procedure, setup: Setup, targets: ProvenTargets): PlannedStep[] {
  const { ids, optional = [] } = outline(procedure, setup.history);
  const proven = Object.entries(targets).flatMap(([name, value]) => (value ? [name] : []));
  const needed = new Set<string>();
  const steps: PlannedStep[] = [];
  for (const id of ids.toReversed()) {
    const definition: StepDefinition = STEPS[id];
    const { effect, reveals = [] } = definition;
    if (effect === 'looks-up' && !reveals.some((name) => needed.has(name))) continue;
    const [command, link] = [definition.command, definition.link].map((one) =>
      typeof one === 'function' ? one(setup) : one,
    );
    const hasHint = definition.needsHint?.(needed) === true;
    for (const name of placeholdersIn(command ?? '')) if (!proven.includes(name)) needed.add(name);
    steps.unshift({ id, command, link, isOptional: optional.includes(id), hasHint });
  }
  return steps;
}

/** Returns the steps for the finding's platform, unless it has none for this repair. */
function adapt(
  id: ProcedureId,
  context: RepairContext,
): { id: ProcedureId; procedure: Procedure; isManaged: boolean } | undefined {
  const { platform } = context.setup;
  if (id === 'use-controller') {
    const procedure = GUIDES.controller[id];
    return typeof procedure === 'object' ? { id, procedure, isManaged: true } : undefined;
  }
  if (!isManaged(platform))
    return { id, procedure: selfManagedProcedure(id, platform, context), isManaged: false };
  const guide = GUIDES[platform];
  if (guide[id] === 'etcd')
    return { id, procedure: selfManagedProcedure(id, 'unknown', context), isManaged: false };
  // A managed platform sets the peer URLs itself.
  const own = id in guide || id === 'update-peer-url' ? id : 'use-controller';
  const procedure = guide[own];
  return typeof procedure === 'object' ? { id: own, procedure, isManaged: true } : undefined;
}

function applies(id: OfferedId, { cause, rule, setup }: Finding): boolean {
  if (id === 'readd-learner') return !isBefore(setup, '3.4');
  const isBehind = rule === 'db-behind-snapshot';
  if (!setup.isOnlyMember) return !(isBehind && id === 'replay-wal');
  // The only member has no peer to get data from, and its own database may be the damaged one.
  const isUnreadable = cause === 'db-damaged' && !isBehind;
  return !id.startsWith('replace-') && !(id === 'rebuild-from-member' && isUnreadable);
}

function planOf(offered: ProcedureId, context: RepairContext): Plan[] {
  const { setup, targets: all } = context;
  const adapted = adapt(offered, context);
  if (adapted === undefined) return [];
  const { id, procedure } = adapted;
  const isOnEveryMember = isRestore(id) && !setup.isOnlyMember;
  // One member's name and paths would be wrong on the others.
  const own = isOnEveryMember ? { allEndpoints: all.allEndpoints, unit: all.unit } : all;
  // A managed platform's steps read a copy of the data directory.
  const targets = adapted.isManaged ? { ...own, memberDataDir: undefined } : own;
  const history = ALWAYS_COMPARED.includes(id) ? 'changed' : setup.history;
  const steps = stepsOf(procedure, { ...setup, history }, targets);
  return [{ id, isManaged: adapted.isManaged, isOnEveryMember, targets, steps }];
}

/** Plans any procedure. If a managed platform has no such repair, the steps defer to it. */
export function planOnRequest(id: ProcedureId, context: RepairContext): Plan {
  // The operator may mean a different member than the finding does.
  const { allEndpoints, unit } = context.targets;
  const general = { ...context, targets: { allEndpoints, unit } };
  return elementAt([...planOf(id, general), ...planOf('use-controller', general)], 0);
}

export function planProcedures(offered: readonly OfferedId[], finding: Finding): Plan[] {
  if (finding.isClientOnly === true) return [];
  // Without a quorum, no member can be removed. Replacing one stays an alternative, because the
  // cluster may have changed since the input was written.
  const { isPair, hasLostMajority } = finding.setup;
  const lacksQuorum = hasLostMajority || (isPair && finding.member !== undefined);
  const rank = (id: ProcedureId): number =>
    id === 'restore-backup' ? 2 : Number(lacksQuorum && id === 'replace-member');
  const plans = offered
    .filter((id) => applies(id, finding))
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((id) => planOf(id, finding));
  // A managed platform has the same steps for several repairs.
  const outlines = plans.map(({ steps }) => steps.map(({ id }) => id).join());
  return plans.filter((_, at) => outlines.indexOf(elementAt(outlines, at)) === at);
}
