/** A shell inside the simulator is stored as the list of events it received. */

import { expect, it } from 'vitest';
import type { ProgramEvent } from '#terminal/program.ts';
import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { asSerializable } from '#base/serializable.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

/**
 * Returns a script's effects after its sleep, given the state that the first release stored after
 * one file write.
 */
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
    asSerializable({ start, programs: [], events: [[0, written]] }),
    { type: 'timer', timer: 2 },
    simTime(1_000_000),
  ).effects;
}

it('a script stored by the first release resumes although its commands now make more file requests', () => {
  expect(effectsAfter('touch f')).toEqual([
    { type: 'stdout', data: utf8('end\n') },
    { type: 'exit', code: 0 },
  ]);
});

it('a script with mismatched events exits, which releases its lock', () => {
  expect(effectsAfter('touch f g')).toMatchObject([
    { type: 'stderr' },
    { type: 'exit', code: 125 },
  ]);
});
