/** Reports the end of a headless run, saves it, and decides whether it passed. */

import { writeFileSync } from 'node:fs';

import { parseScenarioLine } from '#ctl/scenario-line.ts';
import { FILE_BYTES_MAX } from '#files/problem.ts';
import type { HeadlessArguments } from '#server/arguments.ts';
import type { HeadlessEnd } from '#server/headless.ts';
import { LINES_MAX, type ScenarioProgress } from '#sim/scenario/scenario.ts';
import { runScript } from '#sim/world/script.ts';
import type { World } from '#sim/world/world.ts';

function isExpectation(line: string): boolean {
  const parsed = parseScenarioLine(line);
  return parsed.type === 'line' && (parsed.body.type === 'expect' || parsed.body.type === 'expect-exit');
}

/** Prints where the scenario stopped. Returns true if the rest of it was merely scheduled for later. */
function reportUnfinished(file: string, text: string, { line, isWaitingForCondition }: ScenarioProgress): boolean {
  const rest = text.split(/\r?\n/).slice(line - 1);
  const current = rest[0]?.trim() ?? '';
  const expectation = rest.findIndex(isExpectation);
  const problems = [
    // A shell `until` loop polls for its condition.
    ...(isWaitingForCondition || /^until\s/.test(current) ? ['The run ended while this line was still waiting for its condition.'] : []),
    ...(expectation === -1 ? [] : [`The run ended before the expectation on line ${line + expectation} was checked.`]),
  ];
  const messages = problems.length > 0 ? problems : ['Warning: the run ended at this line, so the rest of the scenario did not run.'];
  console.error([`${file}:${line}: ${current}`, ...messages].join('\n  '));
  return problems.length === 0;
}

/** Returns why a scenario file with this text could not be read back, or undefined if it can. */
export function whyUnreadable(script: string): string | undefined {
  if (Buffer.byteLength(script) > FILE_BYTES_MAX) return `a scenario file can have at most ${FILE_BYTES_MAX / 1024 / 1024} MiB`;
  return script.split('\n').length > LINES_MAX ? `a scenario file can have at most ${LINES_MAX} lines` : undefined;
}

/** Writes the run as a scenario file, unless it could not be replayed. Returns whether it was written. */
function saveRun(file: string, world: World): boolean {
  const script = world.isRecorded ? runScript(world) : undefined;
  const problem = script === undefined ? 'the run was too long to be recorded' : whyUnreadable(script);
  if (script !== undefined && problem === undefined) writeFileSync(file, script);
  else console.error(`${file} is not written: ${problem}`);
  return problem === undefined;
}

/** @param text the scenario @returns whether the run passed */
export function reportRun(
  { file, save }: HeadlessArguments,
  text: string,
  { failure, unfinished, violations, world }: HeadlessEnd,
  print: (text: string) => void,
): boolean {
  if (failure !== undefined) console.error(`${file}:${failure.line}: ${failure.text}\n  ${failure.message.replaceAll('\n', '\n  ')}`);
  const isComplete = file === undefined || unfinished === undefined || reportUnfinished(file, text, unfinished);
  for (const name of violations) console.error(`violated: ${name}`);
  if (world !== undefined) print(`trace sha256 ${world.traceHash().hash}\n`);
  const isSaved = save === undefined || (world !== undefined && saveRun(save, world));
  return failure === undefined && violations.length === 0 && isComplete && isSaved;
}
