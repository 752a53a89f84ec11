/**
 * `node tools/testing/chaos-seeds.ts [--seeds N] [--from SEED] [--seconds N] [--nodes N]
 * [--mix NAME]`: runs chaos seeds as the test suite does, with every release, the tiny thresholds
 * and restored checkpoints. Each seed chooses its cluster size and mix unless they are given.
 * Exits with 1 if a seed fails.
 */
import { parseArgs } from 'node:util';
import { Coverage } from '#analysis/chaos/coverage.ts';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { mixOfSeed } from '#analysis/chaos/seed-plan.ts';
import { runSuiteSeed } from '#analysis/chaos/testing/suite-seed.ts';

const PROGRESS_SEEDS = 100;

function exitWithUsageError(message: string): never {
  console.error(message);
  process.exit(2);
}

function positiveInteger(flag: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value > 0) return value;
  return exitWithUsageError(`--${flag} must be a positive integer, got ${text}`);
}

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '300' },
    from: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '5' },
    nodes: { type: 'string' },
    mix: { type: 'string' },
  },
});
const seeds = positiveInteger('seeds', values.seeds);
const from = positiveInteger('from', values.from);
const seconds = positiveInteger('seconds', values.seconds);
const nodes = values.nodes === undefined ? undefined : positiveInteger('nodes', values.nodes);
const mix = Object.values(FAULT_MIXES).find(({ name }) => name === values.mix);
if (values.mix !== undefined && mix === undefined)
  exitWithUsageError(
    `--mix must be one of ${Object.keys(FAULT_MIXES).join(', ')}, got ${values.mix}`,
  );

/** The period of 11 is one that no other option of a seed has. */
const nodesOfSeed = (seed: number): number => (seed % 11 < 4 ? 5 : 3);

const coverage = new Coverage();
let failed = 0;
for (let done = 1; done <= seeds; done++) {
  const seed = from + done - 1;
  const { failures } = runSuiteSeed(
    { seed, seconds, nodes: nodes ?? nodesOfSeed(seed), mix: mix ?? mixOfSeed(seed) },
    coverage,
  );
  if (failures.length > 0) failed++;
  for (const failure of failures) console.log(`seed ${seed}: ${failure}`);
  if (done % PROGRESS_SEEDS !== 0 && done !== seeds) continue;
  const { user, system } = process.cpuUsage();
  console.log(
    `${done} seeds, ${failed} failed, ${Math.round((user + system) / 1e6)} s of CPU time`,
  );
}
// Error messages of the v2 API contain indexes, so there are too many to list.
const counts = coverage.entries().filter(([item]) => !item.startsWith('error: '));
for (const [item, times] of counts.toSorted(([a], [b]) => a.localeCompare(b)))
  console.log(`${item}: ${times}`);
console.log(`never reached: ${coverage.missing().join('; ') || 'nothing'}`);
process.exitCode = failed === 0 ? 0 : 1;
