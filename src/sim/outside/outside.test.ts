import { describe, expect, it } from 'vitest';

import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playInstant, playUntil } from '#sim/hosts/player.ts';
import { OutsideClients } from '#sim/outside/clients.ts';
import { outsideLine, readOutsideInput, type OutsideInput } from '#sim/outside/input.ts';
import { outsideActivity, outsideRequestLabel } from '#sim/outside/labels.ts';
import { agentName, SHARED_CLIENT } from '#sim/outside/names.ts';
import { outsideProgram } from '#sim/outside/program.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { COMMANDS_MAX, newRunSpec } from '#sim/run/spec.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { World } from '#sim/world/world.ts';

const INPUTS: readonly OutsideInput[] = [
  { do: 'call', call: 1, method: '/etcdserverpb.KV/Put', body: utf8('ä\n'), open: true, token: 't', requireLeader: true },
  { do: 'http', call: 2, method: 'GET', target: '/health', headers: [['Host', 'a']], body: new Uint8Array(0) },
  { do: 'message', call: 1, body: utf8('m') },
  { do: 'half-close', call: 1 },
  { do: 'cancel', call: 1 },
  { do: 'take', call: 1, bytes: 9 },
];

describe('what a program outside says', () => {
  it.each(INPUTS)('is a line that is read back: $do', (input) => {
    expect(readOutsideInput(outsideLine(input))).toEqual(input);
  });

  it.each(['', 'x', '{}', '{"do":"call"}', '{"do":"message","call":1,"body":"?"}', '{"do":"cancel","call":-1}'])(
    'is passed over where it says nothing: %s',
    (line) => {
      expect(readOutsideInput(line)).toBeUndefined();
    },
  );

  it('may come in pieces', () => {
    const { state } = outsideProgram.start({
      argv: ['outside-client', 'a:1'],
      env: {},
      now: simTime(0),
      epochMillis: 0,
      columns: 0,
      profile: '3.5',
    });
    const line = outsideLine({ do: 'cancel', call: 3 });
    const half = outsideProgram.step(state, { type: 'stdin', data: utf8(line.slice(0, 9)) }, simTime(0));
    expect(half.effects).toEqual([]);
    expect(outsideProgram.step(half.state, { type: 'stdin', data: utf8(line.slice(9)) }, simTime(0)).effects).toEqual([
      { type: 'cancel', call: 3 },
    ]);
  });
});

it.each([
  ['grpc-go/1.26.0', 'grpc-go'],
  ['python-requests/2.28.1', 'python-requests'],
  ['Mozilla/5.0 (X11)', 'Mozilla'],
  ['', 'program'],
  ['é', 'program'],
  ['a'.repeat(100), 'a'.repeat(40)],
])('a client is named by its user agent: %s', (agent, name) => {
  expect(agentName(agent)).toBe(name);
});

describe('labels', () => {
  const grpc = (method: string, body: string): OutsideInput => ({
    do: 'call',
    call: 1,
    method: `/etcdserverpb.${method}`,
    body: utf8(body),
  });
  const http = (target: string, body: string): OutsideInput => ({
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
    expect(outsideRequestLabel({ type: 'stdin', process: 'p', data: inputs.map(outsideLine).join(''), end: false })).toBe(label);
  });

  it('name a client by remote port and user agent', () => {
    expect(outsideActivity(['outside-client', '127.0.0.1:2379', 'tool/1', '127.0.0.1:50000'])).toBe(':50000 tool/1');
    expect(outsideActivity(['etcdctl', 'get', 'a'])).toBeUndefined();
  });
});

const begin = (clients: OutsideClients): { readonly world: World; readonly host: ReturnType<typeof createEtcdHost> } => {
  const host = createEtcdHost();
  const spec = newRunSpec(1, { ...defaultRunOptions(), nodes: 1 });
  const world = World.begin({ spec, programs: PROGRAMS, listener: clients.listener, endless: { recordedBytesMax: Infinity } });
  playUntil(world, host, simTime(2_000_000));
  return { world, host };
};

