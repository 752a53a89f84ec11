/** The output of `--json`, as documented in docs/reference/cli.md. Fields may only be added. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import {
  describeFinding,
  type DescribedProcedure,
  type DescribedStep,
} from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { printable } from '#analysis/findings/report/lines.ts';
import { elementAt } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';

const stepJson = ({ text, outcomes, command, warning, link, expect }: DescribedStep): object => ({
  // The expected result says when to stop, so scripts that show only `text` need it too.
  text: [text, ...outcomes, ...(expect === undefined ? [] : [expect])].map(toPlainText).join('\n'),
  command: command ?? null,
  warning: warning === undefined ? null : toPlainText(warning),
  ...(link !== undefined && { link }),
});

/** Scripts expect every step in `fix`, so it repeats each procedure after its heading. */
const flattened = ({ id, title, intro, steps }: DescribedProcedure): object[] =>
  [
    { text: [title, ...intro].map(toPlainText).join('\n'), command: null, warning: null },
    ...steps.map(stepJson),
  ].map((step) => ({ ...step, procedure: id }));

function findingJson(finding: Finding, { files }: Diagnosis, advice: AdviceCatalog): object {
  const { title, what, doubt, check, fix, procedures } = describeFinding(finding, advice);
  const { replaces = [] } = finding;
  return {
    cause: finding.cause,
    member: finding.member ?? null,
    role: finding.role,
    certain: finding.isCertain,
    ...(finding.isOver === true && { resolved: true }),
    ...(replaces.length > 0 && {
      replaces: replaces.map((one) => ({ ...one, member: one.member ?? null })),
    }),
    title: toPlainText(title),
    explanation: what.map(toPlainText),
    doubt: doubt === undefined ? null : toPlainText(doubt),
    evidence: finding.evidence.map(({ file, line, time, isZoneUnknown, text, count, isPast }) => ({
      file: elementAt(files, file).name,
      line,
      time: time === undefined ? null : new Date(time).toISOString(),
      ...(isZoneUnknown === true && { zoneUnknown: true }),
      text,
      count,
      ...(isPast === true && { past: true }),
    })),
    check: check.map(stepJson),
    fix: [...fix.map(stepJson), ...procedures.flatMap(flattened)],
    platform: finding.setup.platform,
    procedures: procedures.map((procedure) => ({
      id: procedure.id,
      title: toPlainText(procedure.title),
      explanation: procedure.intro.map(toPlainText),
      steps: procedure.steps.map(stepJson),
    })),
  };
}

export function jsonOutput(diagnosis: Diagnosis, advice: AdviceCatalog): string {
  const output = {
    findings: diagnosis.findings.map((finding) => findingJson(finding, diagnosis, advice)),
    members: diagnosis.members.map(({ name, id, clusterId, version, peerUrls, clientUrls }) => ({
      name,
      id: id ?? null,
      clusterId: clusterId ?? null,
      version: version ?? null,
      peerUrls,
      clientUrls,
    })),
    files: diagnosis.files.map((file) => ({
      name: file.name,
      kinds: file.kinds,
      formats: file.formats,
      version: file.version ?? null,
      lines: file.lines,
      notUnderstood: file.notUnderstood,
      otherPrograms: file.otherPrograms,
      ...(file.isEmpty === true && { isEmpty: true }),
      ...(file.finalStop !== undefined && { finalStopLine: file.finalStop.line }),
    })),
  };
  // JSON.stringify leaves the control characters from U+007F upward unescaped.
  return JSON.stringify(output, null, 2).split('\n').map(printable).join('\n');
}
