/** Commands for a live cluster on a student's code, and its updates. Times are virtual ms. */

import type { Operation } from '#protocol/build-raft/handler.ts';
import type { RunEvent, Step } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import type { Blame } from '#protocol/build-raft/trace.ts';

export interface LiveOptions {
  readonly step: Step;
  readonly size: number;
  readonly seed: number;
  /** Turns the manual disk on, even if the solution does not opt in. */
  readonly manualDisk?: boolean | undefined;
}

export type LiveCommand =
  /** Runs for as long as it takes to watch for `watchMs` real milliseconds. */
  | { readonly type: 'play'; readonly watchMs: number }
  /** Runs to the next event. */
  | { readonly type: 'step' }
  | { readonly type: 'kill' | 'restart'; readonly member: string }
  /** Separates these members from the others. Clients still reach everyone. */
  | { readonly type: 'partition'; readonly side: readonly string[] }
  | { readonly type: 'heal' }
  | { readonly type: 'request'; readonly operation: Operation };

/** A message, request or reply that the network still carries. */
export interface PacketInFlight {
  readonly sentBy: number;
  readonly to: string;
  readonly arrivesAt: number;
}

export interface LiveUpdate {
  readonly type: 'update';
  readonly members: readonly string[];
  readonly now: number;
  /** The events since the previous update. */
  readonly events: readonly RunEvent[];
  readonly inFlight: readonly PacketInFlight[];
  /** The two sides of the partition, or nothing. */
  readonly partition: readonly (readonly string[])[];
  /** Whether a client is free to send a request. */
  readonly canRequest: boolean;
  /** Why the cluster has stopped for good: a broken rule, or a history that is too large. */
  readonly end: Violation | 'full' | undefined;
  readonly blame?: Blame | undefined;
}
