/** The state of a world as bytes. The trace's hash state is in it, the trace itself is not. */

import { assert } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { decodePlain, encodePlain, type Serializable } from '#base/serializable.ts';
import { TraceWriter } from '#etcd/trace/event.ts';
import type { EventQueue } from '#sim/state/event-queue.ts';
import { restoreClient, saveClient, type ClientState } from '#sim/state/client.ts';
import type { FilesState } from '#sim/state/files.ts';
import type { LinksState } from '#sim/state/links.ts';
import { restoreSimMember, saveSimMember, type SimMemberState } from '#sim/state/sim-member.ts';
import { simMemberOf, type ProcessEnd, type SimState } from '#sim/state/sim-state.ts';

const FORMAT = 5;

/** Where the command list and the clock of instants stand. */
export interface SimPosition {
  readonly applied: number;
  readonly playedAt: number;
}

interface SavedSimState {
  readonly format: number;
  readonly position: SimPosition;
  readonly now: number;
  readonly nextEvent: number;
  readonly agenda: ReturnType<EventQueue['save']>;
  readonly links: LinksState;
  /** The slots, under the name that stored checkpoints have. */
  readonly seats: readonly SimMemberState[];
  /** Numbers of members by their ids. */
  readonly ids: readonly (readonly [NodeId, number])[];
  readonly starts: number;
  readonly clients: readonly ClientState[];
  readonly exits: readonly (readonly [string, ProcessEnd])[];
  readonly files: FilesState;
  readonly trace: Bytes;
}

export function saveSim(core: SimState, position: SimPosition): Bytes {
  assert(position.playedAt >= 0, 'a world is saved after its first instant');
  assert(
    core.slots.every((s) => s.ops.length === 0 && s.inbox.length === 0),
    'no work is left between instants',
  );
  const state: SavedSimState = {
    format: FORMAT,
    position: position,
    now: core.now,
    nextEvent: core.events.next,
    agenda: core.agenda.save(),
    links: core.links.save(),
    seats: core.slots.map(saveSimMember),
    ids: [...core.slotById].map(([id, slot]) => [id, slot.actor] as const),
    starts: core.starts,
    clients: [...core.clients.values()].map(saveClient),
    exits: [...core.exits],
    files: core.files.save(),
    trace: core.trace.save(),
  };
  return encodePlain(state as unknown as Serializable); // all parts are plain data; interfaces have no index signature
}

/** Fills a fresh core. @throws DecodeError if the bytes are no saved world, or of another cluster */
export function loadSim(core: SimState, bytes: Bytes): SimPosition {
  const plain = decodePlain(bytes) as unknown as Partial<SavedSimState>; // checked below as far as a damaged file can be told from a whole one
  if (typeof plain !== 'object' || plain.format !== FORMAT)
    throw new DecodeError('not a saved world of this format');
  const state = plain as SavedSimState; // the format was written by saveSim
  if (state.seats.length < core.slots.length)
    throw new DecodeError(
      `a world of ${state.seats.length} members, expected at least ${core.slots.length}`,
    );
  core.now = state.now;
  core.events = new TraceWriter(0, state.nextEvent);
  for (const saved of state.clients) core.clients.set(saved.actor, restoreClient(saved));
  core.agenda.restore(state.agenda);
  core.links.restore(state.links);
  for (const [i, saved] of state.seats.entries()) {
    const name = core.slots[i]?.name ?? saved.name; // members that were launched later come with the state
    if (name !== saved.name)
      throw new DecodeError(`member ${i + 1} is ${saved.name}, expected ${name}`);
    core.slots[i] = restoreSimMember(saved, core.slots[i]);
  }
  for (const [id, actor] of state.ids) core.slotById.set(id, simMemberOf(core, actor));
  core.starts = state.starts;
  for (const [process, end] of state.exits) core.exits.set(process, end);
  core.files.restore(state.files);
  core.trace.restore(state.trace);
  return state.position;
}
