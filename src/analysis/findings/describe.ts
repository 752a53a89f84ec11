/** Puts a finding into words. The command line, the page and the report all use this text. */

import type {
  AdviceCatalog,
  ProcedureText,
  RuleText,
  StepText,
} from '#analysis/findings/advice.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import {
  PREVENTION,
  SHARED_STEPS,
  type RuleSteps,
  type Step,
} from '#analysis/findings/advice/steps.ts';
import { UNUSABLE_DATA, type Cause } from '#analysis/findings/cause.ts';
import { fillCommand, unknown } from '#analysis/findings/commands.ts';
import type { Finding, PastProblem, RepairContext, Values } from '#analysis/findings/diagnosis.ts';
import { planOnRequest, planProcedures, type Plan } from '#analysis/findings/procedures/plan.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId } from '#analysis/findings/procedures/steps.ts';
import { assertDefined } from '#base/assert.ts';
import { ownValue } from '#base/text/own-value.ts';
import { canFill, fillTemplate, placeholdersIn } from '#base/text/template.ts';
import { splitCode, type RichText } from '#base/text/text-span.ts';

export interface DescribedStep {
  readonly text: RichText;
  readonly outcomes: readonly RichText[];
  readonly command: string | undefined;
  readonly warning: RichText | undefined;
  readonly expect: RichText | undefined;
  /** The URL of a page that has the details. */
  readonly link?: string | undefined;
}

export interface DescribedProcedure {
  readonly id: ProcedureId;
  readonly title: RichText;
  /** Sentences that say when to choose it, and where to run its steps. */
  readonly intro: readonly RichText[];
  /** All steps, in the order in which they are taken. */
  readonly steps: readonly (DescribedStep & { readonly id: StepId })[];
  /** The steps that every reader takes. */
  readonly mainSteps: readonly DescribedStep[];
  /** The remaining steps, which are shown apart so that they do not interrupt the others. */
  readonly aside: { readonly title: string; readonly steps: readonly DescribedStep[] } | undefined;
}

