/** The request made by `etcdutl snapshot restore` and the older `etcdctl snapshot restore`. */

import type { LaunchMember } from '#terminal/launch.ts';

/** Paths are absolute, or relative to the process's `PWD`. */
export interface RestoreRequest {
  readonly type: 'restore';
  readonly snapshot: string;
  /** `--data-dir`, which must not exist yet. */
  readonly dataDir: string;
  /** `--name`. */
  readonly name: string;
  /** `--initial-advertise-peer-urls`. */
  readonly peerUrls: readonly string[];
  readonly initialCluster: readonly LaunchMember[];
  readonly initialClusterToken: string;
  readonly skipHashCheck: boolean;
  /** `--bump-revision` (0 or more). */
  readonly bumpRevision: number;
  readonly markCompacted: boolean;
}

export type RestoreResponse =
  | {
      readonly type: 'restored';
      /** In hex. */
      readonly clusterId: string;
      /** Members of the new cluster, sorted by ID. IDs are in hex. */
      readonly members: readonly { readonly id: string; readonly peerUrls: readonly string[] }[];
      /** The latest revision in the snapshot. */
      readonly revision: number;
    }
  /** `message` is etcd's error text without the `Error: ` prefix. */
  | {
      readonly type: 'refused';
      readonly message: string;
      /** Whether the failure occurred after the restore started reading the snapshot. */
      readonly isBegun: boolean;
    };
