/**
 * `npm run raft-mutants [-- TEXT…]`: runs the default Build Raft check on the mutants of the
 * example solution whose names contain a TEXT. Exits with 1 unless the survivors are exactly those
 * that testdata/build-raft/survivors.json explains.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { createContext, runInContext } from 'node:vm';
import * as v from 'valibot';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import { mutantsOf } from './source-mutants.ts';

type Outcome = 'killed' | 'timed out' | 'survived';

/** Stops an endless loop, which `nativeProgram` cannot do. A normal run takes milliseconds. */
const RUN_TIMEOUT_MS = 20_000;

const read = (path: string): string =>
  readFileSync(new URL(`../../testdata/build-raft/${path}`, import.meta.url), 'utf8');

/** Runs `seeds` runs of each test, or the default number, and stops before shrinking. */
function check(program: Program, seeds?: number): Outcome {
  const runs = checkSolution(program, { step: 5, baseSeed: 1, ...(seeds && { seeds }) });
  let outcome: Outcome | undefined;
  const context = createContext({
    advance(): void {
      const next = runs.next();
      if (next.done === true) outcome = next.value.failure === undefined ? 'survived' : 'killed';
      else if (next.value.phase !== 'testing') outcome = 'killed';
    },
  });
  try {
    for (;;) {
      runInContext('advance()', context, { timeout: RUN_TIMEOUT_MS });
      if (outcome !== undefined) return outcome;
    }
  } catch (error) {
    if (v.is(v.object({ code: v.literal('ERR_SCRIPT_EXECUTION_TIMEOUT') }), error))
      return 'timed out';
    throw error;
  }
}

/** The first run of each test is part of the default check, and kills most mutants much sooner. */
function outcomeOf(source: string): Outcome {
  const program = nativeProgram(source);
  const outcome = check(program, 1);
  return outcome === 'survived' ? check(program) : outcome;
}

const { positionals } = parseArgs({ allowPositionals: true });
const example = read('correct/example.ts');
const explanations = v.parse(
  v.record(v.string(), v.pipe(v.string(), v.nonEmpty())),
  JSON.parse(read('survivors.json')),
);
const mutants = mutantsOf(example);
const chosen = mutants.filter(
  ({ name }) => positionals.length === 0 || positionals.some((text) => name.includes(text)),
);

const problems = Object.keys(explanations)
  .filter((listed) => !mutants.some(({ name }) => name === listed))
  .map((listed) => `Listed in survivors.json, but not a mutant: ${listed}`);
let survivors = 0;
for (const { name, source } of chosen) {
  const outcome = outcomeOf(source);
  console.log(`${outcome.padEnd(9)} ${name}`);
  const isListed = Object.hasOwn(explanations, name);
  if (outcome === 'survived') {
    survivors++;
    if (!isListed) problems.push(`Survived, but not explained in survivors.json: ${name}`);
  } else if (isListed) problems.push(`Listed in survivors.json, but ${outcome}: ${name}`);
}
console.log(`${survivors} of ${chosen.length} mutants survived`);
for (const problem of problems) console.error(problem);
if (chosen.length === 0) console.error('Nothing was run. No mutant has such a name.');
process.exitCode = chosen.length === 0 ? 2 : Number(problems.length > 0);
