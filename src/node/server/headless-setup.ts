/** The settings and the result of a headless cluster. */

import type { RunOptionsInput } from '#terminal/sim-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { ScenarioProgress } from '#sim/scenario/progress.ts';
import type { ScenarioFailure } from '#sim/scenario/setup.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import type { Backend } from '#node/server/connection.ts';
import type { ServerTls } from '#node/server/tls/load.ts';
import type { LoggedViolation } from '#node/server/violation-log.ts';

/** Can delay real clients' calls before they reach the simulator. */
export interface CallInterceptor {
  /** @param wake requests a poll, which otherwise waits for the cluster's next step */
  wrap(backend: Backend, wake: () => void): Backend;
  /** Passes on the calls that are due. Called before the clients' input is submitted. */
  poll(sim: Simulator): void;
  /** The simulated time at which a call is due, or Infinity. */
  readonly wakeAt: number;
}

export interface HeadlessServerSetup {
  /** Called with each command of the run, even if the run is too long to be recorded. */
  readonly onCommand?: (command: SimCommand) => void;
  /** Called before each step after the set-up, and at least once a second. May submit commands. */
  readonly beforeStep?: (sim: Simulator) => void;
  readonly interceptor?: CallInterceptor;
  /** Scenario source, or '' for none. */
  readonly text: string;
  readonly cluster: RunOptionsInput;
  /**
   * The host port of the first member. Without it, the ports that the members advertise are opened.
   */
  readonly hostPort?: number | undefined;
  /** Replaces the advice to use `--client-port` when a port cannot be opened. */
  readonly portAdvice?: string;
  /** Answers requests as fast as possible, without simulated network or disk latency. */
  readonly fast?: boolean | undefined;
  /** Makes the host's ports accept only TLS. See `loadTls`. */
  readonly tls?: ServerTls | undefined;
  /** Receives terminal output. */
  readonly print: (text: string) => void;
  /** Also receives the playground's notes in that output, for callers that discard the rest. */
  readonly onNote?: (note: string) => void;
  /** Receives problems that a client cannot explain, such as a rejected handshake. */
  readonly warn?: (message: string) => void;
  /** Reads the machine's monotonic clock, in milliseconds. Tests replace it. */
  readonly realMillis?: () => number;
  readonly trace?: TraceSink;
  /** Bytes of commands that are recorded for replay. The default is 16 MiB. */
  readonly recordedBytesMax?: number;
}

export interface HeadlessResult {
  readonly failure: ScenarioFailure | undefined;
  /** Scenario position, if the cluster was stopped before the scenario finished. */
  readonly unfinished: ScenarioProgress | undefined;
  readonly violations: readonly LoggedViolation[];
  readonly sim: Simulator | undefined;
  /** How many instants of that world were played. */
  readonly instants: number;
  /** Set if a reset discarded a run in which real clients had sent requests. */
  readonly hasDroppedRequests?: boolean;
}
