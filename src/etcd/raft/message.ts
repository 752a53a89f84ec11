/**
 * Raft messages, named as in etcd, as a union discriminated by `type`. Each has only the fields
 * that it uses.
 *
 * Term 0 marks messages that are local or independent of the term (MsgProp, MsgReadIndex).
 * Pre-votes carry the prospective term, and all others carry the sender's term.
 */

import { nodeId, type LogIndex, type NodeId, type Term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Entry, Proposal } from '#etcd/raft/log/entry.ts';
import type { HardState, Snapshot } from '#etcd/raft/state.ts';

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/** Local: start an election. */
export interface MsgHup extends Envelope {
  readonly type: 'MsgHup';
}
/** Local: the leader should send heartbeats. */
export interface MsgBeat extends Envelope {
  readonly type: 'MsgBeat';
}
/** Entries to append, proposed by the application or forwarded by a follower. */
export interface MsgProp extends Envelope {
  readonly type: 'MsgProp';
  readonly entries: readonly Proposal[];
}
/** AppendEntries (paper §5.3). `logTerm` and `index` identify the entry preceding `entries`. */
export interface MsgApp extends Envelope {
  readonly type: 'MsgApp';
  readonly logTerm: Term;
  readonly index: LogIndex;
  readonly entries: readonly Entry[];
  readonly commit: LogIndex;
}
/**
 * Response to MsgApp and MsgSnap. The log is durable up to `index`, or, if `reject` is set, the
 * entry at `index` did not match. See also {@link isTermRejection}.
 */
export interface MsgAppResp extends Envelope {
  readonly type: 'MsgAppResp';
  readonly index: LogIndex;
  readonly reject: boolean;
  /** On rejection, an estimate of the last matching index. Its term is in `logTerm`. */
  readonly rejectHint: LogIndex;
  readonly logTerm: Term;
}
/**
 * RequestVote (paper §5.2) or a pre-vote (dissertation §9.6). `logTerm` and `index` identify the
 * candidate's last entry.
 */
export interface MsgVote extends Envelope {
  readonly type: 'MsgVote' | 'MsgPreVote';
  readonly logTerm: Term;
  readonly index: LogIndex;
  /** Whether the election is part of a leadership transfer, which bypasses leader leases. */
  readonly transfer: boolean;
}
export interface MsgVoteResp extends Envelope {
  readonly type: 'MsgVoteResp' | 'MsgPreVoteResp';
  readonly reject: boolean;
}
/** InstallSnapshot (paper §7). */
export interface MsgSnap extends Envelope {
  readonly type: 'MsgSnap';
  readonly snapshot: Snapshot;
}
/** A leader's heartbeat. `context` identifies the latest read request awaiting confirmation. */
export interface MsgHeartbeat extends Envelope {
  readonly type: 'MsgHeartbeat';
  readonly commit: LogIndex;
  readonly context: Bytes;
}
export interface MsgHeartbeatResp extends Envelope {
  readonly type: 'MsgHeartbeatResp';
  readonly context: Bytes;
}
/** Local: the last message to `from` was not delivered. */
export interface MsgUnreachable extends Envelope {
  readonly type: 'MsgUnreachable';
}
/** Local: the snapshot sent to `from` was delivered, or failed if `reject` is set. */
export interface MsgSnapStatus extends Envelope {
  readonly type: 'MsgSnapStatus';
  readonly reject: boolean;
}
/** Local: check that a quorum was active during the last election timeout. */
export interface MsgCheckQuorum extends Envelope {
  readonly type: 'MsgCheckQuorum';
}
/** Requests a leadership transfer to `from`. */
export interface MsgTransferLeader extends Envelope {
  readonly type: 'MsgTransferLeader';
}
/** Instructs a follower to campaign immediately (dissertation §3.10). */
export interface MsgTimeoutNow extends Envelope {
  readonly type: 'MsgTimeoutNow';
}
/** Requests a read index for a linearizable read. */
export interface MsgReadIndex extends Envelope {
  readonly type: 'MsgReadIndex';
  readonly context: Bytes;
}
export interface MsgReadIndexResp extends Envelope {
  readonly type: 'MsgReadIndexResp';
  readonly index: LogIndex;
  readonly context: Bytes;
}
/** To the append thread: write this data in order, then deliver `responses`. */
export interface MsgStorageAppend extends Envelope {
  readonly type: 'MsgStorageAppend';
  readonly entries: readonly Entry[];
  readonly hardState: HardState | undefined;
  readonly snapshot: Snapshot | undefined;
  readonly responses: readonly Message[];
}
/**
 * From the append thread: the snapshot is durable, and so is the log up to (`logTerm`, `index`)
 * unless `index` is 0.
 */
