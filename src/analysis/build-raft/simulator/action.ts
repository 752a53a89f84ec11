/**
 * The choices that the environment makes. A run is fully described by its actions, and since
 * clocks and delays are arbitrary, any order in which they are possible is a legal run.
 */

import type { Operation } from '#protocol/build-raft/handler.ts';

export type Choice =
  | { readonly type: 'start'; readonly member: string }
  /** The unfinished writes that were started up to the event `keepsUpTo` reach the disk. */
  | { readonly type: 'crash'; readonly member: string; readonly keepsUpTo?: number | undefined }
  /** Completes the member's oldest background write. */
  | { readonly type: 'persisted'; readonly member: string }
  | { readonly type: 'timer'; readonly member: string; readonly name: string }
  /** Delivers the `nth` message that the event `sentBy` sent to the member. */
  | {
      readonly type: 'message';
      readonly member: string;
      readonly sentBy: number;
      readonly nth: number;
    }
  | { readonly type: 'invoke'; readonly client: string; readonly operation: Operation }
  /** Delivers the request that the event `sentBy` began. */
  | { readonly type: 'request'; readonly member: string; readonly sentBy: number }
  /** Delivers the `nth` reply of the event `sentBy`. */
  | { readonly type: 'response'; readonly sentBy: number; readonly nth: number };

/** A choice with the ID and time of its event, and the seed for its handler. */
export type Action = Choice & { readonly id: number; readonly at: number; readonly seed: number };
