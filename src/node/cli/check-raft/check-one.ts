/** Checks one solution. Whatever goes wrong becomes its verdict, so that grading can continue. */

import { setImmediate as nextTurn } from 'node:timers/promises';

import { checkSolution } from '#analysis/build-raft/check.ts';
import type { CheckArguments } from '#node/cli/check-raft/arguments.ts';
import { ExternalProgram } from '#node/cli/check-raft/external-program.ts';
import type { SandboxThread } from '#node/cli/check-raft/sandbox-thread.ts';
import type { Solution } from '#node/cli/check-raft/solution-files.ts';
import { progressLine } from '#node/cli/check-raft/text-output.ts';
import { TimeLimit, TimeLimitError } from '#node/cli/check-raft/time-limit.ts';
import {
  checkedVerdict,
  errorVerdict,
  withScore,
  type Setting,
  type Verdict,
} from '#node/cli/check-raft/verdict.ts';
import { invocationOf } from '#node/cli/subcommand.ts';
import type { SavedFailure } from '#protocol/build-raft/failure-file.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import type { CheckProgress, Failure, TestTally } from '#protocol/build-raft/verdict.ts';

const CLEAR_LINE = '\r\u001b[K';

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE + text);
}

const endedTests = (tests: readonly TestTally[] = []): number =>
  tests.filter(({ status }) => status !== undefined).length;

class Check {
  private readonly solution: Solution;
  private readonly args: CheckArguments;
  saved: SavedFailure | undefined;
  readonly #setting: Setting;
  readonly #limit: TimeLimit;
  /** The results so far, which keep their credit if the check is cut short. */
  #tests: readonly TestTally[] | undefined;
  #stderr: readonly string[] | undefined;

  constructor(solution: Solution, args: CheckArguments) {
    this.solution = solution;
    this.args = args;
    const { submission, file } = solution;
    const command = 'command' in solution ? solution.command : undefined;
    const { labels, options } = args;
    const invocation = invocationOf('check-raft');
    this.#setting = { subject: { submission, file, command }, labels, options, invocation };
    this.#limit = new TimeLimit(args.timeoutSeconds);
  }

  async run(sandbox: SandboxThread): Promise<Verdict> {
    let verdict: Verdict;
    try {
      verdict = await this.#check(sandbox);
    } catch (error) {
      verdict =
        error instanceof TimeLimitError
          ? this.#stopped(this.args.labels.timedOut(this.args.timeoutSeconds))
          : this.#internalError(error);
    }
    showProgress('');
    if (verdict.status !== 'passed' && this.#stderr !== undefined)
      verdict = { ...verdict, stderr: this.#stderr };
    if (this.args.options.keepGoing !== true) return verdict;
    return withScore(verdict, verdict.tests ?? this.#tests, this.#setting);
  }

  async #check(sandbox: SandboxThread): Promise<Verdict> {
    const { solution } = this;
    if ('error' in solution) return errorVerdict({ detail: solution.error }, this.#setting);
    const outcome = await ('source' in solution
      ? sandbox.check(solution.source, this.args.options, this.#limit, this.#onProgress)
      : this.#runCommand(solution.command));
    if (outcome.type === 'load-error') return errorVerdict(outcome.error, this.#setting);
    if (outcome.type === 'worker-failed') {
      if (outcome.reason === 'died') return this.#internalError(outcome.detail);
      return this.#stopped(LIMIT_DETAILS.deadline);
    }
    const { result, changedVariables } = outcome;
    this.#save(result.failure, changedVariables);
    return checkedVerdict(result, changedVariables, this.#setting);
  }

  #save(failure: Failure | undefined, changedVariables?: readonly string[]): void {
    const source = 'source' in this.solution ? this.solution.source : undefined;
    this.saved = failure && { failure, source, changedVariables };
  }

  async #runCommand(command: readonly string[]): Promise<CheckOutcome> {
    const place = { folder: this.solution.file, limit: this.#limit };
    const { program, error } = await ExternalProgram.load(command, undefined, place);
    try {
      if (error !== undefined) return { type: 'load-error', error };
      const steps = checkSolution(program, this.args.options);
      for (let step = steps.next(); ; step = steps.next()) {
        if (step.done === true)
          return { type: 'checked', result: step.value, changedVariables: [] };
        this.#onProgress(step.value);
        if (this.#stderr === undefined && step.value.tests.some(({ rule }) => rule !== undefined)) {
          // Later tests would replace the output that belongs to the first failure.
          program.reload();
          this.#stderr = program.stderr;
        }
        // Signals are handled only between turns of the event loop.
        await nextTurn();
      }
    } finally {
      program.dispose();
      this.#stderr ??= program.stderr;
    }
  }

  readonly #onProgress = (progress: CheckProgress): void => {
    if (progress.failure !== undefined) this.#save(progress.failure);
    // After a hang, the sandbox starts again from the first test.
    if (endedTests(progress.tests) >= endedTests(this.#tests)) this.#tests = progress.tests;
    showProgress(progressLine(progress, this.args.labels));
  };

  #stopped(error: string): Verdict {
    return { status: 'error', ...this.#setting.subject, stepsPassed: 0, error, stopped: true };
  }

  /** A submission must not be failed for a bug of ours. */
  #internalError(error: unknown): Verdict {
    console.error(error);
    return this.#stopped(`internal error in the checker: ${String(error).split('\n')[0]}`);
  }
}

export async function checkOne(
  solution: Solution,
  sandbox: SandboxThread,
  args: CheckArguments,
): Promise<{ readonly verdict: Verdict; readonly saved: SavedFailure | undefined }> {
  const check = new Check(solution, args);
  const verdict = await check.run(sandbox);
  return { verdict, saved: check.saved };
}
