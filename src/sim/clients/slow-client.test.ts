import { expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import {
  decodeCheckpoint,
  encodeCheckpoint,
  restoreCheckpoint,
  takeCheckpoint,
} from '#sim/simulator/checkpoint.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const at = (ms: number, command: SimCommand): TimedCommand => ({ at: ms * 1000, command });
const etcdctl = (ms: number, process: string, ...words: string[]): TimedCommand =>
  at(ms, {
    type: 'start',
    process,
    client: process,
    argv: ['etcdctl', ...words],
    env: {},
    stdin: undefined,
    columns: 0,
  });

const PUTS = 220;
const PUTS_BEGIN = 3000;
const THAW = PUTS_BEGIN + PUTS * 20 + 500;

/** Sets up a watcher that stops reading during many large puts and resumes later. */
function begin(stop: SimCommand, goOn: SimCommand) {
  const filler = 'x'.repeat(8000);
  const commands = [
    etcdctl(2500, 'watch', 'watch', '--prefix', 'k'),
    at(2900, stop),
    ...Array.from({ length: PUTS }, (_, i) =>
      etcdctl(PUTS_BEGIN + 20 * i, `put${i}`, 'put', 'k', `${i} ${filler}`),
    ),
    at(THAW, goOn),
  ];
  const out: string[] = [];
  const setup = {
    spec: { ...newRunSpec(5, { ...defaultRunOptions(), nodes: 1 }), commands },
    programs: PROGRAMS,
    listener: {
      output: (process: string, _stderr: boolean, data: Uint8Array) => {
        if (process === 'watch') out.push(fromUtf8(data));
      },
    },
  };
  return { setup, sim: Simulator.begin(setup), host: createEtcdHost(), out };
}

const heard = (out: readonly string[]): number[] =>
  [...out.join('').matchAll(/^(\d+) x/gm)].map(([, text]) => Number(text));
const ALL = Array.from({ length: PUTS }, (_, i) => i);

it.each(
  sampleEvery<readonly [string, SimCommand, SimCommand]>(2, [
    ['frozen and thawed', { type: 'freeze', nodes: ['watch'] }, { type: 'thaw', nodes: ['watch'] }],
    ['cut off and reached again', { type: 'isolate', nodes: ['watch'] }, { type: 'heal' }],
  ]),
)(
  'a client that is %s receives every event once and in order after the member holds them back',
  (_, stop, goOn) => {
    const { setup, sim, host, out } = begin(stop, goOn);
    advanceTo(sim, host, simTime(THAW * 1000 - 1000));
    expect(heard(out)).toEqual([]);
    const { watchers } = host.inspect(1, { type: 'watchers' }) as {
      readonly watchers: readonly { readonly state: string }[];
    }; // The result type of a `watchers` query.
    expect(watchers.map(({ state }) => state)).toEqual(['victim']);

    const fresh = createEtcdHost();
    const again = restoreCheckpoint(
      setup,
      decodeCheckpoint(encodeCheckpoint(takeCheckpoint(sim, host))),
      fresh,
    );
    const end = simTime((THAW + 2000) * 1000);
    advanceTo(sim, host, end);
    expect(heard(out)).toEqual(ALL);
    advanceTo(again, fresh, end);
    expect(again.traceHash()).toEqual(sim.traceHash());
  },
  30_000,
);
