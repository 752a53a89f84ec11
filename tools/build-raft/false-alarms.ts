/**
 * `npm run false-alarms -- [NAME…] [--seeds N] [--from SEED] [--step N,…] [--test ID,…]`: runs the
 * Build Raft tests on the correct solutions whose file names contain a NAME, and checks the purity
 * of every run. Exits with 1 if any run fails. `--manual-disk` selects the solutions of the whole
 * lab, and turns the manual disk on even for those that do not opt in.
 */
import { parseArgs } from 'node:util';
import { checkPurity } from '#analysis/build-raft/purity/check-purity.ts';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { SELECTION_OPTIONS, selectTests } from './raft-selection.ts';
import { SOLUTIONS } from './raft-solutions.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    'manual-disk': { type: 'boolean', default: false },
    ...SELECTION_OPTIONS,
  },
});
const seeds = Number(values.seeds);
const from = Number(values.from);
const solutions = values['manual-disk']
  ? SOLUTIONS.filter(({ step }) => step === 7).map((one) => ({
      ...one,
      program: { ...one.program, manualDisk: true },
    }))
  : SOLUTIONS;
const chosen = solutions.filter(
  ({ name }) => positionals.length === 0 || positionals.some((word) => name.includes(word)),
);

let totalRuns = 0;
let alarms = 0;
for (const { name, step, program } of chosen) {
  let runs = 0;
  let events = 0;
  let longestLog = 0;
  for (const test of selectTests({ name, step, program }, values)) {
    const measurements: number[] = [];
    // Consecutive seeds go through a test's variants.
    const count = Math.max(seeds, test.variants?.length ?? 0);
    for (let seed = from; seed < from + count; seed++) {
      const { cluster, measured } = runTest(program, test, seed);
      if (measured !== undefined) measurements.push(measured);
      runs++;
      events += cluster.events.length;
      for (const { state } of cluster.members)
        longestLog = Math.max(longestLog, state.persistent.log.length - 1);
      const violation = cluster.violation ?? checkPurity(cluster)?.report.violation;
      if (violation === undefined) continue;
      alarms++;
      console.log(`${name} failed ${test.id}, seed ${seed}: ${JSON.stringify(violation)}`);
    }
    if (test.measure === undefined) continue;
    const range = `${Math.min(...measurements)} to ${Math.max(...measurements)}`;
    console.log(`${name}: ${test.measure} is ${range} in ${measurements.length} runs`);
  }
  totalRuns += runs;
  console.log(`${name}: ${runs} runs, ${events} events, at most ${longestLog} entries in a log`);
}
console.log(`${alarms} false alarms in ${totalRuns} runs`);
if (totalRuns === 0) console.error('Nothing was run. Check the names, --step, --test and --seeds.');
process.exitCode = totalRuns === 0 ? 2 : Number(alarms > 0);
