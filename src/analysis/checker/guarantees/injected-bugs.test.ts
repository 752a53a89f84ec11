import { describe, expect, it } from 'vitest';

import { checkHistory } from '#analysis/checker/guarantees/all.ts';
import { checkStores } from '#analysis/chaos/durability.ts';
import { calmCluster } from '#analysis/chaos/testing/calm-run.ts';
import type { Property } from '#analysis/checker/report/violation.ts';
import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { simTime } from '#base/brand.ts';
import { advanceTo } from '#sim/hosts/player.ts';

/**
 * Returns the properties that the checkers find violated when these rules are broken, with no
 * machine or network faults.
 */
function found(
  broken: readonly BrokenRule[],
  halfway: readonly SimCommand[] = [],
  micros = 6_000_000,
): ReadonlySet<Property> {
  const { checks, sim, host } = calmCluster(5, micros, broken, halfway);
  const seen = new Set(
    checkHistory(checks.history(), checks.replay, '3.5').map(({ property }) => property),
  );
  for (const client of sim.core.clients.values())
    sim.submit({ type: 'kill', nodes: [client.name], powerLoss: false });
  advanceTo(sim, host, simTime(sim.now + 2_000_000));
  for (const { property } of checkStores(sim, host, [])) seen.add(property);
  return seen;
}

/** Kills and restarts a member. */
const BOUNCE: readonly SimCommand[] = [
  { type: 'kill', nodes: ['etcd-2'], powerLoss: false },
  { type: 'restart', nodes: ['etcd-2'] },
];

describe('each injected bug is detected by the checker for its guarantee', () => {
  it('finds nothing in a correct cluster', FULL_RUN_ONLY, () => {
    expect([...found([])]).toEqual([]);
  });

  it.each(
    sampleEvery<readonly [BrokenRule, Property]>(6, [
      ['watch-no-filter', 'watch-filter'],
      ['watch-reorder', 'watch-ordered'],
      ['watch-repeat', 'watch-unique'],
      ['watch-split', 'watch-atomic'],
      ['watch-early-bookmark', 'watch-bookmarkable'],
      ['watch-lose', 'watch-reliable'],
      ['watch-wrong-prev', 'watch-prev-kv'],
      ['watch-wrong-create', 'watch-is-create'],
      ['revision-back', 'monotone-revision'],
      ['read-other-value', 'serializable-read'],
      ['read-other-value', 'linearizability'],
      ['rot-history', 'hash-kv'],
    ]),
  )('%s: %s', (rule, property) => {
    expect([...found([rule])]).toContain(property);
  });

  it('revoke-half: lease-atomic, after a lease with several keys ends', FULL_RUN_ONLY, () => {
    expect([...found(['revoke-half'], [], 15_000_000)]).toContain('lease-atomic');
    expect([...found([], [], 15_000_000)]).toEqual([]);
  });

  it('watch-resume: watch-resumable, after watchers reconnect', FULL_RUN_ONLY, () => {
    expect([...found(['watch-resume'], BOUNCE)]).toContain('watch-resumable');
    expect([...found([], BOUNCE)]).toEqual([]);
  });
});
