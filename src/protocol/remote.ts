/**
 * Status that a remote cluster reports, and the protocol between the page and its server. Excludes
 * anything that etcd does not expose, such as messages, votes and timers.
 */

import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';
import type { OrphanedAlarm } from '#protocol/data/data.ts';

/** Why an endpoint could not be queried. */
export type RemoteFailure =
  /** Nothing is listening. */
  | 'refused'
  | 'silent'
  | 'unknown-host'
  | 'unreachable'
  /** The connection was closed because of a TLS mismatch. */
  | 'wants-tls'
  | 'has-no-tls'
  /** Its certificate is not trusted, or was issued for a different host. */
  | 'not-trusted'
  | 'wrong-name'
  /** The client certificate is missing or not accepted. */
  | 'wants-certificate'
  | 'rejects-certificate'
  /**
   * The JSON gateway rejects client certificates with a common name while authentication is
   * enabled.
   */
  | 'common-name'
  /**
   * A browser can read `/version` but not the gateway's response, which is how `common-name` looks
   * from there.
   */
  | 'gateway-blocked'
  | 'not-etcd'
  | 'too-old'
  /** An etcd without a JSON gateway: either this is its peer port or the gateway is disabled. */
  | 'no-gateway'
  /** The member belongs to a different cluster than the preceding endpoint. */
  | 'other-cluster'
  /** The request failed, and the browser gives no details. */
  | 'no-answer'
  | 'too-large'
  /** Any other error. Only its detail is known. */
  | 'failed'
  /** etcd returned an error message. */
  | 'said';

export interface RemoteStatus {
  readonly version: string;
  readonly term: number;
  /** Leader ID in hex, or empty if unknown. */
  readonly leader: string;
  readonly index: number;
  readonly applied: number;
  readonly revision: number;
  /** Size in bytes. */
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** Quota in bytes, or undefined if the metrics do not include it. */
  readonly quota: number | undefined;
}

export interface RemoteEndpoint {
  readonly url: string;
  /** Member ID in hex, or empty if it was never reported. */
  readonly id: string;
  readonly trouble: { readonly kind: RemoteFailure; readonly detail: string } | undefined;
}

export interface RemoteMemberView {
  /** Member ID in hex. */
  readonly id: string;
  /** Empty until the member has started. */
  readonly name: string;
  readonly isLearner: boolean;
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  /** Undefined if the member did not respond or was not queried. */
  readonly status: RemoteStatus | undefined;
  /** The configured endpoints that belong to this member. If empty, it is not queried. */
  readonly endpoints: readonly string[];
  readonly alarms: readonly string[];
}

export interface RemoteClusterView {
  /** Whether the server was started with writes enabled. */
  readonly mayWrite: boolean;
  /** Cluster ID in hex, or empty if no endpoint responds. */
  readonly id: string;
  readonly members: readonly RemoteMemberView[];
  readonly endpoints: readonly RemoteEndpoint[];
  /** Omitted if there are none. */
  readonly orphanedAlarms?: readonly OrphanedAlarm[];
  /** Why the member list could not be read. If set, `members` may be incomplete or out of date. */
  readonly memberListError?: string;
  /** Set if the user cannot sign in because no member has a leader. */
  readonly isSignInBlocked?: true;
}

/** Requests a {@link RemoteClusterView}. */
export interface RemoteStatusQuery {
  readonly type: 'look';
}

/** Requests the keys with a prefix (empty for all), to seed a simulated cluster. */
export interface CopyQuery {
  readonly type: 'copy';
  readonly member: string;
  readonly prefix: Bytes;
}

export interface CopyResponse {
  /** Scenario source. */
  readonly text: string;
  readonly copied: number;
  /** Total number of matching keys. */
  readonly count: number;
  /** etcd's error message, if it rejected the request. */
  readonly error: string | undefined;
}

/** Runs an etcdctl command. */
export interface EtcdctlQuery {
  readonly type: 'line';
  readonly line: string;
  /** Whether the user has seen the command and confirmed that it may modify the cluster. */
  readonly agreed: boolean;
}

/** Why the page canceled a change that the user had not confirmed yet. */
export type CancelReason = 'other-cluster' | 'repeated-revision';

/** The facts about a change that its exit code does not give. */
export type ChangeOutcome =
  | { readonly type: 'stored'; readonly revision: number }
  /** A transaction's comparison failed. etcdctl still exits with 0. */
  | { readonly type: 'conflict' }
  /** The change may have reached etcd, and may still be applied. */
  | { readonly type: 'unknown'; readonly reason?: 'no-space' }
  /** There is no reason if the user canceled. */
  | { readonly type: 'not-sent'; readonly reason?: CancelReason | undefined }
  | { readonly type: 'denied' | 'too-large' };

/** Size limit of a query from the page. Escapes can make a value of 1 MiB 3.5 times as long. */
export const QUERY_MIB_MAX = 4;

export interface EtcdctlResponse {
  readonly printed: readonly { readonly stderr: boolean; readonly text: string }[];
  readonly code: number;
  /**
   * Whether the command was blocked because it would modify the cluster without confirmation. No
   * write was sent.
   */
  readonly changes: boolean;
  readonly outcome?: ChangeOutcome | undefined;
}

/**
 * Request to attach the cluster at these endpoints. Certificates and key are PEM-encoded, or empty.
 */
export interface AttachQuery {
  readonly endpoints: string;
  readonly user: string;
  readonly password: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export type AttachResponse =
  /** `secret` grants access to the attached cluster. */
  | { readonly type: 'ok'; readonly secret: string }
  | {
      readonly type: 'error';
      readonly problem: 'address' | 'certificate' | 'lost';
      readonly detail: string;
    }
  /** No endpoint reported its status, or etcd rejected the user or requires one. */
  | {
      readonly type: 'failed';
      readonly problem: 'unreachable' | 'login' | 'user' | 'user-for-keys';
      readonly endpoints: readonly RemoteEndpoint[];
    };

/**
 * Opens a cluster's page, or returns the error.
 * @param checksKeys whether to fail if reading keys needs a user
 */
export type Attach = (query: AttachQuery, checksKeys: boolean) => Promise<AttachResponse>;

/** Path for attaching a cluster. Requires the secret from the printed URL. */
export const ATTACH_PATH = '/attach';

/** Path for queries about an attached cluster. */
export const ATTACHED_PATH = '/attached';

/** Serializes plain data as JSON, encoding byte arrays as base64. */
export const stringifyWithBytes = (data: unknown): string =>
  JSON.stringify(data, (_key, value: unknown) =>
    value instanceof Uint8Array ? { base64: base64(value) } : value,
  );

/**
 * Parses JSON and decodes its byte arrays.
 * @throws SyntaxError if it is not valid JSON
 */
export function parseWithBytes(text: string): unknown {
  return JSON.parse(text, (_key, value: unknown) => {
    if (
      typeof value !== 'object' ||
      value === null ||
      !('base64' in value) ||
      typeof value.base64 !== 'string'
    )
      return value;
    const read = fromBase64(value.base64);
    return read.type === 'ok' ? read.bytes : undefined;
  });
}
