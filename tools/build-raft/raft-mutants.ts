/**
 * `npm run raft-mutants -- [TEXT…]`: runs the default Build Raft check on the mutants
 * whose names contain a TEXT. Exits with 1 unless the survivors are exactly the explained ones.
 *
 * - `--solution NAME|PATH`: a file in testdata/build-raft/correct, or any solution to all steps.
 * - `--survivors FILE`: the explanations, by default testdata/build-raft/survivors/NAME.json.
 * - `--unexplained`: skips the explained mutants, which take most of the time.
 * - `--test ID,…`: plays only these tests. Do not share a results file with other runs.
 * - `--percent N`: stops after this share of each test's runs.
 * - `--results FILE`: saves the results after every run, and continues from those in the file.
 * - `--retry`: starts over with the survivors in that file, for use after the tests have changed.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { parse } from 'node:path';
import { parseArgs } from 'node:util';
import * as v from 'valibot';
import { planRuns } from '#analysis/build-raft/check.ts';
import { testsFor } from '#analysis/build-raft/suite/tests.ts';
import { MutantRuns } from './mutant-runs.ts';
import { SOLUTIONS } from './raft-solutions.ts';
import { mutantsOf, type Mutant } from './source-mutants.ts';

const Result = v.object({
  /** The number of runs that the mutant has passed, and in how many it behaved differently. */
  passed: v.number(),
  differed: v.number(),
  killedBy: v.optional(v.string()),
});
type Result = v.InferOutput<typeof Result>;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    solution: { type: 'string', default: 'example.ts' },
    survivors: { type: 'string' },
    unexplained: { type: 'boolean', default: false },
    test: { type: 'string' },
    percent: { type: 'string', default: '100' },
    results: { type: 'string' },
    retry: { type: 'boolean', default: false },
  },
});

const readJson = (path: string | URL | undefined): unknown =>
  path !== undefined && existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};

const known = SOLUTIONS.find(({ name }) => [name, parse(name).name].includes(values.solution));
const { source, step } = known ?? { source: readFileSync(values.solution, 'utf8'), step: 7 };
const survivorsFile =
  values.survivors ??
  new URL(
    `../../testdata/build-raft/survivors/${parse(values.solution).name}.json`,
    import.meta.url,
  );
const explained = new Set(
  Object.values(v.parse(v.record(v.string(), v.array(v.string())), readJson(survivorsFile))).flat(),
);
const results = v.parse(v.record(v.string(), Result), readJson(values.results));
const resultOf = ({ name }: Mutant): Result => (results[name] ??= { passed: 0, differed: 0 });
const isAlive = (mutant: Mutant): boolean => resultOf(mutant).killedBy === undefined;

const mutants = mutantsOf(source);
const chosen = mutants.filter(
  ({ name }) =>
    (positionals.length === 0 || positionals.some((text) => name.includes(text))) &&
    !(values.unexplained && explained.has(name)),
);
if (values.retry)
  for (const { name } of chosen.filter(isAlive)) results[name] = { passed: 0, differed: 0 };
const runs = new MutantRuns(source, chosen.filter(isAlive));

// All tests advance at the same pace, so that most mutants die within the first few percent. The
// simplest test of each step goes first, and then the tests with many runs, which are short.
const plan = testsFor({ step, manualDisk: runs.manualDisk })
  .filter(({ id }) => values.test?.split(',').includes(id) ?? true)
  .flatMap((test, position, tests) =>
    [...planRuns([test], { step, baseSeed: 1 })].map(({ seed }, round) => ({
      test,
      seed,
      percent: (100 * round) / test.seeds,
      rank: tests[position - 1]?.step === test.step ? -test.seeds : -Number.MAX_SAFE_INTEGER,
    })),
  )
  .sort((a, b) => a.percent - b.percent || a.rank - b.rank);

function saveResults(): void {
  if (values.results === undefined) return;
  writeFileSync(`${values.results}.tmp`, JSON.stringify(results));
  renameSync(`${values.results}.tmp`, values.results);
}

function playAll(stopsStorms: boolean): void {
  for (const [index, { test, seed, percent }] of plan.entries()) {
    const due = chosen.filter((mutant) => isAlive(mutant) && resultOf(mutant).passed === index);
    if (due.length === 0 || percent >= Number(values.percent)) continue;
    const play = runs.record(test, seed);
    for (const mutant of due) {
      const outcome = play(mutant, stopsStorms);
      const result = resultOf(mutant);
      if (outcome.type === 'failed') {
        result.killedBy = `${outcome.rule} in ${test.id}, seed ${seed}`;
        console.log(`killed    ${mutant.name} (${result.killedBy})`);
      } else if (outcome.type !== 'storm') result.passed++;
      if (outcome.type === 'passed') result.differed++;
    }
    saveResults();
  }
}

// A message storm is slow and may not break any rule, so those mutants finish last.
playAll(true);
if (Number(values.percent) >= 100) playAll(false);

const problems = [...explained]
  .filter((listed) => !mutants.some(({ name }) => name === listed))
  .map((listed) => `Explained, but not a mutant: ${listed}`);
for (const mutant of chosen) {
  const { name } = mutant;
  const { passed, differed } = resultOf(mutant);
  if (isAlive(mutant)) {
    console.log(`survived  ${name} (differs in ${differed} of ${passed} runs)`);
    if (!explained.has(name)) problems.push(`Survived, but not explained: ${name}`);
  } else if (explained.has(name)) problems.push(`Explained, but killed: ${name}`);
}
console.log(`${chosen.filter(isAlive).length} of ${chosen.length} mutants survived`);
for (const problem of problems) console.error(problem);
if (chosen.length === 0) console.error('Nothing was run. No mutant has such a name.');
process.exitCode = chosen.length === 0 ? 2 : Number(problems.length > 0);
