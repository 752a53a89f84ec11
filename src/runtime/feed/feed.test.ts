import { beforeAll, describe, expect, it } from 'vitest';
import { simTime } from '#base/brand.ts';
import { FeedBuilder } from '#runtime/feed/feed.ts';
import { FlightView } from '#runtime/frame/flight-view.ts';
import { buildFrame, actorNamesOf } from '#runtime/frame/build.ts';
import { TimelineBuilder } from '#runtime/feed/timeline.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { leaderName } from '#sim/conditions/evaluate-on-sim.ts';
import { advanceTo, advanceUntil } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';

const SECOND = 1_000_000;

/** Test fixture: a simulator with an event feed attached. */
class FeedFixture {
  readonly sim: Simulator;
  readonly host = createEtcdHost();
  readonly feed: FeedBuilder;
  readonly timeline = new TimelineBuilder();
  readonly flights: FlightView;
  readonly items: FeedItem[] = [];
  readonly ids = new Set<number>([0]);

  constructor() {
    const actorNames = actorNamesOf(() => this.sim);
    this.feed = new FeedBuilder(actorNames);
    this.flights = new FlightView(actorNames);
    const block = (bytes: Uint8Array): void => {
      for (const event of decodeTrace(bytes)) this.ids.add(event.id);
      for (const item of this.feed.add(bytes)) this.timeline.add(item);
    };
    this.sim = Simulator.begin({
      spec: newRunSpec(5, defaultRunOptions()),
      programs: PROGRAMS,
      sink: { block },
    });
  }

  collect(): void {
    this.items.push(...this.feed.take());
  }

  playTo(at: number): void {
    advanceTo(this.sim, this.host, simTime(at), () => this.collect());
  }

  until(holds: () => boolean): void {
    expect(
      advanceUntil(this.sim, this.host, holds, simTime(this.sim.now + 60 * SECOND), () =>
        this.collect(),
      ),
    ).toBe(true);
  }

  leader(): string {
    this.until(() => leaderName(this.sim) !== undefined);
    return leaderName(this.sim) ?? '';
  }

  put(process: string, key: string, member: string): void {
    const endpoint = this.sim.core.slots.find((s) => s.name === member)?.config.clientUrls[0] ?? '';
    const argv = ['etcdctl', '--endpoints', endpoint, 'put', key, '1'];
    expect(
      this.sim.submit({
        type: 'start',
        process,
        client: 'you',
        argv,
        env: {},
        stdin: undefined,
        columns: 80,
      }).type,
    ).toBe('ok');
  }

  look(): readonly MessageView[] {
    return this.flights.look(
      this.sim.core.agenda.entries(),
      (client, call) => this.sim.core.clients.get(client)?.calls.get(call)?.method,
    ).messages;
  }

  frame(): Frame {
    const facts = { generation: 1, storage: 'memory', engine: '1' } as const;
    const time = {
      now: this.sim.now,
      rate: 0,
      until: this.sim.now,
      playing: false,
      pace: { type: 'adaptive' },
      head: 0,
      isRewound: false,
      since: 0,
    } as const;
    return buildFrame(this.sim, facts, time, { messages: this.look(), crowd: [] }, new Map(), []);
  }

  facts<T extends FeedEvent['type']>(
    type: T,
    member?: string,
  ): readonly (FeedItem & { readonly fact: Extract<FeedEvent, { readonly type: T }> })[] {
    return this.items.filter(
      (i): i is FeedItem & { readonly fact: Extract<FeedEvent, { readonly type: T }> } =>
        i.fact.type === type && (member === undefined || i.member === member),
    );
  }
}

