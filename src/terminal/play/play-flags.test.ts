import { expect, it } from 'vitest';
import { splitFlags } from '#terminal/play/play-flags.ts';
import { parseDuration } from '#terminal/text/duration.ts';

const INHERITED = ['constructor', 'toString', '__proto__'];

it.each(INHERITED)('rejects --%s as an unknown flag', (name) => {
  const words = [{ type: 'word', text: `--${name}=1`, column: 11, quoted: false }] as const;
  expect(splitFlags('kill', words, { term: 'switch' })).toMatchObject({
    type: 'error',
    message: expect.stringContaining(`--${name}`),
    column: 11,
  });
});

it.each(INHERITED)('rejects %s as the unit of a duration', (name) => {
  expect(parseDuration(`1${name}`)).toEqual({
    type: 'error',
    message: `time: unknown unit "${name}" in duration "1${name}"`,
  });
});
