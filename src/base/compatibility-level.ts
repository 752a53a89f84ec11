/**
 * Corrections that change a trace. A run keeps the level that it started with, so that it replays
 * without later corrections. See docs/internals/storage.md before adding one.
 */

/** The first level that has each correction. */
const CORRECTIONS = {
  /** An idle watch gets a progress notification in every interval, not in every second one. */
  progressEveryInterval: 1,
  /** The metrics label a request with its client's API version, not with the server's. */
  clientApiVersion: 1,
  /** The 3.5 gateway frames and words errors like upstream's, not like that of 3.4. */
  gatewayErrors: 1,
  /** Periodic compaction is not 10% late, and before 3.6 it also runs on an idle cluster. */
  periodicCompaction: 1,
  /** A waiting `lock` or `elect` needs no leader, and outlasts its session. */
  waitForTurn: 1,
  /** `lock` and `elect` report a lost key or a failed watch like etcdctl. */
  lockErrors: 1,
  /** `play client grpc-go` covers `grpc-go-1` and the rest, not only an unrelated client. */
  declaredGroups: 1,
  /** A new password from a pipe is one word, and a prompt drops a final carriage return. */
  passwordInput: 2,
  /** From 3.5 on, a password change without a password stores the caller's hash. */
  callerHash: 2,
  /** `make-mirror` needs no permission outside its prefix, and treats `--rev` like etcdctl. */
  mirrorStart: 2,
  /** A signal reaches a process or its whole group, and `lock` then waits and unlocks. */
  signalDelivery: 3,
  /** `lock` uses the default TTL of a session if `--ttl` is not positive. */
  defaultSessionTtl: 3,
  /** A value of the wrong YAML type in a configuration file stops etcd. */
  configTypes: 3,
  /** `watch` rejects `ETCDCTL_WATCH_RANGE_END` without `ETCDCTL_WATCH_KEY`. */
  watchVariables: 3,
  /** Saving a snapshot onto a directory fails with `file exists`. */
  saveOntoDirectory: 3,
  /** The error for an advertised peer URL that `--initial-cluster` lacks has etcd's wording. */
  unlistedPeerUrl: 3,
  /** A lease's remaining TTL is rounded toward zero, and has no lower limit. */
  leaseCountdown: 4,
  /** `watch` prints a progress notification's response too, in the chosen output format. */
  progressResponse: 4,
  /** A member checks the requests of curl and `http` like Go's HTTP server. */
  httpChecks: 5,
} as const;

/** The level of a new run. */
export const NEWEST_LEVEL: number = Math.max(...Object.values(CORRECTIONS));

/** Part of a run's options, a member's configuration and a program's start. */
export interface Compatibility {
  /** Missing at level 0, which runs had before there were levels. */
  readonly compatibilityLevel?: number;
}

/** Returns the fields that store a level. */
export const atLevel = (compatibilityLevel = 0): Compatibility =>
  compatibilityLevel === 0 ? {} : { compatibilityLevel };

export const hasCorrection = (
  { compatibilityLevel = 0 }: Compatibility,
  correction: keyof typeof CORRECTIONS,
): boolean => compatibilityLevel >= CORRECTIONS[correction];
