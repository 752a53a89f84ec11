/** Expected errors of the Raft core, returned as values. */

import type { MessageType } from '#etcd/raft/message.ts';
import type { NodeId } from '#base/brand.ts';

/** Why a proposal was dropped. Nothing was appended, so it is safe to retry. */
export type ProposalDropReason =
  | 'no-leader'
  | 'forwarding-disabled'
  | 'not-in-configuration'
  | 'transfer-in-progress'
  | 'uncommitted-size';

export type RaftError =
  | { readonly type: 'proposal-dropped'; readonly reason: ProposalDropReason }
  /** A local message was received from another node. */
  | { readonly type: 'step-local-message'; readonly message: MessageType }
  /** A response came from a node outside the configuration. */
  | { readonly type: 'peer-not-found'; readonly peer: NodeId }
  | { readonly type: 'unknown-message'; readonly message: string }
  /**
   * An inconsistent or impossible message. `what` names the quantity, `actual` is its value, and
   * `expected` is the limit or required value.
   */
  | {
      readonly type: 'malformed-message';
      readonly message: MessageType;
      readonly what: string;
      readonly expected: number;
      readonly actual: number;
    }
  /** A proposed configuration change that cannot be decoded. */
  | { readonly type: 'malformed-conf-change'; readonly detail: string };

/**
 * Returns etcd's message for an error. The last three are our own, for cases where etcd would stop
 * or continue in an invalid state.
 */
export function formatRaftError(error: RaftError): string {
  switch (error.type) {
    case 'proposal-dropped':
      return 'raft proposal dropped';
    case 'step-local-message':
      return 'raft: cannot step raft local message';
    case 'peer-not-found':
      return 'raft: cannot step as peer not found';
    case 'unknown-message':
      return `raft: unknown message type ${error.message}`;
    case 'malformed-message':
      return `raft: malformed ${error.message}: ${error.what} is ${error.actual}, expected ${error.expected}`;
    case 'malformed-conf-change':
      return `raft: malformed configuration change: ${error.detail}`;
  }
}

/** An error, or undefined on success. */
export type StepResult = RaftError | undefined;

export const dropped = (reason: ProposalDropReason): RaftError => ({
  type: 'proposal-dropped',
  reason,
});

export const malformed = (
  message: MessageType,
  what: string,
  expected: number,
  actual: number,
): RaftError => ({
  type: 'malformed-message',
  message,
  what,
  expected,
  actual,
});
