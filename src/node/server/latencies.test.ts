import { describe, expect, it } from 'vitest';

import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync, type ScenarioWatcher } from '#sim/scenario/driver.ts';
import type { ScenarioSetup } from '#sim/scenario/setup.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { latenciesOf } from '#node/server/latencies.ts';

const ELECTED_MICROS = 5_000_000;

function play(setup: Partial<ScenarioSetup>, watcher?: ScenarioWatcher): Simulator {
  const quiet = { programs: PROGRAMS, print: () => undefined, output: () => undefined };
  const end = playScenarioSync({ text: '', ...quiet, ...setup }, createEtcdHost(), watcher);
  expect(end.failure).toBeUndefined();
  return end.sim;
}

/** Sends one put from an external client, and returns the virtual time that it takes. */
function timePut(options: RunOptionsInput): { readonly sim: Simulator; readonly micros: number } {
  const clients = new ExternalClients();
  const put = { ...PutRequest.decode(EMPTY_BYTES), key: utf8('a') };
  let now = (): number => NaN;
  let micros = NaN;
  let sentAt = NaN;
  const connection = clients.connect(
    { endpoint: '127.0.0.1:2379', agent: 'tester', address: '127.0.0.1:50000' },
    {
      call: (_call, event) => {
        if (event.type === 'end' && event.code === 0) micros = now() - sentAt;
      },
      ended: () => undefined,
    },
  );
  const body = PutRequest.encode(put).finish();
  connection.say({ do: 'call', call: 1, method: KVService.Put.path, body });
  const sim = play(
    { text: 'play run 6s', options: () => options, listener: clients.listener },
    {
      over: (_step, running) => {
        if (running.now < ELECTED_MICROS || !clients.isWaiting) return;
        now = () => running.now;
        sentAt = running.now;
        clients.submit(running);
      },
    },
  );
  return { sim, micros };
}

describe('latencies of a headless cluster', () => {
  it('make a put take several milliseconds by default', () => {
    expect(timePut(latenciesOf({})).micros).toBeGreaterThan(3000);
  });

  it('make a put take less virtual time than it takes to compute in fast mode', () => {
    expect(timePut(latenciesOf({ fast: true })).micros).toBeLessThan(20);
  });

  it('are saved with a fast run, so that it replays with the same trace', () => {
    const { sim } = timePut(latenciesOf({ fast: true }));
    expect(play({ text: formatRunAsScenario(sim) }).traceHash()).toEqual(sim.traceHash());
  });
});
