/** How a cluster is run, as far as the input shows. It selects the procedures and their flags. */

/** Platforms on which you stop, configure and start each member yourself. */
export const SELF_MANAGED = ['kubeadm', 'systemd', 'compose', 'unknown'] as const;

/** Platforms that manage the membership. `controller` is any other, such as a Helm chart. */
export const MANAGED = ['k3s', 'rke2', 'talos', 'openshift', 'controller'] as const;

export type SelfManagedPlatform = (typeof SELF_MANAGED)[number];
export type ManagedPlatform = (typeof MANAGED)[number];
export type Platform = SelfManagedPlatform | ManagedPlatform;

export interface Setup {
  readonly platform: Platform;
  /** The oldest release in the input, such as `3.5.16`. */
  readonly version: string | undefined;
  /** `server` means that clients need the CA, and `mutual` that they need a certificate too. */
  readonly tls: 'none' | 'server' | 'mutual';
  /** Whether any member keeps its WAL outside its `member` directory. */
  readonly hasWalDir: boolean;
  /** Whether the cluster last had one member. `--initial-cluster` does not prove this. */
  readonly isOnlyMember: boolean;
  /** Whether the cluster last had two voters and no learner, so that a quorum needs both. */
  readonly isPair: boolean;
  /** Whether so many voters have unusable data that the rest cannot form a quorum. */
  readonly hasLostMajority: boolean;
  /**
   * Whether the other members have every write that the finding's member acknowledged. `changed`
   * means that the input shows a restore, a rollback, a wipe or a forced cluster.
   */
  readonly history: 'changed' | 'unknown';
}

export const isManaged = (platform: Platform): platform is ManagedPlatform =>
  MANAGED.some((one) => one === platform);

/** Returns a number that orders releases, or NaN for an unknown one. */
export function releaseOrder(version: string | undefined): number {
  const [, major, minor, patch = 0] = /^v?(\d+)\.(\d+)(?:\.(\d+))?/.exec(version ?? '') ?? [];
  return Number(major) * 1e6 + Number(minor) * 1e3 + Number(patch);
}

/** Returns whether the cluster is known to run a release before the given one. */
export const isBefore = ({ version }: Setup, release: string): boolean =>
  releaseOrder(version) < releaseOrder(release);
