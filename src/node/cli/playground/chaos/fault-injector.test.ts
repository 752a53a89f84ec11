import { describe, expect, it } from 'vitest';

import { hasConverged } from '#analysis/chaos/recovery.ts';
import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import { rerunCommand } from '#node/cli/playground/chaos/chaos-report.ts';
import { FaultInjector } from '#node/cli/playground/chaos/fault-injector.ts';
import {
  CLUSTER_FAULTS,
  faultPlan,
  type FaultPlan,
  type ReplyFault,
} from '#node/cli/playground/chaos/fault-plan.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';
import { activeFaults } from '#sim/faults/registry.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const NEVER = { requests: Infinity, micros: Infinity };

const take = <T>(from: Iterator<T, never>, count: number): T[] =>
  Array.from({ length: count }, () => from.next().value);

/** Yields the first `count` items, and then one that never starts. */
function* first<T>(
  from: Iterator<T, never>,
  count: number,
  never: Partial<T>,
): Generator<T, never> {
  yield* take(from, count);
  for (;;) yield { ...from.next().value, ...never };
}

function shortPlan(seed: number, cluster: number, replies: number, pauses: number): FaultPlan {
  const plan = faultPlan(seed);
  return {
    cluster: first(plan.cluster, cluster, { trigger: NEVER }),
    replies: first(plan.replies, replies, { trigger: NEVER }),
    pauses: first(plan.pauses, pauses, { skippedGrants: Infinity }),
  };
}

/** Starts a cluster under a plan. Its client uses the JSON gateway of the first member. */
function start(plan: FaultPlan, nodes = 3) {
  const host = createEtcdHost();
  const clients = new ExternalClients();
  const sim = Simulator.begin({
    spec: newRunSpec(1, { ...defaultRunOptions('3.5'), nodes }),
    programs: PROGRAMS,
    listener: clients.listener,
  });
  const injector = new FaultInjector(plan);
  const run = (millis: number): void => {
    injector.poll(sim);
    clients.submit(sim);
    advanceTo(sim, host, simTime(sim.now + millis * 1000), () => injector.poll(sim));
  };
  /** Sends a request on a new connection, and returns whether it was answered in time. */
  const post = (path: string, body: string, millis = 400): boolean => {
    let isAnswered = false;
    const connection = clients.connect(
      { endpoint: '127.0.0.1:2379', agent: 'app', address: '127.0.0.1:50000' },
      { call: (_, { type }) => (isAnswered ||= type === 'http-head'), ended: () => undefined },
    );
    const target = `/v3/${path}`;
    connection.say({ do: 'http', call: 1, method: 'POST', target, headers: [], body: utf8(body) });
    run(millis);
    connection.close();
    return isAnswered;
  };
  run(3000);
  return { sim, clients, injector, run, post };
}

const PUT = '{"key":"YQ=="}';

describe('faultPlan', () => {
  const sample = (seed: number): unknown => {
    const { cluster, replies, pauses } = faultPlan(seed);
    return [take(cluster, 30), take(replies, 30), take(pauses, 30)];
  };

  it('depends only on the seed', () => {
    expect(sample(7)).toEqual(sample(7));
    expect(sample(7)).not.toEqual(sample(8));
  });

  it('starts early, and bounds every gap and duration', () => {
    for (let seed = 1; seed <= 50; seed++) {
      const { cluster, replies } = faultPlan(seed);
      for (const faults of [take(cluster, 40), take(replies, 40)]) {
        expect(faults[0]?.trigger.requests).toBeLessThanOrEqual(12);
        expect(faults[0]?.trigger.micros).toBeLessThanOrEqual(800_000);
        expect(Math.max(...faults.map(({ micros }) => micros))).toBeLessThanOrEqual(3_000_000);
        expect(Math.max(...faults.map(({ trigger }) => trigger.micros))).toBeLessThanOrEqual(4e6);
      }
    }
  });
});

