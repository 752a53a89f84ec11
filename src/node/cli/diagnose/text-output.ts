/** The default output. Scripts rely on exactly one line that starts with `finding` per finding. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { UNUSABLE_DATA } from '#analysis/findings/cause.ts';
import {
  describeFinding,
  type DescribedProcedure,
  type DescribedStep,
  type Description,
} from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { isRestore, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import {
  evidenceLine,
  fileDetails,
  noFindingsText,
  printable,
  standingOf,
} from '#analysis/findings/report/lines.ts';
import { toPlainText, type RichText } from '#base/text/text-span.ts';
import { InputError } from '#node/cli/subcommand.ts';

type DescribedFinding = Description & { readonly finding: Finding };

const section = (label: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [label, ...lines.map((line) => `  ${line}`)];

const paragraph = (sentences: readonly RichText[], { space }: ReportLabels): string =>
  sentences.map(toPlainText).join(space);

function stepLines(
  { text, command, warning, link }: DescribedStep,
  marker: string,
  labels: ReportLabels,
): string[] {
  const indent = ' '.repeat(marker.length);
  const caution =
    warning === undefined ? [] : [labels.warning + labels.colon + toPlainText(warning)];
  return [
    marker + [toPlainText(text), ...caution].join(labels.space),
    ...((command ?? link)?.split('\n').map((line) => `${indent}  ${line}`) ?? []),
  ];
}

/** Returns the one procedure to print in full, because each repair changes the next diagnosis. */
function chooseProcedure(
  described: readonly DescribedFinding[],
  requested: ProcedureId | undefined,
): DescribedProcedure | undefined {
  if (requested !== undefined) {
    const found = described.flatMap((one) => one.procedures).find(({ id }) => id === requested);
    if (found === undefined) throw new InputError(`no finding offers the procedure ${requested}`);
    return found;
  }
  const { finding, procedures: [first] = [] } =
    described.find((one) => one.finding.role === 'cause' && one.procedures.length > 0) ?? {};
  if (finding === undefined || first === undefined) return undefined;
  // Members that are only stopped or cut off need no restore.
  return isRestore(first.id) && !UNUSABLE_DATA.includes(finding.cause) ? undefined : first;
}

/** Lists the alternatives first, so that the output ends on the procedure to follow. */
function procedureLines(
  listed: readonly DescribedProcedure[],
  printed: DescribedProcedure | undefined,
  labels: ReportLabels,
): string[] {
  const options = listed.map(
    ({ id, intro }) =>
      `${labels.alternative(`--procedure ${id}`)}${labels.colon}${paragraph(intro.slice(0, 1), labels)}`,
  );
  if (printed === undefined) return section(labels.laterProcedures, options);
  return [
    ...options,
    ...section(labels.procedure(0, 1) + labels.colon + toPlainText(printed.title), [
      paragraph(printed.intro, labels),
      ...printed.steps.flatMap((step, at) => stepLines(step, `${at + 1}. `, labels)),
    ]),
  ];
}

function findingLines(
  { finding, title, what, doubt, check, fix }: DescribedFinding,
  { files }: Diagnosis,
  labels: ReportLabels,
): string[] {
  const member = finding.member?.replaceAll(/\s/g, '_') ?? '';
  const standing = standingOf(finding);
  const prefix = standing === 'cause' ? '' : labels[standing] + labels.colon;
  const steps = (all: readonly DescribedStep[]): string[] =>
    all.flatMap((step) => stepLines(step, '- ', labels));
  const evidence = finding.evidence.map((one) => `> ${evidenceLine(one, files)}`);
  return section(
    `finding ${finding.cause} ${member === '' ? '-' : member} ${prefix}${toPlainText(title)}`,
    [
      paragraph(what, labels),
      ...(doubt === undefined ? [] : [labels.uncertain + labels.colon + toPlainText(doubt)]),
      ...section(labels.evidence, evidence),
      ...section(labels.check, steps(check)),
      ...section(labels.fix, steps(fix)),
    ],
  );
}

/** @param requested the procedure to print instead of the least destructive one */
export function textOutput(
  diagnosis: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
  requested?: ProcedureId,
): string {
  const { findings, files } = diagnosis;
  const described = findings.map((finding) => ({ ...describeFinding(finding, advice), finding }));
  const chosen = chooseProcedure(described, requested);
  const mentioned = new Set([chosen?.id]);
  const blocks = described.flatMap((one) => {
    const listed = one.procedures.filter(({ id }) => !mentioned.has(id));
    for (const { id } of listed) mentioned.add(id);
    const printed = one.procedures.find((procedure) => procedure === chosen);
    return [
      ...findingLines(one, diagnosis, labels),
      ...procedureLines(listed, printed, labels).map((line) => `  ${line}`),
      '',
    ];
  });
  const summaries = files.map((file) => `- ${file.name}: ${fileDetails(file, labels)}`);
  return [
    ...(findings.length === 0 ? [noFindingsText(diagnosis, labels), ''] : blocks),
    ...section(labels.files, summaries),
  ]
    .map(printable)
    .join('\n');
}
