/**
 * Commands are part of the trace, so they must encode to the same bytes regardless of their source
 * or field order.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { sampleSize } from '#base/testing/sampling.ts';
import { anySimCommand } from '#sim/testing/any-sim-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { SystemCommand } from '#terminal/sim-command.ts';
import { FAULTS } from '#sim/faults/registry.ts';
import { runToFile, encodeLink } from '#runtime/share/export-run.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { simTime } from '#base/brand.ts';

const empty = newRunSpec(7, { ...defaultRunOptions(), nodes: 2 });
const ACT_AT = simTime(1_500_000);
const END_AT = simTime(1_700_000);

/**
 * Queued first so that later commands are validated only when they are applied. That way every
 * generated command is recorded.
 */
const FIRST: SimCommand = { type: 'heal' };

function played(act: (sim: Simulator) => void): Simulator {
  const [sim, host] = [Simulator.begin({ spec: empty, programs: PROGRAMS }), createEtcdHost()];
  advanceTo(sim, host, ACT_AT);
  act(sim);
  advanceTo(sim, host, END_AT);
  return sim;
}

const submitted = (commands: readonly SimCommand[]): Simulator =>
  played((sim) => {
    for (const command of [FIRST, ...commands])
      expect(sim.submit(command)).toMatchObject({ type: 'ok' });
  });

function replayed(spec: RunSpec): string {
  const sim = Simulator.begin({ spec, programs: PROGRAMS });
  advanceTo(sim, createEtcdHost(), END_AT);
  return sim.traceHash().hash;
}

/** Returns a deep copy with each object's fields in random order. */
function shuffled(value: unknown, draw: () => number): unknown {
  if (Array.isArray(value)) return value.map((item) => shuffled(item, draw));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => ({
    place: draw(),
    field: [name, shuffled(field, draw)] as const,
  }));
  return Object.fromEntries(fields.sort((a, b) => a.place - b.place).map(({ field }) => field));
}

const some = fc.array(anySimCommand, { minLength: 1, maxLength: 12 });
const places = fc.iterator(fc.nat(1_000_000), { minLength: Infinity });

const SYSTEM_TYPES: Readonly<Record<SystemCommand['type'], true>> = {
  launch: true,
  'start-member': true,
  start: true,
  stdin: true,
  signal: true,
  file: true,
};
const TYPES = [...Object.keys(SYSTEM_TYPES), ...FAULTS.map(({ type }) => type)];

describe('simulator commands', () => {
  it('are all covered by the generator', async () => {
    const drawn = new Set(
      (await fc.sample(anySimCommand, { numRuns: 3000, seed: 1 })).map(({ type }) => type),
    );
    expect(TYPES.filter((type) => ![...drawn].some((each) => each === type))).toEqual([]);
  });

  it('produce the same trace regardless of field order and of undefined or unknown fields', async () => {
    await fc.assert(
      fc.property(some, places, (commands, stream) => {
        const draw = (): number => Number(stream.next().value);
        const others = commands.map((command) => {
          const extra =
            command.type === 'start' ? {} : { settled: undefined, comment: 'of nobody' };
          // Same command, with reordered and extra fields.
          return shuffled({ ...command, ...extra }, draw) as SimCommand;
        });
        const [once, again] = [submitted(commands), submitted(others)];
        expect(again.traceHash()).toEqual(once.traceHash());
        expect(JSON.stringify(again.spec().commands)).toBe(JSON.stringify(once.spec().commands));
        expect(
          replayed({ ...empty, commands: others.map((command) => ({ at: ACT_AT + 1, command })) }),
        ).toBe(
          replayed({
            ...empty,
            commands: commands.map((command) => ({ at: ACT_AT + 1, command })),
          }),
        );
      }),
      { numRuns: sampleSize(60) },
    );
  });

  it('produce the same trace from JSON, a link and a scenario file', async () => {
    await fc.assert(
      fc.property(some, (commands) => {
        const sim = submitted(commands);
        const { hash } = sim.traceHash();
        for (const given of [
          parseSharedRun(runToFile(sim.spec())),
          parseSharedRun(encodeLink(sim.spec())),
        ]) {
          if (given.type === 'error') throw new Error(`${given.where} ${given.message}`);
          expect(replayed(given.run.spec)).toBe(hash);
        }
        const setup = {
          text: formatRunAsScenario(sim),
          programs: PROGRAMS,
          print: () => undefined,
          output: () => undefined,
        };
        const scenario = playScenarioSync(setup, createEtcdHost());
        expect(scenario.failure).toBeUndefined();
        expect(scenario.sim.traceHash().hash).toBe(hash);
      }),
      { numRuns: sampleSize(40) },
    );
  });
});

describe('an invalid command', () => {
  const bad: readonly (readonly [SimCommand, RegExp])[] = [
    [{ type: 'clock', nodes: ['etcd-1'], rate: 1000 }, /^--rate: .* at most 100, not 1000$/],
    [{ type: 'kill', nodes: ['no name'], powerLoss: false }, /^members: not a name: "no name"$/],
    [
      { type: 'link', from: 'etcd-1', to: 'etcd-2', both: true, settings: { loss: 2 } },
      /^--loss: .* at most 1, not 2$/,
    ],
    [
      { type: 'start-member', node: 'etcd-3', changes: { heartbeatMicros: 1500 } },
      /^--heartbeat: /,
    ],
    [
      {
        type: 'start',
        process: 'p',
        client: 'you',
        argv: ['etcdctl'],
        env: { 'a b': '' },
        stdin: undefined,
        columns: 0,
      },
      /^environment: not a name of a variable: "a b"$/,
    ],
  ];

  it.each(bad)(
    'is rejected with an error that names the field, and has no effect: %o',
    (command, words) => {
      const sim = played(() => undefined);
      const before = sim.save();
      const answer = sim.submit(command);
      expect(answer).toMatchObject({
        type: 'error',
        message: expect.stringMatching(words) as string,
      });
      expect(sim.spec().commands).toEqual([]);
      expect(sim.save()).toEqual(before);
    },
  );

  it('is reported with its location when a run file has an unknown field', () => {
    const file = runToFile({ ...empty, commands: [{ at: 5, command: { type: 'heal' } }] });
    expect(parseSharedRun(file.replace('"type":"heal"', '"type":"heal","al":true'))).toEqual({
      type: 'error',
      where: 'commands.0.command.al (line 7)',
      message: 'there is no such field',
    });
  });
});
