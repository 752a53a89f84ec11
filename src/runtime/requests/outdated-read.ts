/** Compares the result of a serializable read with the cluster's latest data. */

import { equalBytes, type Bytes } from '#base/bytes.ts';
import {
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  type RangeRequest,
} from '#etcd/api/gen/rpc.ts';
import type { OutdatedRead } from '#protocol/request-record.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { clusterOf, freshestOf } from '#sim/state/cluster-members.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

/** Maximum number of keys to compare. */
const COMPARED_MAX = 100;

/** A serializable read of the current revision. Checkpoints store these fields. */
export interface LocalRead {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly hasValues: boolean;
  /**
   * The part of the range that it returns, if not all: the first so many keys, their count, or a
   * selection by revision or sort order.
   */
  readonly part?: number | 'count' | 'selection' | undefined;
}

function partOf(request: RangeRequest): LocalRead['part'] {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if (request.countOnly) return 'count';
  if (minModRevision || maxModRevision || minCreateRevision || maxCreateRevision)
    return 'selection';
  if (request.limit <= 0n) return undefined;
  const isInKeyOrder =
    request.sortTarget === RangeRequest_SortTarget.KEY &&
    request.sortOrder !== RangeRequest_SortOrder.DESCEND;
  return isInKeyOrder ? Math.min(Number(request.limit), Number.MAX_SAFE_INTEGER) : 'selection';
}

export function localReadOf(request: RangeRequest): LocalRead {
  const { key, rangeEnd, keysOnly, countOnly } = request;
  return { key, rangeEnd, hasValues: !keysOnly && !countOnly, part: partOf(request) };
}

export const latestRevision = (run: ReadableRun, member: SimMember): number =>
  Math.max(...clusterOf(run.sim.core, member).map(({ status }) => status?.revision ?? 0));

/** Returns undefined if the result is the same at both revisions. */
export async function outdatedRead(
  run: ReadableRun,
  member: SimMember,
  { hasKeys, hasValues, part, ...range }: LocalRead & { readonly hasKeys: boolean },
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
  if (part === 'count')
    return served.count === current.count ? undefined : { latest, isCertain: true };
  const limit = typeof part === 'number' ? part : Infinity;
  const count = Math.min(served.count, limit);
  const isSame =
    count === Math.min(current.count, limit) &&
    served.keys.slice(0, count).every(({ key, value, modRevision }, at) => {
      const other = current.keys[at];
      return (
        other !== undefined &&
        (!hasKeys || equalBytes(key, other.key)) &&
        (!hasValues || equalBytes(value, other.value)) &&
        (part !== 'selection' || modRevision === other.modRevision)
      );
    });
  if (isSame && count <= served.keys.length) return undefined;
  // A selection may leave out the keys that differ.
  return { latest, isCertain: !isSame && part !== 'selection' };
}
