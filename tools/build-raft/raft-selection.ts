/** The options with which the Build Raft tools select their tests. */
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { testsFor } from '#analysis/build-raft/suite/tests.ts';
import type { KnownBug } from './raft-bugs.ts';

export const SELECTION_OPTIONS = { test: { type: 'string' }, step: { type: 'string' } } as const;

const isListed = (list: string | undefined, item: string): boolean =>
  list?.split(',').includes(item) ?? true;

/** Returns the tests that apply to a solution, narrowed by `--test` and `--step`. */
export const selectTests = (
  { step, program }: KnownBug,
  options: { readonly test?: string; readonly step?: string },
): RaftTest[] =>
  testsFor({ step: 7, manualDisk: program.manualDisk }).filter(
    (test) =>
      test.step <= step &&
      isListed(options.test, test.id) &&
      isListed(options.step, `${test.step}`),
  );
