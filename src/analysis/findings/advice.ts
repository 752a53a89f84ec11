/**
 * The sentences that a language supplies for findings. They may contain `code`, and placeholders
 * for the finding's values (`base/text/template.ts`).
 */

import type { QuorumDoubt } from '#analysis/findings/diagnosis.ts';
import type { Areas } from '#analysis/findings/advice/by-rule.ts';
import type { RuleSteps, SharedStepId, Step } from '#analysis/findings/advice/steps.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';
import type { Platform } from '#analysis/findings/setup.ts';

interface DetailedText {
  readonly text: string;
  /** The possible results and what to do about each, which are listed after the text. */
  readonly outcomes?: readonly string[];
  /** The expected result, and what to do if it differs. It is shown after the command. */
  readonly expect?: string;
  /** Is appended to `expect` if the step's `needsHint` holds. */
  readonly hint?: string;
  /** The risk of taking the step. It is shown before the step. */
  readonly warning?: string;
}

type TextWithWarning = DetailedText & { readonly warning: string };

export type StepText = string | DetailedText;

export interface RuleText {
  /** Alternatives. The first whose values are all known is used, so the last must need none. */
  readonly title: readonly string[];
  /** Sentences that say what happened. One that needs an unknown value is left out. */
  readonly what: readonly string[];
  /** For uncertain findings: what else could explain them, and which log would settle it. */
  readonly doubt?: string;
  /** The rule's own version of the catalog's `unsettled`. */
  readonly unsettled?: string;
  /** Replaces both for a problem that is over. */
  readonly pastDoubt?: string;
  /** The rule's own steps, by ID. One that needs an unknown value is left out. */
  readonly steps?: Readonly<Record<string, StepText>>;
}

/** Follows each title with a variant that says "etcd", for input that does not name the member. */
export const titles = (...templates: readonly string[]): string[] =>
  templates.flatMap((template) => [template, template.replace('{member}', 'etcd')]);

type OwnSteps<Rule> = Rule extends RuleSteps
  ? Exclude<Rule['check' | 'fix'][number], SharedStepId>
  : never;

type StepTexts<Steps extends Step | string> = {
  readonly [One in Steps as One extends Step ? One['id'] : One]: One extends { hasWarning: true }
    ? TextWithWarning
    : string;
};

/** The text of an area's rules, with a sentence for each of their own steps and for no other. */
export type AreaText<Area extends keyof Areas, Rules = Areas[Area]> = {
  readonly [Id in keyof Rules]: Omit<RuleText, 'steps'> &
    ([OwnSteps<Rules[Id]>] extends [never]
      ? unknown
      : { readonly steps: StepTexts<OwnSteps<Rules[Id]>> });
};

/** The sentences of the procedures. Their steps and commands are the same in every language. */
export interface ProcedureText {
  /** `when` says in which situation to choose the procedure. */
  readonly headings: Readonly<Record<ProcedureId, { title: string; when: string }>>;
  /** Says which platform the steps are for, or that etcd's own steps do not apply. */
  readonly platforms: Readonly<Record<Platform, string>>;
  /** Says how to get or reach etcdctl, where the platform does not put it on the path. */
  readonly tools: Readonly<Partial<Record<Platform, string>>>;
  /** Says where etcd's flags go, if the platform builds its command line. */
  readonly flags: Readonly<Partial<Record<Platform, string>>>;
  /** The heading of the comparison, where it is optional. */
  readonly comparison: string;
  readonly notes: Readonly<
    Record<
      | 'member'
      | 'everyMember'
      | 'everyNode'
      | 'placeholders'
      | 'allEndpoints'
      | 'auth'
      | 'comeBack',
      string
    >
  >;
  readonly steps: {
    readonly [Id in StepId]: Id extends StepWith<'destroys'> ? TextWithWarning : StepText;
  };
}

export interface AdviceCatalog {
  readonly rules: AreaText<'storage'> &
    AreaText<'startup'> &
    AreaText<'peers'> &
    AreaText<'performance'> &
    AreaText<'requests'> &
    AreaText<'auth'> &
    AreaText<'clients'> &
    AreaText<'crashes'> &
    AreaText<'membership'> &
    AreaText<'status'> &
    AreaText<'config'>;
  /** Of each list, the first sentence that has its values is used. */
  readonly recurrence: {
    /** Says how often a problem occurred, unless the rule has its own sentence with `episodes`. */
    readonly count: readonly string[];
    /** Says when it last occurred. */
    readonly last: readonly string[];
  };
  readonly past: {
    /** The problem's title follows it. */
    readonly lead: string;
    /** At most one of these has its value. */
    readonly endings: readonly string[];
    readonly undated: string;
  };
  /** Sentences that say when a problem ended, for every rule. */
  readonly endings: readonly string[];
  readonly sharedSteps: Readonly<Record<SharedStepId, string>>;
  readonly procedures: ProcedureText;
  /** Ends the explanation of a finding that `isOver`. */
  readonly over: string;
  /** Follows `over` if the problem or its repair may have lost writes. */
  readonly dataUnknown: string;
  /** Replaces a rule's `doubt` if the input has the logs that it asks for. */
  readonly unsettled: string;
  /** Replaces `unsettled` for a problem that is over. */
  readonly pastUnsettled: string;
  readonly quorumDoubts: Readonly<Record<QuorumDoubt, string>>;
}
