/**
 * Lets a call overtake an earlier one that has not been answered, as etcd's concurrent handlers do.
 *
 * The later call may arrive in a different TCP read, or on a different connection, so the earlier
 * one has to wait for it. It waits outside the simulator. The run therefore records the new order,
 * and replays without this code.
 */

import { createPrng, type Prng } from '#base/prng.ts';
import { describeCall, isRead, sharesKey } from '#node/cli/playground/chaos/call-description.ts';
import type { Backend, BackendConnection } from '#node/server/connection.ts';
import type { CallInterceptor } from '#node/server/headless-setup.ts';
import type { ExternalInput, ExternalRequest } from '#sim/external-clients/input.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** How long a call waits for a later one. Clients are slower while they warm up. */
const FIRST_WAIT_MICROS = 20_000;
const WAIT_MICROS = 10_000;
/** Limits the wait for the later call's reply, which may depend on the held call. */
const REPLY_MICROS = 100_000;
/** One call in this many is held. Misses raise it, so that sequential programs stay fast. */
const INTERVAL_MIN = 2;
const INTERVAL_MAX = 16;
const MISSES_PER_STEP = 4;
const MISSES_MAX = (INTERVAL_MAX - INTERVAL_MIN) * MISSES_PER_STEP;
const LISTED_MAX = 20;
/** Rows reserved for other swaps, because the order of different keys can matter too. */
const OTHERS_LISTED_MIN = 4;

export interface Swap {
  readonly isSameKey: boolean;
  /** Counts the swaps with the same `isSameKey` from 1, since the start or the last reset. */
  readonly number: number;
  readonly atMicros: number;
  readonly earlier: string;
  readonly later: string;
}

interface Call {
  readonly connection: BackendConnection;
  readonly request: ExternalRequest;
}

interface HeldCall extends Call {
  /** The rest of the call's stream, in order. */
  readonly following: ExternalInput[];
  later?: Call;
  /** Set by the next poll, because simulated time is out of date when input arrives. */
  releaseAt?: number | undefined;
}

type Clock = Pick<Simulator, 'now'>;

/** Mutable; one per seed. Holds at most one call at a time. */
export class CallSwapper implements CallInterceptor {
  readonly #random: Prng;
  #sim: Clock | undefined;
  #held: HeldCall | undefined;
  /** Rises when no call overtakes a held one, and falls when one does. */
  #misses = 0;
  #swaps: Record<'sameKey' | 'others', Swap[]> = { sameKey: [], others: [] };
  #count = 0;

  constructor(seed: number) {
    this.#random = createPrng(seed, 'application-chaos/swaps');
  }

  /** The first and last swaps since the start or the last reset, those of the same key first. */
  get swaps(): readonly Swap[] {
    return [...this.#swaps.sameKey, ...this.#swaps.others];
  }

  /** The number of all swaps. */
  get count(): number {
    return this.#count;
  }

  wrap(backend: Backend, wake: () => void): Backend {
    return {
      warn: backend.warn,
      connect: (about, listener) => {
        const releaseOwn = (): void => {
          if (this.#held?.connection === connection) this.#release();
        };
        const connection: BackendConnection = backend.connect(about, {
          call: (call, event) => {
            const later = this.#held?.later;
            if (later?.connection === connection && later.request.call === call)
              this.#release(true);
            listener.call(call, event);
          },
          ended: (refusal) => {
            releaseOwn();
            listener.ended(refusal);
          },
          reset: () => {
            releaseOwn();
            listener.reset?.();
          },
        });
        return {
          send: (input) => {
            this.#send(connection, input);
            if (this.#held?.request === input) wake();
          },
          close: () => {
            releaseOwn();
            connection.close();
          },
          isSilent: () => connection.isSilent(),
        };
      },
    };
  }

  poll(sim: Clock): void {
    if (sim !== this.#sim) this.#swaps = { sameKey: [], others: [] };
    this.#sim = sim;
    const held = this.#held;
    if (held === undefined) return;
    held.releaseAt ??= sim.now + this.#waitMicros(held);
    if (sim.now >= held.releaseAt) this.#release();
  }

  get wakeAt(): number {
    return this.#held?.releaseAt ?? Infinity;
  }

  #waitMicros({ later }: HeldCall): number {
    if (later !== undefined) return REPLY_MICROS;
    return this.#misses < MISSES_PER_STEP ? FIRST_WAIT_MICROS : WAIT_MICROS;
  }

  #send(connection: BackendConnection, input: ExternalInput): void {
    if (input.do === 'call' || input.do === 'http') this.#open({ connection, request: input });
    else if (this.#held?.connection === connection && this.#held.request.call === input.call) {
      this.#held.following.push(input);
      if (input.do === 'cancel') this.#release();
    } else connection.send(input);
  }

  #open(call: Call): void {
    const { connection, request } = call;
    const held = this.#held;
    if (held === undefined) {
      const interval = INTERVAL_MIN + Math.floor(this.#misses / MISSES_PER_STEP);
      if (this.#random.nextBelow(interval) === 0) {
        this.#held = { ...call, following: [] };
        return;
      }
    } else if (held.connection === connection && request.do === 'http') {
      // etcd handles pipelined HTTP/1 requests in order.
      this.#release();
    } else if (held.later === undefined && canOvertake(call, held)) {
      held.later = call;
      held.releaseAt = undefined;
    }
    connection.send(request);
  }

  #release(isLaterAnswered = false): void {
    if (this.#held === undefined) return;
    const { connection, request, following, later } = this.#held;
    this.#held = undefined;
    if (later === undefined) this.#misses = Math.min(this.#misses + 1, MISSES_MAX);
    else {
      this.#misses = Math.max(this.#misses - 1, 0);
      // A call that is still waiting at a different member may yet take effect second.
      if (isLaterAnswered || later.connection === connection) this.#record(request, later.request);
    }
    for (const input of [request, ...following]) connection.send(input);
  }

  #record(earlier: ExternalRequest, later: ExternalRequest): void {
    this.#count++;
    const { sameKey, others } = this.#swaps;
    const isSameKey = sharesKey(earlier, later);
    const group = isSameKey ? sameKey : others;
    group.push({
      isSameKey,
      number: (group.at(-1)?.number ?? 0) + 1,
      atMicros: this.#sim?.now ?? 0,
      earlier: describeCall(earlier),
      later: describeCall(later),
    });
    if (sameKey.length + others.length <= LISTED_MAX) return;
    const trimmed = others.length > OTHERS_LISTED_MIN ? others : sameKey;
    trimmed.splice(Math.floor(trimmed.length / 2), 1);
  }
}

/** Ignores pairs of reads, and calls that a different fault may keep from arriving first. */
const canOvertake = (later: Call, earlier: Call): boolean =>
  !(isRead(later.request) && isRead(earlier.request)) &&
  (later.connection === earlier.connection || !later.connection.isSilent());
