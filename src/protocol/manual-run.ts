/**
 * A run of the Raft core in which time stands still, and only moves make anything happen. Puzzles
 * and practice problems use it. Members are named S1, S2 and so on, as in the paper.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';
import type { AppliedRule } from '#protocol/raft-rules.ts';

/** Every member starts as a follower in term 0, with an empty log. */
export interface ManualSetup {
  readonly members: number;
  readonly broken?: readonly BrokenRule[];
  readonly maxAppendEntries?: number;
}

/** A reply has the same kind whether it accepts or refuses, so moves survive a change of rules. */
export type MessageFamily =
  | 'vote'
  | 'vote-reply'
  | 'append'
  | 'append-reply'
  | 'heartbeat'
  | 'heartbeat-reply';

export interface MessageAddress {
  readonly from: string;
  readonly to: string;
  readonly family: MessageFamily;
  /** Its position among the waiting messages with the same three fields. The oldest is 1. */
  readonly position: number;
}

export type Move =
  | { readonly type: 'deliver' | 'drop' | 'duplicate'; readonly message: MessageAddress }
  /** Delivers the waiting messages and all that they cause, oldest first. */
  | { readonly type: 'deliver-all' }
  /** `timeout` fires an election timer, and `heartbeat` a leader's heartbeat timer. */
  | { readonly type: 'timeout' | 'heartbeat' | 'crash' | 'restart'; readonly member: string }
  /** A new client writes the next example value to `x`, or reads `x`. */
  | { readonly type: 'write' | 'read'; readonly member: string }
  | { readonly type: 'cut' | 'heal'; readonly member: string; readonly peer: string }
  /** Cuts or heals all of a member's links. */
  | { readonly type: 'isolate' | 'reconnect'; readonly member: string }
  /** Asks `member` to remove `peer` from the cluster. */
  | { readonly type: 'remove'; readonly member: string; readonly peer: string };

export interface WaitingMessage extends MessageView {
  readonly address: MessageAddress;
}

export interface ManualRequest {
  readonly client: string;
  readonly member: string;
  readonly type: 'write' | 'read';
  /** The value written, or the one that a completed read found. */
  readonly value: string | undefined;
  readonly outcome: 'pending' | 'ok' | 'error';
  /** Set for a read whose result no order of the requests explains. */
  readonly isStale?: true;
}

/** A vote that was cast, even if the voter has since forgotten or replaced it. */
export interface Ballot {
  readonly voter: string;
  readonly term: number;
  readonly candidate: string;
}

/** An election that was won, and the number of voters at that time. */
export interface Victory {
  readonly leader: string;
  readonly term: number;
  readonly voters: number;
}

/** The state between two moves. */
export interface ManualView extends Pick<Frame, 'members' | 'links' | 'membership' | 'tallies'> {
  readonly messages: readonly WaitingMessage[];
  readonly requests: readonly ManualRequest[];
  readonly ballots: readonly Ballot[];
  readonly victories: readonly Victory[];
  /** The value of `x` on each member that has one. */
  readonly values: Readonly<Record<string, string>>;
  /** The messages that the last move delivered or lost, in order. */
  readonly handled: readonly WaitingMessage[];
  /** The rules that members applied in the last move. */
  readonly rules: readonly AppliedRule[];
}

export interface ManualStep {
  readonly move: Move;
  readonly after: ManualView;
}

/** A run that the page can step through. */
export interface ManualReplay {
  readonly start: ManualView;
  readonly steps: readonly ManualStep[];
}

/** Returns the candidates that a member has voted for in a term, of which Raft allows one. */
export const choicesOf = (
  { ballots }: Pick<ManualView, 'ballots'>,
  name: string,
  term: number,
): readonly string[] => [
  ...new Set(ballots.filter((b) => b.voter === name && b.term === term).map((b) => b.candidate)),
];

/** Returns undefined unless a member won the election of a term. */
export const victoryOf = (
  { victories }: Pick<ManualView, 'victories'>,
  name: string,
  term: number,
): Victory | undefined => victories.find((each) => each.leader === name && each.term === term);
