/**
 * Client requests and responses with their virtual times: the input to the guarantee checkers. Keys
 * and values use the engine's string form (one code unit per byte), and numbers are integers. An
 * operation with an unknown outcome may take effect at any time after it starts, or never (etcd's
 * API guarantees: a request that times out has an unknown outcome).
 */

import type { ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';

/** A key at a revision, as returned in a response. */
export interface KeyVersion {
  readonly key: string;
  /** Empty for keys-only requests and tombstones. */
  readonly value: string;
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  readonly lease: bigint;
  /** See {@link PutAction.isShortened}. */
  readonly isShortened?: true;
}

export interface ReadAction {
  readonly type: 'range';
  readonly range: ByteKeyRange;
  /** 0 or less means the latest revision. */
  readonly revision: number;
  /** 0 means no limit. */
  readonly limit: number;
  readonly countOnly: boolean;
  readonly keysOnly: boolean;
  /** Missing if the request neither sorts nor filters. */
  readonly selection?: Selection;
  /** Set for KV.RangeStream. */
  readonly isStreamed?: true;
  /** Set for a keys-only read of a member that serves it from its index, which has no leases. */
  readonly readsIndex?: true;
}

/**
 * Returns whether etcd sorts each chunk of a stream separately, which can repeat and miss keys.
 */
export const isSortedByChunk = ({ isStreamed, selection, countOnly }: ReadAction): boolean =>
  isStreamed === true && !countOnly && selection !== undefined && selection.target !== 'key';

/** A summary of all keys that a stream sent. */
export interface StreamedKeys {
  readonly sent: number;
  /** The first key that was not greater than the one before it. */
  readonly misplaced: { readonly key: string; readonly after: string } | undefined;
}

export interface Selection {
  readonly order: 'none' | 'ascend' | 'descend' | 'unknown';
  readonly target: 'key' | 'version' | 'create' | 'mod' | 'value';
  /** For these four, 0 means no bound. */
  readonly minMod: number;
  readonly maxMod: number;
  readonly minCreate: number;
  readonly maxCreate: number;
}

export interface PutAction {
  readonly type: 'put';
  readonly key: string;
  readonly value: string;
  readonly lease: bigint;
  readonly prevKv: boolean;
  /** Set if the key keeps its current value. */
  readonly ignoreValue?: true;
  /** Set if the key keeps its current lease. */
  readonly ignoreLease?: true;
  /** Set if `value` has the form of short-value.ts. Only the live checks accept that. */
  readonly isShortened?: true;
}
export interface DeleteAction {
  readonly type: 'delete';
  readonly range: ByteKeyRange;
  readonly prevKv: boolean;
}
export type KeyAction = ReadAction | PutAction | DeleteAction;
export type TxnAction = KeyAction | Txn;

/** A transaction comparison. A missing key has no value, and its numeric fields are 0. */
export interface Guard {
  readonly key: string;
  /** Set if the comparison must hold for every key in a range. */
  readonly end?: ByteKeyRange['end'];
  readonly target: 'version' | 'create' | 'mod' | 'lease' | 'value' | 'unknown';
  readonly result: 'equal' | 'greater' | 'less' | 'not-equal' | 'unknown';
  readonly wanted: string | bigint;
}

export interface Txn {
  readonly type: 'txn';
  readonly guards: readonly Guard[];
  readonly success: readonly TxnAction[];
  readonly failure: readonly TxnAction[];
}

/** A transaction. A single range, put or delete is modeled as one action without guards. */
export interface TxnRequest extends Txn {
  /** Whether it is served from one member's local, possibly stale, state. */
  readonly serializable: boolean;
}

export type Request =
  | TxnRequest
  | { readonly type: 'lease-grant'; readonly id: bigint; readonly ttl: bigint }
  | { readonly type: 'lease-revoke'; readonly id: bigint }
  | { readonly type: 'lease-renew'; readonly id: bigint }
  | { readonly type: 'compact'; readonly revision: number }
  /** A request that the checkers do not model. `writes` is true if it may change keys. */
  | { readonly type: 'other'; readonly method: string; readonly writes: boolean };

export type ActionResult =
  | {
      readonly type: 'range';
      readonly kvs: readonly KeyVersion[];
      readonly count: number;
      readonly more: boolean;
      /** Set for a stream. Unless the history is kept, `kvs` may have only its first keys. */
      readonly streamed?: StreamedKeys;
    }
  | { readonly type: 'put'; readonly previous: KeyVersion | undefined }
  | { readonly type: 'delete'; readonly deleted: number; readonly previous: readonly KeyVersion[] }
  | TxnResult;

export interface TxnResult {
  readonly type: 'txn';
  readonly succeeded: boolean;
  readonly results: readonly ActionResult[];
}

/** A successful response. `revision` comes from its header, or is 0 if there is none. */
export type OperationResponse =
  | (TxnResult & { readonly revision: number })
  | { readonly type: 'lease'; readonly revision: number; readonly id: bigint; readonly ttl: bigint }
  | { readonly type: 'done'; readonly revision: number };

export type OperationResult =
  | { readonly type: 'ok'; readonly answer: OperationResponse }
  /** The request definitely had no effect. */
  | { readonly type: 'failed'; readonly code: number; readonly message: string }
  /** The request may or may not have taken effect, and still might. */
  | { readonly type: 'unknown'; readonly message: string };

/** A client request and its outcome. Times are in virtual µs. */
export interface Operation {
  readonly client: string;
  /** Together with `client`, identifies the operation in reports. */
  readonly call: number;
  /** The member it was sent to, or 0 for none. */
  readonly member: number;
  readonly request: Request;
  readonly outcome: OperationResult;
  readonly invokedAt: number;
  /** When the response arrived, or Infinity if the outcome is unknown. */
  readonly returnedAt: number;
}

export interface WatchedEvent {
  readonly type: 'put' | 'delete';
  readonly kv: KeyVersion;
  readonly previous: KeyVersion | undefined;
}

export interface RecordedWatchResponse {
  readonly at: number;
  readonly revision: number;
  readonly events: readonly WatchedEvent[];
  /** Whether the same revision continues in the next response. */
  readonly fragment: boolean;
}

/** One watcher on one stream, over its lifetime. */
export interface Watch {
  readonly client: string;
  readonly call: number;
  readonly member: number;
  readonly id: number;
  readonly range: ByteKeyRange;
  /** The requested start revision. 0 means "from now on". */
  readonly startRevision: number;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  readonly prevKv: boolean;
  /** The store's revision when the watcher was created. */
  readonly createdRevision: number;
  readonly answers: readonly RecordedWatchResponse[];
  /** Set if the watcher was canceled because its revisions were compacted. */
  readonly compactRevision: number | undefined;
}

export interface History {
  /** Sorted by start time. */
  readonly operations: readonly Operation[];
  readonly watches: readonly Watch[];
}

/** Returns an operation's name for reports. */
export const operationName = ({
  client,
  call,
}: {
  readonly client: string;
  readonly call: number;
}): string => `${client}#${call}`;

/** Returns the first revision that a watcher should receive. */
export const firstRevision = ({ startRevision, createdRevision }: Watch): number =>
  startRevision > 0 ? startRevision : createdRevision + 1;
