/** The procedures of platforms that manage etcd. */

import { compareWith } from '#analysis/findings/procedures/comparison-steps.ts';
import type { Procedure, ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { StepId } from '#analysis/findings/procedures/steps.ts';
import type { ManagedPlatform } from '#analysis/findings/setup.ts';

/** `etcd` means that etcd's own procedure applies. A missing procedure is not offered. */
type Guide = Readonly<Partial<Record<ProcedureId, Procedure | 'etcd'>>>;

/** Uses only saved files, so it needs no access to the platform's etcd. */
const compareCopies = (choose: StepId, unpack: 'unpackSnapshot' | 'unpackDatabase'): StepId[] => [
  'gatherCopies',
  choose,
  'makeScratchThere',
  ...compareWith(unpack),
];

/** The platform adds a member itself when its node joins, so these repairs are all the same. */
function replacements(own: Procedure): Guide {
  const replace: Procedure = {
    ...own,
    comparison: [...compareCopies('takeSavedSnapshot', 'unpackSnapshot'), 'acceptCluster'],
  };
  return {
    'replace-member': replace,
    'add-member': replace,
    'move-member': replace,
    'readd-learner': replace,
    // The platform's own tools do not tell which member differs.
    'replace-inconsistent-member': {
      ...replace,
      premise: ['findSharedRevision', 'findOddHash', 'confirmWorkloads'],
    },
  };
}

const restores = (
  shared: Pick<Procedure, 'backup' | 'check'>,
  rebuild: Procedure['repair'],
  restore: Procedure['repair'],
): Guide => ({
  'rebuild-from-member': {
    ...shared,
    premise: ['confirmWorkloadsLost'],
    repair: [...compareCopies('chooseNode', 'unpackDatabase'), 'acceptChosen', ...rebuild],
  },
  'restore-backup': {
    ...shared,
    premise: ['confirmWorkloadsLost'],
    repair: [...compareCopies('chooseBackup', 'unpackSnapshot'), 'acceptChosen', ...restore],
  },
});

const rancher = (stop: 'stopOnK3s' | 'stopOnRke2'): Guide => ({
  ...replacements({
    premise: ['confirmFailed', 'confirmWorkloads'],
    backup: [stop, 'saveOnRancher', 'copyOnRancher'],
    repair: ['deleteNode', 'resetOnRancher', 'joinOnRancher'],
    check: 'checkTolerance',
  }),
  ...restores(
    { backup: [stop, 'copyOnRancher'], check: 'checkTolerance' },
    ['unsetServer', 'setServer', 'rebuildOnRancher', 'checkRestored', 'restartClients'],
    ['unsetServer', 'setServer', 'restoreOnRancher', 'checkRestored', 'restartClients'],
  ),
  'remove-unstarted-member': 'etcd',
  'reclaim-space': 'etcd',
});

const TALOS: Guide = {
  ...replacements({
    premise: ['confirmOnTalos', 'confirmWorkloads'],
    backup: ['findOnTalos', 'copyOnTalos', 'saveOnTalos'],
    repair: ['removeOnTalos', 'resetOnTalos'],
    check: 'checkTalos',
  }),
  ...restores(
    { backup: ['copyOnTalos'], check: 'checkTalos' },
    ['rebuildOnTalos'],
    ['restoreOnTalos'],
  ),
  'remove-unstarted-member': {
    premise: ['confirmOnTalos'],
    backup: ['findOnTalos', 'saveOnTalos'],
    repair: ['removeOnTalos'],
    check: 'checkTalos',
  },
  'reclaim-space': {
    premise: ['confirmFullOnTalos'],
    backup: ['saveOnTalos'],
    repair: ['reclaimOnTalos'],
    check: 'checkTalos',
  },
};

const OPENSHIFT: Guide = {
  ...replacements({
    premise: ['confirmOnOpenShift', 'confirmWorkloads'],
    backup: ['copyOnOpenShift', 'saveOnOpenShift'],
    repair: ['replaceOnOpenShift'],
    check: 'checkOpenShift',
  }),
  ...restores(
    { backup: ['copyOnOpenShift'], check: 'checkOpenShift' },
    ['rebuildOnOpenShift'],
    ['restoreOnOpenShift'],
  ),
  'reclaim-space': {
    premise: ['findHealthy', 'confirmFull'],
    backup: ['saveOnOpenShift'],
    repair: ['reclaimOnOpenShift'],
    check: 'checkOpenShift',
  },
};

const CONTROLLER: Guide = {
  'use-controller': {
    premise: ['confirmWithController', 'confirmKeys'],
    backup: ['saveVolumes'],
    repair: ['followController'],
    check: 'checkTolerance',
  },
  'remove-unstarted-member': 'etcd',
  'reclaim-space': 'etcd',
};

export const GUIDES: Readonly<Record<ManagedPlatform, Guide>> = {
  k3s: rancher('stopOnK3s'),
  rke2: rancher('stopOnRke2'),
  talos: TALOS,
  openshift: OPENSHIFT,
  controller: CONTROLLER,
};
