/**
 * A parsed `etcd` command line, recorded as the command that launches a member (see
 * src/sim/faults/launch.ts). An omitted flag uses the run's value if there is one, and otherwise
 * etcd's default. `play new` sets run-wide values such as the heartbeat interval and snapshot
 * count. Times are in virtual microseconds.
 */

import type { GivenSettings } from '#etcd/api/settings/values.ts';

/** One member of `--initial-cluster`. */
export interface LaunchMember {
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/** A member's identity, listen addresses and bootstrap settings. */
export interface LaunchFlags extends GivenSettings {
  /**
   * `--name`: letters, digits, `.`, `_` and `-`. It also names the member's machine if the data
   * directory is new.
   */
  readonly name: string;
  /** `--data-dir`, default `NAME.etcd`. */
  readonly dataDir?: string;
  /** `--initial-advertise-peer-urls`, default `http://localhost:2380`. */
  readonly peerUrls?: readonly string[];
  /** `--listen-peer-urls`. Defaults to the advertised URLs. */
  readonly listenPeerUrls?: readonly string[];
  /** `--advertise-client-urls`, default `http://localhost:2379`. */
  readonly clientUrls?: readonly string[];
  /** `--listen-client-urls`. Defaults to the advertised URLs. */
  readonly listenClientUrls?: readonly string[];
  /** `--initial-cluster`. Defaults to this member only. */
  readonly initialCluster?: readonly LaunchMember[];
  /** `--initial-cluster-token`, default `etcd-cluster`. */
  readonly initialClusterToken?: string;
  /** `--initial-cluster-state`, default `new`. */
  readonly initialClusterState?: 'new' | 'existing';
  /** `--force-new-cluster`. Applies to this start only, so `play restart` omits it. */
  readonly forceNewCluster?: boolean;
}
