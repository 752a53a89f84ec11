import { measured } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { failoverMs } from '#analysis/build-raft/suite/efficiency/failover.ts';
import { idleMessages } from '#analysis/build-raft/suite/efficiency/idle.ts';
import { repairMessages } from '#analysis/build-raft/suite/efficiency/repair.ts';
import { starvation } from '#analysis/build-raft/suite/efficiency/starvation.ts';
import { burstBytes, writeBytes } from '#analysis/build-raft/suite/efficiency/write-bytes.ts';
import { writeMs } from '#analysis/build-raft/suite/efficiency/write-time.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';

/** The tests of step 7, one for each measure. */
export const EFFICIENCY_TESTS: readonly RaftTest[] = [
  measured('idle-messages', 'idleMessages', idleMessages),
  measured('write-time', 'writeMs', writeMs),
  measured('write-bytes', 'writeBytes', writeBytes),
  measured('burst-bytes', 'burstBytes', burstBytes),
  measured('repair-messages', 'repairMessages', repairMessages),
  measured('failover-time', 'failoverMs', failoverMs),
  measured('starvation', 'starvation', starvation),
];
