/** The context of a heartbeat, which tells the leader which reads the response confirms. */

import { equalBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import type { LeaderRole, RaftState } from '#etcd/raft/raft-state.ts';

/** A read number is a little-endian 64-bit integer, as in etcd-io/raft. */
const NUMBER_BYTES = 8;

/** Returns the context that confirms every pending read, or no bytes if there is none. */
export function heartbeatContext(raft: RaftState, { reads }: LeaderRole): Bytes {
  const newest = reads.pending.at(-1);
  if (newest === undefined) return EMPTY_BYTES;
  if (raft.settings.broken.confirmReadsByContext === true) return newest.request.context;
  return new Writer(NUMBER_BYTES).u64(BigInt(reads.newest)).finish();
}

/** Returns the number of the newest read that a context vouches for, or 0. */
export function readNumberOf(raft: RaftState, { reads }: LeaderRole, context: Bytes): number {
  if (raft.settings.broken.confirmReadsByContext === true)
    return reads.find((request) => equalBytes(request.context, context));
  return context.length === NUMBER_BYTES ? Number(new Reader(context).u64()) : 0;
}
