/** How one of the user's requests failed. Checkpoints store these fields. */

export type FailureKind =
  | 'timed-out'
  /** The connection could not be established. */
  | 'refused'
  | 'disconnected'
  /** A member responded with an error. */
  | 'rejected'
  /** A member ended a watch. */
  | 'canceled'
  /** The user interrupted the command. */
  | 'stopped';

/** The obstacle that a request faced when it ended. */
export type FailureReason =
  | {
      readonly type: 'down' | 'frozen' | 'unreachable' | 'no-quorum' | 'no-leader' | 'slow-disk';
      readonly member: string;
    }
  | {
      readonly type: 'leader-unreachable' | 'forward-lost';
      readonly member: string;
      readonly leader: string;
    }
  | { readonly type: 'error'; readonly text: string };

/** The outcome of a failed write, which the run shows but the client never learns. */
export type WriteFate = 'committed' | 'lost';

export interface RequestFailure {
  /** The command, such as `put fruit pear`. */
  readonly label: string;
  readonly kind: FailureKind;
  readonly reason: FailureReason | undefined;
}

export type RequestFailureEvent = RequestFailure &
  (
    | { readonly type: 'request-failed' }
    | {
        readonly type: 'write-settled';
        readonly fate: WriteFate;
        /** Its log entry, unless that cannot be told from the others in a batch. */
        readonly entry?:
          | { readonly member: string; readonly index: number; readonly term: number }
          | undefined;
      }
  );
