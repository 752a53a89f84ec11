import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { runNextStep, advanceTo } from '#sim/hosts/player.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';
import {
  encodeExternalInput,
  readExternalInput,
  type ExternalInput,
} from '#sim/external-clients/input.ts';
import { externalActivity, externalRequestLabel } from '#sim/external-clients/labels.ts';
import { agentName, SHARED_CLIENT } from '#sim/external-clients/names.ts';
import { externalProgram, splitInputs } from '#sim/external-clients/program.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { COMMANDS_MAX, newRunSpec } from '#sim/commands/spec.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const INPUTS: readonly ExternalInput[] = [
  {
    do: 'call',
    call: 1,
    method: '/etcdserverpb.KV/Put',
    body: utf8('ä\n'),
    open: true,
    token: 't',
    requireLeader: true,
  },
  {
    do: 'http',
    call: 2,
    method: 'GET',
    target: '/health',
    headers: [['Host', 'a']],
    body: new Uint8Array(0),
  },
  { do: 'message', call: 1, body: utf8('m') },
  { do: 'half-close', call: 1 },
  { do: 'cancel', call: 1 },
  { do: 'take', call: 1, bytes: 9 },
];

describe('external client input', () => {
  it.each(INPUTS)('round-trips through a line: $do', (input) => {
    expect(readExternalInput(encodeExternalInput(input))).toEqual(input);
  });

  it.each([
    '',
    'x',
    '{}',
    '{"do":"call"}',
    '{"do":"message","call":1,"body":"?"}',
    '{"do":"cancel","call":-1}',
  ])('is ignored if invalid: %s', (line) => {
    expect(readExternalInput(line)).toBeUndefined();
  });

  it('is split into pieces whose steps equal those of the program', async () => {
    const anyInputs = fc.array(fc.constantFrom(...INPUTS));
    await fc.assert(
      fc.property(anyInputs, fc.integer({ min: 1, max: 300 }), (inputs, size) => {
        const text = inputs.map(encodeExternalInput).join('');
        const pieces = splitInputs(text, inputs, size);
        expect(pieces.map(({ data }) => data).join('')).toBe(text);
        let state: Serializable = { endpoint: 'a:1', begun: '' };
        for (const { data, step } of pieces) {
          const plain: ReturnType<typeof externalProgram.step> = externalProgram.step(
            state,
            { type: 'stdin', data: utf8(data) },
            simTime(0),
          );
          expect(step(state)).toEqual(plain);
          expect(step({ endpoint: 'a:1', begun: 'other input' })).toBeUndefined();
          state = plain.state;
        }
      }),
    );
  });

  it('can arrive in pieces', () => {
    const { state } = externalProgram.start({
      argv: ['outside-client', 'a:1'],
      env: {},
      now: simTime(0),
      epochMillis: 0,
      columns: 0,
      profile: '3.5',
    });
    const line = encodeExternalInput({ do: 'cancel', call: 3 });
    const half = externalProgram.step(
      state,
      { type: 'stdin', data: utf8(line.slice(0, 9)) },
      simTime(0),
    );
    expect(half.effects).toEqual([]);
    expect(
      externalProgram.step(half.state, { type: 'stdin', data: utf8(line.slice(9)) }, simTime(0))
        .effects,
    ).toEqual([{ type: 'cancel', call: 3 }]);
  });
});

it.each([
  ['grpc-go/1.26.0', 'grpc-go'],
  ['python-requests/2.28.1', 'python-requests'],
  ['Mozilla/5.0 (X11)', 'Mozilla'],
  ['', 'program'],
  ['é', 'program'],
  ['a'.repeat(100), 'a'.repeat(40)],
])('names a client after its user agent: %s', (agent, name) => {
  expect(agentName(agent)).toBe(name);
});

