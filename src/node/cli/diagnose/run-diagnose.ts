/** `etcd-playground diagnose`: names what is wrong with a real cluster. */

import { diagnose } from '#analysis/diagnose/diagnose.ts';
import type { Diagnosis, DiagnosisResult } from '#analysis/findings/diagnosis.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { printable } from '#analysis/findings/report/lines.ts';
import { reproduceFinding } from '#analysis/findings/reproduce.ts';
import { formatEmptyLogs, type LogReadError } from '#analysis/logs/log-file.ts';
import { describeFileType } from '#base/files/file-type.ts';
import { formatFileReadError } from '#base/files/read-error.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { loadMessages } from '#i18n/registry/translations.ts';
import {
  HELP,
  OPTIONS,
  readArguments,
  type DiagnoseOptions,
} from '#node/cli/diagnose/arguments.ts';
import { readInputFiles, type InputFile } from '#node/cli/diagnose/input-files.ts';
import { jsonOutput } from '#node/cli/diagnose/json-output.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';
import { defineSubcommand, InputError, type ParsedArguments } from '#node/cli/subcommand.ts';

const warn = (message: string): void => console.error(`etcd-playground: ${printable(message)}`);
const warnSkipped = (message: string): void => warn(`${message}, skipped`);

function formatProblem(problem: LogReadError): string {
  if (problem.type !== 'no-log') return formatFileReadError(problem);
  const guess =
    problem.kind === undefined ? '' : `: it looks like ${describeFileType(problem.kind)}`;
  return `not an etcd log, a configuration or status output${guess}`;
}

function runToEnd(files: readonly InputFile[]): DiagnosisResult {
  const year = new Date(Math.max(...files.map(({ modified }) => modified))).getUTCFullYear();
  const steps = diagnose(files, year);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

function diagnoseFiles(files: readonly InputFile[]): Diagnosis {
  const result = runToEnd(files);
  if (result.type === 'ok') return result.diagnosis;
  if (result.problem.type === 'empty')
    throw new InputError(formatEmptyLogs(files.map(({ name }) => name)));
  const message = `${result.file}: ${formatProblem(result.problem)}`;
  const rest = files.filter(({ name, isFromFolder }) => name !== result.file || !isFromFolder);
  if (rest.length === 0 || rest.length === files.length) throw new InputError(message);
  warnSkipped(message);
  return diagnoseFiles(rest);
}

function scenarioOf(diagnosis: Diagnosis): string | undefined {
  // An alarm of unknown type may belong to the next finding.
  const first = diagnosis.findings.find(({ cause }) => cause !== 'unknown-alarm');
  const reproduction = first === undefined ? undefined : reproduceFinding(first, diagnosis);
  return (reproduction ?? diagnosis.configuredCluster)?.split('\n').map(printable).join('\n');
}

/** Returns the terminal's width, within the range in which prose is easy to read. */
function proseColumns(): number {
  const columns = process.stdout.columns || Number(process.env['COLUMNS']) || 80;
  return Math.min(100, Math.max(40, columns));
}

async function format(diagnosis: Diagnosis, options: DiagnoseOptions): Promise<string | undefined> {
  const advice = await loadMessages(englishAdvice, options.language);
  const labels = await loadMessages(englishReport, options.language);
  switch (options.output) {
    case 'text':
      return textOutput(diagnosis, advice, labels, options.procedure, proseColumns());
    case 'json':
      return jsonOutput(diagnosis, advice);
    case 'report':
      return markdownReport(diagnosis, advice, { mask: options.mask, labels });
    case 'scenario':
      return scenarioOf(diagnosis);
  }
}

async function run(parsed: ParsedArguments<typeof OPTIONS>): Promise<number> {
  const options = readArguments(parsed);
  try {
    const diagnosis = diagnoseFiles(await readInputFiles(options.paths, warnSkipped));
    const text = await format(diagnosis, options);
    if (text === undefined) {
      warn('no scenario: the input has neither a cause that can be simulated nor a configuration');
      return 1;
    }
    console.log(text.trimEnd());
    return 0;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    warn(error.message);
    return 2;
  }
}

export const runDiagnose = defineSubcommand({
  name: 'diagnose',
  options: OPTIONS,
  help: HELP,
  run,
});
