/** The default output. Scripts rely on exactly one line that starts with `finding` per finding. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { describeFinding, type DescribedStep } from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import {
  evidenceLine,
  fileDetails,
  noFindingsText,
  printable,
} from '#analysis/findings/report/lines.ts';
import { toPlainText } from '#base/text/text-span.ts';

const section = (label: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [label, ...lines.map((line) => `  ${line}`)];

function stepLines(
  { text, command, warning }: DescribedStep,
  marker: string,
  labels: ReportLabels,
): string[] {
  const indent = ' '.repeat(marker.length);
  return [
    ...(warning === undefined
      ? [marker + toPlainText(text)]
      : [
          marker + labels.warning + labels.colon + toPlainText(warning),
          indent + toPlainText(text),
        ]),
    ...(command?.split('\n').map((line) => `${indent}  ${line}`) ?? []),
  ];
}

function findingLines(
  finding: Finding,
  { files }: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
): string[] {
  const { title, what, doubt, check, fix, procedures } = describeFinding(finding, advice);
  const member = finding.member?.replaceAll(/\s/g, '_') ?? '';
  const role = finding.role === 'consequence' ? labels.consequence + labels.colon : '';
  const steps = (all: readonly DescribedStep[]): string[] =>
    all.flatMap((step) => stepLines(step, '- ', labels));
  const evidence = finding.evidence.map((one) => `> ${evidenceLine(one, files)}`);
  const details = [
    ...what.map(toPlainText),
    ...(doubt === undefined ? [] : [labels.uncertain + labels.colon + toPlainText(doubt)]),
    ...section(labels.evidence, evidence),
    ...section(labels.check, steps(check)),
    ...section(labels.fix, steps(fix)),
    ...procedures.flatMap((procedure, index) =>
      section(
        labels.procedure(index, procedures.length) + labels.colon + toPlainText(procedure.title),
        [
          ...procedure.intro.map(toPlainText),
          ...procedure.steps.flatMap((step, at) => stepLines(step, `${at + 1}. `, labels)),
        ],
      ),
    ),
  ];
  return [
    `finding ${finding.cause} ${member === '' ? '-' : member} ${role}${toPlainText(title)}`,
    ...details.map((line) => `  ${line}`),
    '',
  ];
}

export function textOutput(
  diagnosis: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
): string {
  const { findings, files } = diagnosis;
  const summaries = files.map((file) => `- ${file.name}: ${fileDetails(file, labels)}`);
  return [
    ...findings.flatMap((finding) => findingLines(finding, diagnosis, advice, labels)),
    ...(findings.length === 0 ? [noFindingsText(diagnosis, labels), ''] : []),
    ...section(labels.files, summaries),
  ]
    .map(printable)
    .join('\n');
}
