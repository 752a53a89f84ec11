/** Runs a `play` command for a test, at the same time as the scenario. */

import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import type { Serializable } from '#base/serializable.ts';
import { HOME, type PlainFileRequest } from '#terminal/file-request.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { NodeRef } from '#terminal/sim-command.ts';
import type { Word } from '#terminal/text/lexer.ts';
import { refsOf } from '#sim/commands/command-refs.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { withAbsolutePaths } from '#sim/files/process-files.ts';
import { handleDriverRequest } from '#sim/scenario/driver.ts';
import { checkWait } from '#sim/shell/drive.ts';
import { playLine } from '#sim/shell/play-line.ts';
import { sessionFile } from '#sim/shell/session-files.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { resolveTargets } from '#sim/state/names.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { ControlError, type PlayResult } from '#node/server/control/cluster-control.ts';
import { isLeaderPossible, reachableLeader } from '#node/server/control/quorum.ts';
import { skipUntil, skipUntilServing } from '#node/server/control/skip.ts';
import { REAL_TIME, type ControlTask } from '#node/server/control/tasks.ts';

/** The run that a control call acts on. */
export interface ControlledRun {
  readonly sim: Simulator;
  readonly host: SyncNodeHost;
  /** Returns the number of steps so far. */
  readonly steps: () => number;
  /** Returns whether a submitted command is waiting for the next step. */
  readonly hasPendingCommand: () => boolean;
  readonly violations: () => readonly string[];
}

const REFUSALS: ReadonlyMap<string, string> = new Map([
  ['new', 'play new cannot replace a cluster that a test is using: reset it, or start another'],
  ['load', 'play load cannot replace a cluster that a test is using: start one with that scenario'],
  ['ready', 'play ready works only in a scenario file'],
]);

/** The commands after which members may rejoin the cluster. */
const REPAIRS: ReadonlySet<SimCommand['type']> = new Set([
  'restart',
  'start-member',
  'thaw',
  'heal',
]);

/**
 * Returns the words after `play`.
 * @throws ControlError unless the line is a single command that a test may run
 */
export function readControlLine(line: string): readonly Word[] {
  const text = line.trim().replace(/^play(\s+|$)/, '');
  if (text === '') throw new ControlError('expected a play command, such as "kill leader"');
  if (/[\r\n]/.test(text)) throw new ControlError('expected one play command, not several lines');
  const words = playWords(`play ${text}`, () => undefined);
  if (words === undefined)
    throw new ControlError('expected one play command, without shell operators such as ; | && >');
  if ('type' in words) throw new ControlError(words.message);
  const [head] = words;
  if (head === undefined) throw new ControlError('expected a play command, such as "kill leader"');
  const refusal = REFUSALS.get(head.text);
  if (refusal !== undefined) throw new ControlError(refusal);
  return words;
}

/** Runs a command and waits until it has taken effect. */
export function* playTask(run: ControlledRun, words: readonly Word[]): ControlTask<PlayResult> {
  const { sim } = run;
  const parsed = parsePlay(words);
  const command =
    parsed.type === 'ok' && parsed.command.type === 'world' ? parsed.command.command : undefined;
  const refs = command === undefined ? [] : refsOf(command);
  if (refs.includes('leader') || refs.includes('followers'))
    yield* skipUntil(sim, () => reachableLeader(sim) !== undefined || !isLeaderPossible(sim));
  // The simulator reports an invalid command only if no other one is ahead of it.
  while (run.hasPendingCommand()) yield REAL_TIME;
  const members = membersOf(sim, refs);
  const output = yield* runCommand(run, words);
  if (command !== undefined && REPAIRS.has(command.type)) yield* skipUntilServing(sim, run.host);
  if (command?.type === 'kill' && command.term === true)
    yield* skipUntil(sim, () => members.every(({ life }) => life !== 'up'));
  return { output, members: members.map(({ name }) => name) };
}

function membersOf(sim: Simulator, refs: readonly NodeRef[]): readonly SimMember[] {
  const resolved = resolveTargets(sim.core, refs);
  return resolved.type === 'error'
    ? []
    : resolved.targets.flatMap(({ target }) => (target.type === 'member' ? [target.slot] : []));
}

/** Returns the command's output, or throws it if the command failed. */
function* runCommand(run: ControlledRun, words: readonly Word[]): ControlTask<string> {
  const { sim, violations } = run;
  let output = '';
  const file = (request: PlainFileRequest): ReturnType<typeof sessionFile> =>
    sessionFile(sim, withAbsolutePaths(request, HOME));
  const task = playLine(words, {
    sim: () => sim,
    *say(_stderr, text): Task<void, JobWait> {
      output += text;
      yield { type: 'idle' };
    },
    read: (path) => file({ type: 'read', path }),
    file,
    violations,
    possible: runReachabilityCommand,
  });
  let next = task.next();
  while (next.done !== true)
    next = task.next(next.value.type === 'host' ? yield* waitFor(run, next.value.wait) : undefined);
  if (next.value !== 0) throw new ControlError(output.replace(/^play: /, '').trimEnd());
  return output;
}

function* waitFor(run: ControlledRun, wait: JobWait): ControlTask<Serializable> {
  const steps = run.steps();
  const wakeAt = wait.type === 'time' ? wait.at : wait.type === 'condition' ? wait.limit : Infinity;
  for (;;) {
    const check = checkWait(run.sim, wait, run.steps() > steps);
    let next = check.next();
    while (next.done !== true) next = check.next(handleDriverRequest(next.value, run.host));
    if (next.value !== undefined) return next.value.answer;
    yield { isSkipping: false, wakeAt };
  }
}
