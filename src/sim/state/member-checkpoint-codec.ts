/** Binary encoding of a member's checkpoint, used in saved runs and in member worker messages. */

import { readBlocks, writeBlocks } from '#base/blocks.ts';
import type { Reader, Writer } from '#base/codec.ts';
import type { MemberCheckpoint } from '#sim/state/member-host.ts';

export function writeMemberCheckpoint(w: Writer, member: MemberCheckpoint): void {
  w.varint(member.actor).bool(member.state !== undefined);
  if (member.state !== undefined) w.bytes(member.state);
  w.bytes(member.disk);
  writeBlocks(w, member.stateBlocks);
  writeBlocks(w, member.diskBlocks);
}

export function readMemberCheckpoint(r: Reader): MemberCheckpoint {
  const actor = r.varint();
  return {
    actor,
    state: r.bool() ? r.bytes() : undefined,
    disk: r.bytes(),
    stateBlocks: readBlocks(r),
    diskBlocks: readBlocks(r),
  };
}
