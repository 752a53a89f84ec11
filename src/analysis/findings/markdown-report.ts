/** Formats a diagnosis for a bug report. Text from the input never becomes markup. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { describeFinding, type DescribedStep } from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding, KnownMember } from '#analysis/findings/diagnosis.ts';
import { ENGLISH_LABELS, type ReportLabels } from '#analysis/findings/report/labels.ts';
import {
  evidenceLine,
  fileDetails,
  noFindingsText,
  printable,
  standingOf,
  timelineFailures,
} from '#analysis/findings/report/lines.ts';
import { masked, withoutSecrets } from '#analysis/findings/report/sanitize.ts';
import { eventLine } from '#analysis/incident/event-line.ts';
import type { RichText } from '#base/text/text-span.ts';

export interface ReportOptions {
  /** Whether to replace addresses and key names with placeholders. Secrets are always removed. */
  readonly mask: boolean;
  /** The headings, in the language of the advice. The default is English. */
  readonly labels?: ReportLabels;
}

/** Returns a run of backticks that is longer than any in the text. */
const fenceFor = (text: string, shortest: number): string =>
  '`'.repeat((text.match(/`+/g) ?? []).reduce((n, run) => Math.max(n, run.length + 1), shortest));

function code(text: string): string {
  const fence = fenceFor(text, 1);
  const padding = fence.length > 1 || text === '' ? ' ' : '';
  return fence + padding + printable(text) + padding + fence;
}

/** URLs, mentions and issue numbers become code, because GitHub links them even when escaped. */
const prose = (text: string): string =>
  text
    .split(/(\bhttps?:\/\/[!-~]*[\w/]|\bwww\.[!-~]*\w|[@#]\w[\w-]*)/)
    .map((part, index) =>
      index % 2 === 1 ? code(part) : printable(part).replaceAll(/[\\`*_[\]<>&~|$]/g, '\\$&'),
    )
    .join('');

const inline = (text: RichText): string =>
  text
    .map((span) => (span.type === 'code' ? code(span.text) : prose(span.text)))
    // Two adjacent code spans would merge their backticks.
    .reduce((all, part) => all + (all.endsWith('`') && part.startsWith('`') ? ' ' : '') + part, '');

function block(language: string, lines: readonly string[], indent = ''): string {
  const fence = fenceFor(lines.join('\n'), 3);
  return [fence + language, ...lines.map(printable), fence].map((one) => indent + one).join('\n');
}

function stepItem(
  { text, outcomes, command, warning, link, expect }: DescribedStep,
  marker: string,
  labels: ReportLabels,
): string[] {
  const indent = ' '.repeat(marker.length);
  return [
    ...(warning === undefined
      ? [marker + inline(text)]
      : [`${marker}**${labels.warning}**${labels.colon}${inline(warning)}`, indent + inline(text)]),
    ...outcomes.map((one) => `${indent}- ${inline(one)}`),
    ...(link === undefined ? [] : [`${indent}<${link}>`]),
    ...(command === undefined ? [] : [block('sh', command.split('\n'), indent)]),
    ...(expect === undefined
      ? []
      : [`${indent}**${labels.expected}**${labels.colon}${inline(expect)}`]),
  ];
}

const stepList = (label: string, steps: readonly DescribedStep[], labels: ReportLabels): string[] =>
  steps.length === 0
    ? []
    : [`**${label}**`, ...steps.flatMap((step) => stepItem(step, '- ', labels))];

const numbered = (steps: readonly DescribedStep[], labels: ReportLabels): string[] =>
  steps.flatMap((step, at) => stepItem(step, `${at + 1}. `, labels));

function findingBlocks(
  finding: Finding,
  { files }: Diagnosis,
  advice: AdviceCatalog,
  labels: ReportLabels,
): string[] {
  const { title, what, doubt, check, fix, procedures } = describeFinding(finding, advice);
  const evidence = finding.evidence.map((one) => evidenceLine(one, files, labels));
  return [
    `### ${labels[standingOf(finding)]}${labels.colon}${inline(title)}`,
    `${code(finding.cause)} · ${what.map(inline).join(labels.space)}`,
    ...(doubt === undefined ? [] : [`**${labels.uncertain}**${labels.colon}${inline(doubt)}`]),
    ...(evidence.length === 0 ? [] : [block('text', evidence)]),
    ...stepList(labels.check, check, labels),
    ...stepList(finding.isOver === true ? labels.prevent : labels.fix, fix, labels),
    ...procedures.flatMap((procedure, index) => [
      `#### ${labels.procedure(index, procedures.length)}${labels.colon}${inline(procedure.title)}`,
      procedure.intro.map(inline).join(labels.space),
      ...numbered(procedure.mainSteps, labels),
      ...(procedure.aside === undefined
        ? []
        : [`**${prose(procedure.aside.title)}**`, ...numbered(procedure.aside.steps, labels)]),
    ]),
  ];
}

const memberItem = ({ name, id, version, peerUrls }: KnownMember): string =>
  `- ${[
    code(name),
    ...(id === undefined || id === name ? [] : [`ID ${code(id)}`]),
    ...(version === undefined ? [] : [`etcd ${prose(version)}`]),
    ...peerUrls.map(code),
  ].join(' · ')}`;

/** Keeps a report within the size of a GitHub comment. */
const TIMELINE_EVENTS_MAX = 200;

function timelineBlocks({ timeline }: Diagnosis, labels: ReportLabels): string[] {
  const events = timeline?.incident.events ?? [];
  if (events.length === 0) return [];
  const shown = events.slice(-TIMELINE_EVENTS_MAX);
  return [
    `### ${labels.timeline}`,
    ...(shown.length < events.length ? [labels.earlierEvents(events.length - shown.length)] : []),
    block('text', shown.map(eventLine)),
    ...(shown.some(({ isSuggested }) => isSuggested) ? [labels.timelineNote] : []),
  ];
}

export function markdownReport(
  original: Diagnosis,
  advice: AdviceCatalog,
  { mask, labels = ENGLISH_LABELS }: ReportOptions,
): string {
  const diagnosis = mask ? masked(withoutSecrets(original)) : withoutSecrets(original);
  const { findings, members, files } = diagnosis;
  const blocks = [
    `## ${labels.heading}`,
    ...(mask ? [labels.masked] : []),
    ...timelineFailures(diagnosis, labels).map(prose),
    ...(findings.length === 0 ? [noFindingsText(original, labels)] : []),
    ...findings.flatMap((finding) => findingBlocks(finding, diagnosis, advice, labels)),
    ...timelineBlocks(diagnosis, labels),
    ...(members.length === 0 ? [] : [`### ${labels.members}`, members.map(memberItem).join('\n')]),
    `### ${labels.files}`,
    files.map((file) => `- ${code(file.name)} · ${prose(fileDetails(file, labels))}`).join('\n'),
  ];
  return `${blocks.join('\n\n')}\n`;
}
