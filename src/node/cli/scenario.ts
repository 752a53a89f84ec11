/**
 * `npm run scenario -- FILE`: runs a scenario as fast as possible and prints its terminal output,
 * or checks every answer and goal of a lesson. See docs/reference/cli.md for flags and exit codes.
 */

import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { formatViolation, type Violation } from '#analysis/checker/report/violation.ts';
import { readConfiguration } from '#analysis/diagnose/config/read-config.ts';
import { configurationToScenario } from '#analysis/diagnose/config/to-scenario.ts';
import type { Bytes } from '#base/bytes.ts';
import { detectFileType, isEnvironmentFile, isStartScript } from '#base/files/file-type.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';
import { reportLesson } from '#node/cli/scenario-lesson.ts';
import { readScript } from '#base/files/script.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { loadScenario, type LoadedScenario } from '#sim/scenario/load.ts';
import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type { OutputSink } from '#sim/scenario/scenario.ts';
import type { ScenarioFailure } from '#sim/scenario/scenario.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';

const USAGE =
  'usage: npm run scenario -- FILE [--hash] [--trace FILE] [--check] [--calm] [--break RULE]';

interface Arguments {
  readonly file: string;
  readonly hash: boolean;
  readonly trace: string | undefined;
  readonly check: boolean;
  readonly calm: boolean;
  readonly broken: readonly BrokenRule[];
}

/** Returns the parsed arguments, or an error message. */
export function readArguments(args: readonly string[]): Arguments | string {
  let file: string | undefined;
  let hash = false;
  let trace: string | undefined;
  let check = false;
  let calm = false;
  const broken: BrokenRule[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '--hash') hash = true;
    else if (arg === '--check') check = true;
    else if (arg === '--calm') calm = true;
    else if (arg === '--break') {
      const name = args[++i];
      const rule = BROKEN_RULES.find((known) => known === name);
      if (rule === undefined) return `--break must be one of ${BROKEN_RULES.join(', ')}`;
      broken.push(rule);
    } else if (arg === '--trace') {
      trace = args[++i];
      if (trace === undefined) return '--trace needs a file';
    } else if (arg.startsWith('-')) return `unknown flag ${arg}`;
    else if (file !== undefined) return `unexpected argument ${arg}: pass only one file`;
    else file = arg;
  }
  return file === undefined
    ? 'missing FILE argument'
    : { file, hash, trace, check: check || calm, calm, broken };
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
    console.error(`cannot read ${file}: ${error instanceof Error ? error.message : String(error)}`);
    return undefined;
  }
}

async function main(args: readonly string[]): Promise<number> {
  const read = readArguments(args);
  if (typeof read === 'string') {
    console.error(`${read}\n${USAGE}`);
    return 2;
  }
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
  const looking = { listener: seen.listener, violations: seen.names };
  const { failure, sim } = playScenarioSync(
    { ...setup, ...looking, programs: PROGRAMS },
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

process.exitCode = await main(process.argv.slice(2));
