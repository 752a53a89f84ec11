import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';

import { KnownChanges } from '#analysis/checker/live/known-changes.ts';

const MIB = 1024 * 1024;

function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return process.memoryUsage().heapUsed;
}

it.each(['key', 'value'])('does not retain a large %s', (field) => {
  const known = new KnownChanges();
  const before = heapBytes();
  for (let revision = 1; revision <= 100; revision++)
    known.learn({
      key: 'a',
      value: 'b',
      revision,
      whole: undefined,
      by: '',
      [field]: `${revision}`.padEnd(MIB / 8, 'x'),
    });
  expect(heapBytes() - before).toBeLessThan(4 * MIB);
  expect(known.lastAt('a', 100)?.revision).toBe(field === 'value' ? 100 : undefined);
});
