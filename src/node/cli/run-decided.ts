/**
 * `etcd-playground decided`: finds when a run's outcome was decided. Replays a scenario from many
 * points in time with different seeds and prints how often the condition held at the end.
 */

import { readFileSync } from 'node:fs';

import { findCompleteCheckOutcome } from '#analysis/decision-point/complete-checks.ts';
import {
  findDecisionPointSync,
  REPLAYS,
  REPLAYS_MAX,
  type DecisionAnalysisResult,
  type DecisionPoint,
  type DecisiveStep,
  type ReplayProgress,
} from '#analysis/decision-point/decide.ts';
import type { TargetOutcome } from '#analysis/decision-point/outcome.ts';
import {
  firstViolatedProperty,
  recordsBetween,
  type ReplayableRun,
} from '#analysis/decision-point/replay.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { errorMessage } from '#base/error-message.ts';
import { hasMomentaryPart } from '#terminal/predicate/predicate-eval.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { formatSimCommand } from '#sim/commands/sim-command-line.ts';
import { readScript } from '#base/files/script.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { traceLine } from '#runtime/time-travel/replay/trace-text.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import {
  defineSubcommand,
  InputError,
  readBrokenRule,
  UsageError,
  type ParsedArguments,
} from '#node/cli/subcommand.ts';

const HELP = `Usage: etcd-playground decided FILE [CONDITION] [options]

Finds the point in a run at which its outcome became likely. FILE is a scenario or a lesson.
CONDITION describes the outcome, using the syntax of "play until":

  violated                     a guarantee was violated (default)
  leader = etcd-2              etcd-2 is the final leader
  key "a" absent on all        no member has the key
  outcome write = failed       the command "&write etcdctl put a 1" failed

The run is replayed from many points in time with different random latencies and election timeouts.
Commands keep their original times. If the run has faults or maintenance commands, it is also replayed
without them. Each output line shows the percentage of replays that reached the outcome.

The last line is the result:
  decided TIME     exit code 0   the outcome became likely at TIME; the events are listed above it
  not at once      0             the outcome was likely from the start, or became likely gradually
  absent           1             the original run does not have this outcome

Options:
  --break RULE  disable a Raft or etcd rule
  --replays N   maximum number of replays (default ${REPLAYS}, at most ${REPLAYS_MAX})
  --seed N      random seed for the replays; the same seed gives the same result
  --json        print the curves and steps as JSON
  --help        show this help`;

const OPTIONS = {
  json: { type: 'boolean' },
  break: { type: 'string', multiple: true },
  replays: { type: 'string', default: `${REPLAYS}` },
  seed: { type: 'string', default: '1' },
} as const;

const EXITS = { answered: 0, absent: 1 } as const;
const BAR = 24;

/**
 * Runs a file to its end. For a lesson, uses its last cluster.
 * @throws InputError
 */
function readRun(file: string, broken: readonly BrokenRule[]): ReplayableRun {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file === '-' ? 0 : file);
  } catch (error) {
    throw new InputError(`cannot read ${file}: ${errorMessage(error)}`);
  }
  const read = readScript(bytes, { lessons: true });
  if (read.type !== 'ok') throw new InputError(`${file}: ${read.message}`);
  if (!isLesson(read.text)) {
    const loaded = loadScenario(file, read.text, LOAD_PROGRAMS, Infinity, broken);
    if (loaded.type === 'error') throw new InputError(loaded.message);
    return { spec: loaded.spec, programs: LOAD_PROGRAMS, base: undefined, until: loaded.end };
  }
  const lesson = readLesson(read.text);
  if (lesson.type === 'error') throw new InputError(`${file}:${lesson.line}: ${lesson.message}`);
  const { steps, problem } = playLessonSync(lesson.lesson, { broken });
  const last = steps.at(-1);
  if (problem !== undefined || last === undefined)
    throw new InputError(
      `${file}:${problem?.line ?? 1}: ${problem?.message ?? 'the file does not start a run'}`,
    );
  return { spec: last.spec, programs: LOAD_PROGRAMS, base: undefined, until: last.to };
}

/**
 * Parses the outcome to investigate. Returns undefined if it is a violation that did not occur.
 * @throws InputError
 */
function readOutcome(text: string, run: ReplayableRun): TargetOutcome | undefined {
  const parsed = parsePredicate(text);
  if (parsed.type === 'error')
    throw new InputError(`${text}: ${parsed.message} (at ${parsed.column})`);
  const condition = parsed.predicate;
  if (hasMomentaryPart(condition))
    throw new InputError(`${text}: expected a final state, not an event`);
  if (condition.type !== 'violated') return { type: 'condition', condition };
  const property = firstViolatedProperty(run, condition.property);
  return property === undefined
    ? findCompleteCheckOutcome(run, condition.property)
    : { type: 'guarantee', property };
}