describe('labels', () => {
  const grpc = (method: string, body: string): ExternalInput => ({
    do: 'call',
    call: 1,
    method: `/etcdserverpb.${method}`,
    body: utf8(body),
  });
  const http = (target: string, body: string): ExternalInput => ({
    do: 'http',
    call: 1,
    method: 'POST',
    target,
    headers: [],
    body: utf8(body),
  });

  it.each([
    ['put a b', [grpc('KV/Put', '\n\u0001a\u0012\u0001b')]],
    ['Put', [grpc('KV/Put', '{}')]],
    ['Put', [grpc('KV/Put', '\n\u007fa')]],
    ['Authenticate', [grpc('Auth/Authenticate', '\n\u0001a\u0012\u0001b')]],
    ['get a', [http('/v3/kv/range', '{"key":"YQ=="}')]],
    ['POST /v3/kv/put', [http('/v3/kv/put', '{')]],
    [undefined, [grpc('KV/Put', ''), grpc('KV/Range', '')]],
  ])('name a request as etcdctl would, or by its method: %s', (label, inputs) => {
    expect(
      externalRequestLabel({
        type: 'stdin',
        process: 'p',
        data: inputs.map(encodeExternalInput).join(''),
        end: false,
      }),
    ).toBe(label);
  });

  it('name a client by remote port and user agent', () => {
    expect(
      externalActivity(['outside-client', '127.0.0.1:2379', 'tool/1', '127.0.0.1:50000']),
    ).toBe(':50000 tool/1');
    expect(externalActivity(['etcdctl', 'get', 'a'])).toBeUndefined();
  });
});

const begin = (
  clients: ExternalClients,
): { readonly sim: Simulator; readonly host: ReturnType<typeof createEtcdHost> } => {
  const host = createEtcdHost();
  const spec = newRunSpec(1, { ...defaultRunOptions(), nodes: 1 });
  const sim = Simulator.begin({
    spec,
    programs: PROGRAMS,
    listener: clients.listener,
    endless: { recordedBytesMax: Infinity },
  });
  advanceTo(sim, host, simTime(2_000_000));
  return { sim, host };
};

