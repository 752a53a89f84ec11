/**
 * The part of a run played by another engine version. The run continues from that version's
 * checkpoint, because its commands may lead to a different state in this engine. Earlier times
 * become reachable only if a replay with this engine produces the same trace up to there.
 * Otherwise, rewinding would show a past that does not lead to the present. The replay runs while
 * the simulation worker is idle and saves checkpoints along the way.
 */

import type { Branch } from '#runtime/run/branches.ts';
import type { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import {
  BACKGROUND_SPEED,
  replayTo,
  type ReplayToOptions,
  type ReplayEnvironment,
} from '#runtime/time-travel/replay/replica.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** Result of the replay: the earlier checkpoints if it matched, or `other` if it diverged. */
export type OlderPastResult =
  | { readonly type: 'same'; readonly past: CheckpointCache }
  | { readonly type: 'other' };

export interface OlderSetup {
  /** Whether an earlier check found that this engine diverges. */
  readonly isPastLost: boolean;
  /** The checkpoint at which this engine took over. */
  readonly from: StoredCheckpoint;
  /** The first checkpoint of a run that cannot be replayed from empty disks. */
  readonly origin: StoredCheckpoint | undefined;
  readonly spec: RunSpec;
  readonly pool: ChunkPool;
}

/** Mutable. One per run. */
export class OlderPast {
  readonly from: StoredCheckpoint;
  /** Whether times before {@link from} are unreachable. */
  isLost: boolean;
  readonly #spec: RunSpec;
  readonly #past: CheckpointCache;
  #isUnderWay = false;
  #proof: OlderPastResult | undefined;

  constructor({ from, origin, spec, isPastLost, pool }: OlderSetup) {
    this.isLost = isPastLost;
    this.from = from;
    this.#spec = spec;
    this.#past = CheckpointCache.begin(pool);
    if (origin === undefined) return;
    this.#past.add(origin);
    this.#past.beginsAt(origin.at);
  }

  /** Whether the result is still unknown. */
  get isOpen(): boolean {
    return !this.isLost && this.#proof === undefined;
  }

  /** Returns the result if it has just become available. */
  takeProof(): OlderPastResult | undefined {
    const proof = this.#proof;
    if (proof === undefined || this.isLost) return undefined;
    this.isLost = proof.type === 'other';
    return proof;
  }

  /**
   * Continues the replay until it has a result or `isStale` returns true. Does nothing if a call is
   * already in progress.
   */
  async prove(environment: ReplayEnvironment, isStale: ReplayToOptions['isStale']): Promise<void> {
    if (this.#isUnderWay || !this.isOpen) return;
    this.#isUnderWay = true;
    try {
      const replay = {
        environment,
        spec: this.#spec,
        past: this.#past,
        known: undefined,
        pace: BACKGROUND_SPEED,
        isStale,
      };
      const reached = await replayTo(this.from.at, replay);
      if (reached === undefined) return;
      const isSame = reached.sim.traceHash().hash === this.#traceHash(environment);
      this.#proof = isSame ? { type: 'same', past: this.#past } : { type: 'other' };
    } catch {
      // If this engine cannot run the commands, it cannot reproduce the older engine's state.
      this.#proof = { type: 'other' };
    } finally {
      this.#isUnderWay = false;
    }
    if (this.#proof?.type === 'other') this.#past.clear();
  }

  /** Returns the trace hash at the point where this engine took over. */
  #traceHash({ programs }: ReplayEnvironment): string {
    return Simulator.restore({ spec: this.#spec, programs }, this.from.checkpoint.world).traceHash()
      .hash;
  }
}

/**
 * Returns whether a branch shares the run's history up to and including the point where this engine
 * took over.
 */
export function sharesOlderPast(
  { head, commands }: Branch,
  { spec, from: { at } }: Pick<OlderSetup, 'spec' | 'from'>,
): boolean {
  const until = (all: readonly TimedCommand[]): Bytes =>
    encodePlain(all.filter((each) => each.at <= at));
  return head >= at && equalBytes(until(commands), until(spec.commands));
}