describe('event feed when the leader is isolated and then reconnected', () => {
  const stage = new FeedFixture();
  let old = '';
  let fresh = '';
  let isolated: Frame;

  beforeAll(() => {
    old = stage.leader();
    stage.playTo(stage.sim.now + SECOND);
    stage.sim.submit({ type: 'isolate', nodes: [old] });
    stage.playTo(stage.sim.now + 10_000);
    stage.put('p/1', 'lost', old);
    stage.playTo(stage.sim.now + 6 * SECOND);
    fresh = stage.leader();
    isolated = stage.frame();
    stage.put('p/2', 'kept', fresh);
    stage.playTo(stage.sim.now + SECOND);
    stage.sim.submit({ type: 'heal' });
    stage.playTo(stage.sim.now + 3 * SECOND);
  });

  it('reports why the election started and how it was won', () => {
    const [first, later] = stage.facts('election-timeout');
    expect(first?.fact.ticks).toBeGreaterThanOrEqual(10);
    // Members start at time 0 and have received nothing since. etcd skips 8 of the first 10 ticks
    // at startup (adjustTicks).
    expect(first?.fact).toMatchObject({ afterMicros: first?.at, skipped: true });
    expect(first?.at).toBe(((first?.fact.ticks ?? 0) - 8) * 100_000);
    expect(later?.fact).toMatchObject({
      afterMicros: (later?.fact.ticks ?? 0) * 100_000,
      skipped: false,
    });
    const won = stage.facts('became-leader');
    expect(won[0]).toMatchObject({ member: old, term: 2, fact: { voters: 3 } });
    expect(won[0]?.fact.votes).toBeGreaterThanOrEqual(2);
    expect(stage.facts('vote-granted').some((v) => v.fact.to === old && !v.fact.pre)).toBe(true);
  });

  it('reports that the old leader lost quorum and a new leader was elected', () => {
    expect(stage.facts('stepped-down', old)[0]?.fact.reason).toBe('quorum-lost');
    expect(stage.facts('became-leader').map((f) => f.member)).toEqual([old, fresh]);
    expect(fresh).not.toBe(old);
    expect(isolated.headline).toMatchObject({ type: 'leader', leader: fresh });
    expect(isolated.partition.flat().sort()).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
  });

  it('reports messages lost on cut links, except heartbeats', () => {
    const lost = stage.facts('message-lost');
    expect(
      lost.some((l) => l.fact.kind === 'MsgApp' && l.fact.from === old && l.fact.reason === 'cut'),
    ).toBe(true);
    expect(lost.every((l) => l.fact.kind !== 'MsgHeartbeat')).toBe(true);
  });

  it("reports that the minority's entry was truncated and replaced", () => {
    const appended = stage.facts('appended', old).find((f) => f.fact.label === 'put lost 1');
    expect(appended).toBeDefined();
    expect(stage.facts('truncated', old)[0]?.fact).toMatchObject({
      from: appended?.fact.index,
      existingTerm: 2,
      newTerm: 3,
    });
    expect(stage.facts('committed').every((f) => f.fact.holders.length >= 2)).toBe(true);
    expect(stage.facts('applied').some((f) => f.fact.label === 'put lost 1')).toBe(false);
    expect(stage.facts('applied', old).some((f) => f.fact.label === 'put kept 1')).toBe(true);
  });

  it('labels a request from arrival to response', () => {
    expect(stage.facts('request', fresh)[0]?.fact).toEqual({
      type: 'request',
      client: 'you',
      label: 'put kept 1',
    });
    expect(stage.facts('answered', fresh)[0]?.fact).toMatchObject({
      label: 'put kept 1',
      ok: true,
    });
    expect(
      stage.facts('replicated', fresh).some((f) => f.fact.count > 0 && f.fact.to.length > 0),
    ).toBe(true);
    expect(stage.facts('acknowledged', fresh).length).toBeGreaterThan(0);
  });

  it('numbers items sequentially and links each to a trace event and its cause', () => {
    expect.hasAssertions();
    for (const [i, item] of stage.items.entries()) {
      expect(item.seq).toBe(i + 1);
      expect(stage.ids.has(item.id)).toBe(true);
      expect(stage.ids.has(item.cause) ? undefined : item).toBeUndefined();
    }
  });

  it('adds term bands and event marks to the timeline', () => {
    const timeline = stage.timeline.take() ?? [];
    expect(
      timeline
        .flatMap((t) => (t.type === 'term' ? [[t.term, t.leader]] : []))
        .filter(([, leader]) => leader !== undefined),
    ).toEqual([
      [2, old],
      [3, fresh],
    ]);
    expect(
      timeline.flatMap((t) =>
        t.type === 'mark' && (t.kind === 'cut' || t.kind === 'heal') ? [t.kind] : [],
      ),
    ).toEqual(['cut', 'heal']);
    expect(stage.timeline.take()).toBeUndefined();
  });
});

describe('in-flight messages', () => {
  it('include their kind, fields and the point where they are lost', () => {
    const stage = new FeedFixture();
    const leader = stage.leader();
    stage.playTo(stage.sim.now + SECOND);
    const other = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
    stage.sim.submit({ type: 'kill', nodes: [other], powerLoss: false });
    stage.playTo(stage.sim.now + 500_000);
    stage.put('p/1', 'k', leader);
    stage.until(() => stage.look().some((m) => m.kind === 'call'));
    expect(stage.look().find((m) => m.kind === 'call')).toMatchObject({
      from: 'you',
      to: leader,
      fields: [['method', '/etcdserverpb.KV/Put']],
    });
    stage.until(() => stage.look().some((m) => m.kind === 'append' && m.entries > 0));
    const appends = stage.look().filter((m) => m.kind === 'append' && m.entries > 0);
    for (const append of appends) {
      expect(append.from).toBe(leader);
      expect(append.fields.map(([name]) => name)).toEqual([
        'type',
        'from',
        'to',
        'term',
        'logTerm',
        'index',
        'entries',
        'commit',
      ]);
      expect(append.lost).toEqual(append.to === other ? { at: 1, reason: 'dead' } : undefined);
    }
    expect(appends.length).toBeGreaterThan(0);
    expect(stage.frame().members.find((m) => m.name === other)).toMatchObject({
      life: 'dead',
      timer: undefined,
    });
    const timer = stage.frame().members.find((m) => m.name !== leader && m.name !== other)?.timer;
    expect(timer?.firesAt).toBeGreaterThan(stage.sim.now);
    expect(timer?.startedAt).toBeLessThanOrEqual(stage.sim.now);
  });
});
