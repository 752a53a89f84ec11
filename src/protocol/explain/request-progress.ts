/** The progress of a request that was sent from the Client panel. */

import type { Bytes } from '#base/bytes.ts';

export interface RequestProgressQuery {
  /** The terminal that runs the request. */
  readonly terminal: string;
  /** Virtual time in µs at which it was sent. Earlier calls belong to other requests. */
  readonly since: number;
  /** For a serializable read, the keys to compare with the cluster's latest data. */
  readonly staleRange?: { readonly key: Bytes; readonly rangeEnd: Bytes } | undefined;
}

/** The furthest step that a request has reached. */
export type RequestStep =
  | {
      readonly type:
        | 'sent'
        | 'unreachable'
        | 'received'
        | 'no-leader'
        | 'confirming'
        | 'confirmed'
        | 'committed'
        | 'responding';
    }
  | { readonly type: 'forwarded' | 'forward-lost'; readonly leader: string }
  | { readonly type: 'replicating'; readonly written: number; readonly quorum: number };

export interface RequestProgress {
  /** The member that the request was sent to. */
  readonly member: string;
  readonly step: RequestStep;
  /** Revision in the response, or 0 if there is none. */
  readonly revision: number;
  /** Set if a serializable read may have missed a write. */
  readonly outdated?: OutdatedRead | undefined;
}

export interface OutdatedRead {
  /** The cluster's latest revision when the read was served. */
  readonly latest: number;
  /** Whether the result differs at that revision. False if the two could not be compared. */
  readonly isCertain: boolean;
}
