/** The default output. Scripts rely on exactly one line that starts with `finding` per finding. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { UNUSABLE_DATA, type Cause } from '#analysis/findings/cause.ts';
import {
  describeFinding,
  requestedProcedure,
  type DescribedProcedure,
  type DescribedStep,
  type Description,
} from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { isRestore, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { followReferences } from '#analysis/findings/procedures/referred.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import {
  evidenceLine,
  fileDetails,
  noFindingsText,
  timelineFailures,
  printable,
  standingOf,
} from '#analysis/findings/report/lines.ts';
import { joinRichText, splitCode, toPlainText, type RichText } from '#base/text/text-span.ts';
import { wrapProse } from '#node/cli/diagnose/wrap-prose.ts';
import { isDownRule } from '#analysis/diagnose/rank-findings.ts';

type DescribedFinding = Description & { readonly finding: Finding };

/** A string is printed as it is, and prose is wrapped once its indentation is known. */
type Line = string | { readonly prefix: string; readonly text: RichText };

const prose = (text: RichText, prefix = ''): Line => ({ prefix, text });

const indented = (lines: readonly Line[]): Line[] =>
  lines.map((line) =>
    typeof line === 'string' ? line && `  ${line}` : prose(line.text, `  ${line.prefix}`),
  );

const section = (label: string, lines: readonly Line[]): Line[] =>
  lines.length === 0 ? [] : [label, ...indented(lines)];

function stepLines(
  { text, outcomes, command, warning, link, expect }: DescribedStep,
  marker: string,
  labels: ReportLabels,
): Line[] {
  const indent = ' '.repeat(marker.length);
  const labeled = (label: string, words: RichText | undefined): Line[] =>
    words === undefined ? [] : [prose([...splitCode(label + labels.colon), ...words], indent)];
  return [
    prose(text, marker),
    ...outcomes.map((one) => prose(one, `${indent}- `)),
    ...labeled(labels.warning, warning),
    ...[link, command].flatMap((one) => one?.split('\n') ?? []).map((line) => `${indent}  ${line}`),
    ...labeled(labels.expected, expect),
  ];
}

/** Causes that can rank above other damage to the same member without offering its best repair. */
const DEFERS_TO_DAMAGE: readonly Cause[] = [
  'disk-full',
  'disk-failing',
  'version-mismatch',
  'wal-damaged',
];

/** Returns the finding whose procedure is needed first. */
function firstToRepair(described: readonly DescribedFinding[]): DescribedFinding | undefined {
  // An unreachable member is usually stopped or cut off, and then it needs no procedure.
  const repairable = described.filter(
    ({ finding, procedures }) => procedures.length > 0 && finding.cause !== 'network',
  );
  const root = repairable.find(({ finding }) => finding.role === 'cause');
  if (root === undefined || !DEFERS_TO_DAMAGE.includes(root.finding.cause)) return root;
  const damage = repairable.filter(
    ({ finding }) =>
      finding.member === root.finding.member && UNUSABLE_DATA.includes(finding.cause),
  );
  // Only the replay for an old database is tried on a copy, so only it may use a damaged WAL.
  const wal = damage.find(({ finding }) => finding.cause === 'wal-damaged');
  if (wal !== undefined && wal.finding.isAlsoBehind !== true && root.finding.setup.isOnlyMember)
    return wal;
  const gentle = damage.find(
    ({ procedures: [first] }) => first !== undefined && !isRestore(first.id),
  );
  return gentle ?? damage[0] ?? root;
}

/** Returns the one procedure to print, because each repair changes the next diagnosis. */
function chooseProcedure(described: readonly DescribedFinding[]): DescribedProcedure | undefined {
  const { finding, procedures: [first] = [] } = firstToRepair(described) ?? {};
  if (finding === undefined || first === undefined) return undefined;
  // Members that are only stopped or cut off need no restore.
  return isRestore(first.id) && !UNUSABLE_DATA.includes(finding.cause) ? undefined : first;
}

const commandsOf = ({ steps }: DescribedProcedure): string =>
  steps.map(({ command }) => command).join('\n');

/** Adds the same repair for each other broken member, because etcd adds none while one is down. */
function forEachMember(
  chosen: DescribedProcedure,
  described: readonly DescribedFinding[],
): DescribedProcedure[] {
  if (isRestore(chosen.id)) return [chosen];
  const members = new Set([
    described.find((one) => one.procedures.includes(chosen))?.finding.member,
  ]);
  const all = [chosen];
  for (const {
    finding: { cause, member },
    procedures,
  } of described) {
    const same = procedures.find(({ id }) => id === chosen.id);
    if (same === undefined || member === undefined || !UNUSABLE_DATA.includes(cause)) continue;
    if (!members.has(member) && !all.map(commandsOf).includes(commandsOf(same))) all.push(same);
    members.add(member);
  }
  return all;
}

const numbered = (steps: readonly DescribedStep[], labels: ReportLabels): Line[] =>
  steps.flatMap((step, at) => ['', ...stepLines(step, `${at + 1}. `, labels)]);

const procedureLines = (
  { id, title, intro, mainSteps, aside }: DescribedProcedure,
  labels: ReportLabels,
  isRequested: boolean,
): Line[] =>
  section(labels.procedure(0, 1) + labels.colon + toPlainText(title), [
    ...intro.map((sentence) => prose(sentence)),
    ...numbered(mainSteps, labels),
    ...(aside === undefined
      ? []
      : [
          '',
          ...section(
            aside.title,
            isRequested
              ? numbered(aside.steps, labels)
              : [prose(splitCode(labels.onRequest(`\`--procedure ${id}\``)))],
          ),
        ]),
    '',
  ]);

