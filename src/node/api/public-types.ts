/**
 * The types of the package's API. tools/package/bundle-package.mjs publishes this file with
 * `EtcdVersionName` written out, so it must import nothing else.
 */

/// <reference lib="esnext.disposable" />

import type { EtcdVersionName } from '#base/etcd-version.ts';

export interface ClusterOptions {
  /** The number of members, from 1 to 9. The default is 3. */
  readonly nodes?: number | undefined;
  /** The random seed. The default is 1. */
  readonly seed?: number | undefined;
  /** The etcd version, by its short or full name. The default is `'3.5'`. */
  readonly profile?: EtcdVersionName | undefined;
  /** Whether to answer without simulated network and disk latency. The default is true. */
  readonly fast?: boolean | undefined;
  /**
   * The path or URL of a scenario file, or its text if the string contains a line break. The
   * cluster is ready after the line `play ready`.
   */
  readonly scenario?: string | { readonly href: string } | undefined;
  /** Makes the members' ports accept only TLS. */
  readonly tls?: TlsOptions | undefined;
  /**
   * etcd's own flags for every member, such as `['--auth-token-ttl=2']`. An invalid flag is an
   * error, and one that has no effect prints a warning.
   */
  readonly flags?: readonly string[] | undefined;
}

/** Each option matches the etcd flag of the same name. Files are in PEM format. */
export interface TlsOptions {
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
  /** Requires clients to present a certificate that one of these CAs issued. */
  readonly trustedCaFile?: string | undefined;
  /** Makes the Common Name of a client's certificate its user name. */
  readonly clientCertAuth?: boolean | undefined;
  readonly clientCrlFile?: string | undefined;
  /** Uses a self-signed certificate instead of `certFile` and `keyFile`. */
  readonly autoTls?: boolean | undefined;
  readonly tlsMinVersion?: 'TLS1.2' | 'TLS1.3' | undefined;
  readonly tlsMaxVersion?: 'TLS1.2' | 'TLS1.3' | undefined;
  /** Go's names of the allowed TLS 1.2 cipher suites. */
  readonly cipherSuites?: readonly string[] | undefined;
}

export interface MemberStatus {
  readonly name: string;
  /** The client URL. It stays the same while the member is stopped. */
  readonly endpoint: string;
  readonly state: 'running' | 'frozen' | 'stopped';
}

export interface ClientStatus {
  /** The name of this connection in a fault, such as `grpc-go-1`. */
  readonly name: string;
  /** The name of all connections with the same user agent, such as `grpc-go`. */
  readonly group: string;
  /** The member that it is connected to. */
  readonly member: string;
}

export interface ClusterStatus {
  readonly members: readonly MemberStatus[];
  /** The open connections that have sent a request since the start or the last reset. */
  readonly clients: readonly ClientStatus[];
  /** Null during an election, or without a quorum. */
  readonly leader: string | null;
  /** Simulated time since the start or the last reset. */
  readonly timeMillis: number;
}

export interface PlayResult {
  /** The text that the command printed. */
  readonly output: string;
  /** The members that a fault was applied to, with words such as `leader` resolved. */
  readonly members: readonly string[];
}

/** A simulated etcd cluster. Each call resolves when it has taken effect. */
export interface Cluster {
  /** The client URLs of the initial members, such as `http://127.0.0.1:20417`. */
  readonly endpoints: string[];
  /** The names of the initial members, in the order of `endpoints`. */
  readonly members: string[];
  /** The URL of the HTTP control port, for other processes. It contains a secret. */
  readonly control: string;
  /** Returns the name of the leader, waiting for an election if there is none. */
  leader(): Promise<string>;
  /** Returns the current state of all members, and the clients that are connected to them. */
  status(): Promise<ClusterStatus>;
  /** Kills members, for example `'etcd-1'` or `'leader'`. Their data is kept. */
  kill(...names: readonly (string | readonly string[])[]): Promise<PlayResult>;
  /** Starts stopped members again from their data. */
  restart(...names: readonly (string | readonly string[])[]): Promise<PlayResult>;
  /** Splits the network. Each side is a name or a list of names. The rest form one more side. */
  partition(...sides: readonly (string | readonly string[])[]): Promise<PlayResult>;
  /** Clears all network faults. */
  heal(): Promise<PlayResult>;
  /** Runs a `play` command, such as `'disk leader --latency 200ms'`. */
  play(line: string): Promise<PlayResult>;
  /** Skips simulated time: a Go duration such as `'60s'`, or a number of milliseconds. */
  advance(duration: string | number): Promise<void>;
  /** Returns to the state after the setup, on the same ports. */
  reset(): Promise<void>;
  /** Saves the run since the start or the last reset as a scenario file. */
  save(path: string): Promise<void>;
  /**
   * Stops the cluster and closes its ports. Rejects if the scenario failed or a safety property was
   * violated. Further calls have the same result.
   */
  stop(): Promise<void>;
  /** Calls `stop`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Starts a cluster on free loopback ports, and resolves when it serves clients. */
export type StartCluster = (options?: ClusterOptions) => Promise<Cluster>;