describe('FaultInjector', () => {
  it.each(
    sampleEvery(4, [
      [1, 3],
      [2, 3],
      [3, 5],
      [4, 2],
      [5, 1],
    ]),
  )('undoes every fault, so that the cluster recovers (seed %i, %i members)', (seed, nodes) => {
    const { sim, injector, run, post } = start(shortPlan(seed, CLUSTER_FAULTS.length, 8, 2), nodes);
    while (sim.now < 80_000_000) {
      post('kv/put', PUT);
      post('lease/grant', '{"TTL":2}');
    }
    run(5000);
    const needsPeers = new Set(nodes > 1 ? [] : ['leader isolation', 'partition', 'slow link']);
    const kinds = CLUSTER_FAULTS.filter((kind) => !needsPeers.has(kind));
    expect(injector.faults).toEqual(expect.arrayContaining([...kinds, 'client pause']));
    expect(sim.core.slots.map(({ life }) => life)).toEqual(Array(nodes).fill('up'));
    expect(activeFaults(sim.core)).toEqual([]);
    expect(hasConverged(sim, 1)).toBe(true);
    expect(post('kv/put', PUT)).toBe(true);
  });

  it('injects the same faults for the same seed and requests', () => {
    const events = (): unknown => {
      const { injector, post } = start(faultPlan(3));
      for (let i = 0; i < 20; i++) post('kv/put', PUT);
      expect(injector.faults.length).toBeGreaterThan(2);
      return injector.events;
    };
    expect(events()).toEqual(events());
  });

  it('injects nothing before the first request', () => {
    const { injector, run } = start(faultPlan(1));
    run(10_000);
    expect(injector.events).toEqual([]);
  });

  it('loses a reply after its write has been committed', () => {
    const lost: ReplyFault = {
      kind: 'lost reply',
      trigger: { requests: 1, micros: 1 },
      micros: 1e6,
    };
    const replies = first({ next: () => ({ value: lost }) }, 1, { trigger: NEVER });
    const { sim, injector, post } = start({ ...shortPlan(1, 0, 0, 0), replies });
    expect(post('kv/put', PUT)).toBe(false);
    expect(sim.core.slots.map(({ status }) => status?.revision)).toEqual([2, 2, 2]);
    expect(injector.events.map(({ text }) => text)).toEqual([
      'Reply to Put from etcd-1 lost',
      'Connection closed after etcd-1 replied',
      'Link restored',
    ]);
  });

  it('keeps a client paused until its lease has expired', () => {
    const pauses = first({ next: () => ({ value: { skippedGrants: 0, requests: 1 } }) }, 1, {
      skippedGrants: Infinity,
    });
    const { sim, injector, run, post } = start({ ...shortPlan(1, 0, 0, 0), pauses });
    post('lease/grant', '{"TTL":3,"ID":7}');
    post('kv/put', '{"key":"YQ==","lease":7}');
    run(4000);
    // The put and the expiry each create a revision.
    expect(sim.core.slots[0]?.status?.revision).toBe(3);
    expect(injector.events.map(({ line }) => line)).toEqual(['play freeze app-1']);
  });
});

describe('a client pause without other faults', () => {
  const { LeaseGrant, LeaseKeepAlive } = LeaseService;

  it.each([
    ['a stream on another connection', true],
    ['each connection in turn', true],
    ['a new HTTP connection each time', false],
  ])('expires a lease that is renewed through %s', (route, isRivalSpared) => {
    const pauses = first({ next: () => ({ value: { skippedGrants: 0, requests: 4 } }) }, 1, {
      skippedGrants: Infinity,
    });
    const { sim, clients, injector, run, post } = start({ ...shortPlan(1, 0, 0, 0), pauses });
    const connect = () =>
      clients.connect(
        { endpoint: '127.0.0.1:2379', agent: 'app', address: '127.0.0.1:50000' },
        { call: () => undefined, ended: () => undefined },
      );
    const http = (target: string, json: string): void =>
      connect().say({ do: 'http', call: 1, method: 'POST', target, headers: [], body: utf8(json) });
    const renewal = (ID: bigint) => {
      const body = LeaseKeepAlive.request.encode({ ID }).finish();
      return { do: 'call', call: 1, method: LeaseKeepAlive.path, body, open: true } as const;
    };
    const [rival, ...own] = [connect(), connect(), connect(), connect()] as const;
    rival.say(renewal(8n));
    const body = LeaseGrant.request.encode({ TTL: 3n, ID: 7n }).finish();
    if (route.includes('HTTP')) http('/v3/lease/grant', '{"TTL":3,"ID":7}');
    else own[0].say({ do: 'call', call: 1, method: LeaseGrant.path, body });
    run(100);
    post('kv/put', '{"key":"YQ==","lease":7}');
    own[1].say(renewal(9n));
    const revision = () => sim.core.slots[0]?.status?.revision;
    const frozen = () => [...sim.core.clients.values()].filter((client) => client.frozen);
    for (let call = 2; call < 20 && revision() === 2; call++) {
      rival.say({ ...renewal(8n), call });
      if (route.includes('HTTP')) http('/v3/lease/keepalive', '{"ID":"7"}');
      else if (route.includes('turn')) own[call % 3]?.say({ ...renewal(7n), call });
      else own[1].say({ do: 'message', call: 1, body: renewal(7n).body });
      run(1000);
    }
    expect(revision()).toBe(3);
    expect(rival.isSilent(sim)).toBe(!isRivalSpared);
    run(4000);
    expect(frozen()).toEqual([]);
    expect(injector.faults).toEqual(['client pause']);
  });
});

describe('rerunCommand', () => {
  it('replaces the seeds and keeps the other arguments', () => {
    const args = ['--chaos', '--seeds', '1..9', '--save=a', 'b.play', '--', 'c', '--seed', 'd e'];
    expect(rerunCommand(args, 4)).toBe("etcd-playground --chaos b.play --seed 4 -- c --seed 'd e'");
  });
});
