/** Compares a range of seeded fault schedules and prints the differences. */

import { compareSchedule, formatDifference } from '#node/differential/faults/compare.ts';
import { runSchedule } from '#node/differential/faults/run-schedule.ts';
import { generateSchedule } from '#node/differential/faults/schedule.ts';
import { playgroundServers, realServers } from '#node/differential/faults/servers.ts';
import { Disturbance } from '#node/differential/faults/waits.ts';
import { OPENSSL } from '#node/server/testing/certificates.ts';

interface SeedRange {
  readonly first: number;
  readonly last: number;
  /** The etcd binary. */
  readonly program: string;
}

/**
 * Returns the exit code.
 * @param calibrates whether to compare etcd with itself, which shows the rate of false alarms
 */
export async function runFaultSeeds(
  { first, last, program }: SeedRange,
  calibrates: boolean,
): Promise<number> {
  if (OPENSSL.isMissing) {
    console.error('differential: openssl was not found. Fault schedules need it for TLS.');
    return 1;
  }
  // Every etcd process has an exit listener.
  process.setMaxListeners(20);
  const etcd = realServers(program);
  let passed = 0;
  for (let seed = first; seed <= last; seed++) {
    const schedule = generateSchedule(seed);
    const title = `seed ${seed}${schedule.tls ? ', TLS' : ''}${schedule.auth ? ', auth' : ''}`;
    try {
      const { observations, attempts, known, differences, rare, disturbances } =
        await compareSchedule(
          schedule,
          (part) => runSchedule(etcd, part),
          (part) => runSchedule(calibrates ? etcd : playgroundServers, part),
          { attemptsMax: 5, comparesTiming: true },
        );
      console.log(
        `${title}: ${differences.length} of ${observations} observations differ after attempt ${attempts} (and ${known} known)`,
      );
      for (const difference of differences) console.log(formatDifference(difference));
      if (rare.length > 0) console.log('Outcomes that occurred once, and never in etcd:');
      for (const difference of rare) console.log(formatDifference(difference));
      for (const reason of disturbances) console.log(`An attempt did not finish on ${reason}`);
      if (differences.length === 0) passed++;
    } catch (error) {
      if (!(error instanceof Disturbance)) throw error;
      console.log(`${title}: ${error.message}`);
    }
  }
  const failed = last - first + 1 - passed;
  console.log(`${passed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}
