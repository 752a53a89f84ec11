/**
 * The results of parsing a `play` command. Fault commands are defined in src/sim/faults, because
 * their effects depend on the simulator.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { LoadSettings } from '#terminal/load-settings.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import type {
  CoreSettings,
  ExtraSettings,
  FlatSettings,
  GivenSettings,
} from '#etcd/api/settings/values.ts';

/**
 * A member name, number or role (`etcd-1`, `1`, `leader`, `followers`, `all`), resolved when the
 * command is applied.
 */
export type NodeRef = string;

/**
 * A latency in microseconds, uniform between the bounds. With `spiky` it is heavy-tailed: mostly
 * near the minimum, with each doubling of the excess half as likely, up to the maximum. One draw in
 * 256 is uniform over the whole range.
 */
export interface LatencyRange {
  readonly minMicros: number;
  readonly maxMicros: number;
  readonly spiky?: true;
}

/**
 * `none` keeps etcd's behavior and never retries a request that may have taken effect. `blind`
 * retries until it gets a response.
 */
export type RetryPolicy = 'none' | 'blind';

/** A command that starts a member, controls a client process or changes a file. */
export type SystemCommand =
  /**
   * Starts a member as an `etcd` command line would, wherever its data directory is. A new name
   * gets its own machine.
   */
  | { readonly type: 'launch'; readonly flags: LaunchFlags }
  /**
   * Starts a stopped member. One that ran before reuses its flags, with `changes` applied. One that
   * was wiped, or added by `etcdctl member add` and never started, joins with flags derived from
   * the cluster's membership.
   */
  | {
      readonly type: 'start-member';
      readonly node: NodeRef;
      readonly changes: GivenSettings & { readonly forceNewCluster?: boolean };
    }
  /**
   * Starts a program as a client process. `process` must be unique within the run. The client is
   * created if needed.
   */
  | {
      readonly type: 'start';
      readonly process: string;
      readonly client: string;
      readonly argv: readonly string[];
      readonly env: Readonly<Record<string, string>>;
      readonly stdin: string | undefined;
      readonly columns: number;
    }
  | {
      readonly type: 'stdin';
      readonly process: string;
      readonly data: string;
      readonly end: boolean;
    }
  /** `KILL` ends a process without letting it handle the signal. */
  | {
      readonly type: 'signal';
      readonly process: string;
      readonly signal: 'INT' | 'TERM' | 'KILL';
      /** Leaves out the commands that the process has started, as `kill PID` does. */
      readonly alone?: true;
    }
  /**
   * Modifies the simulated file system. Paths are absolute, and non-UTF-8 content is
   * base64-encoded. `remove` is recursive, and `mkdir` creates missing parents. A command that
   * fails when applied (a full disk) changes nothing.
   */
  | {
      readonly type: 'file';
      readonly action: 'write' | 'append' | 'remove' | 'mkdir' | 'rename';
      readonly path: string;
      /** The content, or the new path for `rename`. */
      readonly text: string;
      readonly base64: boolean;
    };

/** Options for `play certs`. */
export interface CertsSettings {
  /** Each name is used as both the file name and the certificate's common name. */
  readonly names: readonly string[];
  /** File name of the CA. An existing CA is reused. */
  readonly authority: string;
  readonly folder: string;
  readonly hosts: readonly string[];
  readonly days: number;
  /** Whether the certificates expired yesterday. */
  readonly isExpired: boolean;
}

/** A parsed `play` command, which acts on either the simulator or the session. */
export type PlayCommand<Command = SystemCommand> =
  | { readonly type: 'world'; readonly command: Command }
  | { readonly type: 'new'; readonly options: RunOptionsInput }
  | { readonly type: 'run'; readonly micros: number }
  | { readonly type: 'until'; readonly condition: string; readonly withinMicros: number }
  | { readonly type: 'break'; readonly action: BreakAction }
  | { readonly type: 'status' }
  /** Prints the run so far as a scenario file. */
  | { readonly type: 'script' }
  /** Replaces the current run with a scenario file. */
  | { readonly type: 'load'; readonly path: string }
  /** Checks whether the state described in a file is reachable. */
  | { readonly type: 'possible'; readonly path: string }
  /** Generates certificates. */
  | { readonly type: 'certs'; readonly settings: CertsSettings }
  /** Starts the load generator, with one process per client. An undefined `load` stops it. */
  | { readonly type: 'traffic'; readonly load: LoadSettings | undefined }
  | { readonly type: 'step' }
  /** Ends the set-up of a headless cluster. Does nothing elsewhere. */
  | { readonly type: 'ready' }
  | { readonly type: 'help' };

/** A `play break` action. Breakpoints pause the simulation and are not part of the run. */
export type BreakAction =
  | { readonly type: 'add'; readonly condition: string }
  | { readonly type: 'list' | 'delete-all' }
  | { readonly type: 'delete' | 'enable' | 'disable'; readonly id: number };

/** Matches the settings that have a flag in `play new`. */
export interface InPlayNew {
  readonly playFlag: string;
  readonly onlyIn?: 'new';
}

/** Flags of `play new`. Omitted ones use the profile's defaults. */
export interface RunOptionsInput extends Partial<
  CoreSettings<InPlayNew> & ExtraSettings<InPlayNew>
> {
  readonly nodes?: number;
  readonly seed?: number;
  readonly profile?: string;
  readonly preset?: 'paper';
  readonly rejectStaleTerms?: boolean;
  readonly paperElections?: boolean;
  readonly maxAppendEntries?: number;
  readonly checkQuorum?: boolean;
  readonly latency?: LatencyRange;
  readonly diskLatency?: LatencyRange;
  readonly clientLatency?: LatencyRange;
  readonly backendLatency?: LatencyRange;
  readonly snapshotLatency?: LatencyRange;
  /** Unix time in milliseconds at virtual time 0. */
  readonly epochMillis?: number;
  readonly walSegmentBytes?: number;
  readonly storage?: 'sync' | 'async';
  readonly timeGrid?: boolean;
  readonly failover?: boolean;
  readonly clientRetries?: boolean;
  readonly compatibilityLevel?: number;
  readonly clientPort?: number;
  /** Rules to break deliberately (`--break`). */
  readonly broken?: readonly BrokenRule[];
  /** etcd's flags, which follow `--`. They take precedence over the other fields. */
  readonly settings?: FlatSettings;
}
