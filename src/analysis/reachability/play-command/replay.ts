/** Runs the scenario for a sketch in the simulator, and reads the members after each step. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { checkReachability, type ReplayedResult } from '#analysis/reachability/check.ts';
import { scenarioOf } from '#analysis/reachability/scenario.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { Replay, ReplayedMember, SketchScenario } from '#analysis/reachability/steps.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { handleDriverRequest } from '#sim/scenario/driver.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

type Members = readonly ReplayedMember[];

/** @param earlier the previous reading, because a member that is down cannot be inspected */
function readMembers(
  sim: Simulator,
  host: SyncNodeHost,
  { entries, terms }: SketchScenario['bootstrap'],
  earlier: Members,
): Members {
  return sim.core.slots.map(({ actor, life, status }, at) => {
    if (life !== 'up') return { ...elementAt(earlier, at), role: 'down' };
    const { role, term, commit, lastIndex } = assertDefined(status, 'status of a running member');
    const log = host.inspect(actor, { type: 'log', from: entries + 1, to: lastIndex });
    const { cells } = assertDefined(log, 'log of a running member');
    return {
      role,
      term: term - terms,
      log: cells.map((cell) => cell.term - terms),
      committed: commit - entries,
    };
  });
}

function replay({ lines, steps, bootstrap }: SketchScenario): Replay {
  const host = createEtcdHost();
  const ignore = (): void => undefined;
  // The final empty line makes the scenario report that the last real line has run.
  const text = `${lines.join('\n')}\n`;
  const scenario = playScenario({ text, programs: PROGRAMS, print: ignore, output: ignore });
  // The first empty line ends the bootstrap.
  const start = lines.indexOf('');
  const byLineCount = new Map<number, { readonly members: Members; readonly now: number }>();
  let members: Members = [];
  let next = scenario.next();
  for (; next.done !== true; next = scenario.next(handleDriverRequest(next.value, host))) {
    const request = next.value;
    if (request.type !== 'line' || request.sim === undefined || request.line <= start) continue;
    members = readMembers(request.sim, host, bootstrap, members);
    byLineCount.set(request.line - 1, { members, now: request.sim.now });
  }
  const { failure } = next.value;
  if (failure !== undefined) return { type: 'error', message: failure.message };
  const stateAfter = (lineCount: number) =>
    assertDefined(byLineCount.get(lineCount), () => `members after line ${lineCount}`);
  return {
    type: 'ok',
    steps: steps.map(({ step, lineCount }, at) => ({
      step,
      at: stateAfter(lineCount).now,
      before: stateAfter(steps[at - 1]?.lineCount ?? start).members,
      after: stateAfter(lineCount).members,
    })),
  };
}

/** Checks whether a sketched state is reachable, and replays the run that reaches it. */
export function checkAndReplay(sketch: StateSketch): ReplayedResult {
  const result = checkReachability(sketch);
  if (result.type !== 'possible') return result;
  const scenario = scenarioOf(result.drawing, result.run, result.emptyEntry, true);
  const replayed = replay(scenario);
  // The pauses can give a message in flight or a periodic task the time to change a log.
  return replayed.type === 'ok'
    ? { ...result, ...scenario, replay: replayed }
    : { ...result, replay: replay(result) };
}
