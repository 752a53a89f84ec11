/**
 * Counters for `/metrics`. They reset on restart, as in a real process. All other metrics are read
 * from the member's state on request.
 */

import { nodeId, type NodeId, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { CONNECTION_SILENCE_MICROS } from '#etcd/server/state/peers.ts';
import { SINCE } from '#etcd/server/state/checkpoint-format.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';

/** The order determines the encoding. */
const COUNTERS = [
  'slowApplies',
  'proposalsFailed',
  'leasesGranted',
  'leasesRenewed',
  'leasesRevoked',
  'leasesExpired',
  'puts',
  'putBytes',
  'deletes',
  'ranges',
  'txns',
  'events',
  'compactedKeys',
  'clientReceivedBytes',
  'clientSentBytes',
  'heartbeatFailures',
  'slowReadIndexes',
  'readIndexesFailed',
  'healthSuccess',
  'healthFailures',
  'walBytes',
] as const;
export type Counter = (typeof COUNTERS)[number];

const HISTOGRAMS = ['walFsync', 'backendCommit', 'snapshotFsync'] as const;
type HistogramName = (typeof HISTOGRAMS)[number];

/** Bucket upper bounds in µs, doubling from 1 ms like etcd's disk histograms. */
export const BUCKETS_MICROS: readonly number[] = Array.from(
  { length: 14 },
  (_, i) => 1000 * 2 ** i,
);

/** Round-trip bucket bounds, doubling from 0.1 ms. */
export const TRIP_BUCKETS_MICROS: readonly number[] = Array.from(
  { length: 16 },
  (_, i) => 100 * 2 ** i,
);

/** Apply and read bucket bounds, doubling from 0.1 ms. */
export const WORK_BUCKETS_MICROS: readonly number[] = Array.from(
  { length: 20 },
  (_, i) => 100 * 2 ** i,
);

/** Call duration bucket bounds, which are Prometheus's defaults. */
export const CALL_BUCKETS_MICROS: readonly number[] = [
  5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000,
].map((millis) => millis * 1000);

/** Bounds for histograms with custom buckets. */
export const OWN_BUCKETS_MICROS = {
  defragment: Array.from({ length: 13 }, (_, i) => 100_000 * 2 ** i),
  leaseTtl: Array.from({ length: 24 }, (_, i) => 1_000_000 * 2 ** i),
  compaction: Array.from({ length: 14 }, (_, i) => 100_000 * 2 ** i),
  compactionPause: Array.from({ length: 13 }, (_, i) => 1000 * 2 ** i),
} as const;
type RareName = keyof typeof OWN_BUCKETS_MICROS;
/** The order of these two lists determines the encoding. */
const RARE = ['defragment', 'leaseTtl'] as const;
const COMPACTION = ['compaction', 'compactionPause'] as const;

export interface Histogram {
  /** Cumulative number of observations at or below each bound. */
  readonly counts: readonly number[];
  readonly count: number;
  readonly sumMicros: number;
}

export const NO_OBSERVATIONS: Histogram = { counts: [], count: 0, sumMicros: 0 };

interface Observed {
  readonly counts: number[];
  count: number;
  sumMicros: number;
}

const fresh = (bounds = BUCKETS_MICROS): Observed => ({
  counts: bounds.map(() => 0),
  count: 0,
  sumMicros: 0,
});

function observeIn(histogram: Observed, bounds: readonly number[], micros: number): void {
  histogram.count++;
  histogram.sumMicros += micros;
  const { counts } = histogram;
  // A shared helper such as `elementAt` sees too many kinds of arrays to be fast.
  for (let i = 0; i < bounds.length; i++)
    if (micros <= (bounds[i] ?? 0)) counts[i] = (counts[i] ?? 0) + 1;
}

function saveHistogram(w: Writer, { counts, count, sumMicros }: Histogram): void {
  w.varint(count).varint(sumMicros);
  for (const n of counts) w.varint(n);
}

const readHistogram = (r: Reader, bounds: readonly number[]): Observed => ({
  count: r.varint(),
  sumMicros: r.varint(),
  counts: bounds.map(() => r.varint()),
});

function savePerPeer(w: Writer, ...all: readonly ReadonlyMap<NodeId, number>[]): void {
  for (const counts of all) {
    w.varint(counts.size);
    for (const [id, n] of counts) w.u64(id).varint(n);
  }
}

function readPerPeer(r: Reader, ...all: readonly Map<NodeId, number>[]): void {
  for (const counts of all)
    for (let n = r.varint(); n > 0; n--) counts.set(nodeId(r.u64()), r.varint());
}

const keyedFamilies = (rules: VersionRules): readonly (keyof Metrics['keyed'])[] => [
  ...(rules.measuresRequestDuration ? (['requests'] as const) : []),
  ...(rules.measuresWatchSendLoop ? (['watchSends'] as const) : []),
];

/** Call counts for one gRPC method. */
export interface MethodCounts {
  started: number;
  received: number;
  sent: number;
  /** Keyed by status code. */
  readonly handled: Map<number, number>;
}

export interface RequestCounts {
  stream: number;
  unary: number;
}

/** Mutable and owned by the member. */
export class Metrics {
  readonly #counters = new Map<Counter, number>();
  readonly #histograms = new Map<HistogramName, Observed>();
  /** Client calls, keyed by method path. */
  readonly calls = new Map<string, MethodCounts>();
  /** Client calls, keyed by the client's API version. */
  readonly clientRequests = new Map<string, RequestCounts>();
  /** Call durations, keyed by method path. Only recorded with `--metrics=extensive`. */
  readonly handling = new Map<string, Observed>();
  /** Round-trip times per peer. */
  readonly roundTrips = new Map<NodeId, Observed>();
  /** Request durations, keyed by etcd's operation name. */
  readonly succeeded = new Map<string, Observed>();
  readonly failed = new Map<string, Observed>();
  /** Bytes sent to and received from each peer. */
  readonly sentTo = new Map<NodeId, number>();
  readonly receivedFrom = new Map<NodeId, number>();

  /** Number of disconnects and failed sends per peer. */
  readonly disconnects = new Map<NodeId, number>();
  readonly sendFailures = new Map<NodeId, number>();
  /** When the first and the latest of a series of unanswered messages were sent to each peer. */
  readonly #firstAsked = new Map<NodeId, number>();
  readonly #lastAsked = new Map<NodeId, number>();
  readonly rare = {
    compaction: fresh(OWN_BUCKETS_MICROS.compaction),
    compactionPause: fresh(OWN_BUCKETS_MICROS.compactionPause),
    defragment: fresh(OWN_BUCKETS_MICROS.defragment),
    leaseTtl: fresh(OWN_BUCKETS_MICROS.leaseTtl),
  };
  /** Histograms that are created on first use. Only releases that export them save them. */
  readonly keyed = {
    requests: new Map<string, Observed>(),
    watchSends: new Map<string, Observed>(),
  };
  /** Number of learners that this member promoted as leader. */
  promotions = 0;
  /** When the last compaction finished, in Unix seconds. */
  compactedAt = 0;

  /**
   * Records a failed send.
   * @param wasActive whether the peer was reachable until now
   */
  missed(peer: NodeId, wasActive: boolean): void {
    this.#firstAsked.delete(peer);
    this.#countFailure(peer, wasActive);
  }

  /**
   * Records a message that the peer should answer. A cut link reports no errors, so sends only
   * start to fail once the connection has timed out.
   * @param pauseMaxMicros the longest pause between messages of one series
   */
  asked(peer: NodeId, now: SimTime, pauseMaxMicros: number): void {
    const first = this.#firstAsked.get(peer);
    const last = this.#lastAsked.get(peer) ?? now;
    this.#lastAsked.set(peer, now);
    if (first === undefined || now - last > pauseMaxMicros) this.#firstAsked.set(peer, now);
    else if (now - first > CONNECTION_SILENCE_MICROS)
      this.#countFailure(peer, last - first <= CONNECTION_SILENCE_MICROS);
  }

  #countFailure(peer: NodeId, wasActive: boolean): void {
    this.sendFailures.set(peer, (this.sendFailures.get(peer) ?? 0) + 1);
    if (wasActive) this.disconnects.set(peer, (this.disconnects.get(peer) ?? 0) + 1);
  }

  /**
   * Records an observation. The sum is capped at the maximum safe integer, since one lease can last
   * centuries.
   */
  observeRare(name: RareName, micros: number): void {
    const histogram = this.rare[name];
    observeIn(histogram, OWN_BUCKETS_MICROS[name], micros);
    histogram.sumMicros = Math.min(histogram.sumMicros, Number.MAX_SAFE_INTEGER);
  }

  add(name: Counter, amount = 1): void {
    this.#counters.set(name, this.value(name) + amount);
  }

  value(name: Counter): number {
    return this.#counters.get(name) ?? 0;
  }

  sent(to: NodeId, bytes: number): void {
    this.sentTo.set(to, (this.sentTo.get(to) ?? 0) + bytes);
  }

  received(from: NodeId, bytes: number): void {
    if (this.#firstAsked.size > 0) this.#firstAsked.delete(from);
    this.receivedFrom.set(from, (this.receivedFrom.get(from) ?? 0) + bytes);
  }

  /** Records a duration in µs. */
  observe(name: HistogramName, micros: number): void {
    const histogram = this.#histograms.get(name) ?? fresh();
    this.#histograms.set(name, histogram);
    observeIn(histogram, BUCKETS_MICROS, micros);
  }

  observeKeyed(family: keyof Metrics['keyed'], key: string, micros: number): void {
    let times = this.keyed[family].get(key);
    if (times === undefined) this.keyed[family].set(key, (times = fresh()));
    observeIn(times, BUCKETS_MICROS, micros);
  }

  callsOf(method: string): MethodCounts {
    const known = this.calls.get(method);
    if (known !== undefined) return known;
    const counts = { started: 0, received: 0, sent: 0, handled: new Map<number, number>() };
    this.calls.set(method, counts);
    return counts;
  }

  /** Records a completed call. */
  handled({ method, since }: OpenCall, code: number, now: SimTime): void {
    const { handled } = this.callsOf(method);
    handled.set(code, (handled.get(code) ?? 0) + 1);
    if (since === undefined) return;
    const times = this.handling.get(method) ?? fresh(CALL_BUCKETS_MICROS);
    this.handling.set(method, times);
    observeIn(times, CALL_BUCKETS_MICROS, now - since);
  }

  /** Records a probe's round-trip time. */
  observeRoundTrip(peer: NodeId, micros: number): void {
    const trips = this.roundTrips.get(peer) ?? fresh(TRIP_BUCKETS_MICROS);
    this.roundTrips.set(peer, trips);
    observeIn(trips, TRIP_BUCKETS_MICROS, micros);
  }

  /** Records the duration of an apply or range read. Only waiting consumes virtual time. */
  worked(operation: string, isOk: boolean, micros: number): void {
    const all = isOk ? this.succeeded : this.failed;
    let times = all.get(operation);
    if (times === undefined) all.set(operation, (times = fresh(WORK_BUCKETS_MICROS)));
    observeIn(times, WORK_BUCKETS_MICROS, micros);
  }

  histogram(name: HistogramName): Histogram {
    return this.#histograms.get(name) ?? fresh();
  }

  save(w: Writer, rules: VersionRules): void {
    for (const name of COUNTERS) w.varint(this.value(name));
    for (const name of HISTOGRAMS) saveHistogram(w, this.histogram(name));
    savePerPeer(w, this.sentTo, this.receivedFrom);
    w.varint(this.calls.size);
    for (const [method, { started, received, sent, handled }] of this.calls) {
      w.text(method).varint(started).varint(received).varint(sent).varint(handled.size);
      for (const [code, n] of handled) w.varint(code).varint(n);
    }
    w.varint(this.roundTrips.size);
    for (const [peer, trips] of this.roundTrips) saveHistogram(w.u64(peer), trips);
    for (const all of [this.succeeded, this.failed]) {
      w.varint(all.size);
      for (const [operation, times] of all) saveHistogram(w.text(operation), times);
    }
    savePerPeer(w, this.disconnects, this.sendFailures);
    for (const name of RARE) saveHistogram(w, this.rare[name]);
    w.varint(this.promotions).f64(this.compactedAt);
    savePerPeer(w, this.#firstAsked, this.#lastAsked);
    for (const name of COMPACTION) saveHistogram(w, this.rare[name]);
    w.varint(this.handling.size);
    for (const [method, times] of this.handling) saveHistogram(w.text(method), times);
    for (const family of keyedFamilies(rules)) {
      w.varint(this.keyed[family].size);
      for (const [key, times] of this.keyed[family]) saveHistogram(w.text(key), times);
    }
    w.varint(this.clientRequests.size);
    for (const [version, { stream, unary }] of this.clientRequests)
      w.text(version).varint(stream).varint(unary);
  }

  /** @throws DecodeError */
  static restore(r: Reader, format: number, rules: VersionRules): Metrics {
    const metrics = new Metrics();
    for (const name of COUNTERS) metrics.add(name, r.varint());
    for (const name of HISTOGRAMS) metrics.#histograms.set(name, readHistogram(r, BUCKETS_MICROS));
    readPerPeer(r, metrics.sentTo, metrics.receivedFrom);
    if (format < SINCE.callMetrics) return metrics;
    for (let n = r.varint(); n > 0; n--) {
      const counts = metrics.callsOf(r.text());
      Object.assign(counts, { started: r.varint(), received: r.varint(), sent: r.varint() });
      for (let codes = r.varint(); codes > 0; codes--) counts.handled.set(r.varint(), r.varint());
    }
    for (let n = r.varint(); n > 0; n--)
      metrics.roundTrips.set(nodeId(r.u64()), readHistogram(r, TRIP_BUCKETS_MICROS));
    if (format < SINCE.requestDurations) return metrics;
    for (const all of [metrics.succeeded, metrics.failed])
      for (let n = r.varint(); n > 0; n--) all.set(r.text(), readHistogram(r, WORK_BUCKETS_MICROS));
    if (format < SINCE.rareEvents) return metrics;
    readPerPeer(r, metrics.disconnects, metrics.sendFailures);
    for (const name of RARE) metrics.rare[name] = readHistogram(r, OWN_BUCKETS_MICROS[name]);
    metrics.promotions = r.varint();
    metrics.compactedAt = r.f64();
    if (format < SINCE.callDurations) return metrics;
    readPerPeer(r, metrics.#firstAsked, metrics.#lastAsked);
    for (const name of COMPACTION) metrics.rare[name] = readHistogram(r, OWN_BUCKETS_MICROS[name]);
    for (let n = r.varint(); n > 0; n--)
      metrics.handling.set(r.text(), readHistogram(r, CALL_BUCKETS_MICROS));
    for (const family of keyedFamilies(rules))
      for (let n = r.varint(); n > 0; n--)
        metrics.keyed[family].set(r.text(), readHistogram(r, BUCKETS_MICROS));
    if (format < SINCE.clientVersions) return metrics;
    for (let n = r.varint(); n > 0; n--)
      metrics.clientRequests.set(r.text(), { stream: r.varint(), unary: r.varint() });
    return metrics;
  }
}
