import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import {
  requestedProcedure,
  type DescribedProcedure,
  type DescribedStep,
} from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { PROCEDURE_IDS, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';

/** Returns the procedures that steps lead to, directly or not, by the ID that they mention. */
export function followReferences(
  lists: readonly (readonly DescribedStep[])[],
  finding: Finding,
  catalog: AdviceCatalog,
): Map<ProcedureId, DescribedProcedure> {
  const reached = new Map<ProcedureId, DescribedProcedure>();
  const queue = [...lists];
  // The loop also visits the steps that it adds.
  for (const next of queue) {
    const spans = next.flatMap(({ text, outcomes, warning = [], expect = [] }) =>
      text.concat(...outcomes, warning, expect),
    );
    for (const id of PROCEDURE_IDS) {
      if (reached.has(id) || !spans.some(({ text }) => text === `--procedure ${id}`)) continue;
      const procedure = requestedProcedure(id, finding, catalog);
      reached.set(id, procedure);
      queue.push(procedure.steps);
    }
  }
  return reached;
}

/** Returns the other procedures that steps refer to, for readers without a command line. */
export function referredProcedures(
  offered: readonly DescribedProcedure[],
  finding: Finding,
  catalog: AdviceCatalog,
): DescribedProcedure[] {
  const steps = offered.map((one) => one.steps);
  const reached = [...followReferences(steps, finding, catalog).values()];
  const all = [...offered, ...reached];
  return reached.filter((one) => all.find(({ id }) => id === one.id) === one);
}
