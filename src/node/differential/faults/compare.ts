/**
 * Compares two servers under one schedule. Elections and races make two runs of etcd differ too, so
 * a schedule is repeated. The comparison fails if:
 * - no two runs agree on an observation
 * - the candidate has an outcome that etcd never has: the same one twice, or some in every attempt
 * - the candidate fails to finish the schedule in two more attempts than etcd
 */

import { isKnownDifference } from '#node/differential/faults/known-differences.ts';
import type { Observation, Timing } from '#node/differential/faults/recorder.ts';
import type { Observations } from '#node/differential/faults/run-schedule.ts';
import type { Schedule } from '#node/differential/faults/schedule.ts';
import { Disturbance } from '#node/differential/faults/waits.ts';

export type Runner = (schedule: Schedule) => Promise<Observations>;

export interface Difference {
  readonly name: string;
  readonly expected: readonly Observation[];
  readonly actual: readonly Observation[];
}

export interface Comparison {
  readonly observations: number;
  readonly attempts: number;
  /** The number of documented differences, which `differences` leaves out. */
  readonly known: number;
  readonly differences: readonly Difference[];
  /** Observations in which the candidate once had an outcome that etcd never had. */
  readonly rare: readonly Difference[];
  /** The reason for each attempt that a server did not finish. */
  readonly disturbances: readonly string[];
}

interface ComparisonOptions {
  readonly attemptsMax: number;
  readonly comparesTiming: boolean;
}

/** One correct attempt shows only that the candidate can behave like etcd. */
const ATTEMPTS_MIN = 2;
/** A race or a busy machine explains one unusual attempt, but not this many. */
const REPEATED = 2;

/** Longer calls may include an election, which takes between one and two seconds. */
const toleranceMillis = (millis: number): number => Math.min(400 + millis / 3, 1200);

/** Discounts this process's own work from a call that it dominated. A timeout is mostly idle. */
const ownMillis = ({ millis, busyMillis }: Timing): number =>
  busyMillis > millis / 2 ? millis - busyMillis : millis;

const isSlower = (a: Timing, b: Timing): boolean =>
  ownMillis(a) - b.millis > toleranceMillis(a.millis);

function isSimilar(a: Timing | undefined, b: Timing | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (a.outlastedFault && b.outlastedFault) || !(isSlower(a, b) || isSlower(b, a));
}

const agrees = ({ expected, actual }: Difference, comparesTiming: boolean): boolean =>
  expected.some((a) =>
    actual.some(
      (b) => a.outcome === b.outcome && (!comparesTiming || isSimilar(a.timing, b.timing)),
    ),
  );

/** The runs of one server. Mutable. */
class Samples {
  private readonly side: string;
  private readonly runner: Runner;
  private readonly schedule: Schedule;
  readonly runs: Observations[] = [];
  readonly disturbances: string[] = [];

  constructor(side: string, runner: Runner, schedule: Schedule) {
    this.side = side;
    this.runner = runner;
    this.schedule = schedule;
  }

  async addRun(): Promise<void> {
    // A different seed gives the playground different election timeouts.
    const seed = this.schedule.seed + this.runs.length + this.disturbances.length + 1;
    try {
      this.runs.push(await this.runner({ ...this.schedule, seed }));
    } catch (error) {
      if (!(error instanceof Disturbance)) throw error;
      this.disturbances.push(`${this.side}: ${error.message}`);
    }
  }

  of(name: string): readonly Observation[] {
    return this.runs.flatMap((run) => run.get(name) ?? []);
  }
}

function compareSamples(
  schedule: Schedule,
  expected: Samples,
  actual: Samples,
  comparesTiming: boolean,
): Omit<Comparison, 'attempts' | 'disturbances'> {
  const names = new Set([...expected.runs, ...actual.runs].flatMap((run) => [...run.keys()]));
  const all = Array.from(names, (name) => ({
    name,
    expected: expected.of(name),
    actual: actual.of(name),
  }));
  const isKnown = ({ name, actual: seen }: Difference): boolean =>
    seen.some((one) => isKnownDifference(schedule, name, one));
  const isForeign = (name: string, seen: Observation): boolean =>
    !isKnownDifference(schedule, name, seen) &&
    !expected.of(name).some(({ outcome }) => outcome === seen.outcome);
  const foreignOutcomes = ({ name, actual: seen }: Difference): readonly string[] =>
    seen.filter((one) => isForeign(name, one)).map(({ outcome }) => outcome);
  const isAlwaysWrong =
    actual.runs.length >= REPEATED &&
    actual.runs.every((run) => [...run].some(([name, seen]) => isForeign(name, seen)));
  const isRepeated = (outcome: string, _: number, outcomes: readonly string[]): boolean =>
    isAlwaysWrong || outcomes.filter((other) => other === outcome).length >= REPEATED;
  const differences = all.filter(
    (pair) =>
      foreignOutcomes(pair).some(isRepeated) || !(agrees(pair, comparesTiming) || isKnown(pair)),
  );
  const others = all.filter((pair) => !differences.includes(pair));
  return {
    observations: names.size,
    known: others.filter((pair) => !agrees(pair, comparesTiming)).length,
    differences,
    rare: others.filter((pair) => foreignOutcomes(pair).length > 0),
  };
}

/** @throws Disturbance if a server never finishes the schedule, or the candidate often does not */
export async function compareSchedule(
  schedule: Schedule,
  reference: Runner,
  candidate: Runner,
  { attemptsMax, comparesTiming }: ComparisonOptions,
): Promise<Comparison> {
  const expected = new Samples('etcd', reference, schedule);
  const actual = new Samples('the server under test', candidate, schedule);
  const compare = () => compareSamples(schedule, expected, actual, comparesTiming);
  const extraDisturbances = (): number => actual.disturbances.length - expected.disturbances.length;
  const isInDoubt = (): boolean => {
    const { differences, rare } = compare();
    return (
      actual.runs.length < ATTEMPTS_MIN ||
      extraDisturbances() > 0 ||
      differences.length + rare.length > 0
    );
  };
  let attempts = 0;
  for (; attempts < attemptsMax && isInDoubt(); attempts++)
    await Promise.all([expected.addRun(), actual.addRun()]);

  const disturbances = () => [...actual.disturbances, ...expected.disturbances];
  const unfinished = (problem: string) =>
    new Disturbance([problem, ...disturbances()].join('\n  '));
  if (expected.runs.length === 0) throw unfinished('etcd never finished the schedule');
  if (actual.runs.length === 0)
    throw unfinished('the server under test never finished the schedule');
  if (extraDisturbances() >= REPEATED)
    throw unfinished(
      `the server under test did not finish ${actual.disturbances.length} of ${attempts} attempts, and etcd ${expected.disturbances.length}`,
    );
  // More runs of etcd can only explain a difference, so they make false alarms less likely.
  for (let extra = 0; extra < attemptsMax && compare().differences.length > 0; extra++)
    await expected.addRun();
  return { ...compare(), attempts, disturbances: disturbances() };
}

function formatObservation({ outcome, timing }: Observation): string {
  if (timing === undefined) return outcome;
  return `${outcome} (${timing.outlastedFault ? 'after the repair' : `${(timing.millis / 1000).toFixed(1)} s`})`;
}

const formatAll = (observations: readonly Observation[]): string =>
  [...new Set(observations.map(formatObservation))].join('; ') || 'not observed';

export const formatDifference = ({ name, expected, actual }: Difference): string =>
  `  ${name}\n    expected: ${formatAll(expected)}\n    actual:   ${formatAll(actual)}`;
