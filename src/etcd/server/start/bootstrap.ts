/**
 * Initial entries of a new cluster (etcd's startNode, raft's bootstrap): one committed
 * configuration change per member at term 1, in ascending ID order. Every member writes the same
 * entries, so all logs start out identical. A preset cluster needs none of them.
 */

import { logIndex, NO_NODE, term } from '#base/brand.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { encodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import { EMPTY_CONF_STATE, type HardState } from '#etcd/raft/state.ts';
import {
  bootstrapMembers,
  clusterIdOf,
  memberIdOf,
  type ClusterId,
} from '#etcd/server/contract/ids.ts';
import { encodeMember } from '#etcd/server/state/membership.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { freshMachine } from '#etcd/server/snapshot/image.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';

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

/**
 * Returns the state machine before the first entry. It is empty, except in a preset cluster. A
 * member that joins one later needs the same state, because no entry lists the first members.
 */
export function initialMachine(config: MemberConfig, clusterId: ClusterId): StateMachine {
  if (config.presetCluster === undefined) return freshMachine(config);
  const { members, token, profile } = config.presetCluster;
  const voters = bootstrapMembers(members, token).map(({ id }) => id);
  // Other clusters can be started in the same run.
  if (clusterIdOf(voters) !== clusterId) return freshMachine(config);
  const machine = freshMachine(config, versionRules({ ...config, profile }).clusterVersion);
  for (const member of members)
    machine.cluster.put({ ...member, id: memberIdOf(member.peerUrls, token), isLearner: false });
  machine.confState = { ...EMPTY_CONF_STATE, voters };
  return machine;
}
