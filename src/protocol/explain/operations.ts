/**
 * Client operations as plain data for the chart of overlapping operations. Times are in virtual µs.
 */

/** Number of recent requests that a run retains. */
export const OPERATIONS_MAX = 40;

/** A client request as a time interval. */
export interface ClientOperation {
  readonly client: string;
  /** Call number. Violations identify the request as `client#call`. */
  readonly call: number;
  /** Target member, or undefined if nothing listens at the endpoint. */
  readonly member: string | undefined;
  readonly invokedAt: number;
  /** Response time. Undefined while pending, and permanently if the outcome is unknown. */
  readonly returnedAt: number | undefined;
  /**
   * `open` means pending. `unknown` means abandoned or disconnected, so the request may take effect
   * at any time after it started, or never.
   */
  readonly outcome: 'open' | 'ok' | 'failed' | 'unknown';
  readonly kind: 'get' | 'put' | 'delete' | 'txn' | 'lease' | 'compact' | 'other';
  /** Whether it is served from one member's local state (`--consistency=s`). */
  readonly serializable: boolean;
  /** First key involved, as text, or empty. */
  readonly key: string;
  /**
   * Value written, or value returned by a single-key read. Undefined otherwise, or if the key was
   * absent.
   */
  readonly value: string | undefined;
  /** Revision from the response header, or 0 if there is none. */
  readonly revision: number;
  /** Label, such as `put "a" "1"`. */
  readonly text: string;
  /** Reason for a failed or unknown outcome, otherwise empty. */
  readonly message: string;
  /** Whether no linearization order can continue with this operation. */
  readonly isStuck?: boolean;
}

/** Query for the operations that overlap a time range. */
export interface OperationsQuery {
  readonly from: number;
  readonly to: number;
}

export interface Operations {
  /**
   * Time at which recording started. It is 0 unless the run continues from a checkpoint without
   * requests.
   */
  readonly since: number;
  /** Ordered by start time. */
  readonly operations: readonly ClientOperation[];
}
