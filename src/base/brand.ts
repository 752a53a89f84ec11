/**
 * The engine's branded types. Each has one constructor, which is the only place that casts. IDs are
 * 64-bit and therefore bigints, while counters that stay below 2^53 are numbers.
 */

declare const brand: unique symbol;
type Brand<T, Name extends string> = T & { readonly [brand]: Name };

/** Raft node and member ID, unsigned 64-bit. 0n means none. */
export type NodeId = Brand<bigint, 'NodeId'>;
/** Raft term, a non-negative integer. */
export type Term = Brand<number, 'Term'>;
/** Raft log index. The first entry is 1, and 0 means "before the log". */
export type LogIndex = Brand<number, 'LogIndex'>;
/** MVCC main revision. An empty store is at 1. */
export type Revision = Brand<number, 'Revision'>;
/** Lease ID, positive signed 64-bit. 0n means no lease. */
export type LeaseId = Brand<bigint, 'LeaseId'>;
/** Virtual time in whole microseconds since the start of the run. */
export type SimTime = Brand<number, 'SimTime'>;
/** Trace event ID: `actor * 2^40 + n` (see {@link eventId}). 0 means no cause. */
export type EventId = Brand<number, 'EventId'>;

export const nodeId = (value: bigint): NodeId => value as NodeId;
export const term = (value: number): Term => value as Term;
export const logIndex = (value: number): LogIndex => value as LogIndex;
export const revision = (value: number): Revision => value as Revision;
export const leaseId = (value: bigint): LeaseId => value as LeaseId;
/** @param micros microseconds since the start of the run */
export const simTime = (micros: number): SimTime => micros as SimTime;

export const NO_NODE = nodeId(0n);
export const NO_EVENT = 0 as EventId;

const ACTOR_STRIDE = 2 ** 40;

/**
 * Packs an event ID.
 * @param actor the emitting actor, below 8192 (0 is the simulator, members start at 1, and clients
 * at 1000)
 * @param n that actor's event counter, from 1 and below 2^40
 */
export const eventId = (actor: number, n: number): EventId => (actor * ACTOR_STRIDE + n) as EventId;
/** Returns the actor that emitted an event. */
export const eventActor = (id: EventId): number => Math.floor(id / ACTOR_STRIDE);

/** Converts an encoded number back to an event ID. */
export const eventIdFromNumber = (value: number): EventId => value as EventId;

export const MICROS_PER_MILLI = 1000;
export const MICROS_PER_SECOND = 1_000_000;
/**
 * Converts milliseconds to whole microseconds.
 * @param ms may be fractional, down to one microsecond
 */
export const millis = (ms: number): number => Math.round(ms * MICROS_PER_MILLI);
