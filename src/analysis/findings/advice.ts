/**
 * The text of a rule's findings in one language.
 *
 * Text may contain `code` and placeholders for the finding's values: `{member}`, or
 * `{count|time|times}` for a number followed by its singular or plural noun.
 */

import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';
import type { Platform } from '#analysis/findings/setup.ts';

/** A step that cannot lose data. All others belong in a procedure. */
export interface Step {
  /** The step is left out if this text needs an unknown value. */
  readonly text: string;
  /** A shell command. An unknown value, such as `{dataDir}`, is shown as `<data-dir>`. */
  readonly command?: string;
  /** What can be lost by taking the step. It is shown before the step. */
  readonly warning?: string;
}

export interface Advice {
  /** Alternatives. The first whose values are all known is used, so the last must need none. */
  readonly title: readonly string[];
  /** Sentences that say what happened. One that needs an unknown value is left out. */
  readonly what: readonly string[];
  /** For uncertain findings: what else could explain them, and which log would settle it. */
  readonly doubt?: string;
  readonly check: readonly Step[];
  readonly fix: readonly Step[];
}

/** Advice by rule ID. */
export type RuleAdvice = Readonly<Record<string, Advice>>;

/** The sentences of the procedures. Their steps and commands are the same in every language. */
export interface ProcedureText {
  /** `when` says in which situation to choose the procedure. */
  readonly headings: Readonly<Record<ProcedureId, { title: string; when: string }>>;
  /** Says which platform the steps are for, or that etcd's own steps do not apply. */
  readonly platforms: Readonly<Record<Platform, string>>;
  readonly notes: Readonly<
    Record<'member' | 'everyMember' | 'placeholders' | 'allEndpoints', string>
  >;
  readonly steps: {
    readonly [Id in StepId]: Id extends StepWith<'destroys'>
      ? { readonly text: string; readonly warning: string }
      : string;
  };
}

export interface AdviceCatalog {
  readonly rules: RuleAdvice;
  readonly procedures: ProcedureText;
}
