import { describe, expect, it } from 'vitest';
import type { FollowedMessage } from '#runtime/frame/flight-view.ts';
import {
  AdaptiveSpeed,
  FLIGHT_WALL_MICROS,
  fixedRate,
  type SpeedInputs,
} from '#runtime/playback/speed.ts';

/** A message that is in flight during [from, to) of virtual time. */
interface Trip {
  readonly from: number;
  readonly to: number;
}

interface Script {
  readonly until: number;
  readonly trips?: readonly Trip[];
  readonly waiting?: boolean;
  readonly awaitedUntil?: number;
  readonly leaderlessUntil?: number;
  /** A client call is pending until this time. */
  readonly callUntil?: number;
  readonly newcomer?: boolean;
  readonly inLesson?: boolean;
}

/**
 * Plays a script like the controller, updating the rate whenever a trip starts or ends. Returns the
 * total and per-trip wall time in µs.
 */
function play({
  until,
  trips = [],
  waiting = false,
  awaitedUntil,
  leaderlessUntil = 0,
  callUntil = 0,
  newcomer = false,
  inLesson = false,
}: Script): {
  readonly wall: number;
  readonly tripWall: readonly number[];
} {
  const pace = new AdaptiveSpeed();
  if (newcomer) pace.welcome();
  const points = [
    ...new Set([...trips.flatMap((t) => [t.from, t.to]), leaderlessUntil, callUntil, until]),
  ]
    .filter((p) => p <= until)
    .sort((a, b) => a - b);
  let wall = 0;
  let now = 0;
  const startedAt = new Map<number, number>();
  const tripWall: number[] = [];
  for (const point of points) {
    while (now < point) {
      const followed: FollowedMessage[] = trips.flatMap((t, id) =>
        t.from <= now && now < t.to ? [{ id, endsAt: t.to }] : [],
      );
      for (const { id } of followed) if (!startedAt.has(id)) startedAt.set(id, wall);
      const scene: SpeedInputs = {
        now,
        followed,
        leaderless: now < leaderlessUntil,
        waiting,
        awaitedUntil,
        callOpenedAt: now < callUntil ? 0 : undefined,
        fresh: false,
        inLesson,
      };
      const step = Math.min(point - now, 16_000 * pace.rate(scene, wall));
      wall += step / pace.rate(scene, wall);
      now = point - now - step < 1e-6 ? point : now + step;
      trips.forEach((t, id) => {
        if (t.to === now) tripWall[id] = wall - (startedAt.get(id) ?? wall);
      });
    }
  }
  return { wall, tripWall };
}

const SECOND = 1_000_000;
/**
 * A broadcast to two peers with the minimum and maximum default latency (2 and 8 ms). The leg ends
 * when the slower message arrives.
 */
const leg = (at: number): readonly Trip[] => [
  { from: at, to: at + 2000 },
  { from: at, to: at + 8000 },
];
const legs = (at: number, count: number): readonly Trip[] =>
  Array.from({ length: count }, (_, i) => leg(at + i * 10_000)).flat();

