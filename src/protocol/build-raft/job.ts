/** The answers of the worker that runs a student's code. */

import type { LoadError } from '#protocol/build-raft/handler.ts';
import type { LanguageConnection } from '#protocol/build-raft/language.ts';
import type { LiveOptions, LiveCommand, LiveUpdate } from '#protocol/build-raft/live.ts';
import type { CheckOptions, CheckProgress, CheckResult } from '#protocol/build-raft/verdict.ts';

/** The worker stopped reporting and was terminated, or it crashed or could not be loaded. */
export interface WorkerFailure {
  readonly type: 'worker-failed';
  readonly reason: 'hung' | 'died';
  /** The browser's error message, which may be empty. */
  readonly detail: string;
}

export interface LoadFailure {
  readonly type: 'load-error';
  readonly error: LoadError;
}

export type CheckOutcome =
  | {
      readonly type: 'checked';
      readonly result: CheckResult;
      /** The top-level variables that handlers changed, which may explain a failure. */
      readonly changedVariables: readonly string[];
    }
  | LoadFailure
  | WorkerFailure;

export interface SyntaxChecker {
  /** Returns the first error that shows without running the code. Abandons an earlier call. */
  readonly check: (source: string) => Promise<LoadError | undefined>;
  readonly close: () => void;
}

export type LiveAnswer = LiveUpdate | LoadFailure | WorkerFailure;

export interface LiveConnection {
  readonly started: Promise<LiveAnswer>;
  /** Commands are answered in order. Answers never reject, and never settle after `close`. */
  readonly send: (command: LiveCommand) => Promise<LiveAnswer>;
  readonly close: () => void;
}

/** Runs a student's code in workers. The page gets it from `useSolutionRunner`. */
export interface SolutionRunner {
  /** Starts downloading the service. Its messages are in the language with this tag. */
  readonly connectLanguageService: (locale: string) => LanguageConnection;
  readonly createSyntaxChecker: () => SyntaxChecker;
  /** The answer never rejects. After `end`, it never settles and no more progress is reported. */
  readonly startCheck: (
    source: string,
    options: CheckOptions,
    onProgress: (progress: CheckProgress) => void,
  ) => { readonly answer: Promise<CheckOutcome>; readonly end: () => void };
  readonly startLive: (source: string, options: LiveOptions) => LiveConnection;
}
