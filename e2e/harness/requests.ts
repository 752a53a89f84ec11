/** A request to the harness, which runs members in workers without the UI. */

import type { LoadBench, LoadBenchOptions } from '#runtime/testing/bench-load.ts';
import type { ContractReport } from '#runtime/testing/async-host-contract.ts';

export type HarnessRequest =
  /** Runs a scenario file as fast as possible. */
  | { readonly type: 'scenario'; readonly text: string }
  /**
   * Measures requests per second with closed-loop clients. With `workers`, each member has its own
   * worker. Otherwise they share one, as they do at maximum speed.
   */
  | { readonly type: 'load'; readonly workers: boolean; readonly options: LoadBenchOptions }
  /** Runs the member host contract tests against members in workers. */
  | { readonly type: 'contract' };

export interface HarnessScenarioResult {
  readonly hash: string;
  readonly output: string;
  readonly failure: string | undefined;
}

/** The result type for each request type. */
export interface HarnessResults {
  readonly scenario: HarnessScenarioResult;
  readonly load: LoadBench;
  readonly contract: readonly ContractReport[];
}

export type HarnessResponse =
  | { readonly type: 'ok'; readonly answer: HarnessResults[keyof HarnessResults] }
  | { readonly type: 'failed'; readonly message: string };