export interface Description {
  readonly isOver: boolean;
  readonly title: RichText;
  readonly what: readonly RichText[];
  readonly doubt: RichText | undefined;
  readonly check: readonly DescribedStep[];
  /** For a problem that is over, only the steps that prevent it. */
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

const sentenceOf = (words: StepText): string => (typeof words === 'string' ? words : words.text);

const withHint = (words: StepText): StepText =>
  typeof words === 'string' ? words : { ...words, expect: [words.expect, words.hint].join('') };

function detailOf(
  words: StepText,
  name: 'warning' | 'expect',
  values: Values,
): RichText | undefined {
  const template = typeof words === 'string' ? undefined : words[name];
  return template === undefined ? undefined : fill(template, values);
}

const describeStep = (
  words: StepText,
  command: string | undefined,
  values: Values,
  finding: RepairContext,
): DescribedStep => ({
  text: fill(sentenceOf(words), values),
  outcomes: typeof words === 'string' ? [] : (words.outcomes ?? []).map((one) => fill(one, values)),
  command: command === undefined ? undefined : fillCommand(command, values, finding),
  warning: detailOf(words, 'warning', values),
  expect: detailOf(words, 'expect', values),
});

/** Returns what to install or know before the steps' commands can run on the platform. */
function toolsFor(
  steps: readonly Pick<DescribedStep, 'command'>[],
  { setup }: RepairContext,
  text: ProcedureText,
): string[] {
  const tools = text.tools[setup.platform];
  const isNeeded = steps.some(({ command = '' }) =>
    /\b(?:etcd|talos)ctl |<http-endpoint>/.test(command),
  );
  return tools !== undefined && isNeeded ? [tools] : [];
}

const ETCD_FLAG = /^(?:--(?!procedure|endpoints|force$|user)|quota-backend-bytes)/;

/** Returns how to set etcd's flags on the platform, if one of the steps names a flag. */
function flagsFor(
  steps: readonly DescribedStep[],
  { setup }: RepairContext,
  { flags }: ProcedureText,
): string[] {
  const note = flags[setup.platform];
  const spans = steps.flatMap(({ text, expect = [] }) => [...text, ...expect]);
  return note !== undefined && spans.some(({ text }) => ETCD_FLAG.test(text)) ? [note] : [];
}

function describeProcedure(
  plan: Plan,
  finding: RepairContext,
  text: ProcedureText,
  hasTools: boolean,
): DescribedProcedure {
  const { id, targets } = plan;
  const { platform } = finding.setup;
  const { title, when } = text.headings[id];
  const isSelfHosted = !plan.isManaged;
  const controlsMember = plan.steps.some((step) => step.id === 'copyData');
  const open = plan.steps
    .flatMap(({ command = '' }) => placeholdersIn(command))
    .filter((name) => !canFill(`{${name}}`, targets));
  const describe = (step: Plan['steps'][number], nextStep: number, ending = '') => {
    const own = step.hasHint ? withHint(text.steps[step.id]) : text.steps[step.id];
    const words = { ...(typeof own === 'object' && own), text: sentenceOf(own) + ending };
    const values = { ...targets, nextStep, procedure: title };
    return { id: step.id, link: step.link, ...describeStep(words, step.command, values, finding) };
  };
  const steps = plan.steps.map((step, at) => describe(step, at + 2));
  // When the optional steps are shown apart, the step after them takes the number of their first.
  const resumeAt = plan.steps.findIndex(({ isOptional }) => isOptional) + 1;
  const optional = plan.steps.flatMap((step, at) => {
    if (!step.isOptional) return [];
    const [next, ...later] = plan.steps.slice(at + 1);
    const isInterrupted = next?.isOptional === false && later.some((one) => one.isOptional);
    return describe(step, resumeAt, isInterrupted ? text.notes.comeBack : '');
  });
  const intro = [
    when,
    ...(plan.isManaged || controlsMember ? [text.platforms[platform]] : []),
    ...(hasTools ? [] : toolsFor(plan.steps, finding, text)),
    ...flagsFor(steps, finding, text),
    ...(plan.isOnEveryMember ? [text.notes[isSelfHosted ? 'everyMember' : 'everyNode']] : []),
    ...(isSelfHosted && controlsMember ? [text.notes.member] : []),
    ...(isSelfHosted && open.length > 0 ? [text.notes.placeholders] : []),
    ...(open.includes('allEndpoints') ? [text.notes.allEndpoints] : []),
    ...(plan.steps.some(({ command }) => command?.includes('etcdctl --')) ? [text.notes.auth] : []),
  ];
  return {
    id,
    title: fill(title, targets),
    intro: intro.filter((one) => canFill(one, targets)).map((one) => fill(one, targets)),
    steps,
    mainSteps: steps.filter((_, at) => plan.steps[at]?.isOptional !== true),
    aside: optional.length === 0 ? undefined : { title: text.comparison, steps: optional },
  };
}

/** Describes a procedure whether or not a finding offers it. */
export const requestedProcedure = (
  id: ProcedureId,
  finding: RepairContext,
  catalog: AdviceCatalog,
): DescribedProcedure =>
  describeProcedure(planOnRequest(id, finding), finding, catalog.procedures, false);

/** The only member has no others, and replacing a member starts with these checks. */
const ABOUT_OTHERS: ReadonlySet<string> = new Set(['checkOthersHealth', 'listMembers']);
const MAY_LOSE_WRITES: readonly Cause[] = [
  ...UNUSABLE_DATA,
  'member-removed',
  'data-inconsistent',
  'cluster-id-mismatch',
  'separate-clusters',
];

const preventionIn = ({ fix }: RuleSteps): RuleSteps => ({
  check: [],
  fix: fix.filter((step) => PREVENTION.has(typeof step === 'string' ? step : step.id)),
});

/** The rules whose doubt is only about whether the problem is over. */
const DOUBTS_ITS_END: ReadonlySet<string> = new Set(['member-down']);

function doubtOf(finding: Finding, advice: RuleText, catalog: AdviceCatalog): string | undefined {
  if (finding.quorumDoubt !== undefined) return catalog.quorumDoubts[finding.quorumDoubt];
  const hasLogs = advice.doubt !== undefined && finding.hasPeerLogs === true;
  if (finding.isOver !== true)
    return hasLogs ? (advice.unsettled ?? catalog.unsettled) : advice.doubt;
  if (DOUBTS_ITS_END.has(finding.rule)) return undefined;
  return advice.pastDoubt ?? (hasLogs ? catalog.pastUnsettled : advice.doubt);
}

const adviceFor = (rule: string, { rules }: AdviceCatalog): RuleText =>
  assertDefined(ownValue<RuleText>(rules, rule), `advice for rule ${rule}`);

const firstUsable = (templates: readonly string[], values: Values): string[] =>
  templates.filter((one) => canFill(one, values)).slice(0, 1);

const titleOf = (rule: string, values: Values, catalog: AdviceCatalog): string =>
  assertDefined(firstUsable(adviceFor(rule, catalog).title, values)[0], `title of ${rule}`);

/** Returns the sentences that say what happened, how often, and how it ended. */
function accountOf(
  rule: string,
  values: Values,
  ending: readonly string[],
  catalog: AdviceCatalog,
): RichText[] {
  const { what } = adviceFor(rule, catalog);
  const hasOwnCount = what.some((one) => placeholdersIn(one).includes('episodes'));
  const hasOwnStart =
    hasOwnCount &&
    values['since'] === values['lastFrom'] &&
    what.some((one) => placeholdersIn(one).includes('since') && canFill(one, values));
  const recurrence = [
    ...firstUsable(hasOwnCount ? [] : catalog.recurrence.count, values),
    ...firstUsable(
      catalog.recurrence.last,
      hasOwnStart ? { ...values, lastFrom: undefined } : values,
    ),
  ];
  return [...what, ...recurrence, ...ending]
    .filter((sentence) => canFill(sentence, values))
    .map((sentence) => fill(sentence, values));
}

function describePast(problem: PastProblem, catalog: AdviceCatalog): RichText[] {
  const values = { member: problem.member, ...problem.values };
  return [
    fill(catalog.past.lead + titleOf(problem.rule, values, catalog), values),
    ...accountOf(problem.rule, values, catalog.past.endings, catalog),
  ];
}

export function describeFinding(finding: Finding, catalog: AdviceCatalog): Description {
  const { rule, past = [] } = finding;
  const isOver = finding.isOver === true;
  const own = assertDefined(STEPS_BY_RULE.get(rule), `rule ${rule}`);
  const ending = isOver ? [...catalog.endings, catalog.over] : [];
  const mayHaveLostWrites = (isOver || past.length > 0) && MAY_LOSE_WRITES.includes(finding.cause);
  const { check, fix, procedures = [] } = isOver ? preventionIn(own) : own;
  const advice = adviceFor(rule, catalog);
  const values: Values = { member: finding.member, ...finding.values };
  const usable = (template: string): boolean => canFill(template, values);
  const plans = planProcedures(procedures, finding);
  const hasOthersChecked =
    finding.setup.isOnlyMember || plans.some(({ id }) => id === 'replace-member');
  const steps = (all: readonly (Step | string)[]): DescribedStep[] =>
    all.flatMap((step) => {
      const { id, command }: Step =
        typeof step === 'string' ? { id: step, ...ownValue(SHARED_STEPS, step) } : step;
      const words = assertDefined(advice.steps?.[id] ?? ownValue(catalog.sharedSteps, id), id);
      if (hasOthersChecked && ABOUT_OTHERS.has(id)) return [];
      return usable(sentenceOf(words)) ? [describeStep(words, command, values, finding)] : [];
    });
  const [checks, fixes] = [steps(check), steps(fix)];
  const tools = toolsFor([...checks, ...fixes], finding, catalog.procedures);
  const doubt = finding.isCertain ? undefined : doubtOf(finding, advice, catalog);
  return {
    isOver,
    title: fill(titleOf(rule, values, catalog), values),
    what: [
      ...accountOf(rule, values, ending, catalog),
      ...past.flatMap((one) => describePast(one, catalog)),
      ...(finding.isUndated === true ? [fill(catalog.past.undated, values)] : []),
      ...(mayHaveLostWrites ? [fill(catalog.dataUnknown, values)] : []),
    ],
    doubt: doubt === undefined ? undefined : fill(doubt, values),
    check: [...tools.map((text) => describeStep(text, undefined, {}, finding)), ...checks],
    fix: [
      ...fixes,
      ...flagsFor(fixes, finding, catalog.procedures).map((text) =>
        describeStep(text, undefined, {}, finding),
      ),
    ],
    procedures: plans.map((plan) =>
      describeProcedure(plan, finding, catalog.procedures, tools.length > 0),
    ),
  };
}