describe('clients outside', () => {
  const about = { endpoint: '127.0.0.1:2379', agent: 'tool/1', address: '127.0.0.1:50000' };
  const health: OutsideInput = { do: 'http', call: 1, method: 'GET', target: '/health', headers: [], body: new Uint8Array(0) };

  it('keep their name, and what lies on it, when they dial again', () => {
    const clients = new OutsideClients();
    const { world, host } = begin(clients);
    const heard: string[] = [];
    const listener = (name: string) => ({
      call: (_call: number, event: { readonly type: string }) => void heard.push(`${name} ${event.type}`),
      ended: () => void heard.push(`${name} ended`),
    });
    const first = clients.connect(about, listener('first'));
    const other = clients.connect(about, listener('other'));
    first.say(health);
    other.say(health);
    expect(clients.submit(world)).toEqual([]);
    playUntil(world, host, simTime(world.now + 100_000));
    expect(heard).toEqual(['first http-head', 'first http-body', 'other http-head', 'other http-body']);

    world.submit({ type: 'freeze', nodes: ['tool-1'] });
    playUntil(world, host, simTime(world.now + 1000));
    expect([first.isSilent(world), other.isSilent(world)]).toEqual([true, false]);
    first.close();
    clients.submit(world);
    playUntil(world, host, simTime(world.now + 1000));
    const again = clients.connect(about, listener('again'));
    again.say(health);
    clients.submit(world);
    playUntil(world, host, simTime(world.now + 100_000));
    expect([heard.length, again.isSilent(world)]).toEqual([4, true]);
    world.submit({ type: 'thaw', nodes: ['tool-1'] });
    playUntil(world, host, simTime(world.now + 1000));
    clients.submit(world);
    playUntil(world, host, simTime(world.now + 100_000));
    expect(heard.slice(4)).toEqual(['again http-head', 'again http-body']);

    world.submit({ type: 'kill', nodes: ['tool-2'], powerLoss: false });
    playUntil(world, host, simTime(world.now + 1000));
    expect(heard.slice(6)).toEqual(['other ended']);
  });

  it.each([
    ['one user agent', () => 'tool', 'late-1'],
    ['different user agents', (i: number) => `tool${i}`, SHARED_CLIENT],
  ])('are all served, and released when they close: 1,500 connections with %s', (_name, agentOf, lateName) => {
    const clients = new OutsideClients();
    const { world, host } = begin(clients);
    let answers = 0;
    const open = (agent: string) => {
      const line = clients.connect(
        { ...about, agent },
        { call: (_call, event) => void (answers += Number(event.type === 'http-body')), ended: () => undefined },
      );
      line.say(health);
      return line;
    };
    const play = (): void => {
      expect(clients.submit(world)).toEqual([]);
      playUntil(world, host, simTime(world.now + 500_000));
    };
    const running = () => Array.from(world.core.clients.values()).filter(({ processes }) => processes.size > 0);

    const lines = Array.from({ length: 1500 }, (_, i) => open(agentOf(i)));
    play();
    expect(answers).toBe(1500);
    for (const line of lines) line.close();
    play();
    expect([running(), clients.isWaiting]).toEqual([[], false]);

    open('late');
    play();
    expect([answers, ...running().map(({ name }) => name)]).toEqual([1501, lateName]);
    expect(world.submit({ type: 'client', client: 'terminal', retry: 'none' }).type).toBe('ok');
  });

  it('are refused with the reason when too much of their input waits', () => {
    const refusals: unknown[] = [];
    const line = new OutsideClients().connect(about, { call: () => undefined, ended: (refusal) => void refusals.push(refusal) });
    const large = { ...health, target: 'x'.repeat(1024 * 1024) };
    for (let i = 0; i < 130; i++) line.say(large);
    expect(refusals).toEqual(["more than 128 MiB of this connection's requests are waiting for the cluster"]);
  });

  it('may say more than a run records: it goes on, and says that it is not whole', () => {
    const { world, host } = begin(new OutsideClients());
    const heal = { type: 'heal' } as const;
    let accepted = 0;
    for (let i = 0; i < COMMANDS_MAX; i++) {
      if (world.submit(heal).type === 'ok') accepted++;
      if (i % 1000 === 999) playInstant(world, host);
    }
    expect(accepted).toBe(COMMANDS_MAX);
    expect(world.isRecorded).toBe(true);
    expect(world.submit(heal).type).toBe('ok');
    expect([world.isRecorded, world.commandCount]).toEqual([false, 1]);
    playInstant(world, host);
    expect(world.spec().commands).toHaveLength(0);
  });
});
