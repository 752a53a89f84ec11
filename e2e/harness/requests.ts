/** What the tests ask of the harness: runs with members in workers, without the page around them. */

import type { LoadBench, LoadBenchOptions } from '#runtime/workers/bench-load.ts';
import type { ContractReport } from '#runtime/workers/contract.ts';

export type HarnessRequest =
  /** Plays a scenario file as fast as possible. */
  | { readonly type: 'scenario'; readonly text: string }
  /**
   * Requests per second of closed-loop clients; `workers`: each member in one of its own, else all in one, as at the
   * fastest pace.
   */
  | { readonly type: 'load'; readonly workers: boolean; readonly options: LoadBenchOptions }
  /** Holds members in workers to the contract of hosts. */
  | { readonly type: 'contract' };

export interface ScenarioAnswer {
  readonly hash: string;
  readonly output: string;
  readonly failure: string | undefined;
}

/** The answer to a request of a type. */
export interface HarnessAnswers {
  readonly scenario: ScenarioAnswer;
  readonly load: LoadBench;
  readonly contract: readonly ContractReport[];
}

export type HarnessAnswer =
  | { readonly type: 'ok'; readonly answer: HarnessAnswers[keyof HarnessAnswers] }
  | { readonly type: 'failed'; readonly message: string };
