/**
 * Network links, one per ordered pair of actors, with latency, loss, cuts and delivery order. Like
 * etcd's peer TCP streams, links between members are FIFO, with a separate stream for snapshots.
 * Each link has its own PRNG stream (`network/<from>-><to>`), so a fault on one link does not shift
 * the random numbers of another.
 */

import type { LatencyRange } from '#terminal/sim-command.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { createPrng, restorePrng, type Prng } from '#base/prng.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';

/** The first client actor number. Members are numbered from 1. */
export const FIRST_CLIENT = 1000;
const STRIDE = 8192;
export const isClient = (actor: number): boolean => actor >= FIRST_CLIENT;

/** Network deliveries and ticks are aligned to a 1 ms grid. */
const GRID_MICROS = 1000;
/** Rounds a time up to the grid. */
export const toGrid = (at: number): number => Math.ceil(at / GRID_MICROS) * GRID_MICROS;

export interface Link {
  readonly from: number;
  readonly to: number;
  cut: boolean;
  latency: LatencyRange | undefined;
  loss: number;
  duplicate: number;
  reorder: number;
  /** Bytes per second, or 0 for unlimited. */
  bandwidth: number;
  /**
   * Time (µs) at which the last message finishes sending. Snapshots use a separate connection with
   * its own time.
   */
  freeAt: number;
  snapshotFreeAt: number;
  /** Arrival time (µs) of the last message on the stream. Later messages cannot overtake it. */
  lastArrival: number;
  /** Arrival time of the last message on the snapshot stream. */
  lastSnapshotArrival: number;
  /** Call segments buffered until the link heals, as in TCP. See {@link HELD_SEGMENTS_MAX}. */
  held: SimEvent[];
  readonly random: Prng;
}

/**
 * Copies a link with a fixed property order, so that new and restored links share one object shape.
 */
const linkFrom = (from: Link): Link => ({
  from: from.from,
  to: from.to,
  cut: from.cut,
  latency: from.latency,
  loss: from.loss,
  duplicate: from.duplicate,
  reorder: from.reorder,
  bandwidth: from.bandwidth,
  freeAt: from.freeAt,
  snapshotFreeAt: from.snapshotFreeAt,
  lastArrival: from.lastArrival,
  lastSnapshotArrival: from.lastSnapshotArrival,
  held: from.held,
  random: from.random,
});

/** Maximum number of segments buffered on a cut client link. Further requests are dropped. */
export const HELD_SEGMENTS_MAX = 4096;

type LinkState = Omit<Link, 'random'> & {
  readonly random: readonly [number, number, number, number];
};

export interface LinksState {
  readonly links: readonly LinkState[];
  readonly sides: readonly (readonly number[])[];
}

/** All links and the current partition. Mutable; owned by the simulator. */
export class Links {
  #seed: number;
  readonly #nameOf: (actor: number) => string;
  readonly #links = new Map<number, Link>();
  #sides: readonly (readonly number[])[] = [];
  /** False while no link has been cut since the last heal. */
  #mayHaveCuts = false;

  constructor(seed: number, nameOf: (actor: number) => string) {
    this.#seed = seed;
    this.#nameOf = nameOf;
  }

  get(from: number, to: number): Link {
    const key = from * STRIDE + to;
    const known = this.#links.get(key);
    if (known !== undefined) return known;
    const random = this.#streamOf(from, to);
    const link = linkFrom({
      from,
      to,
      cut: false,
      latency: undefined,
      loss: 0,
      duplicate: 0,
      reorder: 0,
      bandwidth: 0,
      freeAt: 0,
      snapshotFreeAt: 0,
      lastArrival: 0,
      lastSnapshotArrival: 0,
      held: [],
      random,
    });
    this.#links.set(key, link);
    return link;
  }

  #streamOf(from: number, to: number): Prng {
    return createPrng(this.#seed, `network/${this.#nameOf(from)}->${this.#nameOf(to)}`);
  }

