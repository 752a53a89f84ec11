/** `etcd-playground incident`: reconstructs what happened to a real cluster from its logs. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { errorMessage } from '#base/error-message.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { formatEmptyFiles } from '#i18n/incident-uncertainties.ts';
import { loadMessages } from '#i18n/registry/translations.ts';
import { explain } from '#node/cli/incident/explain.ts';
import { reproducibleScenario } from '#node/cli/incident/scenario.ts';
import { describeFileType } from '#base/files/file-type.ts';
import { LOG_BYTES_MAX, formatFileReadError } from '#base/files/read-error.ts';
import { eventLine } from '#analysis/incident/event-line.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { partStartTimes, reproduciblePart } from '#analysis/incident/parts.ts';
import { analyzeIncident } from '#analysis/incident/analyze.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import { formatEmptyLogs, type LogFile, type LogReadError } from '#analysis/logs/log-file.ts';
import { LANGUAGE_CHOICES, LANGUAGE_OPTION, readLanguage } from '#node/cli/language-option.ts';
import {
  defineSubcommand,
  InputError,
  UsageError,
  type ParsedArguments,
} from '#node/cli/subcommand.ts';
import { isMetadata } from '#base/files/clutter.ts';

const HELP = `Usage: etcd-playground incident FILE… [--json | --explain | --scenario [--part N]] [--lang ID]

Builds a timeline from the logs of one or more members of a real etcd cluster, with one event per line.
A question mark precedes events that are inferred rather than logged.

Reads logs of etcd 3.3 to 3.7, including the output of journalctl, kubectl logs and docker compose logs.
A file may be gzipped and may contain several members. Pass a folder to read the log files in it.

Options:
  --explain    explain each leader change, with advice from the etcd documentation
  --lang ID    the language of explanations and scenario comments: ${LANGUAGE_CHOICES}
  --scenario   print a scenario that reproduces the incident (run it with etcd-playground scenario)
  --part N     the part of a long incident to reproduce (default 1)
  --json       print the full analysis as JSON, with the supporting log lines
  --help       show this help

The exit code is 2 if a file is unreadable or not an etcd log, if all are empty, or if the arguments are wrong.
With --scenario, it is 1 if no scenario can be generated.`;

const OPTIONS = {
  json: { type: 'boolean' },
  explain: { type: 'boolean' },
  scenario: { type: 'boolean' },
  part: { type: 'string', default: '1' },
  lang: LANGUAGE_OPTION,
} as const;

/** File names that count as logs when scanning a folder. */
const LOG_NAME = /\.(?:(?:log|txt)(?:[.-][\w.-]{0,254}[\w-])?|gz)$/i;

const formatLogError = (problem: LogReadError): string => {
  if (problem.type !== 'no-log') return formatFileReadError(problem);
  return `not an etcd log${problem.kind === undefined ? '' : `: it looks like ${describeFileType(problem.kind)}`}`;
};

interface InputFile {
  readonly file: string;
  /**
   * Whether the file was found by scanning a folder. Such files are skipped if they are not etcd
   * logs.
   */
  readonly isFound: boolean;
}

function filesOf(path: string): readonly InputFile[] {
  const status = statSync(path, { throwIfNoEntry: false });
  if (status === undefined) throw new InputError(`${path}: no such file`);
  if (!status.isDirectory()) return [{ file: path, isFound: false }];
  const names = readdirSync(path).filter(
    (name) => LOG_NAME.test(name) && !isMetadata(name) && statSync(join(path, name)).isFile(),
  );
  if (names.length === 0) throw new InputError(`${path}: no log files in this folder`);
  return names.toSorted().map((name) => ({ file: join(path, name), isFound: true }));
}

function read(file: string): LogFile {
  // Reject an oversized file before reading it.
  if (statSync(file).size > LOG_BYTES_MAX)
    throw new InputError(
      `${file}: ${formatFileReadError({ type: 'too-large', max: LOG_BYTES_MAX, unpacked: false })}`,
    );
  try {
    return { name: file, bytes: new Uint8Array(readFileSync(file)) };
  } catch (error) {
    throw new InputError(`${file}: ${errorMessage(error)}`);
  }
}

function analyzeFiles(paths: readonly string[]): Incident {
  const files = paths.flatMap(filesOf);
  let logs = files.map(({ file }) => read(file));
  const year = new Date(
    Math.max(...files.map(({ file }) => statSync(file).mtimeMs)),
  ).getUTCFullYear();
  for (;;) {
    const steps = analyzeIncident(logs, year);
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    const result = step.value;
    if (result.type === 'ok') return result.incident;
    if (result.problem.type === 'empty')
      throw new InputError(formatEmptyLogs(logs.map(({ name }) => name)));
    const message = `${result.file}: ${formatLogError(result.problem)}`;
    const isOther =
      files.some(({ file, isFound }) => file === result.file && isFound) &&
      result.problem.type === 'no-log';
    if (!isOther || logs.length === 1) throw new InputError(message);
    console.error(`${message}, skipped`);
    logs = logs.filter(({ name }) => name !== result.file);
  }
}

const TIMES: readonly string[] = ['at', 'from', 'to', 'until'];

/** Serializes an incident with times as strings, or null where the logs do not determine them. */
const asJson = (incident: Incident): string =>
  JSON.stringify(
    incident,
    (key, value: unknown) =>
      TIMES.includes(key) && typeof value === 'number'
        ? Number.isFinite(value)
          ? formatLogTime(value)
          : null
        : value,
    2,
  );

async function report({ values, positionals }: ParsedArguments<typeof OPTIONS>): Promise<number> {
  const words = await loadMessages(englishIncident, readLanguage(values.lang));
  if (positionals.length === 0) throw new UsageError('missing FILE argument');
  const incident = analyzeFiles(positionals);
  // The other two formats say this themselves.
  if (values.json !== true && values.explain !== true)
    for (const note of formatEmptyFiles(incident.files, words)) console.error(note);
  if (values.json === true) console.log(asJson(incident));
  else if (values.explain === true) console.log(explain(incident, words).join('\n'));
  else if (values.scenario === true) {
    const [part, parts] = [Number(values.part), partStartTimes(incident).length];
    if (!Number.isInteger(part) || part < 1 || part > parts)
      throw new UsageError(`--part must be between 1 and ${parts} for these logs`);
    if (parts > 1) console.error(words.onePart(part, parts));
    const scenario = reproducibleScenario(reproduciblePart(incident, part - 1), words.notes);
    if (scenario.type === 'error') {
      console.error(words.noScenario(scenario.reason));
      return 1;
    }
    process.stdout.write(scenario.text);
  } else process.stdout.write(incident.events.map((event) => `${eventLine(event)}\n`).join(''));
  return 0;
}

async function run(parsed: ParsedArguments<typeof OPTIONS>): Promise<number> {
  try {
    return await report(parsed);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    // An uncaught error, such as a folder that cannot be listed, would exit with 1 ("no scenario").
    throw new InputError(errorMessage(error));
  }
}

export const runIncident = defineSubcommand({
  name: 'incident',
  options: OPTIONS,
  help: HELP,
  run,
});
