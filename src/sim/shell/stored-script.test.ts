/** A shell within the world is stored as the events that it got. */

import { expect, it } from 'vitest';
import type { ProgramEvent } from '#terminal/program.ts';
import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { asPlain } from '#base/serializable.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

/** What a script does after its sleep, if the first release stored it with one file written. */
function effectsAfter(first: string) {
  const start = {
    argv: ['sh', '-c', `${first}; sleep 1; echo end`],
    env: {},
    now: 0,
    epochMillis: 0,
    columns: 0,
    profile: '3.5',
  };
  const written: ProgramEvent = { type: 'file', file: 1, answer: { type: 'done' } };
  return PROGRAMS['sh']?.step(
    asPlain({ start, programs: [], events: [[0, written]] }),
    { type: 'timer', timer: 2 },
    simTime(1_000_000),
  ).effects;
}

it('a script of the first release goes on, though its commands ask more about files by now', () => {
  expect(effectsAfter('touch f')).toEqual([
    { type: 'stdout', data: utf8('end\n') },
    { type: 'exit', code: 0 },
  ]);
});

it('a script whose events do not fit ends, and so frees its lock', () => {
  expect(effectsAfter('touch f g')).toMatchObject([
    { type: 'stderr' },
    { type: 'exit', code: 125 },
  ]);
});
