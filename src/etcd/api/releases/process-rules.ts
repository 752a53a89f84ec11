/**
 * How the `etcd` command differs between releases: its flags, its configuration file and the log
 * that it writes around a member's own lines. The values are in rules.ts.
 */

export interface ProcessRules {
  /** The set of flags in src/terminal/etcd-flags/flag-table.ts, and of feature gates. */
  readonly flagSet: '3.4' | '3.5' | '3.6' | '3.7';
  /** Whether feature gates and stable names replace the experimental flags. */
  readonly hasFeatureGates: boolean;
  /** Whether the checkpoint, hash check, TLS and listener flags are checked for consistency. */
  readonly checksFlagCombinations: boolean;
  /** How the error for a shared client URL names the flags. 3.5 names flags that don't exist. */
  readonly listenFlagPrefix: string;
  /** The earliest stage that `--v2-deprecation` accepts. */
  readonly firstV2Stage: string;
  /** Whether the `--experimental-*` flags exist. */
  readonly hasExperimentalFlags: boolean;
  /** Whether `--discovery` exists. */
  readonly hasV2Discovery: boolean;
  /** Whether `--discovery-endpoints` exists. */
  readonly hasV3Discovery: boolean;
  /** Whether discovery can fall back to the v2 proxy, as it then does by default. */
  readonly hasV2Proxy: boolean;
  /** Configuration file: whether a duration can be a string such as `5s`. */
  readonly readsDurationStrings: boolean;
  /** Configuration file: whether the path in a type error includes the embedded Go struct. */
  readonly namesEmbeddedStructs: boolean;
  /** Configuration file: whether a TLS section has keys such as `client-cert-file`. */
  readonly hasNewerTlsKeys: boolean;
  /**
   * Whether the log is written by zap. Otherwise it is written by capnslog, and lacks the lines
   * about starting and stopping the process.
   */
  readonly logsWithZap: boolean;
  /** Whether a member named `default` logs a warning. */
  readonly warnsOfDefaultName: boolean;
  /** The log message for a data directory that has a member. */
  readonly initializedText: string;
  /** Whether starting on an empty data directory is logged. */
  readonly logsEmptyDirectory: boolean;
  /** Whether closing a client port logs errors as well as warnings. */
  readonly logsServingErrors: boolean;
  /** Whether the version monitors log that they stop. */
  readonly logsStoppedMonitors: boolean;
  /** Whether a Raft candidate logs its own vote before it requests others, and without a tally. */
  readonly logsOwnVoteFirst: boolean;
}
