/**
 * A real cluster as its members tell of themselves, and what the page and its server say to each other about it. What
 * etcd does not tell (messages, votes, timers) is not here.
 */

import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';

/** Why an endpoint tells nothing. */
export type RemoteFailure =
  /** Nothing listens there. */
  | 'refused'
  | 'silent'
  | 'unknown-host'
  | 'unreachable'
  /** It closed the connection: it wants TLS, or has none. */
  | 'wants-tls'
  | 'has-no-tls'
  /** Its certificate is not trusted, or was issued for a different host. */
  | 'not-trusted'
  | 'wrong-name'
  /** The client certificate is missing or not accepted. */
  | 'wants-certificate'
  | 'rejects-certificate'
  /** The JSON gateway rejects client certificates with a common name while authentication is enabled. */
  | 'common-name'
  /** A browser can read `/version` but not the gateway's response, which is how `common-name` looks from there. */
  | 'gateway-blocked'
  | 'not-etcd'
  | 'too-old'
  /** An etcd whose JSON gateway is not there: its port for other members, or it was started without one. */
  | 'no-gateway'
  /** A member of another cluster than the one before it. */
  | 'other-cluster'
  /** A browser does not say more. */
  | 'no-answer'
  | 'too-large'
  /** Any other error. Only its detail is known. */
  | 'failed'
  /** In etcd's own words. */
  | 'said';

export interface RealStatus {
  readonly version: string;
  readonly term: number;
  /** Hex; empty while it knows none. */
  readonly leader: string;
  readonly index: number;
  readonly applied: number;
  readonly revision: number;
  /** Bytes. */
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** Bytes; undefined where its metrics do not tell. */
  readonly quota: number | undefined;
}

export interface RealEndpoint {
  readonly url: string;
  /** Of its member, hex; empty if it was never told. */
  readonly id: string;
  readonly trouble: { readonly kind: RemoteFailure; readonly detail: string } | undefined;
}

export interface RealMember {
  /** Hex. */
  readonly id: string;
  /** Empty until it was started. */
  readonly name: string;
  readonly isLearner: boolean;
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  /** Undefined: it does not answer, or was not asked. */
  readonly status: RealStatus | undefined;
  /** Its addresses among those that were given; empty: it is not asked. */
  readonly endpoints: readonly string[];
  readonly alarms: readonly string[];
}

export interface RealCluster {
  /** Whether the command was started for changes, too. */
  readonly mayWrite: boolean;
  /** Hex; empty if nobody answers. */
  readonly id: string;
  readonly members: readonly RealMember[];
  readonly endpoints: readonly RealEndpoint[];
  /** Why the member list could not be read. If set, `members` may be incomplete or out of date. */
  readonly memberListError?: string;
  /** Set if the user cannot sign in because no member has a leader. */
  readonly isSignInBlocked?: true;
}

/** Asks for a {@link RealCluster}; everything else is a query of the data views. */
export interface LookQuery {
  readonly type: 'look';
}

/** Asks for the keys with a prefix (empty: all) as the beginning of a cluster in the tab. */
export interface CopyQuery {
  readonly type: 'copy';
  readonly member: string;
  readonly prefix: Bytes;
}

export interface CopyAnswer {
  /** A scenario file. */
  readonly text: string;
  readonly copied: number;
  /** Keys that there are. */
  readonly count: number;
  /** In etcd's words, if it refuses. */
  readonly error: string | undefined;
}

/** Runs a line of etcdctl. */
export interface LineQuery {
  readonly type: 'line';
  readonly line: string;
  /** Whoever asks has seen the line, and agreed that it changes the cluster. */
  readonly agreed: boolean;
}

export interface LineAnswer {
  readonly printed: readonly { readonly stderr: boolean; readonly text: string }[];
  readonly code: number;
  /** It would change the cluster, and that was not agreed to: nothing was sent that does. */
  readonly changes: boolean;
}

/** Asks for the page of a cluster at these addresses. Certificates and key are PEM; empty: none. */
export interface AttachQuery {
  readonly endpoints: string;
  readonly user: string;
  readonly password: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export type AttachAnswer =
  /** `secret`: of the page of that cluster. */
  | { readonly type: 'ok'; readonly secret: string }
  | {
      readonly type: 'error';
      readonly problem: 'address' | 'certificate' | 'lost';
      readonly detail: string;
    };

/** Where a page with the secret of the printed address asks for another cluster. */
export const ATTACH_PATH = '/attach';

/** Where the page asks its server. */
export const ATTACHED_PATH = '/attached';

/** Plain data with bytes in it, as text. */
export const textWithBytes = (data: unknown): string =>
  JSON.stringify(data, (_key, value: unknown) =>
    value instanceof Uint8Array ? { base64: base64(value) } : value,
  );

/** @throws SyntaxError if it is no JSON */
export function readWithBytes(text: string): unknown {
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
