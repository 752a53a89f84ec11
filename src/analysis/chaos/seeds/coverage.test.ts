import { expect, it } from 'vitest';

import { Coverage } from '#analysis/chaos/coverage.ts';
import { EVERY_FAULT, POINTS_MIX, RARE_FAULTS } from '#analysis/chaos/fault-plans/mix.ts';
import { runSeeds } from '#analysis/chaos/testing/many-seeds.ts';
import { BUSY_STATES } from '#analysis/chaos/testing/restoring-replay.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

it(
  'a few seeds per mix cover all required messages, roles, faults, crash points, events, errors, releases and busy states',
  { ...FULL_RUN_ONLY, timeout: 900_000 },
  () => {
    const seen = new Coverage();
    expect(runSeeds(3, 1, 16, EVERY_FAULT, seen).violations).toEqual([]);
    expect(runSeeds(3, 1, 6, RARE_FAULTS, seen).violations).toEqual([]);
    expect(runSeeds(3, 1, 6, POINTS_MIX, seen).violations).toEqual([]);
    // Few seeds reach the crash point before a snapshot is applied.
    expect(runSeeds(3, 13, 13, POINTS_MIX, seen).violations).toEqual([]);
    expect(seen.missing()).toEqual([]);
    expect(PROFILES.filter((profile) => seen.count('profile', profile) === 0)).toEqual([]);
    expect(BUSY_STATES.filter((busy) => seen.count('restored while', busy) === 0)).toEqual([]);
  },
);