const alternativeLines = (
  { id, intro: [when = []] }: DescribedProcedure,
  labels: ReportLabels,
): Line[] => section(labels.alternative(`--procedure ${id}`), [prose(when)]);

/** Returns the member whose steps stand for this finding's, if several members are down. */
function firstDownBefore(finding: Finding, findings: readonly Finding[]): string | undefined {
  if (!isDownRule(finding.rule)) return undefined;
  const first = findings.find((one) => one.rule === finding.rule && one.isOver !== true);
  return first === finding || finding.isOver === true ? undefined : first?.member;
}

function findingLines(
  { finding, title, what, doubt, check, fix }: DescribedFinding,
  { files, findings }: Diagnosis,
  labels: ReportLabels,
): Line[] {
  const member = finding.member?.replaceAll(/\s/g, '_') ?? '';
  const standing = standingOf(finding);
  const prefix = standing === 'cause' ? '' : labels[standing] + labels.colon;
  const steps = (all: readonly DescribedStep[]): Line[] =>
    all.flatMap((step) => stepLines(step, '- ', labels));
  const evidence = finding.evidence.map((one) => `> ${evidenceLine(one, files, labels)}`);
  const sameAs = firstDownBefore(finding, findings);
  return section(
    `finding ${finding.cause} ${member === '' ? '-' : member} ${prefix}${toPlainText(title)}`,
    [
      prose(joinRichText(what, labels.space)),
      ...(doubt === undefined
        ? []
        : [prose([...splitCode(labels.uncertain + labels.colon), ...doubt])]),
      ...section(labels.evidence, evidence),
      ...(sameAs === undefined
        ? [
            ...section(labels.check, steps(check)),
            ...section(standing === 'resolved' ? labels.prevent : labels.fix, steps(fix)),
          ]
        : [prose(splitCode(labels.sameSteps(sameAs)))]),
    ],
  );
}

/** Repeats the causes, because they have scrolled away by the end of a procedure. */
function summaryLines(described: readonly DescribedFinding[], labels: ReportLabels): Line[] {
  const repaired = firstToRepair(described);
  const causes = described.filter((one) => standingOf(one.finding) === 'cause' || one === repaired);
  const past = described.filter(
    ({ finding }, at) => at === 0 || (finding.role === 'cause' && finding.isCertain),
  );
  return (causes.length > 0 ? causes : past).map(({ finding, title, doubt }) => {
    const standing = doubt === undefined || finding.isOver === true ? [standingOf(finding)] : [];
    const keys = [...standing, ...(doubt === undefined ? [] : (['uncertain'] as const))];
    return prose(title, keys.map((key) => labels[key]).join(' · ') + labels.colon);
  });
}

/** Prints a procedure that no finding lists, with a caution unless some advice leads to it. */
function unofferedLines(
  id: ProcedureId,
  described: readonly DescribedFinding[],
  { findings, setup }: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
): Line[] {
  const [referred] = described.flatMap(({ finding, check, fix, procedures }) => {
    const steps = [check, fix, ...procedures.map((one) => one.steps)];
    return followReferences(steps, finding, advice).get(id) ?? [];
  });
  const [subject = { setup, targets: {}, values: {} }] = findings;
  return [
    ...(referred === undefined ? [labels.notOffered] : []),
    ...indented(procedureLines(referred ?? requestedProcedure(id, subject, advice), labels, true)),
  ];
}

/** @param requested the procedure to print instead of the least destructive one */
export function textOutput(
  diagnosis: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
  requested?: ProcedureId,
  columns = Infinity,
): string {
  const { findings, files } = diagnosis;
  const described = findings.map((finding) => ({ ...describeFinding(finding, advice), finding }));
  const chosen =
    requested === undefined
      ? chooseProcedure(described)
      : described.flatMap((one) => one.procedures).find(({ id }) => id === requested);
  const shown = chosen === undefined ? [] : forEachMember(chosen, described);
  const mentioned = new Set([chosen?.id]);
  const blocks = described.flatMap((one) => {
    const listed = one.procedures.filter(({ id }) => !mentioned.has(id));
    for (const { id } of listed) mentioned.add(id);
    const others = listed.flatMap((procedure) => alternativeLines(procedure, labels));
    const printed = one.procedures.find((procedure) => shown.includes(procedure));
    return [
      ...findingLines(one, diagnosis, labels),
      ...indented(
        printed === undefined
          ? section(labels.laterProcedures, others)
          : ['', ...procedureLines(printed, labels, requested !== undefined), ...others],
      ),
      '',
    ];
  });
  const unoffered =
    requested === undefined || chosen !== undefined
      ? []
      : unofferedLines(requested, described, diagnosis, advice, labels);
  const summaries = files.map((file) => `- ${file.name}: ${fileDetails(file, labels)}`);
  return [
    ...timelineFailures(diagnosis, labels).flatMap((text) => [
      prose([{ type: 'plain', text }]),
      '',
    ]),
    ...(findings.length === 0 ? [prose(splitCode(noFindingsText(diagnosis, labels))), ''] : blocks),
    ...unoffered,
    ...section(labels.files, summaries),
    '',
    ...summaryLines(described, labels),
  ]
    .flatMap((line) =>
      typeof line === 'string' ? printable(line) : wrapProse(line.prefix, line.text, columns),
    )
    .join('\n')
    .replaceAll('\n\n\n', '\n\n')
    .trimEnd();
}
