/**
 * `npm run api-grammar -- [--seeds N] [--from SEED]`: sends requests from the whole API to correct
 * clusters, and prints any violation that the checkers report. Exits with 1 if there is one.
 */
import { parseArgs } from 'node:util';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { grammarPlan, runGrammar } from '#node/differential/grammar/run.ts';

const { values } = parseArgs({
  options: { seeds: { type: 'string', default: '200' }, from: { type: 'string', default: '1' } },
});
const [from, seeds] = [Number(values.from), Number(values.seeds)];
if (![from, seeds].every((n) => Number.isSafeInteger(n) && n > 0)) {
  console.error(
    `--seeds and --from must be positive integers, got ${values.seeds} and ${values.from}`,
  );
  process.exit(2);
}

let [failed, requests, events] = [0, 0, 0];
for (let seed = from; seed < from + seeds; seed++) {
  const { live, complete, history } = runGrammar(grammarPlan(seed));
  requests += history.operations.length;
  for (const { answers } of history.watches) for (const one of answers) events += one.events.length;
  if (seed % 200 === 0) console.error(`reached seed ${seed}`);
  const [violation] = [...live, ...complete];
  if (violation === undefined) continue;
  failed++;
  console.log(`seed ${seed}: ${formatViolation(violation)}`);
}
console.log(`${seeds} seeds, ${requests} requests, ${events} watch events, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
