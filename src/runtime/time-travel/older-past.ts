/**
 * What another version of the engine played of a run. The run goes on from a checkpoint of that; earlier instants can
 * be gone to if a replay by this engine comes to the same trace there. That is found out while the conductor has
 * nothing else to do, and what the replay passes is kept as checkpoints.
 */

import type { Branch } from '#runtime/run/branches.ts';
import type { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import {
  replayTo,
  type Replay,
  type ReplayEnvironment,
} from '#runtime/time-travel/replay/replica.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { encodePlain, type Serializable } from '#base/serializable.ts';
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** Time may be running: the run is played in this thread too. */
const SPEED = { turnMicros: 8_000, restMillis: 16 };

/** What was found: the earlier instants, or that this engine plays them otherwise. */
export type Proof =
  | { readonly type: 'same'; readonly past: CheckpointCache }
  | { readonly type: 'other' };

export interface OlderSetup {
  /** It was found before that this engine plays otherwise. */
  readonly isPastLost: boolean;
  /** Where this engine took over. */
  readonly from: StoredCheckpoint;
  /** The first checkpoint of a run that cannot be replayed from nothing. */
  readonly origin: StoredCheckpoint | undefined;
  readonly spec: RunSpec;
  readonly pool: ChunkPool;
}

/** Mutable; one for a run. */
export class OlderPast {
  readonly from: StoredCheckpoint;
  /** Nothing before {@link from} can be gone to. */
  isLost: boolean;
  readonly #spec: RunSpec;
  readonly #past: CheckpointCache;
  #isUnderWay = false;
  #proof: Proof | undefined;

  constructor({ from, origin, spec, isPastLost, pool }: OlderSetup) {
    this.isLost = isPastLost;
    this.from = from;
    this.#spec = spec;
    this.#past = CheckpointCache.begin(pool);
    if (origin === undefined) return;
    this.#past.add(origin);
    this.#past.beginsAt(origin.at);
  }

  /** It is not known yet. */
  get isOpen(): boolean {
    return !this.isLost && this.#proof === undefined;
  }

  /** What was found, if that has just become known. */
  takeProof(): Proof | undefined {
    const proof = this.#proof;
    if (proof === undefined || this.isLost) return undefined;
    this.isLost = proof.type === 'other';
    return proof;
  }

  /**
   * Goes on with the replay, from where the last call got, until it is known or `isStale`. Does nothing while another
   * call is under way.
   */
  async prove(environment: ReplayEnvironment, isStale: Replay['isStale']): Promise<void> {
    if (this.#isUnderWay || !this.isOpen) return;
    this.#isUnderWay = true;
    try {
      const replay = {
        environment,
        spec: this.#spec,
        past: this.#past,
        known: undefined,
        pace: SPEED,
        isStale,
      };
      const reached = await replayTo(this.from.at, replay);
      if (reached === undefined) return;
      const isSame = reached.sim.traceHash().hash === this.#traceHash(environment);
      this.#proof = isSame ? { type: 'same', past: this.#past } : { type: 'other' };
    } catch {
      this.#proof = { type: 'other' }; // commands that this engine cannot play are no way to what the older one made of them
    } finally {
      this.#isUnderWay = false;
    }
    if (this.#proof?.type === 'other') this.#past.clear();
  }

  /** Of the trace that the run had where it was taken over. */
  #traceHash({ programs }: ReplayEnvironment): string {
    return Simulator.restore({ spec: this.#spec, programs }, this.from.checkpoint.world).traceHash()
      .hash;
  }
}

/** Whether a branch has all up to and with the instant where a run was taken over in common with that run. */
export function leadsThere(
  { head, commands }: Branch,
  { spec, from: { at } }: Pick<OlderSetup, 'spec' | 'from'>,
): boolean {
  const until = (all: readonly TimedCommand[]): Bytes =>
    encodePlain(all.filter((each) => each.at <= at) as unknown as Serializable); // commands are plain data
  return head >= at && equalBytes(until(commands), until(spec.commands));
}
