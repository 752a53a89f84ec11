/** Messages in flight between members and clients, and the state of each one-way link. */

import type { Choice } from '#analysis/build-raft/simulator/action.ts';
import { Heap } from '#base/heap.ts';
import type { Prng } from '#base/prng.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

export interface LinkSettings {
  /** A `cut` link drops messages, and a `held` one keeps them until they are released. */
  readonly mode: 'open' | 'cut' | 'held';
  readonly loss: number;
  /** Applies between members only. */
  readonly duplication: number;
  readonly maxDelayMs: number;
}

export const HEALTHY_LINK: LinkSettings = { mode: 'open', loss: 0, duplication: 0, maxDelayMs: 10 };

/** Duplication pauses at this load, or it would grow exponentially if every message is answered. */
const BUSY_PACKETS = 24;

export interface Packet {
  readonly from: string;
  readonly to: string;
  readonly delivery: Choice;
}

/** Returns the messages and replies that a call sent. */
export function packetsOf({ id: sentBy, member: from, effects }: HandlerRan): Packet[] {
  const packets: Packet[] = [];
  const sent = new Map<string, number>();
  let replies = 0;
  for (const effect of effects) {
    if (effect.type === 'send') {
      const { to } = effect;
      const nth = sent.get(to) ?? 0;
      sent.set(to, nth + 1);
      packets.push({ from, to, delivery: { type: 'message', member: to, sentBy, nth } });
    } else if (effect.type === 'reply') {
      const delivery = { type: 'response', sentBy, nth: replies++ } as const;
      packets.push({ from, to: effect.clientId, delivery });
    }
  }
  return packets;
}

interface Scheduled extends Packet {
  readonly at: number;
  readonly order: number;
}

export class Network {
  private readonly random: Prng;
  /** Packets that reached a held link, oldest first. */
  held: Packet[] = [];
  /** If set, every packet takes exactly this long. */
  fixedDelayMs: number | undefined;
  readonly #links = new Map<string, LinkSettings>();
  readonly #inFlight = new Heap<Scheduled>((a, b) => (a.at - b.at || a.order - b.order) < 0);
  #sent = 0;

  constructor(random: Prng) {
    this.random = random;
  }

  link(from: string, to: string): LinkSettings {
    return this.#links.get(`${from}>${to}`) ?? HEALTHY_LINK;
  }

  /** Settings that are left out become healthy. */
  setLink(from: string, to: string, settings: Partial<LinkSettings>): void {
    this.#links.set(`${from}>${to}`, { ...HEALTHY_LINK, ...settings });
  }

  /** Makes every link healthy. Packets that are already in flight keep their delays. */
  heal(): void {
    this.#links.clear();
  }

  /** Drops the packets, in flight or held, that fail the test. */
  keepOnly(test: (packet: Packet) => boolean): void {
    this.#inFlight.filter(test);
    this.held = this.held.filter(test);
  }

  send(now: number, packet: Packet): void {
    const { from, to, delivery } = packet;
    const { mode, loss, duplication, maxDelayMs } = this.link(from, to);
    if (mode === 'held') this.held.push(packet);
    if (mode !== 'open' || this.random.nextFloat() < loss) return;
    const isDuplicated =
      delivery.type === 'message' &&
      this.#inFlight.size < BUSY_PACKETS &&
      this.random.nextFloat() < duplication;
    for (let copies = isDuplicated ? 2 : 1; copies > 0; copies--) {
      const at =
        this.fixedDelayMs === undefined
          ? now + 1 + (maxDelayMs - 1) * this.random.nextFloat()
          : now + this.fixedDelayMs;
      this.#inFlight.push({ from, to, delivery, at, order: this.#sent++ });
    }
  }

  /** The number of packets that have been put in flight. */
  get sent(): number {
    return this.#sent;
  }

  /** The packets in flight with their arrival times, in no particular order. */
  get inFlight(): readonly Scheduled[] {
    return this.#inFlight.items();
  }

  get nextArrival(): number {
    return this.#inFlight.peek()?.at ?? Infinity;
  }

  /** Removes the next packet, and returns it unless its link has been cut or held meanwhile. */
  arrive(): Packet | undefined {
    const packet = this.#inFlight.pop();
    if (packet === undefined) return undefined;
    const { mode } = this.link(packet.from, packet.to);
    if (mode === 'held') this.held.push(packet);
    return mode === 'open' ? packet : undefined;
  }
}
