/** Compares the result of a serializable read with the cluster's latest data. */

import { equalBytes } from '#base/bytes.ts';
import type { OutdatedRead } from '#protocol/request-record.ts';
import type { CallKind } from '#runtime/requests/call-kind.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { clusterOf, freshestOf } from '#sim/state/cluster-members.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

/** Maximum number of keys to compare. */
const COMPARED_MAX = 100;

export const latestRevision = (run: ReadableRun, member: SimMember): number =>
  Math.max(...clusterOf(run.sim.core, member).map(({ status }) => status?.revision ?? 0));

/** Returns undefined if the result is the same at both revisions. */
export async function outdatedRead(
  run: ReadableRun,
  member: SimMember,
  { hasValues, ...range }: NonNullable<CallKind['localRead']>,
  { served: revision, latest }: { readonly served: number; readonly latest: number },
): Promise<OutdatedRead | undefined> {
  const { actor } = freshestOf(clusterOf(run.sim.core, member)) ?? member;
  const [served, current] = await Promise.all(
    [revision, latest].map((at) =>
      run.ask(actor, { type: 'keys', ...range, revision: at, limit: COMPARED_MAX }),
    ),
  );
  // A revision is compacted, or only members that are down have it.
  if (served?.error !== '' || current?.error !== '') return { latest, isCertain: false };
  const isSame =
    served.count === current.count &&
    served.keys.every(({ key, value }, at) => {
      const other = current.keys[at];
      return (
        other !== undefined &&
        equalBytes(key, other.key) &&
        (!hasValues || equalBytes(value, other.value))
      );
    });
  return isSame && !served.more ? undefined : { latest, isCertain: !isSame };
}
