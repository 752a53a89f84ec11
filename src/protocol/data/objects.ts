/** etcd's objects at the displayed time, as plain data for drawing. Times are in virtual µs. */

/** The objects that a picture can show, each with the syntax of its argument. */
export const OBJECT_ARGUMENTS = {
  locks: '',
  leases: '',
  watches: '',
  quota: '',
  backups: '',
  store: '[PREFIX]',
  cache: 'CLIENT',
  holder: 'KEY',
} as const;

export interface ObjectChoice {
  readonly type: keyof typeof OBJECT_ARGUMENTS;
  readonly argument: string;
}

export interface KeyItem {
  readonly key: string;
  /** Undefined for a deletion. */
  readonly value: string | undefined;
  readonly revision: number;
}

export interface Countdown {
  /** In seconds. */
  readonly ttl: number;
  /** Undefined while no leader counts down. */
  readonly expiresAt: number | undefined;
  /** The election timeout that a new leader added, in seconds. */
  readonly extension?: number | undefined;
}

export interface ObjectClient {
  /** Empty if the client is not known. */
  readonly client: string;
  readonly isFrozen: boolean;
}

export interface LeaseObject extends Countdown, ObjectClient {
  readonly id: string;
  /** `ended` means that it is gone although its TTL cannot have run out. */
  readonly state: 'renewed' | 'running' | 'expired' | 'ended';
  readonly grantedAt: number | undefined;
  /** The new leader that restarted the countdown. */
  readonly resetBy: string | undefined;
  /** Set if a new leader broke the rule to restart the countdown. */
  readonly isCutShort?: true | undefined;
  /** Once the lease is gone, the keys that were deleted with it. */
  readonly keys: readonly string[];
}

export interface Contender extends ObjectClient {
  readonly key: string;
  /** A client that `believes` acts as the holder, although etcd has deleted its key. */
  readonly state: 'holds' | 'waits' | 'believes' | 'lost';
  /** The create revision of its key. */
  readonly token: number | undefined;
  readonly lease: Countdown | undefined;
  /** Its latest write, and whether etcd had deleted its key by then. */
  readonly write: (KeyItem & { readonly isUnprotected: boolean }) | undefined;
}

export interface LockObject {
  readonly name: string;
  readonly isElection: boolean;
  readonly contenders: readonly Contender[];
}

export interface WatchEvent extends KeyItem {
  /** An `old` event precedes the revision that the watch was waiting for. */
  readonly state: 'received' | 'repeated' | 'old' | 'missed' | 'pending';
}

/** A client's watch on one range, including the earlier watches that it resumes. */
export interface WatchObject extends ObjectClient {
  readonly key: string;
  readonly member: string;
  readonly state: 'open' | 'closed' | 'disconnected' | 'canceled' | 'compacted';
  readonly nextRevision: number;
  readonly events: readonly WatchEvent[];
  /** The member's mistake, and the start revision that the client requested. */
  readonly fault?:
    | { readonly type: 'late' | 'rewound' | 'erased'; readonly revision: number }
    | undefined;
}

export interface KeySet {
  readonly revision: number;
  readonly items: readonly KeyItem[];
  /** Whether there are keys besides `items`. */
  readonly hasMore: boolean;
}

export interface DataCopy {
  readonly kind: 'member' | 'file';
  readonly name: string;
  readonly content: KeySet | 'down' | 'removed' | 'wiped';
}

export interface DatabaseSize {
  readonly member: string;
  readonly alarms: readonly string[];
  /** In bytes. Undefined while the member is down. A disabled quota is negative. */
  readonly size:
    | { readonly file: number; readonly inUse: number; readonly quota: number }
    | undefined;
  readonly isDefragmenting: boolean;
}

export type ObjectView =
  | { readonly type: 'locks'; readonly locks: readonly LockObject[] }
  | { readonly type: 'leases'; readonly leases: readonly LeaseObject[] }
  | {
      readonly type: 'watches';
      readonly watches: readonly WatchObject[];
      readonly compactRevision: number;
    }
  | { readonly type: 'quota'; readonly databases: readonly DatabaseSize[] }
  | {
      readonly type: 'backups';
      readonly acknowledged: readonly KeyItem[];
      readonly copies: readonly DataCopy[];
    }
  | { readonly type: 'store'; readonly prefix: string; readonly store: KeySet }
  | {
      readonly type: 'cache';
      readonly client: string;
      /** The client's last list, with the events that it has received since. */
      readonly cache: KeySet | undefined;
      /** Undefined while no member is running. */
      readonly store: KeySet | undefined;
    }
  | {
      readonly type: 'holder';
      readonly key: string;
      /** Oldest first. A value is the holder's name, a comma and the time of the renewal. */
      readonly updates: readonly KeyItem[];
      readonly changedAt: number | undefined;
    }
  /** No member is running, or its store fails the read. */
  | { readonly type: 'unavailable'; readonly of: ObjectChoice['type'] };
