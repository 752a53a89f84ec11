/** The record of a run on a student's code. Times are virtual milliseconds. */

import type {
  ClientReply,
  ClientRequest,
  Effect,
  HandlerEvent,
  PersistentState,
  RaftState,
} from '#protocol/build-raft/handler.ts';
import type { Trace } from '#protocol/build-raft/trace.ts';

export type Step = 1 | 2 | 3 | 4 | 5 | 6 | 7;

interface EventBase {
  /** Unique in its run. Shrinking keeps IDs, so they need not be consecutive. */
  readonly id: number;
  readonly at: number;
}

export interface HandlerRan extends EventBase {
  readonly type: 'handler';
  readonly member: string;
  readonly event: HandlerEvent;
  /** The event that sent the message, set the timer, or began the request or the write. */
  readonly cause: number | undefined;
  /** Both states have the full log, including the entries that a snapshot has replaced. */
  readonly before: RaftState;
  /** Equal to `before` if the handler failed. */
  readonly after: RaftState;
  readonly effects: readonly Effect[];
  /** With the manual disk, the saved state after the call. Its log is full too. */
  readonly disk?: PersistentState;
  readonly trace?: Trace;
}

export type RunEvent =
  | HandlerRan
  /** With the manual disk, `disk` is the state that survives. */
  | (EventBase & {
      readonly type: 'crash';
      readonly member: string;
      readonly disk?: PersistentState;
    })
  /** A client begins a request. */
  | (EventBase & { readonly type: 'invoke'; readonly request: ClientRequest })
  /** A client receives the reply that it was waiting for, which the event `cause` sent. */
  | (EventBase & {
      readonly type: 'response';
      readonly request: ClientRequest;
      readonly reply: ClientReply;
      readonly member: string;
      readonly cause: number;
    });

/** A message that no later event receives was lost. */
export interface RecordedRun {
  readonly members: readonly string[];
  readonly events: readonly RunEvent[];
  /** The IDs of the events after which a part of a long run is left out. */
  readonly gapsAfter?: readonly number[] | undefined;
}
