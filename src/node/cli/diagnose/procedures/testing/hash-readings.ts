/** How the operator checks the hashes after a member has rejoined. */

import type { StepId } from '#analysis/findings/procedures/steps.ts';
import type { Desk, Reading, Response } from '#node/cli/diagnose/procedures/testing/desk.ts';
import {
  hashesOf,
  hasOneHash,
  isMismatch,
  numbersOf,
} from '#node/cli/diagnose/procedures/testing/etcdctl-output.ts';

const rebuild = (reason: string): Response => ({
  reason,
  isFinal: true,
  alternative: 'rebuild-from-member',
});

async function writeTestKey(desk: Desk): Promise<Response> {
  const { stdout } = await desk.runStep('writeTestKey');
  const revisions = numbersOf(stdout, 'revision').map(Number);
  if (revisions.length === 0) return { reason: 'the output does not show <revision>' };
  const lowest = Math.min(...revisions);
  desk.values.set('revision', `${lowest}`);
  const isCaughtUp = new Set(numbersOf(stdout, 'raftAppliedIndex')).size === 1;
  return isCaughtUp && lowest < Number(desk.values.get('compact-revision'))
    ? rebuild('a member lacks writes')
    : undefined;
}

/** Also returns the highest `compact_revision`, if they differ. */
async function compare(desk: Desk): Promise<{ objection?: Response; compacted?: number }> {
  let { stdout, output } = await desk.runStep('checkSameData');
  let isSameRevision = true;
  if (output.includes('has been compacted')) {
    // Revision 0 is the same as omitting `--rev`.
    ({ stdout, output } = await desk.runStep('checkSameData', { revision: '0' }));
    isSameRevision = new Set(numbersOf(stdout, 'revision')).size === 1;
  }
  if (isSameRevision && isMismatch(stdout)) return { objection: rebuild('the hashes differ') };
  if (isSameRevision && hasOneHash(stdout) && !output.includes('required revision')) return {};
  const compactions = new Set(hashesOf(stdout).map(({ compacted }) => Number(compacted)));
  return {
    objection: { reason: 'the data is unverified' },
    ...(compactions.size > 1 && { compacted: Math.max(...compactions) }),
  };
}

export const HASH_READINGS: Partial<Record<StepId, Reading>> = {
  writeTestKey: (desk) => desk.insist(() => writeTestKey(desk)),
  checkSameData: async (desk) => {
    const { objection: first } = await compare(desk);
    if (first === undefined || first.isFinal === true) return first;
    return desk.insist(async () => {
      await writeTestKey(desk);
      const { objection, compacted } = await compare(desk);
      if (compacted === undefined) return objection;
      desk.values.set('compact-revision', `${compacted}`);
      return undefined;
    });
  },
  repeatCompaction: (desk) =>
    desk.insist(async () => {
      if (!desk.values.has('compact-revision')) return undefined;
      await desk.run();
      return (await writeTestKey(desk)) ?? (await compare(desk)).objection;
    }),
};
