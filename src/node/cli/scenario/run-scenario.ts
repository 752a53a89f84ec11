/** `etcd-playground scenario`: runs a scenario as fast as possible, or checks a lesson. */

import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { formatViolation, type Violation } from '#analysis/checker/report/violation.ts';
import { readConfiguration } from '#analysis/diagnose/config/read-config.ts';
import { configurationToScenario } from '#analysis/diagnose/config/to-scenario.ts';
import type { Bytes } from '#base/bytes.ts';
import { errorMessage } from '#base/error-message.ts';
import { detectFileType, isEnvironmentFile, isStartScript } from '#base/files/file-type.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';
import { reportLesson } from '#node/cli/scenario/report-lesson.ts';
import { readScript } from '#base/files/script.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { loadScenario, type LoadedScenario } from '#sim/scenario/load.ts';
import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type { OutputSink } from '#sim/scenario/setup.ts';
import type { ScenarioFailure } from '#sim/scenario/setup.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import {
  defineSubcommand,
  readBrokenRule,
  readFileArgument,
  UsageError,
  type ParsedArguments,
} from '#node/cli/subcommand.ts';

const HELP = `Usage: etcd-playground scenario FILE [options]

Runs a scenario as fast as possible and prints its terminal output. If FILE is a lesson, checks every
answer and goal. If it is an etcd configuration, starts the cluster that it describes.

  --check        run all checkers and print the violations
  --calm         like --check, but also report a healthy leader being deposed
  --break RULE   disable a Raft or etcd rule; repeatable, and the only flag that applies to lessons
  --hash         print the hash of the trace last
  --trace FILE   write the binary trace to FILE
  --help         show this help

The exit code is 0 if the file passes, 1 if it fails or cannot be read, and 2 if the arguments are
wrong.`;

const OPTIONS = {
  check: { type: 'boolean', default: false },
  calm: { type: 'boolean', default: false },
  break: { type: 'string', multiple: true },
  hash: { type: 'boolean', default: false },
  trace: { type: 'string' },
} as const;

interface Arguments {
  readonly file: string;
  readonly hash: boolean;
  readonly trace: string | undefined;
  readonly check: boolean;
  readonly calm: boolean;
  readonly broken: readonly BrokenRule[];
}

function readArguments({ values, positionals }: ParsedArguments<typeof OPTIONS>): Arguments {
  const { hash, trace, check, calm, break: rules = [] } = values;
  const file = readFileArgument(positionals);
  if (file === '-') throw new UsageError('a scenario cannot be read from standard input');
  return { file, hash, trace, check: check || calm, calm, broken: rules.map(readBrokenRule) };
}

/** Returns a scenario that starts the members in a configuration file, if it has any. */
function configuredCluster(fileName: string, bytes: Bytes): string | undefined {
  const text = [...readTextChunks(bytes, FILE_BYTES_MAX)].join('');
  return configurationToScenario(readConfiguration([{ file: 0, fileName, firstLine: 1, text }]));
}

function readScenario(file: string): string | undefined {
  try {
    const bytes = readFileSync(file);
    const read = readScript(bytes, { lessons: true });
    if (read.type === 'ok') {
      const { text } = read;
      const isScenario =
        !isEnvironmentFile(file, text) &&
        (!isStartScript(text) || loadScenario(file, text, PROGRAMS, Infinity).type === 'ok');
      return isScenario ? text : (configuredCluster(file, bytes) ?? text);
    }
    const given = detectFileType(bytes);
    const isConfiguration = given.type === 'other' && given.kind === 'configuration';
    const cluster = isConfiguration ? configuredCluster(file, bytes) : undefined;
    if (cluster !== undefined) return cluster;
    console.error(
      `${file}: ${read.message}${isConfiguration ? ', but it describes no member' : ''}`,
    );
    return undefined;
  } catch (error) {
    console.error(`cannot read ${file}: ${errorMessage(error)}`);
    return undefined;
  }
}

async function run(parsed: ParsedArguments<typeof OPTIONS>): Promise<number> {
  const read = readArguments(parsed);
  const text = readScenario(read.file);
  if (text === undefined) return 1;
  if (text.split('\n').every((line) => line.trim() === '' || line.trim().startsWith('#'))) {
    console.error(`${read.file}: the scenario has no commands`);
    return 1;
  }
  if (isLesson(text)) {
    if (read.check || read.hash || read.trace !== undefined)
      console.error('Warning: --check, --hash and --trace do not apply to lessons.');
    return reportLesson(read.file, text, read.broken);
  }
  const descriptor = read.trace === undefined ? undefined : openSync(read.trace, 'w');
  const sink =
    descriptor === undefined
      ? {}
      : { trace: { block: (bytes: Uint8Array) => writeFileSync(descriptor, bytes) } };
  const end = play(read, text, sink);
  if (descriptor !== undefined) closeSync(descriptor);
  const { failure } = end;
  if (failure !== undefined)
    console.error(
      `${read.file}:${failure.line}: ${failure.text}\n  ${failure.message.replaceAll('\n', '\n  ')}`,
    );
  for (const violation of end.violations) console.log(formatViolation(violation));
  if (read.check) console.log(`${end.violations.length} violations`);
  if (read.hash) console.log(`trace sha256 ${end.hash}`);
  return failure === undefined && end.violations.length === 0 ? 0 : 1;
}

interface PlayedScenario {
  readonly failure: ScenarioFailure | undefined;
  readonly hash: string;
  readonly violations: readonly Violation[];
}

function play(
  { check, calm, broken }: Arguments,
  text: string,
  sink: { readonly trace?: TraceSink },
): PlayedScenario {
  const print = (said: string): void => void process.stdout.write(said);
  const output: OutputSink = (_process, _stderr, data) => void process.stdout.write(data);
  const load = (file: string, script: string): LoadedScenario =>
    loadScenario(file, script, PROGRAMS);
  const setup = { text, broken, print, output, load, possible: runReachabilityCommand, ...sink };
  if (check) {
    const { violations, failure, traceHash } = runCheckedScenario(
      { ...setup, disruption: calm, atEnd: 'if-level' },
      createEtcdHost(),
    );
    return { violations, failure, hash: traceHash };
  }
  const seen = new ViolationMonitor();
  const monitoring = { listener: seen.listener, violations: seen.names };
  const { failure, sim } = playScenarioSync(
    { ...setup, ...monitoring, programs: PROGRAMS },
    createEtcdHost(),
    {
      begun: (begun) => seen.begun(begun),
      over: ({ work }, played) =>
        seen.played(
          played,
          work.map(({ actor }) => actor),
        ),
    },
  );
  return { violations: [], failure, hash: sim.traceHash().hash };
}

export const runScenario = defineSubcommand({
  name: 'scenario',
  options: OPTIONS,
  help: HELP,
  run,
});
