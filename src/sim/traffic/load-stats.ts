/**
 * A load client's measurements as bounded plain data: outcomes and latencies for recent time
 * buckets and in total. Latencies go into a histogram with eight bins per power of two, so they can
 * be merged across clients. No floats are stored, since JS engines could round them differently.
 */

/** Length of a time bucket, in µs. */
export const BUCKET_MICROS = 500_000;
/** Number of buckets kept (one minute). */
const BUCKETS_MAX = 120;

/** Number of distinct errors kept. */
const ERRORS_MAX = 12;

/** The requests that did not succeed for one reason. */
export interface LoadError {
  readonly cause: 'rejected' | 'timeout' | 'refused' | 'broken';
  /** The error of the member or the connection, or empty. */
  readonly message: string;
  readonly count: number;
}

export type LoadRequestStatus = 'ok' | 'failed' | 'unknown';

/** Latency counts keyed by {@link latencySlot}. */
export type Latencies = Readonly<Record<string, number>>;

/** Requests that finished in [at, at + BUCKET_MICROS). */
export interface LoadBucket {
  readonly at: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  /** Peak number of in-flight requests. */
  readonly inFlight: number;
  readonly latencies: Latencies;
}

export interface LoadStats {
  /** Earlier buckets, oldest first. */
  readonly past: readonly LoadBucket[];
  readonly now: LoadBucket;
  readonly total: LoadBucket;
  readonly skipped: number;
  /** The latest one is last. Absent until the first error, and in older checkpoints. */
  readonly errors?: readonly LoadError[];
  readonly kinds: Readonly<
    Record<string, { readonly ok: number; readonly failed: number; readonly unknown: number }>
  >;
}

const emptyBucket = (at: number): LoadBucket => ({
  at,
  ok: 0,
  failed: 0,
  unknown: 0,
  inFlight: 0,
  latencies: {},
});

const startOf = (now: number): number => now - (now % BUCKET_MICROS);

export const createLoadStats = (now: number): LoadStats => ({
  past: [],
  now: emptyBucket(startOf(now)),
  total: emptyBucket(now),
  skipped: 0,
  kinds: {},
});

/** Advances to the bucket that contains `now`. */
export function advanceBucket(stats: LoadStats, now: number): LoadStats {
  const at = startOf(now);
  if (at === stats.now.at) return stats;
  const past = [...stats.past, stats.now].filter(
    (bucket) => bucket.at > at - BUCKETS_MAX * BUCKET_MICROS,
  );
  return { ...stats, past, now: emptyBucket(at) };
}

const counted = (latencies: Latencies, slot: number): Latencies => ({
  ...latencies,
  [slot]: (latencies[slot] ?? 0) + 1,
});

const withOutcome = (
  bucket: LoadBucket,
  outcome: LoadRequestStatus,
  slot: number | undefined,
): LoadBucket => ({
  ...bucket,
  [outcome]: bucket[outcome] + 1,
  latencies: slot === undefined ? bucket.latencies : counted(bucket.latencies, slot),
});

/** Records a finished request. Only successful requests contribute to latency. */
export function recordOutcome(
  stats: LoadStats,
  kind: string,
  outcome: LoadRequestStatus,
  micros: number,
  now: number,
): LoadStats {
  const at = advanceBucket(stats, now);
  const slot = outcome === 'ok' ? latencySlot(micros) : undefined;
  const before = at.kinds[kind] ?? { ok: 0, failed: 0, unknown: 0 };
  return {
    ...at,
    now: withOutcome(at.now, outcome, slot),
    total: withOutcome(at.total, outcome, slot),
    kinds: { ...at.kinds, [kind]: { ...before, [outcome]: before[outcome] + 1 } },
  };
}

/** Adds an error to the count of its reason, which moves to the end. */
export function withError(errors: readonly LoadError[], error: LoadError): readonly LoadError[] {
  const same = errors.find(
    ({ cause, message }) => cause === error.cause && message === error.message,
  );
  const count = error.count + (same?.count ?? 0);
  return [...errors.filter((each) => each !== same), { ...error, count }].slice(-ERRORS_MAX);
}

/** Records the current number of in-flight requests. */
export function recordInFlight(stats: LoadStats, count: number, now: number): LoadStats {
  const at = advanceBucket(stats, now);
  if (count <= at.now.inFlight) return at;
  return {
    ...at,
    now: { ...at.now, inFlight: count },
    total: { ...at.total, inFlight: Math.max(at.total.inFlight, count) },
  };
}

/**
 * Returns the histogram bin for a latency (µs, below 2^31), from its power of two and the next
 * three bits.
 */
export function latencySlot(micros: number): number {
  const value = Math.max(8, Math.min(0x7fff_ffff, Math.round(micros)));
  const power = 31 - Math.clz32(value);
  return power * 8 + ((value >> (power - 3)) & 7);
}

/** Returns the midpoint of a bin, in µs. */
const slotMicros = (slot: number): number =>
  2 ** Math.floor(slot / 8) * (1 + ((slot % 8) + 0.5) / 8);

/** Returns the latency (µs) that `share` of the requests did not exceed, or 0 if there are none. */
export function percentile(latencies: Latencies, share: number): number {
  const slots = Object.entries(latencies)
    .map(([slot, count]) => [Number(slot), count] as const)
    .sort(([a], [b]) => a - b);
  const all = slots.reduce((sum, [, count]) => sum + count, 0);
  let left = Math.ceil(all * share);
  for (const [slot, count] of slots) {
    left -= count;
    if (left <= 0) return Math.round(slotMicros(slot));
  }
  return 0;
}

/** Merges several clients' buckets for the same time. */
export function mergeBuckets(at: number, buckets: readonly LoadBucket[]): LoadBucket {
  const latencies: Record<string, number> = {};
  for (const bucket of buckets)
    for (const [slot, count] of Object.entries(bucket.latencies))
      latencies[slot] = (latencies[slot] ?? 0) + count;
  const sum = (of: (bucket: LoadBucket) => number): number =>
    buckets.reduce((total, bucket) => total + of(bucket), 0);
  return {
    at,
    ok: sum((b) => b.ok),
    failed: sum((b) => b.failed),
    unknown: sum((b) => b.unknown),
    inFlight: sum((b) => b.inFlight),
    latencies,
  };
}
