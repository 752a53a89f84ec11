/** What the output of etcdctl and `/metrics` says about a cluster. IDs are in hexadecimal. */

import type { Evidence } from '#analysis/findings/diagnosis.ts';

/** A row of `endpoint status`. Older versions and some formats lack the optional parts. */
export interface EndpointStatus {
  readonly type: 'status';
  readonly endpoint: string;
  readonly id: string;
  readonly clusterId?: string | undefined;
  readonly version: string | undefined;
  readonly dbBytes: number | undefined;
  readonly inUseBytes: number | undefined;
  readonly quotaBytes: number | undefined;
  readonly isLeader: boolean;
  /** Undefined for a follower in the tables of etcd 3.3, which have no column for errors. */
  readonly hasLeader: boolean | undefined;
  readonly isLearner: boolean;
  readonly term: number | undefined;
  readonly index: number | undefined;
  readonly appliedIndex: number | undefined;
  readonly errors: string;
}

/** The result of a health check, or a status request that failed. */
export interface Probe {
  readonly type: 'probe';
  readonly endpoint: string | undefined;
  readonly id?: string | undefined;
  /** A health check needs a quorum, while a status request only needs the member. */
  readonly request: 'health' | 'status';
  /** The shell prompt before the command, which tells machines apart. */
  readonly prompt?: string | undefined;
  /** Undefined if the request succeeded. */
  readonly error: string | undefined;
}

export interface ListedMember {
  readonly type: 'member';
  readonly id: string;
  readonly clusterId?: string | undefined;
  /** Undefined until the member has started. */
  readonly name: string | undefined;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface Alarm {
  readonly type: 'alarm';
  readonly id: string | undefined;
  readonly alarm: string;
}

/** A row of `endpoint hashkv`. Only some formats and versions show the revisions. */
export interface EndpointHash {
  readonly type: 'hash';
  readonly endpoint: string;
  readonly hash: number;
  readonly hashRevision?: number | undefined;
  readonly compactRevision?: number | undefined;
}

export type StatusItem = EndpointStatus | Probe | ListedMember | Alarm | EndpointHash;

export type Quoted<T> = T & { readonly evidence: Evidence };

export interface Sample {
  readonly value: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly evidence: Evidence;
}

/** One member's `/metrics`, by metric name. */
export type Scrape = ReadonlyMap<string, readonly Sample[]>;

export interface StatusReport {
  readonly members: readonly {
    readonly id?: string | undefined;
    readonly name?: string | undefined;
    readonly version?: string | undefined;
    readonly peerUrls: readonly string[];
    readonly clientUrls: readonly string[];
  }[];
  /** The rows of each run of `endpoint status`. Only rows of one run show the same moment. */
  readonly statusRuns: readonly (readonly Quoted<EndpointStatus>[])[];
  readonly memberLists: readonly (readonly Quoted<ListedMember>[])[];
  readonly hashRuns: readonly (readonly Quoted<EndpointHash>[])[];
  readonly probes: readonly Quoted<Probe>[];
  readonly alarms: readonly Quoted<Alarm>[];
  readonly scrapes: readonly Scrape[];
}
