import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { REFERENCE_METRICS } from '#protocol/build-raft/efficiency.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { codeFromTemplate } from '#web/features/build-raft/steps/code-template.ts';
import { optionsOf, STAGES, STEPS } from '#web/features/build-raft/saved/saved-work.ts';
import { FINAL_HINTS } from '#web/features/build-raft/steps/final-hints.ts';

const TEMPLATE = readFileSync('content/build-raft/raft-template.txt', 'utf8');
const { referenceFor, skeletonFor, stubsFor } = codeFromTemplate(TEMPLATE);
const VERSIONS = [...STAGES.map(skeletonFor), ...STAGES.map(referenceFor)];

const withoutComments = (code: string): string => code.replaceAll(/^ *\/\/.*\n/gm, '');

/** Runs the tests of the given steps, by default with one seed each. */
function failureOf(source: string, steps: readonly Step[], seeds = 1): Failure | undefined {
  const suite = TESTS.filter(({ step }) => steps.includes(step));
  const check = checkSolution(nativeProgram(source), { step: 7, seeds, baseSeed: 1 }, suite);
  for (;;) {
    const next = check.next();
    if (next.done === true) return next.value.failure;
  }
}

/** Pastes the last hint of step 5 into its skeleton, and fills in the gaps. */
function solveStep5(): string {
  const [onStart, forEachCommand] = assertDefined(FINAL_HINTS[5], 'a hint').split('\n\n');
  const filled = forEachCommand
    ?.replace('…', 'volatile.lastApplied')
    .replace('…', 'sessions[clientId].value');
  return skeletonFor(5)
    .replace('// TODO step 5: Create', `${onStart}\n//`)
    .replace(/const value = ctx\.apply.*\n.*/, String(filled));
}

describe('the code of the steps', () => {
  it('fits in 80 columns and shows no directives', () => {
    const lines = [...VERSIONS, ...Object.values(FINAL_HINTS)].flatMap((code) => code.split('\n'));
    expect(lines.filter((line) => line.length > 80 || line.includes('//#'))).toEqual([]);
  });

  it('has the same code in Chinese, and no English comments', () => {
    const chinese = codeFromTemplate(TEMPLATE, 'zh-CN');
    const versions = [...STAGES.map(chinese.skeletonFor), ...STAGES.map(chinese.referenceFor)];
    expect(versions.map(withoutComments)).toEqual(VERSIONS.map(withoutComments));
    const [english, translated] = [VERSIONS.join(''), versions.join('')];
    expect(translated.match(/TODO /g)).toEqual(english.match(/TODO /g));
    expect(translated.match(/\/\/ [ -~§]+$/gm)).toBeNull();
  });

  it.each(['python/raft.py', 'go/raft.go'])('has its functions and TODOs in %s too', (file) => {
    const outline = (code: string): string[] =>
      code
        .split(/^(?:export function|function|func|def) /m)
        .slice(1)
        .flatMap((body) => {
          const name = body.slice(0, body.indexOf('('));
          // The starters already dispatch every type of message.
          const todos = body.match(/TODO (step \d|disk):(?! The switch)/g) ?? [];
          return [name, ...todos.map((todo) => `${name} ${todo}`)];
        });
    const starter = outline(readFileSync(`examples/build-raft/${file}`, 'utf8'));
    expect(starter).toEqual(expect.arrayContaining(outline(TEMPLATE)));
  });

  it('type-checks against the API', () => {
    const folder = mkdtempSync(join(tmpdir(), 'build-raft-'));
    onTestFinished(() => cleanUp(folder));
    for (const [at, code] of [...VERSIONS, solveStep5()].entries())
      writeFileSync(join(folder, `raft-${at}.ts`), code);
    const paths = { 'build-raft': [resolve('content/build-raft/api.d.ts')] };
    const compilerOptions = { strict: true, noEmit: true, lib: ['es2022'], types: [], paths };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    const tsc = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder], {
      encoding: 'utf8',
    });
    expect([tsc.status, tsc.stdout]).toEqual([0, '']);
  });
});

