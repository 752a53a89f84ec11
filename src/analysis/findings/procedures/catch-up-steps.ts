/**
 * The steps for a single member whose database is older than its Raft snapshot. Without the newer
 * `.snap` files, etcd applies the missing writes again, or exits if the WAL no longer has them.
 */

import {
  enterCopy,
  requestKeys,
  SCRATCH,
  serveCopy,
} from '#analysis/findings/procedures/comparison-steps.ts';
import { STAMP, type StepDefinition } from '#analysis/findings/procedures/step-definition.ts';

const IS_SERVING = "grep -qs 'ready to serve' ../own.log";

export const CATCH_UP_STEPS = {
  // The log of a failed start does not show how many members there are.
  preferReplay: { effect: 'confirms' },
  // The copy keeps its identity and member list, so it would contact any other members.
  confirmOnlyMember: { effect: 'confirms' },
  // Copying a symbolic link would let the trial write to the member's own files.
  copyForTrial: {
    effect: 'changes',
    command: ({ hasWalDir }) =>
      `ls {memberDataDir}/member/snap && rm -rf ${SCRATCH} && ` +
      `mkdir -m 700 ${SCRATCH} ${SCRATCH}/own && cp -RL {memberDataDir}/member ${SCRATCH}/own` +
      (hasWalDir ? ` && cp -RLT {memberWalDir} ${SCRATCH}/own/member/wal` : ''),
  },
  // etcd's tools do not print a database's index, so this goes back one snapshot at a time. A
  // failed start leaves its socket behind, which would make the next one fail on 3.4.
  tryOlderSnapshots: {
    effect: 'checks',
    command: (setup) =>
      `(${enterCopy('own')}; for file in $(ls -r member/snap | grep 'snap$'); ` +
      `do mv member/snap/$file ..; echo $file; rm -f copy:0; SECONDS=0; ${serveCopy('own')} ` +
      `while kill -0 $! && ! ${IS_SERVING} && test $SECONDS -lt 600; do sleep 1; done 2>/dev/null; ` +
      `if ${IS_SERVING}; then ${requestKeys(setup, 'own', ' --keys-only')}; fi; ` +
      "kill $! 2>/dev/null && break; done; wait; grep -s '^.Count' ../own.txt)",
    reveals: ['snapFile'],
  },
  confirmRecovered: {
    effect: 'confirms',
    command: `grep -F -e {oldKey} -e {lastKey} ${SCRATCH}/own.txt`,
    reveals: ['oldKey', 'lastKey'],
  },
  moveSnapshotsAside: {
    effect: 'destroys',
    command: `mv {memberDataDir}/member/snap/{snapFile} {memberDataDir}/{snapFile}.old-${STAMP}`,
  },
} as const satisfies Record<string, StepDefinition>;
