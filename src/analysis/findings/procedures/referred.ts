import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { requestedProcedure, type DescribedProcedure } from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { PROCEDURE_IDS } from '#analysis/findings/procedures/procedure.ts';

/** Returns the other procedures that steps refer to, for readers without a command line. */
export function referredProcedures(
  offered: readonly DescribedProcedure[],
  finding: Finding,
  catalog: AdviceCatalog,
): DescribedProcedure[] {
  const all = new Map(offered.map((one) => [one.id, one]));
  // The loop also visits the procedures that it adds.
  for (const { steps } of all.values()) {
    const spans = steps.flatMap(({ text, outcomes, expect = [] }) =>
      text.concat(...outcomes, expect),
    );
    for (const id of PROCEDURE_IDS) {
      if (all.has(id) || !spans.some(({ text }) => text === `--procedure ${id}`)) continue;
      const procedure = requestedProcedure(id, finding, catalog);
      if (!all.has(procedure.id)) all.set(procedure.id, procedure);
    }
  }
  return [...all.values()].filter((one) => !offered.includes(one));
}
