/** Each member's copy of a few keys, for the table in the Client panel. */

/** Maximum number of keys in a response. */
export const COPIED_KEYS_MAX = 5;

export interface KeyCopiesQuery {
  /** Any member of the cluster to compare. `followKeys` defaults to the leader. */
  readonly member: string | undefined;
  /** The key to list first, if it exists. */
  readonly key: string;
}

/** One member's copy of a key, compared with the latest committed value. */
export type KeyCopy =
  | { readonly type: 'current' | 'stale'; readonly value: string }
  /** The member does not have the key yet. */
  | { readonly type: 'missing' }
  /** The member does not have the key, and neither does the latest revision. */
  | { readonly type: 'absent' }
  /** The member is down, and no running member retains its last revision. */
  | { readonly type: 'unknown' };

export interface KeyCopies {
  readonly members: readonly { readonly name: string; readonly isDown: boolean }[];
  /** Keys and values are shortened for display. `copies` is in the order of `members`. */
  readonly rows: readonly { readonly key: string; readonly copies: readonly KeyCopy[] }[];
}
