/** Reports the end of a headless run, saves it, and decides whether it passed. */

import { errorMessage } from '#base/error-message.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import type { HeadlessArguments } from '#node/cli/playground/arguments.ts';
import { reportViolations } from '#node/cli/playground/violation-report.ts';
import type { HeadlessResult } from '#node/server/headless.ts';
import { writeScenario } from '#node/server/write-scenario.ts';
import { COMMANDS_MAX } from '#sim/commands/spec.ts';
import { STEPS_MAX } from '#sim/scenario/load.ts';
import type { ScenarioProgress } from '#sim/scenario/progress.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';

function isExpectation(line: string): boolean {
  const parsed = parseScenarioLine(line);
  return (
    parsed.type === 'line' && (parsed.body.type === 'expect' || parsed.body.type === 'expect-exit')
  );
}

export interface Finding {
  readonly message: string;
  /** False for a warning. */
  readonly isFailure: boolean;
}

/**
 * Describes where the scenario stopped. That is a failure if a condition was still pending or an
 * expectation went unchecked.
 */
function describeUnfinished(
  file: string,
  text: string,
  { line, nextLine, isWaitingForCondition }: ScenarioProgress,
): Finding {
  const lines = text.split(/\r?\n/);
  const current = lines[line - 1]?.trim() ?? '';
  const expectation = lines.slice(nextLine - 1).findIndex(isExpectation);
  const problems = [
    ...(isWaitingForCondition
      ? ['The run ended while this line was still waiting for its condition.']
      : []),
    ...(expectation === -1
      ? []
      : [`The run ended before the expectation on line ${nextLine + expectation} was checked.`]),
  ];
  const messages =
    problems.length > 0
      ? problems
      : ['Warning: the run ended at this line, so the rest of the scenario did not run.'];
  return {
    message: [`${file}:${line}: ${current}`, ...messages].join('\n  '),
    isFailure: problems.length > 0,
  };
}

/** Call this once per run, because it saves the runs that violated a property. */
export function findingsOf(
  file: string | undefined,
  text: string,
  { failure, unfinished, violations }: HeadlessResult,
): readonly Finding[] {
  const findings: Finding[] = [];
  if (failure !== undefined) {
    const reason = failure.message.replaceAll('\n', '\n  ');
    const message = `${file}:${failure.line}: ${failure.text}\n  ${reason}`;
    findings.push({ message, isFailure: true });
  }
  if (file !== undefined && unfinished !== undefined)
    findings.push(describeUnfinished(file, text, unfinished));
  if (violations.length > 0)
    findings.push({ message: reportViolations(violations), isFailure: true });
  return findings;
}

/** Waits for the end of a run. Resolves to the reason why it failed, or undefined if it passed. */
export async function whyFailed(
  findings: Promise<readonly Finding[]>,
): Promise<string | undefined> {
  try {
    const failures = (await findings).filter(({ isFailure }) => isFailure);
    return failures.length === 0 ? undefined : failures.map(({ message }) => message).join('\n');
  } catch (error) {
    return errorMessage(error);
  }
}

/**
 * Writes the run as a scenario file, unless it could not be replayed. Returns whether it was
 * written.
 */
export function saveRun(file: string, { sim, hasDroppedRequests }: HeadlessResult): boolean {
  if (sim === undefined) return false;
  const script = sim.isRecorded ? formatRunAsScenario(sim) : undefined;
  const problem =
    script === undefined
      ? `the run was too long to be recorded (the limits are ${COMMANDS_MAX} commands and ${FILE_BYTES_MAX / 1024 / 1024} MiB)`
      : writeScenario(file, script);
  if (problem !== undefined) console.error(`${file} was not written: ${problem}`);
  else if (hasDroppedRequests === true)
    console.error(
      `Warning: ${file} starts at the last reset, so it does not contain earlier tests. ` +
        'To keep a failed test, run it alone, or send POST /save to the control port before the next reset.',
    );
  return problem === undefined;
}

/**
 * Reports the outcome and saves the run if requested.
 * @returns whether the run passed
 */
export function reportRun(
  { save }: HeadlessArguments,
  result: HeadlessResult,
  findings: readonly Finding[],
  print: (text: string) => void,
): boolean {
  const { sim, instants } = result;
  for (const { message } of findings) console.error(message);
  if (sim !== undefined) print(`trace sha256 ${sim.traceHash().hash}\n`);
  const isSaved = save === undefined || saveRun(save, result);
  if (save !== undefined && isSaved && instants > STEPS_MAX)
    console.error(
      `Warning: ${save} is too long for the page and for "play load". Replay it with --headless or "etcd-playground scenario".`,
    );
  return isSaved && !findings.some(({ isFailure }) => isFailure);
}
