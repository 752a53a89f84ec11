/**
 * Peer traffic statistics for `/v2/stats/self` and `/v2/stats/leader` (etcdserver/api/v2stats).
 * Rates cover the last 200 appends. Follower latency is the virtual time from an append to the next
 * response, whereas etcd measures how long it takes to write the append to the connection.
 */

import { nodeId, simTime, MICROS_PER_SECOND, type NodeId, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import { compareIds } from '#etcd/server/contract/ids.ts';
import type { WallClockReading } from '#etcd/server/contract/wall-clock.ts';

/** Number of recent appends used to compute rates. */
const QUEUE_MAX = 200;
/** Idle time after which rates drop to 0, in µs. */
const SILENCE_MICROS = 1_000_000;

interface Append {
  readonly at: SimTime;
  readonly bytes: number;
}

/** A leader's statistics for one follower. Latencies are in ms. */
export interface FollowerStats {
  current: number;
  average: number;
  /** Mean of the squared latencies, for the standard deviation. */
  averageSquare: number;
  minimum: number;
  maximum: number;
  fail: number;
  success: number;
  /** Send time of the oldest unacknowledged append, or 0 if there is none. */
  sentAt: SimTime;
}

/** Appends per second and bytes per second. */
export interface Rates {
  readonly packages: number;
  readonly bandwidth: number;
}

/** The minimum latency that etcd reports before any measurement. */
const MINIMUM_START = 2 ** 63;

class Traffic {
  count = 0;
  queue: Append[] = [];

  add(append: Append): void {
    this.count++;
    this.queue.push(append);
    if (this.queue.length > QUEUE_MAX) this.queue.shift();
  }

  rates(now: SimTime): Rates {
    const [first, last] = [this.queue[0], this.queue.at(-1)];
    if (
      first === undefined ||
      last === undefined ||
      now - last.at > SILENCE_MICROS ||
      last.at === first.at
    )
      return { packages: 0, bandwidth: 0 };
    const seconds = (last.at - first.at) / MICROS_PER_SECOND;
    return {
      packages: this.queue.length / seconds,
      bandwidth: this.queue.reduce((sum, { bytes }) => sum + bytes, 0) / seconds,
    };
  }
}

/** Mutable and owned by the member. Bounded by the membership size. */
export class PeerStats {
  /** When the member started, and when it learned of the current leader. */
  readonly startedAt: WallClockReading;
  leaderSince: WallClockReading = { at: simTime(0), wallOffset: 0 };
  readonly received = new Traffic();
  readonly sent = new Traffic();
  readonly #followers = new Map<NodeId, FollowerStats>();

  constructor(startedAt: WallClockReading) {
    this.startedAt = startedAt;
  }

  /** Records a received append. */
  onReceived(bytes: number, at: SimTime): void {
    this.received.add({ at, bytes });
  }

  /** Records a sent append. */
  onSent(to: NodeId, bytes: number, at: SimTime): void {
    this.sent.add({ at, bytes });
    const follower = this.#follower(to);
    if (follower.sentAt === 0) follower.sentAt = at;
  }

  /** Records an append response. */
  onAppendResponse(from: NodeId, at: SimTime): void {
    const follower = this.#follower(from);
    if (follower.sentAt === 0) return;
    const millis = (at - follower.sentAt) / 1000;
    follower.sentAt = simTime(0);
    const total = follower.success * follower.average + millis;
    const squares = follower.success * follower.averageSquare + millis * millis;
    follower.success++;
    follower.current = millis;
    follower.maximum = Math.max(follower.maximum, millis);
    follower.minimum = follower.success === 1 ? millis : Math.min(follower.minimum, millis);
    follower.average = total / follower.success;
    follower.averageSquare = squares / follower.success;
  }

  /** Records that a peer was unreachable. */
  onFailed(id: NodeId): void {
    const follower = this.#follower(id);
    if (follower.sentAt !== 0) follower.fail++;
    follower.sentAt = simTime(0);
  }

  #follower(id: NodeId): FollowerStats {
    const known = this.#followers.get(id);
    if (known !== undefined) return known;
    const fresh: FollowerStats = {
      current: 0,
      average: 0,
      averageSquare: 0,
      minimum: MINIMUM_START,
      maximum: 0,
      fail: 0,
      success: 0,
      sentAt: simTime(0),
    };
    this.#followers.set(id, fresh);
    return fresh;
  }

  /** Returns a peer's statistics, even if nothing was sent to it. */
  of(id: NodeId): Readonly<FollowerStats> {
    return this.#follower(id);
  }

  save(w: Writer): void {
    for (const { at, wallOffset } of [this.startedAt, this.leaderSince])
      w.varint(at).f64(wallOffset);
    for (const traffic of [this.received, this.sent]) {
      w.varint(traffic.count);
      writeList(w, traffic.queue, (out, { at, bytes }) => out.varint(at).varint(bytes));
    }
    const followers = [...this.#followers].sort(([a], [b]) => compareIds(a, b));
    writeList(w, followers, (out, [id, f]) => {
      out.u64(id).f64(f.current).f64(f.average).f64(f.averageSquare).f64(f.minimum).f64(f.maximum);
      return out.varint(f.fail).varint(f.success).varint(f.sentAt);
    });
  }

  /** @throws DecodeError */
  static restore(r: Reader): PeerStats {
    const readMoment = (): WallClockReading => ({ at: simTime(r.varint()), wallOffset: r.f64() });
    const stats = new PeerStats(readMoment());
    stats.leaderSince = readMoment();
    for (const traffic of [stats.received, stats.sent]) {
      traffic.count = r.varint();
      traffic.queue = readList(r, (inner) => ({
        at: simTime(inner.varint()),
        bytes: inner.varint(),
      }));
    }
    for (let n = r.varint(); n > 0; n--) {
      const id = nodeId(r.u64());
      const [current, average, averageSquare, minimum, maximum] = [
        r.f64(),
        r.f64(),
        r.f64(),
        r.f64(),
        r.f64(),
      ];
      stats.#followers.set(id, {
        current,
        average,
        averageSquare,
        minimum,
        maximum,
        fail: r.varint(),
        success: r.varint(),
        sentAt: simTime(r.varint()),
      });
    }
    return stats;
  }
}
