/** Runs a scenario on a synchronous host. */

import { performWork, type SyncNodeHost } from '#sim/state/member-host.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { ScenarioEnd, ScenarioSetup } from '#sim/scenario/setup.ts';
import type { DriverRequest, DriverResponse } from '#sim/hosts/driver-requests.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** Observes a scenario as it runs. */
export interface ScenarioWatcher {
  /** Called when a new run starts. */
  begun?(sim: Simulator): void;
  /** Called before time advances. Commands may be submitted here. */
  due?(sim: Simulator): void;
  /** Called before a step's results are applied. */
  played?(instant: StepBatch, sim: Simulator): void;
  /** Called after a step completes. */
  over?(instant: StepBatch, sim: Simulator): void;
}

/** Runs a whole scenario. The host is reset whenever a new run starts. */
export function playScenarioSync(
  setup: ScenarioSetup,
  host: SyncNodeHost,
  watcher: ScenarioWatcher = {},
): ScenarioEnd {
  const steps = playScenario(setup);
  for (let next = steps.next(); ;) {
    if (next.done === true) return next.value;
    next = steps.next(handleDriverRequest(next.value, host, watcher));
  }
}

/** Handles a driver request with a synchronous host. */
export function handleDriverRequest(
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