  /** Switches every link's PRNG stream to a different seed. */
  reseed(seed: number): void {
    this.#seed = seed;
    for (const { from, to, random } of this.#links.values())
      random.load(this.#streamOf(from, to).save());
  }

  /** Returns the links used so far, in order of first use. */
  all(): readonly Link[] {
    return [...this.#links.values()];
  }

  /** Actor numbers on each side of the partition. Empty if there is no partition. */
  get sides(): readonly (readonly number[])[] {
    return this.#sides;
  }

  /** The caller must assign every member to a side. A client on no side can reach all members. */
  set sides(sides: readonly (readonly number[])[]) {
    this.#sides = sides;
  }

  /** If this is false, no link is blocked. */
  get mayBlock(): boolean {
    return this.#mayHaveCuts || this.#sides.length > 0;
  }

  /** Returns whether the link is cut or crosses the partition. */
  isBlocked(link: Pick<Link, 'from' | 'to' | 'cut'>): boolean {
    if (link.cut) return true;
    if (this.#sides.length === 0) return false;
    const from = this.#sideOf(link.from);
    const to = this.#sideOf(link.to);
    return from !== -1 && to !== -1 && from !== to;
  }

  /** Like `isBlocked`, but takes actor numbers and does not create the link. */
  isCut(from: number, to: number): boolean {
    return this.isBlocked(this.find(from, to) ?? { from, to, cut: false });
  }

  /** Returns whether any message can get through, which a cut or a total loss prevents. */
  carries(from: number, to: number): boolean {
    return !this.isCut(from, to) && this.find(from, to)?.loss !== 1;
  }

  /** Returns the link if it has been used. */
  find(from: number, to: number): Readonly<Link> | undefined {
    return this.#links.get(from * STRIDE + to);
  }

  #sideOf(actor: number): number {
    return this.#sides.findIndex((side) => side.includes(actor));
  }

  /** Applies the given settings and keeps the others. */
  change(link: Link, settings: Partial<Link>): void {
    link.cut = settings.cut ?? link.cut;
    this.#mayHaveCuts ||= link.cut;
    link.latency = settings.latency ?? link.latency;
    link.loss = settings.loss ?? link.loss;
    link.duplicate = settings.duplicate ?? link.duplicate;
    link.reorder = settings.reorder ?? link.reorder;
    link.bandwidth = settings.bandwidth ?? link.bandwidth;
  }

  /** Returns whether `heal` would change nothing. */
  isHealthy(): boolean {
    return (
      this.#sides.length === 0 &&
      this.all().every(
        ({ cut, latency, loss, duplicate, reorder, bandwidth }) =>
          !cut && latency === undefined && loss + duplicate + reorder + bandwidth === 0,
      )
    );
  }

  /** Resets every link and removes the partition. */
  heal(): void {
    this.#sides = [];
    this.#mayHaveCuts = false;
    for (const link of this.#links.values()) {
      link.cut = false;
      link.latency = undefined;
      link.loss = 0;
      link.duplicate = 0;
      link.reorder = 0;
      link.bandwidth = 0;
    }
  }

  save(): LinksState {
    return {
      links: this.all().map((link) => ({ ...link, random: link.random.save() })),
      sides: this.#sides,
    };
  }

  restore(state: LinksState): void {
    this.#links.clear();
    for (const saved of state.links)
      this.#links.set(
        saved.from * STRIDE + saved.to,
        linkFrom({ ...saved, held: [...saved.held], random: restorePrng(saved.random) }),
      );
    this.#sides = state.sides;
    this.#mayHaveCuts = state.links.some(({ cut }) => cut);
  }
}

/**
 * Maximum number of times a heavy-tailed range is halved. One sample in 2^SPIKE_HALVINGS is uniform
 * over the full range.
 */
const SPIKE_HALVINGS = 8;

/**
 * Returns the time from now until a message of this size is fully sent, after earlier messages on
 * the same connection.
 */
export function sendMicros(link: Link, now: number, bytes: number, snapshot: boolean): number {
  if (link.bandwidth === 0) return 0;
  const start = Math.max(now, snapshot ? link.snapshotFreeAt : link.freeAt);
  const end = start + Math.ceil((bytes * MICROS_PER_SECOND) / link.bandwidth);
  if (snapshot) link.snapshotFreeAt = end;
  else link.freeAt = end;
  return end - now;
}

/** Returns whether two ranges have the same distribution. */
export const sameLatency = (a: LatencyRange, b: LatencyRange): boolean =>
  a.minMicros === b.minMicros && a.maxMicros === b.maxMicros && a.spiky === b.spiky;

/** Returns whether a link has its default settings. */
export const isDefaultLink = ({
  cut,
  latency,
  loss,
  duplicate,
  reorder,
  bandwidth,
}: Link): boolean =>
  !cut &&
  latency === undefined &&
  loss === 0 &&
  duplicate === 0 &&
  reorder === 0 &&
  bandwidth === 0;

/**
 * Samples a latency in µs from an inclusive range. Uses only integers so that all platforms get the
 * same result.
 */
export function sampleLatency(range: LatencyRange, random: Prng): number {
  let width = range.maxMicros - range.minMicros;
  if (range.spiky === true) {
    let halvings = SPIKE_HALVINGS;
    while (halvings > 0 && random.nextBelow(2) === 0) halvings--;
    width = Math.floor(width / 2 ** halvings);
  }
  return width === 0 ? range.minMicros : range.minMicros + random.nextBelow(width + 1);
}

export const isSlower = (range: LatencyRange | undefined, usual: LatencyRange): boolean =>
  range !== undefined && range.maxMicros > usual.maxMicros;
