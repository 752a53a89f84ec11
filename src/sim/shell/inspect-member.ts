import { fromSerializable } from '#base/serializable.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { InspectResult } from '#etcd/server/contract/inspection.ts';

/** Runs a read-only query. It takes no virtual time and leaves no trace. */
export function* inspectMember<Query extends InspectQuery>(
  { actor }: SimMember,
  inspection: Query,
): Task<InspectResult<Query>, JobWait> {
  return fromSerializable(
    yield { type: 'host', wait: { type: 'ask', question: { actor, inspection } } },
  );
}
