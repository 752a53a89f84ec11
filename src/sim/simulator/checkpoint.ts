/**
 * A whole run at one moment: the world and every member with its disk. From it the run continues as if it had never
 * stopped.
 */

import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import type { MemberCheckpoint, RestoreInfo, SyncNodeHost } from '#sim/state/member-host.ts';
import { Simulator, type SimSetup } from '#sim/simulator/simulator.ts';

export interface Checkpoint {
  /** `Simulator.save()`. */
  readonly world: Bytes;
  /** All members, by number. */
  readonly members: readonly MemberCheckpoint[];
}

export function encodeCheckpoint(checkpoint: Checkpoint): Bytes {
  // With room for all from the start: growing to megabytes takes as long as writing them.
  const parts = checkpoint.members.flatMap((m) => [
    m.state,
    m.disk,
    ...m.stateBlocks,
    ...m.diskBlocks,
  ]);
  const w = new Writer(
    parts.reduce((sum, part) => sum + (part?.length ?? 0) + 8, checkpoint.world.length + 64),
  );
  w.bytes(checkpoint.world).varint(checkpoint.members.length);
  for (const member of checkpoint.members) {
    w.varint(member.actor).bool(member.state !== undefined);
    if (member.state !== undefined) w.bytes(member.state);
    w.bytes(member.disk);
    writeBlocks(w, member.stateBlocks);
    writeBlocks(w, member.diskBlocks);
  }
  return w.finish();
}

/** @throws DecodeError on bytes that are no checkpoint */
export function decodeCheckpoint(bytes: Bytes): Checkpoint {
  const r = new Reader(bytes);
  const world = r.bytes();
  const members: MemberCheckpoint[] = [];
  for (let n = r.varint(); n > 0; n--) members.push(readMember(r));
  return { world, members };
}

function readMember(r: Reader): MemberCheckpoint {
  const actor = r.varint();
  return {
    actor,
    state: r.bool() ? r.bytes() : undefined,
    disk: r.bytes(),
    stateBlocks: readBlocks(r),
    diskBlocks: readBlocks(r),
  };
}

/** The blocks of a member's checkpoint. */
export function writeBlocks(w: Writer, blocks: readonly Bytes[]): void {
  w.varint(blocks.length);
  for (const block of blocks) w.bytes(block);
}

/** Each is a copy: blocks live longer than what they came in. */
export const readBlocks = (r: Reader): readonly Bytes[] =>
  Array.from({ length: r.varint() }, () => r.copy());

/** Between two instants. */
export function takeCheckpoint(sim: Simulator, host: SyncNodeHost): Checkpoint {
  return { world: sim.save(), members: sim.core.slots.map((slot) => host.checkpoint(slot.actor)) };
}

/** What a host needs to put a member back; undefined for one that never started. */
export function restoreInfo(sim: Simulator, actor: number): RestoreInfo | undefined {
  const slot = sim.core.slots[actor - 1];
  return slot?.info === undefined ? undefined : { config: slot.config, info: slot.info };
}

/** Continues from a checkpoint with the members in `host`. @throws DecodeError */
export function restoreCheckpoint(
  setup: SimSetup,
  checkpoint: Checkpoint,
  host: SyncNodeHost,
): Simulator {
  const sim = Simulator.restore(setup, checkpoint.world);
  for (const member of checkpoint.members) {
    const how = restoreInfo(sim, member.actor);
    if (how !== undefined) host.restore(member, how);
  }
  return sim;
}
