/** Runs scenario lines with in-process etcd members and returns the results. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace, type TraceEvent } from '#etcd/trace/event.ts';

export interface ScenarioLinesResult {
  readonly sim: Simulator;
  readonly printed: string;
  /** The failed line and the reason. */
  readonly failure: string | undefined;
  readonly events: readonly TraceEvent[];
  /** The same events in encoded form. */
  readonly blocks: readonly Bytes[];
  readonly hash: string;
}

export function runScenarioLines(...lines: readonly string[]): ScenarioLinesResult {
  let printed = '';
  const events: TraceEvent[] = [];
  const blocks: Bytes[] = [];
  const end = playScenarioSync(
    {
      text: `${lines.join('\n')}\n`,
      programs: PROGRAMS,
      print: (text) => (printed += text),
      output: (_process, _stderr, data) => (printed += fromUtf8(data)),
      trace: {
        block: (bytes) => {
          blocks.push(bytes.slice());
          events.push(...decodeTrace(bytes));
        },
      },
    },
    createEtcdHost(),
  );
  const { failure, sim } = end;
  return {
    sim,
    printed,
    failure:
      failure === undefined
        ? undefined
        : `${failure.line}: ${failure.text}: ${failure.message}\n${printed}`,
    events,
    blocks,
    hash: sim.traceHash().hash,
  };
}
