/** Faulty Build Raft solutions with known faulty lines, and the lines that their failures mark. */
import { readFileSync } from 'node:fs';
import { diffArrays } from 'diff';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { assertDefined } from '#base/assert.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { loadTracedProgram } from '#runtime/build-raft/trace/traced-program.ts';
import { codeFromTemplate } from '#web/features/build-raft/steps/code-template.ts';
import { applyEdits, importFixture } from './raft-bugs.ts';

export interface Mistake {
  readonly name: string;
  readonly source: string;
  readonly faulty: readonly number[];
}

export function changedLines(original: string, source: string): number[] {
  let line = 0;
  return diffArrays(original.split('\n'), source.split('\n')).flatMap(
    ({ added, removed, value }) => {
      const lines = removed ? [] : value.map(() => ++line);
      return added ? lines : [];
    },
  );
}

const TEMPLATE = new URL('../../content/build-raft/raft-template.txt', import.meta.url);
const REFERENCE = assertDefined(
  codeFromTemplate(readFileSync(TEMPLATE, 'utf8')).referenceFor(4),
  'reference solution',
);
const list = await importFixture<{ default: [string, string, string, string?][] }>('mistakes.mjs');

export const MISTAKES: readonly Mistake[] = list.default.map(([name, before, after, unguarded]) => {
  const source = applyEdits(name, REFERENCE, [[before, after]]);
  const faulty =
    unguarded === undefined
      ? changedLines(REFERENCE, source)
      : [source.split('\n').findIndex((line) => line.includes(unguarded)) + 1];
  return { name, source, faulty };
});

/** @param isValid whether the code keeps to the API, so that untraced calls need no sandbox */
export async function failureOf(source: string, isValid = false): Promise<Failure | undefined> {
  const loaded = await loadTracedProgram(source);
  if (loaded.type === 'error') throw new Error(loaded.error.detail);
  const fast = isValid ? nativeProgram(source) : loaded.program;
  const program: Program = {
    manualDisk: loaded.program.manualDisk === true,
    call: (call, isTraced) => (isTraced ? loaded.program : fast).call(call, isTraced),
  };
  const check = checkSolution(program, { step: 6, baseSeed: 1 });
  for (;;) {
    const next = check.next();
    if (next.done === true) return next.value.failure;
  }
}

export function judge(
  { faulty }: Mistake,
  marked: readonly number[],
): 'found' | 'unmarked' | 'innocent' {
  if (marked.length === 0) return 'unmarked';
  return marked.some((line) => faulty.includes(line)) ? 'found' : 'innocent';
}
