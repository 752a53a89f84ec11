/** etcd's own procedures. `src/node/cli/diagnose/procedures` runs each of them on real etcd. */

import type { RepairContext } from '#analysis/findings/diagnosis.ts';
import { COMPARISONS } from '#analysis/findings/procedures/comparison-steps.ts';
import type { Procedure, OfferedId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId, StepWith } from '#analysis/findings/procedures/steps.ts';
import { isBefore, type SelfManagedPlatform } from '#analysis/findings/setup.ts';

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

const when = <Step extends StepId>(condition: boolean, step: Step): Step[] =>
  condition ? [step] : [];

type Steps = Omit<Procedure, 'check'>;

function stepsOf(
  id: OfferedId,
  platform: SelfManagedPlatform,
  { setup, rule, isAlsoBehind = false }: RepairContext,
): Steps {
  const { findSettings, stop, configure, start } = CONTROLS[platform];
  const { hasWalDir, isOnlyMember } = setup;
  const isBehind = rule === 'db-behind-snapshot' || isAlsoBehind;
  const hasLearners = !isBefore(setup, '3.4');
  const copy = [...when(hasWalDir, 'copyWal'), 'copyData'] as const;
  const stopAndCopy = [...stop, ...copy] as const;
  const moveAside: StepId[] = ['moveDataAside', ...when(hasWalDir, 'moveWalAside')];
  // The settings change before the data moves. If something restarts etcd in between, it then
  // joins the cluster instead of creating an empty one.
  const join: StepId[] = [
    hasLearners ? 'addLearner' : 'addVoter',
    configure,
    ...moveAside,
    start,
    ...when(hasLearners, 'promote'),
  ];
  // A forced start can drop applied writes from the log that new members replay, and members that
  // were restored or emptied may differ among themselves.
  const hashCheck: StepId[] = ['writeTestKey', 'checkSameData', 'repeatCompaction'];
  const rejoin = (premise: Procedure['premise'], ...repair: readonly StepId[]): Steps => ({
    // Removing a failed member costs nothing, so `member add` can report another learner later.
    premise: hasLearners && id !== 'replace-member' ? [...premise, 'confirmNoLearner'] : premise,
    // A snapshot from before the stop would lack the last writes of a member that still runs.
    backup: [
      ...when(id === 'move-member', 'saveOtherCluster'),
      ...findSettings,
      ...stop,
      'saveSnapshot',
      ...copy,
    ],
    comparison: ['dropForceFlag', ...COMPARISONS.cluster],
    repair,
  });
  const restore = (kept: 'database' | 'snapshot', unpack: StepId): StepId[] => [
    'dropForceFlag',
    ...when(kept === 'database', 'chooseDatabase'),
    ...when(!isOnlyMember, 'shareChosen'),
    // The member's database would be compared with its own copy.
    ...(isOnlyMember && isBehind && kept === 'database' ? [] : COMPARISONS[kept]),
    unpack,
    ...moveAside,
    'useRestored',
    ...when(hasWalDir, 'useRestoredWal'),
    start,
    'checkRestored',
    'restartClients',
  ];
  // A removal comes first, because it fails without a quorum before any file has been moved.
  switch (id) {
    case 'replace-member':
      return { ...rejoin(['confirmFailed'], 'findMember', 'removeMember', ...join), hashCheck };
    case 'replace-inconsistent-member':
      return rejoin(
        ['findSharedRevision', 'findOddHash'],
        'findMember',
        'removeMember',
        ...join,
        'findRevision',
        'compareHashes',
        'disarm',
      );
    case 'add-member':
      return { ...rejoin(['findHealthy', 'confirmNotListed'], ...join), hashCheck };
    case 'move-member':
      return rejoin(['chooseCluster'], 'findMember', 'removeIfListed', ...join);
    case 'readd-learner':
      return { ...rejoin(['findHealthy', 'confirmLearner'], 'removeMember', ...join), hashCheck };
    case 'remove-unstarted-member':
      return {
        premise: ['findHealthy', 'confirmUnstarted'],
        backup: ['saveSnapshot'],
        repair: ['removeMember'],
      };
    case 'update-peer-url':
      return {
        premise: ['findHealthy', 'confirmVoter'],
        backup: ['saveSnapshot'],
        repair: ['updatePeerUrl', 'useNewPeerUrl', 'proveVoter'],
      };
    case 'replay-wal':
      if (isBehind)
        return {
          premise: ['confirmDown', ...findSettings, 'confirmOnlyMember'],
          backup: stopAndCopy,
          repair: [
            'copyForTrial',
            'tryOlderSnapshots',
            'confirmRecovered',
            'moveSnapshotsAside',
            start,
            'checkRestored',
          ],
        };
      return {
        premise: ['confirmDown', ...findSettings, 'confirmWholeWal'],
        backup: stopAndCopy,
        repair: ['moveDatabaseAside', start, 'checkRestored'],
      };
    case 'rebuild-from-member':
      // Without a database to restore, the members must not be stopped.
      return {
        premise: [
          'confirmOutage',
          ...when(isAlsoBehind || (isBehind && !isOnlyMember), 'preferReplay'),
          ...findSettings,
          'confirmDatabase',
        ],
        backup: ['stopClients', ...stopAndCopy],
        repair: restore('database', 'restoreDatabase'),
      };
    case 'restore-backup':
      return {
        premise: ['confirmOutage'],
        backup: ['chooseSnapshot', ...findSettings, 'stopClients', ...stopAndCopy],
        repair: restore('snapshot', 'restoreSnapshot'),
      };
    case 'reclaim-space':
      return {
        premise: ['findHealthy', 'confirmFull'],
        backup: ['saveSnapshot'],
        repair: [
          'findRevision',
          'compact',
          'findLeader',
          ...when(!isOnlyMember, 'defragmentFollowers'),
          ...when(!isOnlyMember, 'moveLeader'),
          'defragmentFormerLeader',
          'checkRoom',
          'listAlarms',
          'disarm',
        ],
      };
  }
}

export const selfManagedProcedure = (
  id: OfferedId,
  platform: SelfManagedPlatform,
  context: RepairContext,
): Procedure => ({ ...stepsOf(id, platform, context), check: 'checkTolerance' });
