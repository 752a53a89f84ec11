/**
 * Settings of a member's server that most runs leave alone: etcd's flags, each with etcd's default. Times are virtual
 * microseconds.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';

/** `--auto-compaction-mode` and `--auto-compaction-retention`. */
export type AutoCompaction =
  | { readonly mode: 'off' }
  /** History of this length is kept, µs. */
  | { readonly mode: 'periodic'; readonly retentionMicros: number }
  /** So many revisions are kept. */
  | { readonly mode: 'revision'; readonly retentionRevisions: number };

export interface ServerSettings {
  readonly autoCompaction: AutoCompaction;
  /**
   * `--experimental-enable-lease-checkpoint`: every five minutes the leader tells the others how much of long leases is
   * left; without it a new leader gives every lease its full time.
   */
  readonly leaseCheckpoint: boolean;
  /**
   * `--experimental-enable-lease-checkpoint-persist` (3.5): what is left is stored too, and outlives restarts and
   * snapshots.
   */
  readonly leaseCheckpointPersist: boolean;
  /** `--experimental-initial-corrupt-check`: the data is compared with the peers' before the member serves. */
  readonly initialCorruptCheck: boolean;
  /** `--experimental-corrupt-check-time`, µs; 0: never. */
  readonly corruptCheckMicros: number;
  /**
   * `--experimental-compact-hash-check-enabled` (3.5): the leader compares what compactions found, every
   * `--experimental-compact-hash-check-time`, µs.
   */
  readonly compactHashCheck: boolean;
  readonly compactHashCheckMicros: number;
  /** `--experimental-watch-progress-notify-interval`, µs; at least 100 ms. */
  readonly watchProgressNotifyMicros: number;
  /** `--experimental-compaction-batch-limit`: stored changes in one batch of the physical pass. */
  readonly compactionBatchLimit: number;
  /** `--experimental-compaction-sleep-interval` (3.5; fixed in 3.4), µs between two batches. */
  readonly compactionSleepMicros: number;
  /** `--experimental-warning-apply-duration`, µs: an entry that takes longer to apply is complained of. */
  readonly warningApplyMicros: number;
  /** `--auth-token-ttl`, s. */
  readonly authTokenTtlSeconds: number;
  /** `--enable-v2`: the v2 API is served. */
  readonly enableV2: boolean;
  /**
   * The build has the HTTP libraries of etcd 3.6 (JSON gateway, metrics page), as Debian's packages of 3.5 do; no flag.
   */
  readonly newerGateway: boolean;
  /** `--backend-batch-interval`, µs. */
  readonly backendBatchMicros: number;
  /** `--backend-batch-limit`, changes. */
  readonly backendBatchLimit: number;
  /** `--listen-metrics-urls`, with commas between them. */
  readonly metricsUrls?: string;
  /** Gate `StopGRPCServiceOnDefrag`: the member says that it does not serve while it defragments. */
  readonly stopGrpcOnDefrag?: boolean;
  /**
   * Gates `TxnModeWriteWithSharedBuffer` (on unless given) and `SetMemberLocalAddr`: shown in the log and the metrics.
   */
  readonly sharedTxnBuffer?: boolean;
  readonly memberLocalAddr?: boolean;
  /**
   * `--v2-deprecation=write-only-skip-check` (3.6): keys of the v2 API in a snapshot do not keep the member from
   * starting.
   */
  readonly skipV2Check?: boolean;
  /**
   * `--cert-file`, `--key-file`, `--trusted-ca-file`, `--client-cert-auth`, `--auto-tls`: TLS on the clients' port.
   * Paths as they were given.
   */
  readonly certFile?: string;
  readonly keyFile?: string;
  readonly trustedCaFile?: string;
  readonly clientCertAuth?: boolean;
  readonly autoTls?: boolean;
  /** The same of the peers' port. */
  readonly peerCertFile?: string;
  readonly peerKeyFile?: string;
  readonly peerTrustedCaFile?: string;
  readonly peerClientCertAuth?: boolean;
  readonly peerAutoTls?: boolean;
}

const DEFAULT_SETTINGS: ServerSettings = {
  autoCompaction: { mode: 'off' },
  leaseCheckpoint: false,
  leaseCheckpointPersist: false,
  initialCorruptCheck: false,
  corruptCheckMicros: 0,
  compactHashCheck: false,
  compactHashCheckMicros: 60 * MICROS_PER_SECOND,
  watchProgressNotifyMicros: 600 * MICROS_PER_SECOND,
  compactionBatchLimit: 1000,
  compactionSleepMicros: 10_000,
  warningApplyMicros: 100_000,
  authTokenTtlSeconds: 300,
  enableV2: false,
  newerGateway: false,
  backendBatchMicros: 100_000,
  backendBatchLimit: 10_000,
};

/** Asked for in every step. */
const IN_FORCE = new WeakMap<Partial<ServerSettings>, ServerSettings>();

/** The settings in force. */
export function settingsOf({
  settings,
}: {
  readonly settings?: Partial<ServerSettings>;
}): ServerSettings {
  if (settings === undefined) return DEFAULT_SETTINGS;
  let known = IN_FORCE.get(settings);
  if (known === undefined) IN_FORCE.set(settings, (known = { ...DEFAULT_SETTINGS, ...settings }));
  return known;
}

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;

/** The quota in force, bytes; Infinity if there is none. */
export function quotaOf({ quotaBackendBytes }: { readonly quotaBackendBytes: number }): number {
  if (quotaBackendBytes < 0) return Infinity;
  return quotaBackendBytes === 0 ? DEFAULT_QUOTA_BYTES : quotaBackendBytes;
}

/** Where a member serves its metrics and its health, and nothing else. */
export const metricsUrlsOf = ({
  settings,
}: {
  readonly settings?: Partial<ServerSettings>;
}): readonly string[] => settings?.metricsUrls?.split(',') ?? [];
