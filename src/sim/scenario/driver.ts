/** Plays a scenario on members that answer at once. */

import { performWork, type SyncNodeHost } from '#sim/state/member-host.ts';
import { playScenario, type ScenarioEnd, type ScenarioSetup } from '#sim/scenario/scenario.ts';
import type { DriverRequest, DriverResponse } from '#sim/hosts/driver-requests.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** Looks on while a scenario is played. */
export interface ScenarioWatcher {
  /** A new run begins. */
  begun?(sim: Simulator): void;
  /** Something is about to be played; commands may be given before. */
  due?(sim: Simulator): void;
  /** The instant's results are about to be taken. */
  played?(instant: StepBatch, sim: Simulator): void;
  /** The instant is over. */
  over?(instant: StepBatch, sim: Simulator): void;
}

/** Plays the whole file; the host is emptied whenever a new run begins. */
export function playScenarioSync(
  setup: ScenarioSetup,
  host: SyncNodeHost,
  watcher: ScenarioWatcher = {},
): ScenarioEnd {
  const steps = playScenario(setup);
  for (let next = steps.next(); ;) {
    if (next.done === true) return next.value;
    next = steps.next(supplyFor(next.value, host, watcher));
  }
}

/** What members that answer at once have to say to a demand. */
export function supplyFor(
  demand: DriverRequest,
  host: SyncNodeHost,
  watcher: ScenarioWatcher = {},
): DriverResponse {
  switch (demand.type) {
    case 'reset':
      host.dispose();
      watcher.begun?.(demand.sim);
      return { type: 'reset' };
    case 'pass':
      watcher.due?.(demand.sim);
      return { type: 'passed', come: (demand.sim.nextStepAt() ?? Infinity) >= demand.until };
    case 'work': {
      const results = demand.instant.work.map((work) => performWork(host, work));
      watcher.played?.(demand.instant, demand.sim);
      return { type: 'results', results };
    }
    case 'ask':
      return {
        type: 'answers',
        answers: demand.questions.map((q) => host.inspect(q.actor, q.inspection)),
      };
    case 'played':
      watcher.over?.(demand.instant, demand.sim);
      return { type: 'played' };
    case 'line':
      return { type: 'line' };
  }
}
