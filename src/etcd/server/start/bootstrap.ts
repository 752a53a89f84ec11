/**
 * Initial entries of a new cluster (etcd's startNode, raft's bootstrap): one committed
 * configuration change per member at term 1, in ascending ID order. Every member writes the same
 * entries, so all logs start out identical.
 */

import { logIndex, NO_NODE, term } from '#base/brand.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { encodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import type { HardState } from '#etcd/raft/state.ts';
import { bootstrapMembers } from '#etcd/server/contract/ids.ts';
import { encodeMember } from '#etcd/server/state/membership.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';

/** Initial on-disk state of a member of a new cluster. */
export interface Bootstrap {
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
}

const FIRST_TERM = term(1);

export function bootstrapOf(config: MemberConfig): Bootstrap {
  const entries = bootstrapMembers(config.initialCluster, config.initialClusterToken).map(
    ({ id, member }, i): Entry => {
      const context = encodeMember({
        id,
        name: '',
        peerUrls: member.peerUrls,
        clientUrls: [],
        isLearner: false,
      });
      const data = encodeConfChange({
        version: 1,
        id: 0n,
        change: { type: 'add-node', nodeId: id },
        context,
      });
      return { type: 'EntryConfChange', term: FIRST_TERM, index: logIndex(i + 1), data };
    },
  );
  return {
    entries,
    hardState: { term: FIRST_TERM, vote: NO_NODE, commit: logIndex(entries.length) },
  };
}
