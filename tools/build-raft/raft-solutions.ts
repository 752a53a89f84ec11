/** The Build Raft solutions that the checker must never fail. */
import { readFileSync } from 'node:fs';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { listFolder } from '#node/files/list-folder.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Step } from '#protocol/build-raft/run.ts';

interface KnownSolution {
  readonly name: string;
  /** The last step that it passes. A partial solution's file name starts with it. */
  readonly step: Step;
  readonly source: string;
  readonly program: Program;
}

export const SOLUTIONS: readonly KnownSolution[] = ['correct', 'partial'].flatMap((kind) => {
  const folder = new URL(`../../testdata/build-raft/${kind}/`, import.meta.url);
  return listFolder(folder)
    .sort()
    .map((name) => {
      const source = readFileSync(new URL(name, folder), 'utf8');
      const step =
        ([1, 2, 3, 4] as const).find((last) => name.startsWith(`step${last}`)) ??
        (name.startsWith('lab-') ? 7 : 5);
      return { name, step, source, program: nativeProgram(source) };
    });
});
