/** What a test can do to a headless cluster. The JavaScript API and the control port share it. */

export interface MemberStatus {
  readonly name: string;
  /** The client URL on this machine. It stays the same while the member is stopped. */
  readonly endpoint: string;
  readonly state: 'running' | 'frozen' | 'stopped';
}

export interface ClientStatus {
  /** The name of this connection in a fault, such as `grpc-go-1`. */
  readonly name: string;
  /** The name of all connections with the same user agent, such as `grpc-go`. */
  readonly group: string;
  /** The member that it is connected to. */
  readonly member: string;
}

export interface ClusterStatus {
  readonly members: readonly MemberStatus[];
  /** The open connections that have sent a request since the start or the last reset. */
  readonly clients: readonly ClientStatus[];
  /** Null during an election, or without a quorum. */
  readonly leader: string | null;
  /** Simulated time since the start or the last reset. */
  readonly timeMillis: number;
}

export interface PlayResult {
  /** What the command printed. */
  readonly output: string;
  /** The members that a fault was applied to, with words such as `leader` resolved. */
  readonly members: readonly string[];
}

/** A request that is invalid, or that the cluster cannot fulfill. The cluster keeps running. */
export class ControlError extends Error {
  override readonly name = 'ControlError';
}

/** Each call resolves when it has taken effect, or rejects with a {@link ControlError}. */
export interface ClusterControl {
  status(): Promise<ClusterStatus>;
  /** Returns the leader that can reach a quorum, waiting for an election if there is none. */
  leader(): Promise<string>;
  /** Runs a `play` command, such as `kill leader`. The word `play` is optional. */
  play(line: string): Promise<PlayResult>;
  /** Skips simulated time. */
  advance(micros: number): Promise<void>;
  /** Returns to the state after the set-up, on the same ports. */
  reset(): Promise<void>;
  /** Returns the run since the start or the last reset, as a scenario file. */
  script(): Promise<string>;
}
