/** The steps to take for slow disks, pauses and clock drift. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const PERFORMANCE_STEPS = {
  'disk-slow-wal': {
    check: ['checkWalMetric', 'checkDiskLoad'],
    fix: ['raiseIoPriority', 'useOwnDisk'],
  },
  'disk-slow-blocked': { check: ['readKernelLog', 'checkDiskLoad'], fix: ['useOwnDisk'] },
  'disk-slow-heartbeats': {
    check: ['checkWalMetric', 'checkDiskLoad', 'checkCpu'],
    fix: ['raiseIoPriority', 'useOwnDisk'],
  },
  'member-stalled-leader': {
    check: ['findPauseSource', 'checkCpu', 'readKernelLog'],
    fix: ['avoidPauses', 'reserveResources'],
  },
  'member-stalled-machine': {
    check: ['findPauseSource', 'checkCpu'],
    fix: ['avoidPauses', 'reserveResources'],
  },
  'member-stalled-replaced': {
    check: ['findPauseSource', 'checkCpu', 'readKernelLog'],
    fix: ['avoidPauses', 'reserveResources'],
  },
  'member-stalled-follower': {
    check: ['findPauseSource', 'checkCpu', 'readKernelLog'],
    fix: ['avoidPauses', 'reserveResources'],
  },
  'clock-ahead': { check: ['checkClock'], fix: ['syncClock'] },
  'clock-behind': { check: ['checkClock'], fix: ['syncClock'] },
} as const satisfies Record<string, RuleSteps>;
