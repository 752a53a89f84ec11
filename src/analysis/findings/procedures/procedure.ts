/** The shape of a procedure, which is the only kind of advice that may put data at risk. */

import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';

export type ProcedureId =
  | 'replace-member'
  | 'replace-inconsistent-member'
  | 'add-member'
  | 'move-member'
  | 'update-peer-url'
  | 'rebuild-from-member'
  | 'restore-backup'
  | 'reclaim-space';

/** The types ensure that nothing is destroyed before a backup, and that a check comes last. */
export interface Procedure {
  /** Gathers the evidence for the placeholders, and stops etcd if the backup needs that. */
  readonly prepare: readonly StepWith<'looks-up' | 'checks' | 'changes'>[];
  readonly backup: readonly [StepWith<'saves'>, ...StepWith<'saves'>[]];
  readonly repair: readonly StepId[];
  readonly check: StepWith<'checks'>;
}
