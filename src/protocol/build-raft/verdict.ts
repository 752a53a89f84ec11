/** The results of checking a student's solution, as plain data without prose. */

import type { Metrics } from '#protocol/build-raft/efficiency.ts';
import type { HandlerProblem } from '#protocol/build-raft/handler.ts';
import type { RecordedRun, Step } from '#protocol/build-raft/run.ts';
import type { Blame } from '#protocol/build-raft/trace.ts';

/** The step that introduces each rule. `content/build-raft/api.d.ts` defines them. */
export const RULE_STEPS = {
  'election-safety': 1,
  'monotone-term': 1,
  'monotone-vote': 1,
  'election-liveness': 1,
  'invalid-behavior': 1,
  'resource-limit': 1,
  'pure-handlers': 1,
  'leader-append-only': 2,
  'log-matching': 2,
  'state-machine-safety': 2,
  'monotone-commit': 2,
  'apply-order': 2,
  durability: 2,
  'acknowledged-write': 2,
  'request-liveness': 2,
  'leader-completeness': 3,
  'exactly-once': 5,
  linearizability: 5,
  'snapshot-integrity': 6,
  'log-size': 6,
  efficiency: 7,
} as const satisfies Readonly<Record<string, Step>>;

export type Rule = keyof typeof RULE_STEPS;

/** Something that happened, as the key of a sentence and the values that fill it. */
export interface Fact {
  readonly kind: string;
  readonly values: Readonly<Record<string, string | number>>;
  /** The ID of the event that shows it. */
  readonly event?: number | undefined;
}

export interface Violation {
  readonly rule: Rule;
  /** What broke the rule, followed by what led to it. */
  readonly facts: readonly Fact[];
  /** The members and log indexes to highlight. */
  readonly members: readonly string[];
  readonly indexes: readonly number[];
  readonly problem?: HandlerProblem;
}

/** The base seed of the page, and of `check-raft` without `--seed`. */
export const DEFAULT_BASE_SEED = 1;

export interface CheckOptions {
  /** Steps 1 to this one are checked. */
  readonly step: Step;
  /** Turns on the manual disk even if the solution has not opted in. */
  readonly manualDisk?: boolean | undefined;
  /** Runs per test. By default, each test has its own number. */
  readonly seeds?: number | undefined;
  /** The seed from which all runs' seeds are derived. */
  readonly baseSeed: number;
  /** Whether to run the other tests after a failure. Only the first failure is shrunk. */
  readonly keepGoing?: boolean | undefined;
  /** A run to try before the others, typically the last one that failed. */
  readonly first?: { readonly test: string; readonly seed: number } | undefined;
}

/** Basic work that a solution did not do in any run. */
export type MissingWork = 'no-elections' | 'no-writes' | 'no-reads' | 'no-snapshots';

export interface TestTally {
  readonly test: string;
  readonly step: Step;
  readonly passed: number;
  readonly planned: number;
  /** With `keepGoing`, the result of a test that has ended, and the run in which it failed. */
  readonly status?: 'passed' | 'failed';
  readonly rule?: Rule;
  readonly seed?: number;
  /** The reason why a test that passed earns no credit. */
  readonly withheld?: MissingWork | 'impure';
  /** Set if a run broke no rule but could not take its measurement. That run has not passed. */
  readonly unmeasured?: true;
}

export const unmeasuredTests = (tests: readonly TestTally[] = []): TestTally[] =>
  tests.filter(({ unmeasured }) => unmeasured === true);

export interface CheckProgress {
  readonly phase: 'testing' | 'shrinking';
  readonly tests: readonly TestTally[];
  /** The first failure, if the check continues after it. It is large, so it is reported once. */
  readonly failure?: Failure;
}

export interface Failure {
  readonly step: Step;
  readonly test: string;
  readonly seed: number;
  readonly violation: Violation;
  /** The shrunk run, which ends with the violation. */
  readonly run: RecordedRun;
  /** Absent if no line is known. */
  readonly blame?: Blame;
  readonly eventsBeforeShrinking: number;
  /** The number of events left out of the middle of a long run. A `cause` may be one of them. */
  readonly omittedEvents?: number;
  /**
   * Set if the code answered the same calls differently the second time, typically because it keeps
   * state in top-level variables. The run is then the original one.
   */
  readonly isUnrepeatable?: boolean;
}

export interface CheckResult {
  readonly tests: readonly TestTally[];
  readonly failure: Failure | undefined;
  /** Absent if no test of step 7 took a measurement. */
  readonly metrics?: Metrics;
  /** Set if the tests ran with the manual disk. */
  readonly manualDisk?: true;
}