const seconds = (micros: number): string => `${(micros / MICROS_PER_SECOND).toFixed(6)} s`;
const percent = (share: number): string => `${Math.round(share * 100)}%`;

function curveLines({ curves }: DecisionPoint): readonly string[] {
  return curves.flatMap(({ line, points }) => [
    '',
    line === 'recorded' ? 'with all later commands' : 'without later faults and maintenance',
    ...points.map(({ at, yes, of }) =>
      `${seconds(at).padStart(14)}  ${percent(yes / of).padStart(5)}  ${'█'.repeat(Math.round((yes / of) * BAR))}`.trimEnd(),
    ),
  ]);
}

/** Describes a decisive step by its commands or, if there were none, by the members' events. */
function stepLines(
  run: ReplayableRun,
  { at, before, from, to, interventions }: DecisiveStep,
): readonly string[] {
  const head = `${seconds(at)}: ${percent(from)} before, ${percent(to)} after; the previous step is at ${seconds(before)}`;
  if (interventions.length > 0)
    return [
      '',
      head,
      ...interventions.map(({ command }) => `  ${formatSimCommand(command) ?? ''}`),
    ];
  const { sim, records } = recordsBetween(run, before, at);
  const nameOf = (actor: number): string =>
    sim.core.slots[actor - 1]?.name ?? sim.core.clients.get(actor)?.name ?? `${actor}`;
  const lines = records
    .map((record) => traceLine(record, nameOf))
    .filter(({ kind }) => RANDOM_EVENT_KINDS.test(kind));
  return [
    '',
    head,
    ...lines.map(
      ({ actor, kind, fields }) =>
        `  ${actor} ${kind} ${fields.map((field) => field.join(' ')).join(', ')}`,
    ),
  ];
}

/** Event kinds whose outcome depends on chance. */
const RANDOM_EVENT_KINDS = /^(became-|timeout|voted|vote-|message-lost|call-failed)/;

/**
 * Updates a progress line on a TTY, since a long run under load takes minutes. Passing undefined
 * clears it.
 */
function showProgress(progress: ReplayProgress | undefined): void {
  if (process.stderr.isTTY)
    process.stderr.write(
      `\r\u001B[K${progress === undefined ? '' : `${progress.done} of ${progress.of} replays`}`,
    );
}

function decide({ values, positionals }: ParsedArguments<typeof OPTIONS>): number {
  const [file, ...words] = positionals;
  if (file === undefined) throw new UsageError('missing FILE argument');
  const [most, seed] = [Number(values.replays), Number(values.seed)];
  if (!Number.isInteger(most) || most < 1 || most > REPLAYS_MAX)
    throw new UsageError(`--replays must be an integer between 1 and ${REPLAYS_MAX}`);
  if (!Number.isSafeInteger(seed) || seed < 0)
    throw new UsageError('--seed must be a non-negative integer');
  const broken = (values.break ?? []).map(readBrokenRule);
  const run = readRun(file, broken);
  const text = words.length === 0 ? 'violated' : words.join(' ');
  const outcome = readOutcome(text, run);
  const answer: DecisionAnalysisResult =
    outcome === undefined
      ? { type: 'absent' }
      : findDecisionPointSync({ run, outcome, seed, most }, showProgress);
  showProgress(undefined);
  if (values.json === true) console.log(JSON.stringify(answer));
  else if (answer.type === 'absent') console.log('absent');
  else report(text, run, outcome, answer);
  return answer.type === 'absent' ? EXITS.absent : EXITS.answered;
}

function report(
  text: string,
  run: ReplayableRun,
  outcome: TargetOutcome | undefined,
  decision: DecisionPoint,
): void {
  const { outcomeAt, replays, steps } = decision;
  const what =
    outcome?.type === 'guarantee' || outcome?.type === 'checked'
      ? `violated ${outcome.property}`
      : text;
  const [first] = steps;
  const lines = [
    `${what}: true from ${seconds(outcomeAt)}; ${replays} replays`,
    ...curveLines(decision),
    ...steps.flatMap((step) => stepLines(run, step)),
    '',
    first === undefined ? 'not at once' : `decided ${seconds(first.at)}`,
  ];
  console.log(lines.join('\n'));
}

export const runDecided = defineSubcommand({
  name: 'decided',
  options: OPTIONS,
  help: HELP,
  run: decide,
});
