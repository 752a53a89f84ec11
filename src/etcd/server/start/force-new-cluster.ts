/**
 * `--force-new-cluster` (restartAsStandaloneNode in server/etcdserver) restarts a data directory as
 * a single-member cluster. It discards uncommitted entries, then appends configuration changes that
 * remove all other members and marks them committed. It is meant for permanent quorum loss. Entries
 * committed only on the lost members are lost too.
 */

import { logIndex, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import {
  decodeConfChange,
  encodeConfChange,
  toV2,
  type ConfChangeSingle,
} from '#etcd/raft/membership/conf-change-entry.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { HardState } from '#etcd/raft/state.ts';
import { compareIds, formatId } from '#etcd/server/contract/ids.ts';
import { encodeMember } from '#etcd/server/state/membership.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';

/** etcd's default peer URLs for a member whose addresses are unknown. */
const UNKNOWN_PEER_URLS = ['http://localhost:2380', 'http://localhost:7001'];

export interface Standalone {
  /** The committed entries. */
  readonly kept: readonly Entry[];
  /** Configuration changes appended after them, treated as committed. */
  readonly added: readonly Entry[];
}

/**
 * Builds the log of a single-member cluster.
 * @param state its commit index must be at least the index of the state machine's snapshot
 * @param entries the log after that snapshot
 */
export function standaloneEntries(
  state: HardState,
  entries: readonly Entry[],
  { confState }: StateMachine,
  self: NodeId,
  out: Outbox,
): Standalone {
  const kept = entries.filter(({ index }) => index <= state.commit);
  if (kept.length < entries.length)
    out.log('discarding-uncommitted', {
      entries: entries.length - kept.length,
      'commit-index': state.commit,
    });
  const ids = new Set<NodeId>([...confState.voters, ...confState.learners]);
  for (const entry of kept) {
    if (entry.type === 'EntryNormal') continue;
    for (const { type, nodeId } of toV2(decodeConfChange(entry.type, entry.data)).changes) {
      if (type === 'remove-node') ids.delete(nodeId);
      else if (type !== 'update-node') ids.add(nodeId);
    }
  }
  const removals = [...ids].filter((id) => id !== self).sort(compareIds);
  const changes: { readonly change: ConfChangeSingle; readonly context: Uint8Array }[] =
    removals.map((nodeId) => ({
      change: { type: 'remove-node', nodeId },
      context: EMPTY_BYTES,
    }));
  if (!ids.has(self)) {
    const context = encodeMember({
      id: self,
      name: '',
      peerUrls: UNKNOWN_PEER_URLS,
      clientUrls: [],
      isLearner: false,
    });
    changes.push({ change: { type: 'add-node', nodeId: self }, context });
  }
  const added = changes.map(({ change, context }, i): Entry => {
    const data = encodeConfChange({ version: 1, id: 0n, change, context });
    return {
      type: 'EntryConfChange',
      term: state.term,
      index: logIndex(state.commit + 1 + i),
      data,
    };
  });
  out.log('forcing-restart', {
    'local-member-id': formatId(self),
    'commit-index': state.commit + added.length,
  });
  return { kept, added };
}
