/**
 * Derives the faults of `--chaos` from a seed. The plan fixes their order, kinds, triggers and
 * durations. Targets are roles, because the members behind them depend on the command.
 */

import { assertDefined } from '#base/assert.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import { pick, shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';

export const CLUSTER_FAULTS = [
  'kill',
  'crash before reply',
  'power loss',
  'power outage',
  'graceful stop',
  'leader isolation',
  'partition',
  'freeze',
  'slow disk',
  'slow link',
] as const;

export type ClusterFaultKind = (typeof CLUSTER_FAULTS)[number];
export type ReplyFaultKind = 'lost reply' | 'delayed reply';
export type FaultKind = ClusterFaultKind | ReplyFaultKind | 'client pause' | 'swapped calls';

/** A fault starts after this many requests or this much time, whichever comes first. */
export interface Trigger {
  readonly requests: number;
  readonly micros: number;
}

export interface ClusterFault {
  readonly kind: ClusterFaultKind;
  readonly trigger: Trigger;
  /** `serving` is the member that received the latest request. */
  readonly target: 'leader' | 'serving' | 'any';
  /** Seeds the choices among members. */
  readonly choice: number;
  /** The latency of a slow disk or link. */
  readonly latencyMicros: number;
  readonly micros: number;
}

export interface ReplyFault {
  readonly kind: ReplyFaultKind;
  readonly trigger: Trigger;
  readonly micros: number;
}

export interface ClientPause {
  /** The number of lease grants to ignore first. */
  readonly skippedGrants: number;
  /** The pause starts at this request of the lease's owner, counted from the grant. */
  readonly requests: number;
}

/** Three endless sequences. Each has at most one active fault at a time. */
export interface FaultPlan {
  readonly cluster: Iterator<ClusterFault, never>;
  readonly replies: Iterator<ReplyFault, never>;
  readonly pauses: Iterator<ClientPause, never>;
}

const MILLI = 1000;
/** Limits the growth of the request counts in triggers. */
const SCALE_MAX = 1024;

const between = (random: Prng, min: number, max: number): number =>
  min + random.nextBelow(max - min + 1);

/**
 * The first faults come early, so that they hit short commands. The gaps then grow, so that a long
 * or busy command can make progress between faults.
 */
function drawTrigger(random: Prng, index: number, requestsMax: number): Trigger {
  return {
    requests: between(random, 1, requestsMax) * Math.min(2 ** index, SCALE_MAX),
    micros: between(random, 200, 800) * Math.min(1 + index, 5) * MILLI,
  };
}

function* clusterFaults(random: Prng): Generator<ClusterFault, never> {
  // Shuffling makes a long run see every kind.
  for (let index = 0; ;)
    for (const kind of shuffle(CLUSTER_FAULTS, random))
      yield {
        kind,
        trigger: drawTrigger(random, index++, 12),
        target: assertDefined(pick(random, ['leader', 'serving', 'any'] as const), 'target'),
        choice: random.nextUint32(),
        latencyMicros: between(random, 50, 400) * MILLI,
        // Covers both sides of the default election timeout, which is 1 to 2 seconds.
        micros: between(random, 300, 3000) * MILLI,
      };
}

function* replyFaults(random: Prng): Generator<ReplyFault, never> {
  for (let index = 0; ; index++)
    yield {
      kind: random.nextBelow(3) === 0 ? 'delayed reply' : 'lost reply',
      trigger: drawTrigger(random, index, 8),
      micros: between(random, 500, 2500) * MILLI,
    };
}

function* clientPauses(random: Prng): Generator<ClientPause, never> {
  for (let index = 0; ; index++)
    yield {
      skippedGrants: random.nextBelow(2) + Math.min(4 * index, SCALE_MAX),
      requests: between(random, 1, 4),
    };
}

export const faultPlan = (seed: number): FaultPlan => ({
  cluster: clusterFaults(createPrng(seed, 'application-chaos/cluster')),
  replies: replyFaults(createPrng(seed, 'application-chaos/replies')),
  pauses: clientPauses(createPrng(seed, 'application-chaos/pauses')),
});
