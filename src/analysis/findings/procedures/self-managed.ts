/** etcd's own procedures. `src/node/cli/diagnose/procedures` runs each of them on real etcd. */

import type { Procedure, ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';
import { isBefore, type SelfManagedPlatform, type Setup } from '#analysis/findings/setup.ts';

interface Controls {
  readonly findSettings: readonly StepWith<'looks-up'>[];
  readonly stop: readonly StepWith<'changes' | 'checks'>[];
  readonly configure: StepId;
  readonly start: StepId;
}

const CONTROLS: Readonly<Record<SelfManagedPlatform, Controls>> = {
  kubeadm: {
    findSettings: ['findInManifest'],
    stop: ['stopPod', 'confirmPodStopped'],
    configure: 'configurePod',
    start: 'startPod',
  },
  systemd: {
    findSettings: ['findUnit', 'findInUnit'],
    stop: ['stopUnit'],
    configure: 'configure',
    start: 'startUnit',
  },
  compose: {
    findSettings: ['findService', 'findMounts'],
    stop: ['stopService'],
    configure: 'configure',
    start: 'startService',
  },
  unknown: {
    findSettings: ['findInLog'],
    stop: ['stopByHand', 'confirmStopped'],
    configure: 'configure',
    start: 'startByHand',
  },
};

const when = (condition: boolean, step: StepId): StepId[] => (condition ? [step] : []);

export function selfManagedProcedure(
  id: ProcedureId,
  platform: SelfManagedPlatform,
  setup: Setup,
): Procedure {
  const { findSettings, stop, configure, start } = CONTROLS[platform];
  const hasLearners = !isBefore(setup, '3.4');
  const moveAside: StepId[] = ['moveDataAside', ...when(setup.hasWalDir, 'moveWalAside')];
  // The settings change before the data moves. If something restarts etcd in between, it then
  // joins the cluster instead of creating an empty one.
  const join: StepId[] = [
    ...stop,
    hasLearners ? 'addLearner' : 'addVoter',
    configure,
    ...moveAside,
    start,
    ...when(hasLearners, 'promote'),
    'findRevision',
  ];
  const restore = (...source: readonly StepId[]): Procedure => ({
    prepare: [...findSettings, ...stop],
    backup: ['copyData'],
    repair: [
      ...source,
      ...moveAside,
      'useRestored',
      ...when(setup.hasWalDir, 'useRestoredWal'),
      start,
    ],
    check: 'checkRestored',
  });
  // A removal comes first, because it fails without a quorum before any file has been touched.
  switch (id) {
    case 'replace-member':
      return {
        prepare: ['findHealthy', 'findMember', ...findSettings],
        backup: ['saveSnapshot'],
        repair: ['removeMember', ...join],
        check: 'compareHashes',
      };
    case 'replace-inconsistent-member':
      return {
        prepare: ['findSharedRevision', 'findOddHash', 'findMember', ...findSettings],
        backup: ['saveSnapshot'],
        repair: ['removeMember', ...join, 'compareHashes', 'disarm'],
        check: 'checkHealth',
      };
    case 'add-member':
      return {
        prepare: ['findHealthy', ...findSettings],
        backup: ['saveSnapshot'],
        repair: join,
        check: 'compareHashes',
      };
    case 'move-member':
      return {
        prepare: ['chooseCluster', 'findMember', ...findSettings],
        backup: ['saveSnapshot', 'saveOtherCluster'],
        repair: ['removeIfListed', ...join],
        check: 'compareHashes',
      };
    case 'update-peer-url':
      return {
        prepare: ['findHealthy', 'findMember'],
        backup: ['saveSnapshot'],
        repair: ['updatePeerUrl', 'useNewPeerUrl'],
        check: 'checkHealth',
      };
    case 'rebuild-from-member':
      return restore('chooseDatabase', 'restoreDatabase');
    case 'restore-backup':
      return restore('chooseSnapshot', 'restoreSnapshot');
    case 'reclaim-space':
      return {
        prepare: ['findHealthy'],
        backup: ['saveSnapshot'],
        repair: [
          'findRevision',
          'compact',
          'findLeader',
          ...when(!setup.isOnlyMember, 'defragmentFollowers'),
          ...when(!setup.isOnlyMember, 'moveLeader'),
          'defragmentFormerLeader',
          'listAlarms',
          'disarm',
        ],
        check: 'checkHealth',
      };
  }
}
