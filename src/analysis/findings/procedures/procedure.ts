/** The shape of a procedure, which is the only kind of advice that may put data at risk. */

import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';

export const PROCEDURE_IDS = [
  'replace-member',
  'replace-inconsistent-member',
  'add-member',
  'move-member',
  'readd-learner',
  'remove-unstarted-member',
  'update-peer-url',
  'replay-wal',
  'rebuild-from-member',
  'restore-backup',
  'reclaim-space',
  'use-controller',
] as const;

export type ProcedureId = (typeof PROCEDURE_IDS)[number];

/** The procedures that rules offer. On an unknown controller, `use-controller` replaces them. */
export type OfferedId = Exclude<ProcedureId, 'use-controller'>;

/** Returns whether the procedure replaces the data of every member. */
export const isRestore = (id: ProcedureId): boolean =>
  id === 'rebuild-from-member' || id === 'restore-backup';

/**
 * A diagnosis can be wrong, so the types ensure that nothing is destroyed until the operator has
 * confirmed the premise on the live cluster and has a copy of the data.
 */
export interface Procedure {
  readonly premise: readonly [...StepWith<'looks-up' | 'confirms'>[], StepWith<'confirms'>];
  /** Stops etcd first, if the copy needs that. */
  readonly backup: readonly [
    ...StepWith<'looks-up' | 'checks' | 'changes' | 'saves'>[],
    StepWith<'saves'>,
  ];
  /** Needed only if the other members may lack some of the member's writes. */
  readonly comparison?: readonly StepId[];
  readonly repair: readonly StepId[];
  /** Follows the repair whenever the comparison precedes it. */
  readonly hashCheck?: readonly StepId[];
  readonly check: StepWith<'proves'>;
}
