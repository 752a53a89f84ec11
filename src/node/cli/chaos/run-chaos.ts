/** `etcd-playground chaos`: runs seeded clusters under random faults, with all checkers on. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Coverage, REQUIRED_COVERAGE } from '#analysis/chaos/coverage.ts';
import { HELP, OPTIONS, readArguments, replayCommand } from '#node/cli/chaos/arguments.ts';
import { runSeeds } from '#node/cli/chaos/seed-pool.ts';
import type { SeedReport } from '#node/cli/chaos/seed-run.ts';
import { defineSubcommand, invocationOf, type ParsedArguments } from '#node/cli/subcommand.ts';

function printCoverage(coverage: Coverage): void {
  for (const [group, names] of Object.entries(REQUIRED_COVERAGE))
    console.error(
      `${group}: ${names.map((name) => `${name} ${coverage.count(group, name)}`).join(', ')}`,
    );
  const missing = coverage.missing();
  if (missing.length > 0) console.error(`never seen: ${missing.join(', ')}`);
}

async function run(parsed: ParsedArguments<typeof OPTIONS>): Promise<number> {
  const read = readArguments(parsed);
  const coverage = new Coverage();
  if (read.folder !== undefined) mkdirSync(read.folder, { recursive: true });
  const sums = {
    seeds: 0,
    violations: 0,
    acknowledged: 0,
    operations: 0,
    transfers: 0,
    changes: 0,
    joins: 0,
    installs: 0,
  };
  await runSeeds(read, (report: SeedReport) => {
    sums.seeds++;
    sums.violations += report.violations.length;
    for (const name of [
      'acknowledged',
      'operations',
      'transfers',
      'changes',
      'joins',
      'installs',
    ] as const)
      sums[name] += report[name];
    coverage.merge(report.coverage);
    if (read.folder !== undefined && report.run !== undefined)
      writeFileSync(join(read.folder, `seed-${report.seed}.play`), report.run);
    for (const violation of report.violations) console.log(`seed ${report.seed}: ${violation}`);
    if (report.violations.length === 0) return true;
    console.log(`  replay: ${replayCommand(read, report.seed)}`);
    const rule = read.broken === undefined ? '' : ` --break ${read.broken}`;
    const flags = `--check${report.isCalm ? ' --calm' : ''}${rule}`;
    const command = `${invocationOf('scenario', 'chaos')} FILE ${flags}`;
    if (report.scenario !== undefined) console.log(`  scenario (${command}):\n${report.scenario}`);
    return read.broken === undefined;
  });
  printCoverage(coverage);
  console.error(
    `${sums.acknowledged} acknowledged writes, ${sums.operations} client operations checked, ${sums.transfers} leadership transfers, ` +
      `${sums.changes} configuration changes, ${sums.joins} members joined, ${sums.installs} snapshots installed`,
  );
  console.log(`${sums.seeds} seeds, ${sums.violations} violations`);
  return sums.violations === 0 ? 0 : 1;
}

export const runChaosSearch = defineSubcommand({
  name: 'chaos',
  options: OPTIONS,
  help: HELP,
  run,
});
