/**
 * A named simulated client with its processes, timers and open calls. Programs are reducers over
 * plain state.
 */

import type { RetryPolicy } from '#terminal/sim-command.ts';
import type { MemberClock } from '#sim/state/sim-member.ts';
import type { Connection, Keepalive, ProgramEffect, ProgramEvent } from '#terminal/program.ts';
import type { EventId } from '#base/brand.ts';
import { PendingMap } from '#base/pending-map.ts';
import type { Serializable } from '#base/serializable.ts';
import type { TraceBuffer } from '#etcd/trace/buffer.ts';
import { TraceWriter } from '#etcd/trace/event.ts';
import type { SimEvent, CallItem } from '#sim/state/event-queue.ts';

/** The program that represents one connection of a real client. */
export const EXTERNAL_PROGRAM = 'outside-client';

/** An unfinished call. Its state is `opening` until it reaches the member. */
export interface ClientCall {
  readonly call: number;
  readonly process: string;
  /** The program's own number for the call. */
  readonly programCall: number;
  readonly member: number;
  readonly endpoint: string;
  readonly method: string;
  state: 'opening' | 'open';
  /** Incarnation of the member that the call reached. */
  incarnation: number;
  /** Response bytes consumed but not yet reported to the member. */
  taken: number;
  /** Set if the program reports consumed bytes itself. Absent in older checkpoints. */
  readonly paced?: true | undefined;
  /** The program's connection options. Absent in older checkpoints. */
  readonly connection?: Connection | undefined;
  /** The opening request, kept while it can still be retried. */
  readonly again: CallItem | undefined;
  /** Number of retries so far. */
  repeats: number;
  /** Set if the client pings the member. `heardAt` is the time of the last response. */
  readonly keepalive?: (Keepalive & { heardAt: number }) | undefined;
}

/**
 * Copies a call with a fixed property order, so that new and restored calls share one object shape.
 */
export const callFrom = (from: ClientCall): ClientCall => ({
  call: from.call,
  process: from.process,
  programCall: from.programCall,
  member: from.member,
  endpoint: from.endpoint,
  method: from.method,
  state: from.state,
  incarnation: from.incarnation,
  taken: from.taken,
  paced: from.paced,
  connection: from.connection,
  again: from.again,
  repeats: from.repeats,
  keepalive: from.keepalive,
});

/** The parent of a process and the parent's number for this child. */
export interface Parent {
  readonly process: string;
  readonly child: number;
  readonly output: 'inherit' | 'piped';
}

/**
 * A process spawned by a program. Until it starts, `waiting` holds its spawn request and any early
 * events.
 */
export interface Child {
  readonly name: string;
  waiting:
    | {
        readonly spawn: Extract<ProgramEffect, { readonly type: 'spawn' }>;
        readonly events: readonly ProgramEvent[];
      }
    | undefined;
}

export interface Process {
  readonly name: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly parent: Parent | undefined;
  /** Live children, keyed by the program's child number. */
  readonly children: Map<number, Child>;
  /** Number of children spawned so far. */
  spawned: number;
  state: Serializable;
  /** Generation of each armed timer. A queued event with a different generation is stale. */
  readonly timers: Map<number, number>;
  nextGeneration: number;
  /**
   * Whether a failed request may still have taken effect, because its connection broke, it timed
   * out, or it was canceled.
   */
  doubt: boolean;
  /** Maps the program's call numbers to the simulator's. */
  readonly calls: PendingMap<number, number>;
}

/**
 * Copies a process with a fixed property order, so that new and restored processes share one object
 * shape.
 */
export const processFrom = (from: Process): Process => ({
  name: from.name,
  argv: from.argv,
  env: from.env,
  parent: from.parent,
  children: from.children,
  spawned: from.spawned,
  state: from.state,
  timers: from.timers,
  nextGeneration: from.nextGeneration,
  doubt: from.doubt,
  calls: from.calls,
});

