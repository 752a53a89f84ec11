/**
 * Serializes the simulator's state. This includes the trace's hash state but not the trace itself.
 */

import { assert } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { decodeAs, encodePlain } from '#base/serializable.ts';
import { TraceWriter } from '#etcd/trace/event.ts';
import type { EventQueue } from '#sim/state/event-queue.ts';
import { restoreClient, saveClient, type ClientState } from '#sim/state/client.ts';
import type { FilesState } from '#sim/state/files.ts';
import type { LinksState } from '#sim/state/links.ts';
import { restoreSimMember, saveSimMember, type SimMemberState } from '#sim/state/sim-member.ts';
import {
  simMemberOf,
  type HeldProcess,
  type ProcessEnd,
  type SimState,
} from '#sim/state/sim-state.ts';

const FORMAT = 5;
/** The format of a state with `held`, whose processes a reader of format 5 would see as started. */
const HELD_FORMAT = 6;

/** The position in the command list and the time of the last step. */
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
  /** The members. Stored checkpoints use this field name. */
  readonly seats: readonly SimMemberState[];
  /** Member numbers by ID. */
  readonly ids: readonly (readonly [NodeId, number])[];
  readonly starts: number;
  readonly clients: readonly ClientState[];
  readonly exits: readonly (readonly [string, ProcessEnd])[];
  /** Omitted if no process waits for a leader. */
  readonly held?: readonly (readonly [string, HeldProcess])[];
  readonly files: FilesState;
  readonly trace: Bytes;
}

export function saveSim(core: SimState, position: SimPosition): Bytes {
  assert(position.playedAt >= 0, 'cannot save before the first step');
  assert(
    core.slots.every((s) => s.ops.length === 0 && s.inbox.length === 0),
    'cannot save with work pending',
  );
  const state: SavedSimState = {
    format: core.held.size > 0 ? HELD_FORMAT : FORMAT,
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
    ...(core.held.size > 0 && { held: [...core.held] }),
    files: core.files.save(),
    trace: core.trace.save(),
  };
  return encodePlain(state);
}

/** How many commands a run has applied, and how many events its trace has. */
export interface SimProgress {
  readonly applied: number;
  readonly events: number;
}

/**
 * Returns a saved state's progress without loading it, or undefined if it has an unknown format.
 * @throws DecodeError
 */
export function progressOf(bytes: Bytes): SimProgress | undefined {
  const { position, nextEvent = 0 } = decodeAs<Partial<SavedSimState> | undefined>(bytes) ?? {};
  return position && { applied: position.applied, events: nextEvent };
}

/**
 * Loads saved state into a fresh core.
 * @throws DecodeError if the bytes are not a saved simulator or belong to a different cluster.
 */
export function loadSim(core: SimState, bytes: Bytes): SimPosition {
  // Validated below, as far as corruption can be detected.
  const plain = decodeAs<Partial<SavedSimState>>(bytes);
  if (typeof plain !== 'object' || (plain.format !== FORMAT && plain.format !== HELD_FORMAT))
    throw new DecodeError('unsupported simulator state format');
  const state = plain as SavedSimState; // The format number shows that `saveSim` wrote it.
  if (state.seats.length < core.slots.length)
    throw new DecodeError(
      `the saved state has ${state.seats.length} members, expected at least ${core.slots.length}`,
    );
  core.now = state.now;
  core.events = new TraceWriter(0, state.nextEvent);
  for (const saved of state.clients)
    core.clients.set(saved.actor, restoreClient(saved, core.clientEvents));
  core.agenda.restore(state.agenda);
  core.links.restore(state.links);
  for (const [i, saved] of state.seats.entries()) {
    // Members launched during the run exist only in the saved state.
    const name = core.slots[i]?.name ?? saved.name;
    if (name !== saved.name)
      throw new DecodeError(`member ${i + 1} is ${saved.name}, expected ${name}`);
    core.slots[i] = restoreSimMember(saved, core.slots[i]);
  }
  for (const [id, actor] of state.ids) core.slotById.set(id, simMemberOf(core, actor));
  core.starts = state.starts;
  for (const [process, end] of state.exits) core.exits.set(process, end);
  for (const [process, held] of state.held ?? []) core.held.set(process, held);
  core.files.restore(state.files);
  core.trace.restore(state.trace);
  return state.position;
}
