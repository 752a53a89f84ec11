/** Puts a finding into words. The command line, the page and the report all use this text. */

import type { AdviceCatalog, ProcedureText, Step } from '#analysis/findings/advice.ts';
import { fillCommand, unknown } from '#analysis/findings/commands.ts';
import type { Finding, Values } from '#analysis/findings/diagnosis.ts';
import { planProcedures, type Plan } from '#analysis/findings/procedures/plan.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId } from '#analysis/findings/procedures/steps.ts';
import { assertDefined } from '#base/assert.ts';
import { canFill, fillTemplate, placeholdersIn } from '#base/text/template.ts';
import { splitCode, type RichText } from '#base/text/text-span.ts';

export interface DescribedStep {
  readonly text: RichText;
  readonly command: string | undefined;
  readonly warning: RichText | undefined;
}

export interface DescribedProcedure {
  readonly id: ProcedureId;
  readonly title: RichText;
  /** Sentences that say when to choose it, and where to run its steps. */
  readonly intro: readonly RichText[];
  readonly steps: readonly (DescribedStep & { readonly id: StepId })[];
}

export interface Description {
  readonly title: RichText;
  readonly what: readonly RichText[];
  readonly doubt: RichText | undefined;
  readonly check: readonly DescribedStep[];
  readonly fix: readonly DescribedStep[];
  /** Alternatives, for problems that the steps in `fix` do not solve. */
  readonly procedures: readonly DescribedProcedure[];
}

/** Values from the input never become markup, whatever they contain. */
const fill = (template: string, values: Values): RichText =>
  splitCode(template).map(({ type, text }) => ({
    type,
    text: fillTemplate(text, values, { missing: unknown }),
  }));

function describeProcedure(plan: Plan, finding: Finding, text: ProcedureText): DescribedProcedure {
  const { id, targets } = plan;
  const { platform } = finding.setup;
  const { title, when } = text.headings[id];
  const isOwn = !plan.isManaged;
  const controlsMember = !['reclaim-space', 'update-peer-url'].includes(id);
  const open = plan.steps
    .flatMap(({ command = '' }) => placeholdersIn(command))
    .filter((name) => !canFill(`{${name}}`, targets));
  const intro = [
    when,
    ...(plan.isManaged || controlsMember ? [text.platforms[platform]] : []),
    ...(isOwn && plan.isOnEveryMember ? [text.notes.everyMember] : []),
    ...(isOwn && controlsMember ? [text.notes.member] : []),
    ...(isOwn && open.length > 0 ? [text.notes.placeholders] : []),
    ...(open.includes('allEndpoints') ? [text.notes.allEndpoints] : []),
  ];
  return {
    id,
    title: fill(title, targets),
    intro: intro.filter((one) => canFill(one, targets)).map((one) => fill(one, targets)),
    steps: plan.steps.map(({ id: step, command }) => {
      const words = text.steps[step];
      return {
        id: step,
        text: fill(typeof words === 'string' ? words : words.text, targets),
        command: command === undefined ? undefined : fillCommand(command, targets, finding),
        warning: typeof words === 'string' ? undefined : fill(words.warning, targets),
      };
    }),
  };
}

export function describeFinding(finding: Finding, catalog: AdviceCatalog): Description {
  const advice = assertDefined(catalog.rules[finding.rule], `advice for rule ${finding.rule}`);
  const values: Values = { member: finding.member, ...finding.values };
  const usable = (template: string): boolean => canFill(template, values);
  const optional = (template: string | undefined): RichText | undefined =>
    template === undefined ? undefined : fill(template, values);
  const steps = (all: readonly Step[]): DescribedStep[] =>
    all
      .filter(({ text }) => usable(text))
      .map(({ text, command, warning }) => ({
        text: fill(text, values),
        command: command === undefined ? undefined : fillCommand(command, values, finding),
        warning: optional(warning),
      }));
  return {
    title: fill(assertDefined(advice.title.find(usable), `title of ${finding.rule}`), values),
    what: advice.what.filter(usable).map((sentence) => fill(sentence, values)),
    doubt: finding.isCertain ? undefined : optional(advice.doubt),
    check: steps(advice.check),
    fix: steps(advice.fix),
    procedures: planProcedures(finding).map((plan) =>
      describeProcedure(plan, finding, catalog.procedures),
    ),
  };
}