/**
 * Bytes a client consumes before sending a window update: a quarter of the window, as in gRPC-Go.
 */
export const WINDOW_UPDATE_BYTES = 65_535 >> 2;

export interface ClientActor {
  readonly actor: number;
  readonly name: string;
  /** Set once a real connection has used this client. Absent in older checkpoints. */
  isExternal?: true | undefined;
  /** Set if the name stands for a client group, as long as this client runs nothing. */
  namesGroup?: true | undefined;
  frozen: boolean;
  clock: MemberClock;
  retry: RetryPolicy;
  nextCall: number;
  readonly calls: PendingMap<number, ClientCall>;
  /** Running processes in start order. */
  readonly processes: Map<string, Process>;
  /**
   * Events received while frozen. Bounded by its timers, its open calls and the flow-control
   * windows of its streams.
   */
  backlog: SimEvent[];
  /** Inter-process events of the current step, in order. Empty between steps. */
  readonly between: {
    readonly process: string;
    readonly event: ProgramEvent;
    readonly cause: EventId;
  }[];
  readonly events: TraceWriter;
}

/**
 * Copies a client with a fixed property order, so that new and restored clients share one object
 * shape.
 */
const clientFrom = (from: ClientActor): ClientActor => ({
  actor: from.actor,
  name: from.name,
  isExternal: from.isExternal,
  namesGroup: from.namesGroup,
  frozen: from.frozen,
  clock: from.clock,
  retry: from.retry,
  nextCall: from.nextCall,
  calls: from.calls,
  processes: from.processes,
  backlog: from.backlog,
  between: from.between,
  events: from.events,
});

export function createClient(actor: number, name: string, buffer: TraceBuffer): ClientActor {
  return clientFrom({
    actor,
    name,
    frozen: false,
    clock: { since: 0, base: 0, rate: 1, offset: 0 },
    retry: 'none',
    nextCall: 1,
    calls: new PendingMap(),
    processes: new Map(),
    backlog: [],
    between: [],
    events: new TraceWriter(actor, 1, buffer),
  });
}

export interface ProcessState extends Omit<Process, 'timers' | 'calls' | 'children'> {
  readonly children: readonly (readonly [number, Child])[];
  readonly timers: readonly (readonly [number, number])[];
  readonly calls: readonly (readonly [number, number])[];
}

export interface ClientState extends Omit<
  ClientActor,
  'calls' | 'processes' | 'events' | 'between'
> {
  readonly calls: readonly ClientCall[];
  readonly processes: readonly ProcessState[];
  readonly nextEvent: number;
}

const copies = (
  children: Iterable<readonly [number, Child]>,
): readonly (readonly [number, Child])[] =>
  [...children].map(([number, child]) => [number, { ...child }]);

export function saveClient(client: ClientActor): ClientState {
  const { events, calls, processes, isExternal, namesGroup, between: _, ...rest } = client;
  return {
    ...rest,
    ...(isExternal && { isExternal }),
    ...(namesGroup && { namesGroup }),
    backlog: [...client.backlog],
    calls: [...calls.values()].map((c) => ({ ...c })),
    processes: [...processes.values()].map((p) => ({
      ...p,
      timers: [...p.timers],
      calls: [...p.calls],
      children: copies(p.children),
    })),
    nextEvent: events.next,
  };
}

export function restoreClient(state: ClientState, buffer: TraceBuffer): ClientActor {
  const { nextEvent, calls, processes, ...rest } = state;
  return clientFrom({
    ...rest,
    backlog: [...state.backlog],
    calls: new PendingMap(calls.map((c) => [c.call, callFrom(c)])),
    processes: new Map(
      processes.map((p) => [
        p.name,
        processFrom({
          ...p,
          timers: new Map(p.timers),
          calls: new PendingMap(p.calls),
          children: new Map(copies(p.children)),
        }),
      ]),
    ),
    between: [],
    events: new TraceWriter(state.actor, nextEvent, buffer),
  });
}
