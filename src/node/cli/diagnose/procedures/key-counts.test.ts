/** Runs the comparison's printed command on key lists. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { COMPARISON_STEPS, SCRATCH } from '#analysis/findings/procedures/comparison-steps.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { LINUX } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const key = (name: string, revision: number, lease = 0, value = `at-${revision}`) =>
  `"Key" : "${name}"\n"CreateRevision" : 2\n"ModRevision" : ${revision}\n"Version" : 1\n` +
  `"Value" : "${value}"\n"Lease" : ${lease}\n`;

const list = (revision: number, keys: string[]) =>
  `"Revision" : ${revision}\n${keys.join('')}"More" : false\n"Count" : ${keys.length}\n`;

function compare(files: Readonly<Record<string, string>>): string {
  const cwd = mkdtempSync(join(tmpdir(), 'key-counts-'));
  onTestFinished(() => cleanUp(cwd));
  mkdirSync(join(cwd, SCRATCH));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, SCRATCH, name), text);
  return execFileSync('bash', ['-c', COMPARISON_STEPS.compareKeys.command], {
    cwd,
    encoding: 'utf8',
  });
}

it.for([
  { result: 'later changes', own: [], kept: [], listed: '', counts: [0, 1] },
  { result: 'missing keys', own: [key('z', 5)], kept: [], listed: 'missing "z"\n', counts: [1, 1] },
  {
    result: 'diverged',
    own: [key('z', 5)],
    kept: [key('z', 6)],
    listed: 'differs "z"\n',
    counts: [1, 2],
  },
  { result: 'diverged', own: [], kept: [key('z', 6)], listed: 'extra "z"\n', counts: [0, 2] },
  // A member that rejoins applies the same write at a different revision.
  {
    result: 'diverged',
    own: [key('z', 5, 0, 'v')],
    kept: [key('z', 6, 0, 'v')],
    listed: '',
    counts: [0, 1],
  },
])(
  'counts only the member’s listed keys after a compaction: $result, $counts',
  ({ result, own, kept, listed, counts }, context) => {
    skipIfMissing(context, LINUX);
    const current = list(20, [key('rewritten', 15), key('same', 2), ...kept]);
    const files = {
      'own.txt': list(10, [key('leased', 3, 7), key('rewritten', 4), key('same', 2), ...own]),
      'kept.txt': current,
      'past.txt': current,
      'kept.err': 'required revision has been compacted',
    };
    expect(compare(files)).toBe(
      `${listed}Only in the member: ${counts[0]}\nOnly in the kept data: ${counts[1]}\nResult: ${result}\n`,
    );
  },
);

it('does not count a value as lost if the kept data had it and later replaced it', (context) => {
  skipIfMissing(context, LINUX);
  const files = {
    'own.txt': list(10, [key('rewritten', 4), key('z', 5)]),
    'past.txt': list(20, [key('rewritten', 4)]),
    'kept.txt': list(20, [key('new', 12), key('rewritten', 15)]),
    'kept.err': '',
  };
  expect(compare(files)).toContain(
    'Only in the member: 1\nOnly in the kept data: 2\nResult: diverged\n',
  );
});

it('does not count a write that the kept data has at a later revision', (context) => {
  skipIfMissing(context, LINUX);
  const files = {
    'own.txt': list(3, [key('x', 2, 0, 'v'), key('y', 3, 0, 'v')]),
    'past.txt': list(4, [key('gap', 2), key('x', 3, 0, 'v')]),
    'kept.txt': list(4, [key('gap', 2), key('x', 3, 0, 'v'), key('y', 4, 0, 'v')]),
    'kept.err': '',
  };
  expect(compare(files)).toBe(
    'extra "gap"\nOnly in the member: 0\nOnly in the kept data: 1\nResult: diverged\n',
  );
});
