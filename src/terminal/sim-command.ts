/**
 * The commands that can be applied to a run. Shell input, forms and clicks produce them, and a run
 * records them instead of shell lines. Each has a virtual time and is applied in order, before the
 * events of the next step.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { DecisionName } from '#base/manual-action.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import type { LoadSettings } from '#terminal/load-settings.ts';
import type { LaunchFlags, LaunchSettings } from '#terminal/launch.ts';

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

/** Changes to a link. Undefined fields are left unchanged, and probabilities range from 0 to 1. */
export interface LinkSettings {
  readonly cut?: boolean;
  readonly latency?: LatencyRange;
  readonly loss?: number;
  readonly duplicate?: number;
  readonly reorder?: number;
  /** Bytes per second, or 0 for no limit. */
  readonly bandwidth?: number;
}

/** Changes to a disk. Undefined fields are left unchanged. */
export interface DiskSettings {
  readonly walLatency?: LatencyRange;
  readonly backendLatency?: LatencyRange;
  /** Whether all writes fail for lack of space. */
  readonly full?: boolean;
  readonly failFsync?: boolean;
  /** Number of unsynced bytes kept on power loss. `false` makes it random again. */
  readonly tear?: number | false;
  /** Flips one bit in a file, at a given byte offset or at random. */
  readonly corrupt?: number | 'random';
  /**
   * The file to corrupt: `wal` (the default) for the newest WAL segment, `snap` for the newest
   * snapshot, or a name in the data directory.
   */
  readonly corruptFile?: string;
}

/**
 * `none` keeps etcd's behavior and never retries a request that may have taken effect. `blind`
 * retries until it gets a response.
 */
export type RetryPolicy = 'none' | 'blind';

export type SimCommand =
  /**
   * With `powerLoss`, unsynced writes are lost. Otherwise only the process dies, and written data
   * survives.
   */
  | {
      readonly type: 'kill';
      readonly nodes: readonly NodeRef[];
      readonly powerLoss: boolean;
      /**
       * Defers the kill until the member next reaches this crash point (see
       * `src/etcd/server/contract/crash-points.ts`).
       */
      readonly at?: string;
      /** Sends SIGTERM, so a leader transfers leadership first. */
      readonly term?: true;
    }
  /**
   * Crashes each member with a failed assertion, as a bug would, or for a `reason` outside the run,
   * such as losing its worker.
   */
  | { readonly type: 'crash'; readonly nodes: readonly NodeRef[]; readonly reason?: string }
  /** `etcd` restarts with a different release, stopping the member first if it is running. */
  | { readonly type: 'restart'; readonly nodes: readonly NodeRef[]; readonly etcd?: EtcdVersion }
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
      readonly changes: LaunchSettings & { readonly forceNewCluster?: boolean };
    }
  | { readonly type: 'freeze'; readonly nodes: readonly NodeRef[] }
  | { readonly type: 'thaw'; readonly nodes: readonly NodeRef[] }
  | { readonly type: 'wipe'; readonly nodes: readonly NodeRef[] }
  /** Takes a Raft snapshot now and frees the log behind it. */
  | { readonly type: 'trim'; readonly nodes: readonly NodeRef[] }
  /**
   * Members on different sides cannot reach each other. Unlisted members form one additional side.
   */
  | { readonly type: 'partition'; readonly sides: readonly (readonly NodeRef[])[] }
  | { readonly type: 'isolate'; readonly nodes: readonly NodeRef[] }
  /**
   * Clears partitions and link faults. With `all`, clears every active fault, including disk and
   * clock faults. Stopped members stay stopped.
   */
  | { readonly type: 'heal'; readonly all?: true }
  /** Changes a link in one direction, or in `both`. Each end may be a member or a client. */
  | {
      readonly type: 'link';
      readonly from: NodeRef;
      readonly to: NodeRef;
      readonly both: boolean;
      readonly settings: LinkSettings;
    }
  | { readonly type: 'disk'; readonly nodes: readonly NodeRef[]; readonly settings: DiskSettings }
  /**
   * Changes member or client clocks. `rate` scales all their timers. `jumpMicros` shifts their
   * wall-clock time, backward if negative.
   */
  | {
      readonly type: 'clock';
      readonly nodes: readonly NodeRef[];
      readonly rate?: number;
      readonly jumpMicros?: number;
    }
  /**
   * Resets election timers. `align` makes them fire together, and `spread` spaces them as far apart
   * as the timeout allows.
   */
  | {
      readonly type: 'timers';
      readonly nodes: readonly NodeRef[];
      readonly mode: 'align' | 'spread';
    }
  /** Sets how a client handles unanswered requests. The client is created if needed. */
  | { readonly type: 'client'; readonly client: string; readonly retry: RetryPolicy }
  /**
   * Triggers an election timeout now. `stepDown` simulates one during which a leader heard from no
   * peers, and has no effect on other members.
   */
  | { readonly type: 'timeout'; readonly nodes: readonly NodeRef[]; readonly stepDown?: true }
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
  | { readonly type: 'signal'; readonly process: string; readonly signal: 'INT' | 'TERM' | 'KILL' }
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
    }
  /** Injects a fault into one in-flight message, identified by its `message-sent` event. */
  | {
      readonly type: 'message';
      readonly event: number;
      readonly action: 'drop' | 'duplicate' | 'deliver' | 'delay';
      readonly delayMicros: number;
    }
  /**
   * Lets the user decide how a member handles an in-flight message, identified by its
   * `message-sent` event. `index` applies to `commit`.
   */
  | {
      readonly type: 'decide';
      readonly event: number;
      readonly does: DecisionName;
      readonly index?: number;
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
export type PlayCommand =
  | { readonly type: 'world'; readonly command: SimCommand }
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
  | { readonly type: 'help' };

/** A `play break` action. Breakpoints pause the simulation and are not part of the run. */
export type BreakAction =
  | { readonly type: 'add'; readonly condition: string }
  | { readonly type: 'list' | 'delete-all' }
  | { readonly type: 'delete' | 'enable' | 'disable'; readonly id: number };

/** Flags of `play new`. Omitted ones use the profile's defaults. */
export interface RunOptionsInput {
  readonly nodes?: number;
  readonly seed?: number;
  readonly profile?: string;
  readonly preVote?: boolean;
  readonly checkQuorum?: boolean;
  readonly electionMicros?: number;
  readonly heartbeatMicros?: number;
  readonly latency?: LatencyRange;
  readonly diskLatency?: LatencyRange;
  readonly clientLatency?: LatencyRange;
  readonly backendLatency?: LatencyRange;
  readonly snapshotLatency?: LatencyRange;
  /** Unix time in milliseconds at virtual time 0. */
  readonly epochMillis?: number;
  readonly maxRequestBytes?: number;
  readonly maxTxnOps?: number;
  readonly quotaBackendBytes?: number;
  readonly walSegmentBytes?: number;
  readonly snapshotCount?: number;
  readonly catchUpEntries?: number;
  readonly storage?: 'sync' | 'async';
  readonly enableV2?: boolean;
  readonly clientPort?: number;
  /** Rules to break deliberately (`--break`). */
  readonly broken?: readonly BrokenRule[];
}