describe('referenceFor', () => {
  it.each(sampleEvery(8, STAGES))('passes stage %s and has no TODO comments', (stage) => {
    expect(failureOf(referenceFor(stage), [optionsOf(stage).step])?.violation).toBeUndefined();
    expect(referenceFor(stage)).not.toContain('TODO');
  });

  it('still passes the earlier steps after step 7', FULL_RUN_ONLY, () => {
    expect(failureOf(referenceFor(7), STEPS.slice(0, 6))?.violation).toBeUndefined();
  });

  it('has the results that the scoreboard shows for it', () => {
    const suite = TESTS.filter(({ step }) => step === 7);
    const check = checkSolution(nativeProgram(referenceFor(7)), { step: 7, baseSeed: 1 }, suite);
    let next = check.next();
    while (next.done !== true) next = check.next();
    expect(next.value.metrics).toEqual(REFERENCE_METRICS);
  });

  it('solves step 5 as its final hint does', () => {
    const codeOf = (source: string): string => withoutComments(source).replaceAll(/^ +/gm, '');
    expect(codeOf(solveStep5())).toBe(codeOf(referenceFor(5)));
  });
});

describe('skeletonFor', () => {
  it.each(STEPS)('marks only the work of step %i', (step) => {
    expect(new Set(skeletonFor(step).match(/TODO step \d/g))).toEqual(
      new Set([`TODO step ${step}`]),
    );
  });

  it.each(
    sampleEvery(6, [
      [1, 'election-liveness'],
      [2, 'request-liveness'],
      [3, 'leader-completeness'],
      [5, 'exactly-once'],
      [6, 'log-size'],
      [7, 'efficiency'],
    ] as const),
  )('passes the steps before %i, and then breaks %s', (step, rule) => {
    expect(failureOf(skeletonFor(step), STEPS.slice(0, step - 1))?.violation).toBeUndefined();
    expect(failureOf(skeletonFor(step), [step], 20)?.violation.rule).toBe(rule);
  });

  it('fails with the manual disk until it saves its state', FULL_RUN_ONLY, () => {
    expect(failureOf(skeletonFor('disk'), [4])?.violation.rule).toMatch(
      /durability|election-safety/,
    );
  });

  // The harness saves the persistent state, so a solution that follows Figure 2 survives crashes.
  it('differs from the solution to step 4 only in comments', () => {
    expect(withoutComments(skeletonFor(4))).toBe(withoutComments(referenceFor(4)));
  });
});

describe('stubsFor', () => {
  it.each(STAGES)('has every TODO comment of stage %s', (stage) => {
    expect(stubsFor(stage).match(/TODO .*/g)).toEqual(skeletonFor(stage).match(/TODO .*/g));
  });

  it('starts with the new imports and exports', () => {
    expect(stubsFor(6)).toMatch(/^import type \{ InstallSnapshot, Snapshot \}/);
    expect(stubsFor('disk')).toMatch(/^export const manualDisk = true;/);
  });

  it('leaves out unchanged functions and the solutions of earlier steps', () => {
    expect(stubsFor(3)).toMatchInlineSnapshot(`
      "function startElection(state: State, ctx: Context) {
        // …
        // TODO step 3: Voters now rely on lastLogIndex and lastLogTerm. Check that
        // your RequestVote has the index and term of your last entry.
        // …
      }

      function onRequestVote(state: State, ctx: Context, request: RequestVote) {
        // …
        // TODO step 3: Grant the vote only if isUpToDate agrees.
        // …
      }

      function isUpToDate(state: State, request: RequestVote) {
        // TODO step 3: Return whether the candidate's log is at least as up-to-date
        // as this member's.
      }

      function advanceCommitIndex(state: State, ctx: Context) {
        // …
        // TODO step 3: Counting copies is not safe for every entry (Figure 8).
        // …
      }"
    `);
  });
});
