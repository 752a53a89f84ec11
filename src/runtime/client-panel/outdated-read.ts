/** Determines whether a serializable read missed a write. */

import { equalBytes } from '#base/bytes.ts';
import { clusterOf, freshestOf } from '#runtime/client-panel/cluster-members.ts';
import type { ExplainContext } from '#runtime/explain/context.ts';
import type { EventMatch, TraceOf } from '#runtime/explain/event-index.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { OutdatedRead, RequestProgressQuery } from '#protocol/explain/request-progress.ts';

/** Maximum number of keys to compare. */
const COMPARED_MAX = 100;

/** Returns the revision that a member had applied at a position in the trace. */
function revisionAt(context: ExplainContext, member: SimMember, place: number): number {
  const applied = context.index.lastTrace(
    place,
    ['applied'],
    (event, { actor }) => actor === member.actor && event.revision > 0,
  );
  return applied?.event.revision ?? member.status?.revision ?? 0;
}

/** Returns undefined if the read's result was current when it was served. */
export async function outdatedRead(
  context: ExplainContext,
  member: SimMember,
  { known, event }: EventMatch<TraceOf<'request-answered'>>,
  range: NonNullable<RequestProgressQuery['staleRange']>,
): Promise<OutdatedRead | undefined> {
  const members = clusterOf(context.run, member);
  const latest = Math.max(...members.map((each) => revisionAt(context, each, known.place)));
  if (latest <= event.revision) return undefined;
  const { actor } = freshestOf(members) ?? member;
  const [served, current] = await Promise.all(
    [event.revision, latest].map((revision) =>
      context.run.ask(actor, { type: 'keys', ...range, revision, limit: COMPARED_MAX }),
    ),
  );
  // A revision is compacted, or only members that are down have it.
  if (served?.error !== '' || current?.error !== '') return { latest, isCertain: false };
  const isSame =
    served.count === current.count &&
    served.keys.every(({ key, value }, at) => {
      const other = current.keys[at];
      return other !== undefined && equalBytes(key, other.key) && equalBytes(value, other.value);
    });
  return isSame && !served.more ? undefined : { latest, isCertain: !isSame };
}
