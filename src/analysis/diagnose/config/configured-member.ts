import type { EtcdProcess } from '#analysis/diagnose/config/etcd-process.ts';
import type { Evidence } from '#analysis/findings/diagnosis.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';

/** An error that etcd reports from its own settings, before it contacts a peer. */
export interface StartError {
  readonly message: string;
  /** The flags that the error is about. */
  readonly flags: readonly string[];
  readonly evidence: readonly Evidence[];
  /** The variable that conflicts with its flag, if that is the error. */
  readonly variable?: string | undefined;
  /** A command that fails in the same way in the simulated shell, if there is one. */
  readonly command: string | undefined;
}

/** One etcd process that a configuration describes. */
export interface ConfiguredMember {
  readonly name: string;
  /** Settings by etcd flag name without the dashes, in the flag's syntax. */
  readonly flags: Readonly<Record<string, string>>;
  /** Where each flag is set. */
  readonly origins: Readonly<Record<string, Evidence>>;
  /** The flags whose values the files determine only in part. They are not in `flags`. */
  readonly unresolved: Readonly<Record<string, string>>;
  /** Whether a flag that is not set here may be set somewhere else. */
  readonly isPartial: boolean;
  /** The version in the image's tag, such as `3.5.16`. */
  readonly version: string | undefined;
  /** The simulated release that fits the version or, without one, the flags. */
  readonly profile: EtcdVersion;
  readonly startError: StartError | undefined;
  /** An error that only releases before 3.6 report, if the version is unknown. */
  readonly errorBefore36: StartError | undefined;
  readonly process: EtcdProcess;
}
