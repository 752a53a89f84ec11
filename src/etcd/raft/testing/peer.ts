import type { NodeId } from '#base/brand.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import type { MsgStorageAppend, MsgStorageApply } from '#etcd/raft/message.ts';
import type { RawNode } from '#etcd/raft/raw-node.ts';
import type { ConfState, ReadState } from '#etcd/raft/state.ts';

/** A node in a test network, with its storage and its output so far. */
export interface Peer {
  readonly id: NodeId;
  node: RawNode;
  storage: MemoryStorage;
  readonly events: RaftEvent[];
  /** Data of the applied nonempty normal entries, in order. */
  readonly applied: string[];
  appliedEntries: Entry[];
  readonly reads: ReadState[];
  confState: ConfState;
  readonly appendWork: MsgStorageAppend[];
  readonly applyWork: MsgStorageApply[];
  isDown: boolean;
}
