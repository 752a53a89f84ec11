/** How etcdctl and etcdutl differ between etcd releases. The values are in rules.ts. */

export interface ClientRules {
  /** Whether `--max-request-bytes` and `--max-recv-bytes` exist. */
  readonly hasSizeFlags: boolean;
  /** Whether `--auth-jwt-token` exists. */
  readonly hasTokenFlag: boolean;
  /** Whether a usage error is printed twice. */
  readonly repeatsUsageErrors: boolean;
  /** Whether the usage text follows an error on standard error instead of going to the output. */
  readonly printsUsageToStderr: boolean;
  /** Whether help has cobra's layout, with command groups, instead of etcdctl's own. */
  readonly hasCobraHelp: boolean;
  /** Whether `options` exists, which lists the global flags. */
  readonly hasOptionsCommand: boolean;
  /** completion: whether the shell is an argument instead of a subcommand. */
  readonly completionTakesShell: boolean;
  /** The error for an invalid `ETCDCTL_API`, up to the value. */
  readonly unsupportedApiText: string;
  /** v2: the exit code for a missing argument. */
  readonly v2BadArgumentsCode: number;
  /** The source line that warns of an unknown `ETCDCTL_` variable, or undefined if none does. */
  readonly unknownVariableCaller: string | undefined;
  /** Whether a flag that shadows its variable is reported in JSON, with a stack trace. */
  readonly logsConflictsAsJson: boolean;
  /** The Go TLS library that the client was built with. */
  readonly tlsLibrary: 'go-1.19' | 'go';
  /** Whether the client authenticates again for each stream and directly dialed endpoint. */
  readonly reauthenticates: boolean;
  /** Whether the client opens a new stream when a watch is rejected for its token. */
  readonly reopensRejectedWatch: boolean;
  /** gRPC's error for a connection that the server closed. */
  readonly brokenConnectionText: string;
  /** Whether the client has a named logger, which `ETCD_CLIENT_DEBUG` controls. */
  readonly hasClientLogger: boolean;
  /** Retry warning: its source line. */
  readonly retryCaller: string;
  /** Retry warning: the gRPC target, up to the host. */
  readonly retryTarget: string;
  /** Retry warning: whether it names the peer and the method. */
  readonly logsRetriedCall: boolean;
  /** Retry warning: the text before a connection error, or undefined if the error is left out. */
  readonly connectionErrorPrefix: string | undefined;
  /** JSON output: whether oneof cases have their .proto names instead of their Go names. */
  readonly usesProtoOneofNames: boolean;
  /** Fields output: whether `--hex` applies to member, cluster and lease IDs. */
  readonly hasHexFields: boolean;
  /** Fields output: whether a header's revision is printed when it is 0. */
  readonly printsZeroRevision: boolean;
  /** Table output: whether borders are box-drawing characters instead of ASCII. */
  readonly drawsBoxTables: boolean;
  /** Table output: whether long cells wrap at spaces. */
  readonly wrapsTableCells: boolean;
  /** Whether progress is an arrow on standard error instead of a bar on standard output. */
  readonly hasArrowProgressBar: boolean;
  /** get: whether `--count-only` exists. */
  readonly hasCountOnly: boolean;
  /** get: whether keys can be filtered by their create and mod revisions. */
  readonly hasRevisionFilters: boolean;
  /** get: whether `--stream` exists. */
  readonly hasStreamFlag: boolean;
  /** del: whether `--range` exists, and deleting a range without it prints a warning. */
  readonly hasDelRangeFlag: boolean;
  /** del: whether that warning is followed by a delay in which to cancel. */
  readonly delaysRangeDeletes: boolean;
  /** txn: whether its del accepts `--range`. */
  readonly txnHasDelRangeFlag: boolean;
  /** txn: whether an operation's usage shows flag types and mentions standard input. */
  readonly txnHasDetailedUsage: boolean;
  /** txn and interactive watch: whether a word in single quotes is kept whole. */
  readonly keepsSingleQuotedWords: boolean;
  /** watch: whether `--progress-notify` exists. */
  readonly hasProgressNotify: boolean;
  /** watch: whether JSON output has `CancelReason`. */
  readonly printsCancelReason: boolean;
  /** watch: whether JSON output has `null` instead of an empty list of events. */
  readonly printsNullEvents: boolean;
  /** Interactive watch: the error at the end of the input. */
  readonly watchEofText: string;
  /** lock: whether it exits with its command's exit code. */
  readonly lockPassesExitCode: boolean;
  /** lock: whether the mutex checks that its key still exists after waiting. */
  readonly mutexChecksKey: boolean;
  /** Whether member lists are requested as linearizable reads. */
  readonly listsMembersLinearizably: boolean;
  /** member list: whether `--consistency` exists. */
  readonly hasMemberConsistency: boolean;
  /** member list: whether `--hex` applies to JSON output. */
  readonly hasHexMemberJson: boolean;
  /** member list: the key of the client URLs in that output. */
  readonly hexClientUrlsKey: string;
  /** member: whether `--hex` changes only the IDs in JSON output, and not the set of fields. */
  readonly hexKeepsMemberFields: boolean;
  /** member add, remove, update and promote: whether `--hex` applies to JSON output. */
  readonly hasHexMemberChanges: boolean;
  /** member add: whether it says that a member was added as a learner. */
  readonly namesAddedLearners: boolean;
  /** endpoint health: whether `--cluster` authenticates before it lists the members. */
  readonly healthLogsInFirst: boolean;
  /** endpoint health: whether an active alarm makes an endpoint unhealthy. */
  readonly healthChecksAlarms: boolean;
  /** endpoint health: whether healthy results go to standard error too. */
  readonly printsHealthToStderr: boolean;
  /** endpoint status: whether it shows the storage version, quota and downgrade state. */
  readonly hasStorageStatus: boolean;
  /** endpoint hashkv: whether it shows the revision of the hash. */
  readonly printsHashRevision: boolean;
  /** alarm: whether an alarm's line ends with a space. */
  readonly alarmsEndWithSpace: boolean;
  /** defrag: whether it reports how long it took. */
  readonly printsDefragTime: boolean;
  /** defrag: whether etcdctl has `--data-dir`. */
  readonly hasOfflineDefrag: boolean;
  /** Offline defrag: whether a missing database is an ordinary error instead of a fatal one. */
  readonly defragChecksFile: boolean;
  /** Whether `auth status` exists. */
  readonly hasAuthStatus: boolean;
  /** role get: whether a root role without permissions is shown as having them all. */
  readonly showsRootPermissions: boolean;
  /** make-mirror: whether it can authenticate at the destination. */
  readonly hasMirrorLogin: boolean;
  /** make-mirror: whether it reads its prefix instead of `foo` to get the current revision. */
  readonly mirrorReadsPrefix: boolean;
  /** make-mirror: whether it has the flags that speed up the copy. */
  readonly hasMirrorTuning: boolean;
  /** Whether etcdctl has `migrate`, which moves v2 keys to v3. */
  readonly hasMigrate: boolean;
  /** Whether `downgrade` exists. */
  readonly hasDowngrade: boolean;
  /** snapshot save: whether the error for a missing argument names it. */
  readonly saveNamesArgument: boolean;
  /** snapshot save: whether a server's error in place of the first chunk is left untranslated. */
  readonly saveKeepsRawErrors: boolean;
  /** snapshot save and status: whether they report the storage version. */
  readonly printsSnapshotVersion: boolean;
  /** Whether etcdctl has `snapshot restore` and `snapshot status`. */
  readonly hasOfflineSnapshotCommands: boolean;
  /** snapshot restore: whether the data directory may exist if it is empty. */
  readonly restoresIntoEmptyDirectory: boolean;
  /**
   * snapshot restore: whether it writes the log of 3.6, which shows each opening of the database.
   */
  readonly restoreLogsBackend: boolean;
  /**
   * Whether the release includes etcdutl. If so, etcdctl's offline snapshot commands are deprecated
   * and run etcdutl's code.
   */
  readonly hasEtcdutl: boolean;
  /** etcdutl: whether `backup` exists. */
  readonly utlHasBackup: boolean;
  /** etcdutl: whether a hidden `snapshot save` points to etcdctl. */
  readonly utlHasSaveStub: boolean;
  /** etcdutl: whether `snapshot restore` requires `--data-dir`. */
  readonly utlRequiresDataDir: boolean;
  /** etcdutl: whether `hashkv` and `migrate` exist. */
  readonly utlHasStorageCommands: boolean;
  /** etcdutl: whether `--timeout` exists. */
  readonly utlHasTimeout: boolean;
}
