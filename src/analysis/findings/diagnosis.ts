/** The result of a diagnosis, as plain data without prose. `describe.ts` puts it into words. */

import type { Cause } from '#analysis/findings/cause.ts';
import type { ProvenTargets } from '#analysis/findings/procedures/targets.ts';
import type { Setup } from '#analysis/findings/setup.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import type { Quotes } from '#analysis/incident/log/quote-lines.ts';
import type { LogReadError } from '#analysis/logs/log-file.ts';

/** Facts from the input that fill the placeholders of a finding's text and commands. */
export type Values = Readonly<Record<string, string | number | undefined>>;

/** A line of the input that supports a finding. */
export interface Evidence {
  /** Index into `Diagnosis.files`. */
  readonly file: number;
  /** 1-based. */
  readonly line: number;
  /** Unix milliseconds. */
  readonly time: number | undefined;
  /** Whether the log shows no zone, so that `time` is the written time, read as UTC. */
  readonly isZoneUnknown?: boolean;
  /** The message and its relevant fields, without wrappers. */
  readonly text: string;
  /** How many similar lines this one stands for, itself included. */
  readonly count: number;
  /** The latest of those lines, if it is not this one. */
  readonly last?: Pick<Evidence, 'file' | 'line' | 'time'>;
  /** Whether the text may contain anything, so that a masked report keeps only its prose. */
  readonly isFreeForm?: boolean;
  /** Whether it is about one of the finding's `past` problems. */
  readonly isPast?: boolean;
}

/** A finding that is not reported, because another takes its place. */
export interface Replaced extends Pick<Finding, 'cause' | 'member'> {
  readonly why: 'misleading' | 'same-member' | 'same-crash' | 'same-period';
}

/** A problem that is over, and is reported within an open finding of the same cause and member. */
export type PastProblem = Pick<Finding, 'rule' | 'member' | 'values'>;

export interface Finding {
  /** The ID of the rule that reported it, which also selects its text. */
  readonly rule: string;
  readonly cause: Cause;
  /** Undefined if no single member is concerned. */
  readonly member: string | undefined;
  /** A `consequence` follows from an earlier finding. */
  readonly role: 'cause' | 'consequence';
  /** If false, the evidence allows other explanations, and the text names them. */
  readonly isCertain: boolean;
  /** Whether all its evidence is about clients, which never justifies a procedure. */
  readonly isClientOnly?: boolean;
  /** Whether the input has the peers' logs that its doubt would ask for. */
  readonly hasPeerLogs?: boolean;
  readonly quorumDoubt?: QuorumDoubt;
  /** Whether later input shows that the problem has ended. */
  readonly isOver?: boolean;
  readonly past?: readonly PastProblem[] | undefined;
  /** With `past`: whether its own evidence is no log, and so may be older than their end. */
  readonly isUndated?: boolean;
  /** Whether another finding shows that the member's database is behind its snapshot. */
  readonly isAlsoBehind?: boolean;
  readonly replaces?: readonly Replaced[] | undefined;
  readonly values: Values;
  /** The only values that the commands of its procedures may use. */
  readonly targets: ProvenTargets;
  readonly setup: Setup;
  readonly evidence: readonly Evidence[];
}

/** The parts of a finding that its commands depend on. */
export type RepairContext = Pick<Finding, 'values' | 'targets' | 'setup'> &
  Partial<Pick<Finding, 'rule' | 'isAlsoBehind'>>;

export interface FileSummary {
  readonly name: string;
  /** What the file contains. A pasted report may contain all three, and an unrelated file none. */
  readonly kinds: readonly ('log' | 'config' | 'status')[];
  /** Its formats from the outside in, named after their tools: `['journalctl', 'zap JSON']`. */
  readonly formats: readonly string[];
  readonly version: string | undefined;
  readonly lines: number;
  /** Lines that are neither etcd's nor recognizably another program's. */
  readonly notUnderstood: number;
  /** Lines that other programs wrote. */
  readonly otherPrograms: number;
  /** Set if it has no entries, as when a member was quiet for the whole period. */
  readonly isEmpty?: true;
  /**
   * The signal that ended its last run, and that run's length if it was short.
   * A stop is a finding only if the peers' logs show that the member stayed down.
   */
  readonly finalStop?: { readonly line: number; readonly seconds: number | undefined };
}

/** What the input reveals about a member. */
export interface KnownMember {
  readonly name: string;
  /** In hexadecimal. */
  readonly id?: string | undefined;
  /** Other names that the input uses for it: its IDs, and the host or file of its log. */
  readonly aliases?: readonly string[];
  readonly clusterId?: string | undefined;
  readonly version?: string | undefined;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** Settings by etcd flag name without the dashes, such as `data-dir`, in the flag's syntax. */
  readonly flags: Readonly<Record<string, string>>;
  /** Whether the input includes the member's own log. */
  readonly hasLog: boolean;
}

export interface Diagnosis {
  readonly files: readonly FileSummary[];
  readonly members: readonly KnownMember[];
  /** The root cause first. Empty for healthy input. */
  readonly findings: readonly Finding[];
  /** Selects the steps of a procedure that is requested without a finding. */
  readonly setup: Setup;
  /** Who led when, if the logs show it. */
  readonly timeline: { readonly incident: Incident; readonly quotes: Quotes } | undefined;
  /** A scenario that starts the cluster that the configuration files describe, if there are any. */
  readonly configuredCluster: string | undefined;
}

export type DiagnosisResult =
  | { readonly type: 'ok'; readonly diagnosis: Diagnosis }
  | { readonly type: 'error'; readonly file: string; readonly problem: LogReadError };

/** A reason why a cluster may have a quorum after all. */
export type QuorumDoubt = 'onlyWarnings' | 'wasHealthy';