describe('adaptive speed', () => {
  it('keeps every followed message at least 250 ms in flight', () => {
    const trips: Trip[] = [];
    for (let i = 0; i < 40; i++)
      trips.push({ from: i * 3000, to: i * 3000 + 1000 + ((i * 7919) % 9000) });
    const { tripWall } = play({ until: 2 * SECOND, trips, waiting: true });
    expect(tripWall).toHaveLength(trips.length);
    for (const wall of tripWall) expect(wall).toBeGreaterThanOrEqual(FLIGHT_WALL_MICROS * 0.999);
  });

  it('keeps a leg of an election below 0.6 s even when one message is four times slower than the other', () => {
    const { wall } = play({ until: 8000, trips: leg(0), leaderlessUntil: SECOND });
    expect(wall).toBeLessThan(0.6 * SECOND);
  });

  it('shows the first leader within 8 s, also after one split vote with the longest timeouts', () => {
    const once = play({
      until: 1.95 * SECOND,
      trips: legs(1.9 * SECOND, 4),
      leaderlessUntil: 2 * SECOND,
    });
    expect(once.wall).toBeLessThan(5 * SECOND);
    const twice = play({
      until: 3.9 * SECOND,
      trips: [...legs(1.9 * SECOND, 3), ...legs(3.8 * SECOND, 4)],
      leaderlessUntil: 4 * SECOND,
    });
    expect(twice.wall).toBeLessThan(8 * SECOND);
  });

  it('shows a new leader within 6 s of killing the old one', () => {
    expect(
      play({ until: 1.95 * SECOND, trips: legs(1.9 * SECOND, 4), leaderlessUntil: 2 * SECOND })
        .wall,
    ).toBeLessThan(6 * SECOND);
  });

  it('reaches a client timeout of 5 to 7 virtual seconds within 5 s', () => {
    for (const timeout of [5, 7]) {
      const trips = [
        { from: 0, to: 1500 },
        { from: 3000, to: 8000 },
        { from: 2 * SECOND, to: 2 * SECOND + 4000 },
        { from: 3.5 * SECOND, to: 3.5 * SECOND + 4000 },
      ];
      expect(
        play({ until: timeout * SECOND, trips, waiting: true, awaitedUntil: timeout * SECOND })
          .wall,
      ).toBeLessThan(5 * SECOND);
      expect(play({ until: timeout * SECOND, trips, waiting: true }).wall).toBeLessThan(5 * SECOND);
    }
  });

  it('reaches the expiry of a one-minute lease within 5 s', () => {
    expect(
      play({ until: 60 * SECOND, waiting: true, awaitedUntil: 60 * SECOND }).wall,
    ).toBeLessThan(5 * SECOND);
  });

  it('slows down only the first election for a first-time user in a lesson', () => {
    const first = play({
      until: 1.95 * SECOND,
      trips: legs(1.9 * SECOND, 4),
      leaderlessUntil: 1.95 * SECOND,
      newcomer: true,
      inLesson: true,
    });
    expect(Math.min(...first.tripWall)).toBeGreaterThan(0.85 * SECOND);
    expect(first.wall).toBeLessThan(10 * SECOND);
    const later = play({
      until: SECOND,
      trips: legs(0.5 * SECOND, 2),
      leaderlessUntil: 0.1 * SECOND,
      newcomer: true,
      inLesson: true,
    });
    expect(Math.max(...later.tripWall)).toBeLessThan(0.6 * SECOND);
  });

  it("slows down a first-time user's first request in a lesson until it completes", () => {
    const trips = legs(0, 4);
    const put = play({
      until: 40_000,
      trips,
      callUntil: 40_000,
      waiting: true,
      newcomer: true,
      inLesson: true,
    });
    expect(put.wall).toBeGreaterThan(3.5 * SECOND);
    expect(put.wall).toBeLessThan(7 * SECOND);
    const next = play({
      until: 80_000,
      trips: legs(50_000, 2),
      callUntil: 40_000,
      waiting: true,
      newcomer: true,
      inLesson: true,
    });
    expect(Math.max(...next.tripWall)).toBeLessThan(0.6 * SECOND);
  });

  it('drops the first-time slowdown once the user selects a speed', () => {
    const [pace, known] = [new AdaptiveSpeed(), new AdaptiveSpeed()];
    pace.welcome();
    pace.disableIntroSlowdown();
    const scene = {
      now: 0,
      followed: [{ id: 1, endsAt: 4000 }],
      leaderless: true,
      waiting: false,
      awaitedUntil: undefined,
      callOpenedAt: 0,
      fresh: false,
      inLesson: false,
    };
    expect(pace.rate(scene, 0)).toBe(known.rate(scene, 0));
  });

  it('runs in real time when the cluster is idle and no command is waiting', () => {
    expect(play({ until: 3 * SECOND }).wall).toBeCloseTo(3 * SECOND, -2);
  });
});

describe('fixed speed', () => {
  it('is clamped between 1/1000 and 1000, except for the fastest speed', () => {
    expect(fixedRate({ type: 'fixed', rate: 1e-9 })).toBe(1 / 1000);
    expect(fixedRate({ type: 'fixed', rate: 0.5 })).toBe(0.5);
    expect(fixedRate({ type: 'fastest' })).toBe(Infinity);
    expect(fixedRate({ type: 'adaptive' })).toBeUndefined();
  });
});
