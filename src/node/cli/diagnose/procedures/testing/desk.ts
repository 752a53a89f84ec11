/** The interface between the operator and its readings of the steps. */

import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId } from '#analysis/findings/procedures/steps.ts';
import type { Machine, Outcome } from '#node/cli/diagnose/procedures/testing/machine.ts';
import type { Site } from '#node/cli/diagnose/procedures/testing/site.ts';

/** A reason not to continue. */
export interface Objection {
  readonly reason: string;
  /** Whether trying again is pointless. */
  readonly isFinal?: boolean;
  /** The procedure that the step names for this case. */
  readonly alternative?: ProcedureId;
  /** The member that the alternative is for, if it is a different one. */
  readonly subject?: Machine;
}

export type Response = Objection | undefined;

/** A member whose data the operator gave up, although a comparison did not show it to be kept. */
export interface Disclosure {
  readonly machine: string;
  readonly result: 'differs' | 'unknown';
}

/** The results of one member's comparison so far. */
export interface Notes {
  isReadable?: boolean;
  result?: Disclosure['result'];
  /** Whether going back to the member's data would drop keys. */
  isBehind?: boolean;
  /** The procedure that saves the last key, if the kept data lacks it. */
  rescue?: ProcedureId;
}

/** Everything that the operator has at hand during a step. */
export interface Desk {
  readonly site: Site;
  /** The member that is being repaired. */
  readonly state: { subject: Machine | undefined };
  /** The values of placeholders that earlier steps have shown. */
  readonly values: Map<string, string>;
  /** The machines on which the step is taken. */
  readonly on: readonly Machine[];
  /** The database files that this procedure has saved. */
  readonly copies: readonly string[];
  readonly disclosures: Disclosure[];
  /** The members whose WAL has turned out to be too incomplete to replay. */
  readonly incompleteWals: ReadonlySet<Machine | undefined>;
  notesOn(machine: Machine): Notes;
  /** Runs the step's command once. The value `endpoints` replaces the printed ones. */
  run(machine?: Machine, values?: Readonly<Record<string, string>>): Promise<Outcome>;
  /** Runs the command of any step of this procedure once. */
  runStep(id: StepId, values?: Readonly<Record<string, string>>): Promise<Outcome>;
  /** Repeats an attempt for a while, until there is no objection or a final one. */
  insist(attempt: () => Promise<Response>): Promise<Response>;
  /** Diagnoses and repairs a member other than the subject. */
  repairOther(): Promise<void>;
}

export type Reading = (desk: Desk) => Promise<Response>;

export const nothingToDo: Reading = () => Promise.resolve(undefined);
