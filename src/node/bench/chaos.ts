/**
 * Measures virtual seconds per wall-clock second in a chaos run with all faults and checkers
 * enabled, at about 20 requests per second.
 */

import { EVERY_FAULT } from '#analysis/chaos/fault-plans/mix.ts';
import { runChaos } from '#analysis/chaos/run.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

const SEEDS = 8;
const SECONDS = 60;

const wall = (): number => Number(process.hrtime.bigint()) / 1e9;

/**
 * Returns the rows for `npm run bench`.
 * @throws Error if a checker reports a violation
 */
export function rows(): readonly Row[] {
  return [3, 5].map((nodes) => {
    const rates = Array.from({ length: SEEDS }, (_, i) => {
      const began = wall();
      const { violations, endedAt } = runChaos(
        seedPlan(i + 1, nodes, SECONDS * MICROS_PER_SECOND, EVERY_FAULT),
        createEtcdHost(),
      );
      const took = wall() - began;
      if (violations.length > 0) throw new Error(`seed ${i + 1}: ${violations[0]?.detail ?? ''}`);
      return endedAt / MICROS_PER_SECOND / took;
    });
    return rowOf(
      `chaos: all faults and checks, ${nodes} members, about 20 requests/s`,
      'virtual s/s',
      rates,
      'one thread',
    );
  });
}