describe('external clients', () => {
  const about = { endpoint: '127.0.0.1:2379', agent: 'tool/1', address: '127.0.0.1:50000' };
  const health: ExternalInput = {
    do: 'http',
    call: 1,
    method: 'GET',
    target: '/health',
    headers: [],
    body: new Uint8Array(0),
  };

  it.each(['', '{"do":'])(
    'have the same effect live as in a replay, after the input "%s"',
    (data) => {
      const clients = new ExternalClients();
      const { sim, host } = begin(clients);
      const line = clients.connect(about, { call: () => undefined, ended: () => undefined });
      const say = (inputs: readonly ExternalInput[]): void => {
        for (const input of inputs) line.say(input);
        expect(clients.submit(sim)).toEqual([]);
        advanceTo(sim, host, simTime(sim.now + 50_000));
      };
      say([health]);
      expect(sim.submit({ type: 'stdin', process: 'tool-1#1', data, end: false }).type).toBe('ok');
      say(INPUTS);
      for (const input of INPUTS) say([input]);
      say([{ do: 'call', call: 3, method: '/é"', token: '\ud800\n', body: Buffer.from('x') }]);

      const replay = Simulator.begin({ spec: sim.spec(), programs: PROGRAMS });
      advanceTo(replay, createEtcdHost(), sim.now);
      expect(replay.traceHash()).toEqual(sim.traceHash());
      expect(replay.save()).toEqual(sim.save());
    },
  );

  it('keep their name and faults when they reconnect', () => {
    const clients = new ExternalClients();
    const { sim, host } = begin(clients);
    const heard: string[] = [];
    const listener = (name: string) => ({
      call: (_call: number, event: { readonly type: string }) =>
        void heard.push(`${name} ${event.type}`),
      ended: () => void heard.push(`${name} ended`),
    });
    const first = clients.connect(about, listener('first'));
    const other = clients.connect(about, listener('other'));
    first.say(health);
    other.say(health);
    expect(clients.submit(sim)).toEqual([]);
    advanceTo(sim, host, simTime(sim.now + 100_000));
    expect(heard).toEqual([
      'first http-head',
      'first http-body',
      'other http-head',
      'other http-body',
    ]);

    sim.submit({ type: 'freeze', nodes: ['tool-1'] });
    advanceTo(sim, host, simTime(sim.now + 1000));
    expect([first.isSilent(sim), other.isSilent(sim)]).toEqual([true, false]);
    first.close();
    clients.submit(sim);
    advanceTo(sim, host, simTime(sim.now + 1000));
    const again = clients.connect(about, listener('again'));
    again.say(health);
    clients.submit(sim);
    advanceTo(sim, host, simTime(sim.now + 100_000));
    expect([heard.length, again.isSilent(sim)]).toEqual([4, true]);
    sim.submit({ type: 'thaw', nodes: ['tool-1'] });
    advanceTo(sim, host, simTime(sim.now + 1000));
    clients.submit(sim);
    advanceTo(sim, host, simTime(sim.now + 100_000));
    expect(heard.slice(4)).toEqual(['again http-head', 'again http-body']);

    sim.submit({ type: 'kill', nodes: ['tool-2'], powerLoss: false });
    advanceTo(sim, host, simTime(sim.now + 1000));
    expect(heard.slice(6)).toEqual(['other ended']);
  });

  it.each([
    ['one user agent', () => 'tool', 'late-1'],
    ['different user agents', (i: number) => `tool${i}`, SHARED_CLIENT],
  ])(
    'are all served, and released when they close: 1,500 connections with %s',
    FULL_RUN_ONLY,
    (_name, agentOf, lateName) => {
      const clients = new ExternalClients();
      const { sim, host } = begin(clients);
      let answers = 0;
      const open = (agent: string) => {
        const line = clients.connect(
          { ...about, agent },
          {
            call: (_call, event) => void (answers += Number(event.type === 'http-body')),
            ended: () => undefined,
          },
        );
        line.say(health);
        return line;
      };
      const play = (): void => {
        expect(clients.submit(sim)).toEqual([]);
        advanceTo(sim, host, simTime(sim.now + 500_000));
      };
      const running = () =>
        Array.from(sim.core.clients.values()).filter(({ processes }) => processes.size > 0);

      const lines = Array.from({ length: 1500 }, (_, i) => open(agentOf(i)));
      play();
      expect(answers).toBe(1500);
      for (const line of lines) line.close();
      play();
      expect([running(), clients.isWaiting]).toEqual([[], false]);

      open('late');
      play();
      expect([answers, ...running().map(({ name }) => name)]).toEqual([1501, lateName]);
      expect(sim.submit({ type: 'client', client: 'terminal', retry: 'none' }).type).toBe('ok');
    },
  );

  it('are rejected with a reason when too much input is buffered', FULL_RUN_ONLY, () => {
    const refusals: unknown[] = [];
    const line = new ExternalClients().connect(about, {
      call: () => undefined,
      ended: (refusal) => void refusals.push(refusal),
    });
    const large = { ...health, target: 'x'.repeat(1024 * 1024) };
    for (let i = 0; i < 130; i++) line.say(large);
    expect(refusals).toEqual([
      "more than 128 MiB of this connection's requests are waiting for the cluster",
    ]);
  });

  it(
    'can exceed the command limit, after which the run continues but is marked as not recorded',
    FULL_RUN_ONLY,
    () => {
      const { sim, host } = begin(new ExternalClients());
      const heal = { type: 'heal' } as const;
      let accepted = 0;
      for (let i = 0; i < COMMANDS_MAX; i++) {
        if (sim.submit(heal).type === 'ok') accepted++;
        if (i % 1000 === 999) runNextStep(sim, host);
      }
      expect(accepted).toBe(COMMANDS_MAX);
      expect(sim.isRecorded).toBe(true);
      expect(sim.submit(heal).type).toBe('ok');
      expect([sim.isRecorded, sim.commandCount]).toEqual([false, 1]);
      runNextStep(sim, host);
      expect(sim.spec().commands).toHaveLength(0);
    },
  );
});
