/**
 * Converts a scenario file to a run. It runs to completion in a separate simulator, so an invalid
 * file changes nothing.
 */

import { AssertionError } from '#base/assert.ts';
import type { SimTime } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { concatBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { explainOptions } from '#sim/commands/explain-issue.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';

/** `printed` is the terminal output, and `end` is the time at which the last line finished. */
export type LoadedScenario =
  | { readonly type: 'ok'; readonly spec: RunSpec; readonly printed: string; readonly end: SimTime }
  | { readonly type: 'error'; readonly message: string };

/** Maximum number of steps, because loading blocks the thread. */
export const STEPS_MAX = 100_000;
/** Maximum output kept, in bytes. */
const PRINTED_MAX = 256 * 1024;

class OverLimit extends Error {}

/**
 * Runs a scenario file.
 * @param file file name for error messages
 * @param broken rules to break deliberately in its clusters
 * @param isTooLarge called after each step
 */
export function loadScenario(
  file: string,
  text: string,
  programs: ProgramRegistry,
  instantsMax = STEPS_MAX,
  broken: readonly BrokenRule[] = [],
  isTooLarge?: (sim: Simulator, host: SyncNodeHost) => boolean,
): LoadedScenario {
  const said: Bytes[] = [];
  let bytes = 0;
  const add = (data: Bytes): void => {
    bytes += data.length;
    if (bytes <= PRINTED_MAX) said.push(data.slice());
  };
  let instants = 0;
  const played = (): void => {
    instants++;
    if (instants > instantsMax)
      throw new OverLimit(
        `longer than ${instantsMax} instants; etcd-playground scenario plays files of any length`,
      );
  };
  const host = createEtcdHost();
  const over = (_: unknown, sim: Simulator): void => {
    if (isTooLarge?.(sim, host) === true)
      throw new OverLimit(
        'the cluster would hold too much data for a browser tab; write less data, or run the file with etcd-playground scenario',
      );
  };
  try {
    const setup = {
      text,
      programs,
      broken,
      print: (line: string) => add(utf8(line)),
      output: (_name: string, _stderr: boolean, data: Bytes) => add(data),
    };
    const { sim, failure } = playScenarioSync(setup, host, { played, over });
    if (failure !== undefined)
      return {
        type: 'error',
        message: `${file}:${failure.line}: ${failure.text.slice(0, 200)}\n  ${failure.message.replaceAll('\n', '\n  ')}`,
      };
    const more = bytes > PRINTED_MAX ? '… more output is not shown\n' : '';
    // Scenario files may exceed the limits of `play new`, but stored runs and links may not.
    const problem = explainOptions(sim.core.options);
    const warning =
      problem === undefined
        ? ''
        : `Warning: this run cannot be reopened after a reload or shared (play new ${problem}).\n`;
    return {
      type: 'ok',
      spec: sim.spec(),
      printed: fromUtf8(concatBytes(said)) + more + warning,
      end: sim.now,
    };
  } catch (error) {
    if (error instanceof OverLimit || error instanceof AssertionError)
      return { type: 'error', message: `${file}: ${error.message}` };
    throw error;
  }
}
