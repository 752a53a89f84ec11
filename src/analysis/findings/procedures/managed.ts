/**
 * Refers to the procedures of platforms that manage etcd. These print no destructive command,
 * because no test runs the platforms.
 */

import type { Procedure } from '#analysis/findings/procedures/procedure.ts';
import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';
import type { ManagedPlatform } from '#analysis/findings/setup.ts';

interface Guide {
  readonly backup: StepWith<'saves'>;
  readonly replace: StepId;
  readonly restore: StepId;
  /** Missing where etcdctl can be used as usual. */
  readonly reclaim?: StepId;
  readonly check: StepWith<'proves'>;
}

const GUIDES: Readonly<Record<ManagedPlatform, Guide>> = {
  k3s: {
    backup: 'saveK3s',
    replace: 'replaceOnK3s',
    restore: 'restoreOnK3s',
    check: 'checkApiServer',
  },
  rke2: {
    backup: 'saveRke2',
    replace: 'replaceOnRke2',
    restore: 'restoreOnRke2',
    check: 'checkApiServer',
  },
  talos: {
    backup: 'saveTalos',
    replace: 'replaceOnTalos',
    restore: 'restoreOnTalos',
    reclaim: 'reclaimOnTalos',
    check: 'checkTalos',
  },
  openshift: {
    backup: 'saveOpenShift',
    replace: 'replaceOnOpenShift',
    restore: 'restoreOnOpenShift',
    reclaim: 'reclaimOnOpenShift',
    check: 'checkOpenShift',
  },
  controller: {
    backup: 'saveVolumes',
    replace: 'followController',
    restore: 'followController',
    check: 'checkTolerance',
  },
};

export type Task = 'replace' | 'restore' | 'reclaim';

/** Returns undefined if etcd's own procedure applies. */
export function managedProcedure(task: Task, platform: ManagedPlatform): Procedure | undefined {
  const { backup, check, [task]: step } = GUIDES[platform];
  return step === undefined
    ? undefined
    : {
        premise: [task === 'restore' ? 'confirmOutage' : 'confirmFailed'],
        backup: [backup],
        repair: platform === 'controller' ? [step, 'checkRestored'] : [step],
        check,
      };
}
