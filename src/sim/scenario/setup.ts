/** The inputs and the result of a scenario run. */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { Bytes } from '#base/bytes.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { ScenarioProgress } from '#sim/scenario/progress.ts';
import type { ReachabilityOutput } from '#sim/shell/play-line.ts';
import type { Endless, RunListener, Simulator } from '#sim/simulator/simulator.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';

/** The location and cause of a scenario failure. `line` is 1-based. */
export interface ScenarioFailure {
  readonly line: number;
  readonly text: string;
  readonly message: string;
  /** The command that does not exist, if that is the cause. The message is then only a hint. */
  readonly unknownCommand?: string;
}

export interface ScenarioEnd {
  readonly sim: Simulator;
  readonly failure: ScenarioFailure | undefined;
}

/**
 * Receives command output. `name` is the `&NAME` of a background command, or else the client's
 * name.
 */
export type OutputSink = (name: string, stderr: boolean, data: Bytes) => void;

export interface ScenarioSetup {
  readonly text: string;
  readonly programs: ProgramRegistry;
  /** Receives the echoed command lines. */
  readonly print: (text: string) => void;
  readonly output: OutputSink;
  readonly trace?: TraceSink;
  /** Cluster options used if the file does not start with `play new`. */
  readonly defaults?: RunOptionsInput;
  /** Overrides the options of each cluster that the file creates. */
  readonly options?: (asked: RunOptionsInput) => RunOptionsInput;
  readonly endless?: Endless;
  /** Rules to break deliberately in every cluster. */
  readonly broken?: readonly BrokenRule[];
  /** Loads another file for `play load`, or returns an error. */
  readonly load?: (
    file: string,
    text: string,
  ) =>
    | { readonly type: 'ok'; readonly spec: RunSpec }
    | { readonly type: 'error'; readonly message: string };
  /** Receives events about client calls and processes. */
  readonly listener?: Pick<RunListener, 'call' | 'member' | 'exited' | 'submitted'>;
  /** Returns the violated properties, for use in conditions. */
  readonly violations?: () => readonly string[];
  /** Handles `play possible`. */
  readonly possible?: (file: Bytes) => ReachabilityOutput;
  /** If set, an unknown command fails the file, unless its output is expected. */
  readonly unknownCommands?:
    | {
        /** Returns the texts that a line is meant to print, besides its `expect` lines. */
        readonly expectedAt: (line: number) => readonly string[];
      }
    | undefined;
  /** The client that runs the programs. Defaults to `client`. */
  readonly client?: string;
  /** The number in the name of that client's first process. Defaults to 1. */
  readonly firstProcess?: number | undefined;
  /**
   * Receives a function that reports the progress, for callers that may stop the scenario early.
   */
  readonly onStart?: (progress: () => ScenarioProgress | undefined) => void;
}
