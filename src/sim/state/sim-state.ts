/**
 * The simulator's mutable state, shared by transport, delivery, processes and commands. Only
 * `Simulator` creates it.
 */

import type { CallEvent, ProgramEvent, ProgramRegistry } from '#terminal/program.ts';
import { assertDefined } from '#base/assert.ts';
import { simTime, type NodeId, type SimTime, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { TraceBuffer } from '#etcd/trace/buffer.ts';
import { TraceWriter } from '#etcd/trace/event.ts';
import { EventQueue } from '#sim/state/event-queue.ts';
import { createClient, type ClientActor, type Process } from '#sim/state/client.ts';
import { memberAt } from '#sim/state/endpoint.ts';
import { Files } from '#sim/state/files.ts';
import { FIRST_CLIENT, Links, isClient } from '#sim/state/links.ts';
import { createSimMember, type SimMember } from '#sim/state/sim-member.ts';
import { memberConfigs, type RunOptions } from '#sim/run/options.ts';
import { TraceLog } from '#sim/state/trace-log.ts';

/** Something a client sent or received on a call. A canceled call receives nothing further. */
export type ClientCallEvent =
  | {
      readonly type: 'open';
      readonly process: string;
      readonly member: number;
      readonly method: string;
      /** Set for HTTP requests. */
      readonly target?: string;
      readonly body: Bytes;
    }
  | { readonly type: 'send'; readonly body: Bytes }
  | { readonly type: 'cancel' }
  | CallEvent;

/** Observes process output and rejected commands. Must not modify the simulator. */
export interface SimListener {
  started?(process: Process): void;
  output?(process: string, stderr: boolean, data: Bytes): void;
  /** Called with a member's trace output as a step completes. The bytes are never overwritten. */
  member?(actor: number, trace: Bytes): void;
  /** Called with the simulator's own trace output. The bytes are never overwritten. */
  simulator?(trace: Bytes): void;
  /** Called just before a process handles one of its timers. */
  woken?(process: string): void;
  exited?(process: string, code: number): void;
  /** Called for each event on a client's call. `number` is the client's own call number. */
  call?(client: ClientActor, number: number, event: ClientCallEvent, at: SimTime): void;
  /**
   * Called when a recorded command is skipped because it is invalid at its scheduled time, as can
   * happen with a handcrafted URL.
   */
  refused?(at: SimTime, message: string): void;
}

/** Maximum number of exit codes kept. The oldest is evicted first. */
const EXITS_MAX = 4096;
const ROUTES_MAX = 1000;
const CLIENT_BUFFER_BYTES = 32 * 1024;
/** Maximum number of named clients in a run. */
export const CLIENTS_MAX = 1000;

/** `doubt` is set if one of the process's requests may or may not have taken effect. */
export interface ProcessEnd {
  readonly code: number;
  readonly doubt: boolean;
}

/** A process whose program has not started, with the input that it has received so far. */
export interface HeldProcess {
  readonly client: number;
  readonly columns: number;
  readonly cause: EventId;
  readonly input: readonly ProgramEvent[];
}

export interface SimState {
  readonly seed: number;
  readonly options: RunOptions;
  readonly programs: ProgramRegistry;
  readonly agenda: EventQueue;
  readonly links: Links;
  readonly slots: SimMember[];
  readonly clients: Map<number, ClientActor>;
  /** Cache of the clients of running processes. */
  readonly owners: Map<string, ClientActor>;
  readonly slotById: Map<NodeId, SimMember>;
  /**
   * Cache of member numbers by endpoint, with 0 for none. Holds at most {@link ROUTES_MAX} entries.
   */
  readonly routes: Map<string, number>;
  /** Total number of member starts. */
  starts: number;
  /** Process exits by name. */
  readonly exits: Map<string, ProcessEnd>;
  /** The processes that wait for a leader, by name, oldest first. */
  readonly held: Map<string, HeldProcess>;
  readonly files: Files;
  readonly trace: TraceLog;
  /** The simulator's own events. */
  events: TraceWriter;
  /** The buffer that all clients write their events to. */
  readonly clientEvents: TraceBuffer;
  /** µs. */
  now: number;
  listener: SimListener;
}

export function createCore(seed: number, options: RunOptions, programs: ProgramRegistry): SimState {
  const slots = memberConfigs(seed, options).map((config, i) =>
    createSimMember(i + 1, config, seed, options),
  );
  const clients = new Map<number, ClientActor>();
  const core: SimState = {
    seed,
    options,
    programs,
    agenda: new EventQueue(),
    links: new Links(seed, (actor) => actorName(core, actor)),
    slots,
    clients,
    owners: new Map(),
    slotById: new Map(),
    routes: new Map(),
    starts: 0,
    exits: new Map(),
    held: new Map(),
    files: new Files(),
    trace: new TraceLog(),
    events: new TraceWriter(0, 1),
    clientEvents: new TraceBuffer(CLIENT_BUFFER_BYTES),
    now: 0,
    listener: {},
  };
  return core;
}

export const nowOf = (core: SimState): SimTime => simTime(core.now);

export function simMemberOf(core: SimState, actor: number): SimMember {
  return assertDefined(core.slots[actor - 1], () => `member ${actor}`);
}

/** Adds a machine. During a partition, it joins the first side. */
export function addSimMember(core: SimState, slot: SimMember): void {
  core.slots.push(slot);
  const [first, ...others] = core.links.sides;
  if (first !== undefined) core.links.sides = [[...first, slot.actor], ...others];
}

export function clientOf(core: SimState, actor: number): ClientActor {
  return assertDefined(core.clients.get(actor), () => `client ${actor}`);
}

export function actorName(core: SimState, actor: number): string {
  return isClient(actor) ? clientOf(core, actor).name : simMemberOf(core, actor).name;
}

/** Returns the number of the member at an endpoint, or 0 if there is none. */
export function routeTo(core: SimState, endpoint: string): number {
  const known = core.routes.get(endpoint);
  if (known !== undefined) return known;
  const member = memberAt(core.slots, endpoint);
  if (core.routes.size < ROUTES_MAX) core.routes.set(endpoint, member);
  return member;
}

/** Returns the named client, creating it on first use. */
export function getOrCreateClient(core: SimState, name: string): ClientActor {
  const known = findClient(core, name);
  if (known !== undefined) return known;
  const client = createClient(FIRST_CLIENT + core.clients.size, name, core.clientEvents);
  core.clients.set(client.actor, client);
  return client;
}

export function findClient(core: SimState, name: string): ClientActor | undefined {
  for (const client of core.clients.values()) if (client.name === name) return client;
  return undefined;
}

/** Returns the client that owns a running process. */
export function clientOfProcess(core: SimState, process: string): ClientActor | undefined {
  const known = core.owners.get(process);
  if (known !== undefined) return known;
  for (const client of core.clients.values()) {
    if (!client.processes.has(process)) continue;
    core.owners.set(process, client);
    return client;
  }
  return undefined;
}

/** Returns whether a running process, or one whose exit is still known, has this name. */
export const hasProcess = (core: SimState, process: string): boolean =>
  core.exits.has(process) || clientOfProcess(core, process) !== undefined;

export function rememberExit(core: SimState, process: string, end: ProcessEnd): void {
  core.exits.set(process, end);
  if (core.exits.size <= EXITS_MAX) return;
  for (const oldest of core.exits.keys()) {
    core.exits.delete(oldest);
    return;
  }
}

/** Appends the simulator's pending events to the trace. */
export function flushSimulatorEvents(core: SimState): void {
  const trace = core.events.take();
  if (trace.length === 0) return;
  core.trace.append(trace, nowOf(core));
  core.listener.simulator?.(trace);
}

/** Appends the simulator's and the clients' pending events to the trace, in actor order. */
export function flushEvents(core: SimState): void {
  const at = nowOf(core);
  flushSimulatorEvents(core);
  if (!core.clientEvents.isOpen) return;
  for (const { events } of core.clients.values()) core.trace.append(events.take(), at);
}