export interface MsgStorageAppendResp extends Envelope {
  readonly type: 'MsgStorageAppendResp';
  readonly logTerm: Term;
  readonly index: LogIndex;
  readonly snapshot: Snapshot | undefined;
}
/** To the apply thread: apply these entries, then deliver `responses`. */
export interface MsgStorageApply extends Envelope {
  readonly type: 'MsgStorageApply';
  readonly entries: readonly Entry[];
  readonly responses: readonly Message[];
}
/** From the apply thread: these entries have been applied. */
export interface MsgStorageApplyResp extends Envelope {
  readonly type: 'MsgStorageApplyResp';
  readonly entries: readonly Entry[];
}
/** Local: makes a follower forget its leader, so that it can vote before its election timeout. */
export interface MsgForgetLeader extends Envelope {
  readonly type: 'MsgForgetLeader';
}

export type Message =
  | MsgHup
  | MsgBeat
  | MsgProp
  | MsgApp
  | MsgAppResp
  | MsgVote
  | MsgVoteResp
  | MsgSnap
  | MsgHeartbeat
  | MsgHeartbeatResp
  | MsgUnreachable
  | MsgSnapStatus
  | MsgCheckQuorum
  | MsgTransferLeader
  | MsgTimeoutNow
  | MsgReadIndex
  | MsgReadIndexResp
  | MsgStorageAppend
  | MsgStorageAppendResp
  | MsgStorageApply
  | MsgStorageApplyResp
  | MsgForgetLeader;

export type MessageType = Message['type'];

/** All message types, ordered by etcd's stable type numbers. */
export const MESSAGE_TYPES = [
  'MsgHup',
  'MsgBeat',
  'MsgProp',
  'MsgApp',
  'MsgAppResp',
  'MsgVote',
  'MsgVoteResp',
  'MsgSnap',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgUnreachable',
  'MsgSnapStatus',
  'MsgCheckQuorum',
  'MsgTransferLeader',
  'MsgTimeoutNow',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgStorageAppend',
  'MsgStorageAppendResp',
  'MsgStorageApply',
  'MsgStorageApplyResp',
  'MsgForgetLeader',
] as const satisfies readonly MessageType[];

/** Address of the log-writing thread when storage writes are asynchronous. */
export const APPEND_THREAD = nodeId(2n ** 64n - 1n);
/** Address of the apply thread when storage writes are asynchronous. */
export const APPLY_THREAD = nodeId(2n ** 64n - 2n);

export const isStorageThread = (id: NodeId): boolean => id === APPEND_THREAD || id === APPLY_THREAD;

const LOCAL: ReadonlySet<MessageType> = new Set([
  'MsgHup',
  'MsgBeat',
  'MsgUnreachable',
  'MsgSnapStatus',
  'MsgCheckQuorum',
  'MsgStorageAppend',
  'MsgStorageAppendResp',
  'MsgStorageApply',
  'MsgStorageApplyResp',
]);

const RESPONSES: ReadonlySet<MessageType> = new Set([
  'MsgAppResp',
  'MsgVoteResp',
  'MsgHeartbeatResp',
  'MsgUnreachable',
  'MsgReadIndexResp',
  'MsgPreVoteResp',
  'MsgStorageAppendResp',
  'MsgStorageApplyResp',
]);

/**
 * Returns whether a response rejects a leader's message for its stale term. Every log matches at
 * index 0, so a rejection of that index cannot mean a mismatch.
 */
export const isTermRejection = (message: Message): boolean =>
  message.type === 'MsgAppResp' && message.reject && message.index === 0;

/** Returns whether the message type never comes from another node. */
export const isLocalMessage = (type: MessageType): boolean => LOCAL.has(type);
/** Returns whether only a tracked peer or a storage thread should send this message type. */
export const isResponseMessage = (type: MessageType): boolean => RESPONSES.has(type);
