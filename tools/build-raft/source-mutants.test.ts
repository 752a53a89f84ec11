import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { MutantRuns, type Outcome } from './mutant-runs.ts';
import { SOLUTIONS } from './raft-solutions.ts';
import { parse } from './source-edits.ts';
import { mutantsOf } from './source-mutants.ts';

describe('mutantsOf', () => {
  it('lets a handler succeed without its work in the case that a guard exempts', () => {
    const source = `function onAppend(log, ctx, from, { prev, entries }) {
      if (prev >= log.base && !log.has(prev)) return ctx.send(from, { success: false });
      for (const entry of entries) log.put(++prev, entry);
      ctx.send(from, { success: true, prev });
    }`;
    const mutant = assertDefined(
      mutantsOf(source).find(({ name }) => name === 'onAppend: succeed if !(prev >= log.base)'),
      'mutant',
    );
    expect(() => parse(mutant.source)).not.toThrow();
    expect(mutant.source.replaceAll(/\s+/g, ' ')).toContain(
      'for (const entry of entries) ++prev; ctx.send(from, { success: true, prev }); return; }',
    );
  });
});

describe('MutantRuns', () => {
  const { source } = assertDefined(
    SOLUTIONS.find(({ name }) => name === 'lab-async.ts'),
    'solution',
  );
  const mutants = mutantsOf(source);
  const play = new MutantRuns(source, mutants).record(
    assertDefined(
      TESTS.find(({ id }) => id === 'first-writes'),
      'test',
    ),
    1,
  );

  it.each<[string, Outcome['type']]>([
    ['restore: delete ctx.restore(snapshot);', 'same'],
    ['commit: index <= volatile.commitIndex → index < volatile.commitIndex', 'same'],
    ['countVote: delete volatile.leaderId = ctx.id;', 'passed'],
    ['commit: delete volatile.commitIndex = index;', 'failed'],
  ])('judges "%s" as %s', (wanted, type) => {
    const mutant = assertDefined(
      mutants.find(({ name }) => name === wanted),
      wanted,
    );
    expect(play(mutant, true).type).toBe(type);
  });
});
