/**
 * Applies configuration changes (applyConfChange in server/etcdserver). Each is validated again,
 * because two may have been proposed concurrently. A rejected change is passed to Raft with node ID
 * 0, which is a no-op.
 */

import { logIndex, NO_NODE, simTime, type EventId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import {
  decodeConfChange,
  toV2,
  type ConfChange,
  type ConfChangeSingle,
} from '#etcd/raft/membership/conf-change-entry.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import { respondToMemberChange, validateConfChange } from '#etcd/server/cluster/member-changes.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { learnerField } from '#etcd/server/logging/start-log.ts';
import { decodeMember } from '#etcd/server/state/membership.ts';
import { isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import { STOP_DELAY_MICROS } from '#etcd/server/cluster/peer-notice.ts';
import { sendPromotionResponse } from '#etcd/server/cluster/promotion.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import {
  storeMemberAdded,
  storeMemberUpdated,
  storeMemberRemoved,
  lookUpMembers,
} from '#etcd/server/state/v2-store.ts';

const TRACE_LABELS = {
  'add-node': 'add',
  'add-learner-node': 'add-learner',
  'remove-node': 'remove',
  'update-node': 'update',
} as const;

/** etcd-io/raft's names for the change types. */
const NAMES = {
  'add-node': 'ConfChangeAddNode',
  'add-learner-node': 'ConfChangeAddLearnerNode',
  'remove-node': 'ConfChangeRemoveNode',
  'update-node': 'ConfChangeUpdateNode',
} as const;

export function applyConfEntry(
  server: ServerState,
  entry: Entry,
  type: 'EntryConfChange' | 'EntryConfChangeV2',
  cause: EventId,
): void {
  hitCrashPoint(server, 'beforeApplyOneConfChange');
  const change = decodeConfChange(type, entry.data);
  const [single] = toV2(change).changes;
  if (single !== undefined) lookUpMembers(server.machine.v2);
  const refusal =
    single === undefined
      ? undefined
      : validateConfChange(server, single, change.context, entry.index);
  server.machine.confState = server.raft.applyConfChange(
    refusal === undefined ? change : noopConfChange(),
  );
  const request = change.version === 1 ? (change.id ?? 0n) : 0n;
  const what = single === undefined ? 'leave-joint' : TRACE_LABELS[single.type];
  const revision = server.machine.kv.currentRevision;
  const event = server.out.emit(
    'applied',
    {
      index: logIndex(entry.index),
      term: entry.term,
      what: `conf-change ${what}`,
      key: EMPTY_BYTES,
      revision,
      request,
    },
    cause,
  );
  if (refusal !== undefined && versionRules(server.config).logsInvalidConfChanges) {
    const error = refusal.message.replace(/^etcdserver:/, 'membership:');
    server.out.log('conf-change-invalid', { shouldApplyV3: true, error }, event);
  }
  if (refusal === undefined && single !== undefined)
    changeMembership(server, single, change, event, entry.index <= server.loop.recoveredCommit);
  hitCrashPoint(server, 'playAfterApplyOneConfChange');
  const proposal = server.proposals.take(request);
  if (proposal?.waiter.type === 'peer')
    sendPromotionResponse(server, proposal.waiter.from, proposal.waiter.call, refusal, event);
  if (proposal?.waiter.type !== 'call') return;
  if (single !== undefined) {
    const kind = {
      'raft-conf-change': NAMES[single.type],
      'raft-conf-change-node-id': formatId(single.nodeId),
    };
    server.out.log(
      'conf-change-applied',
      { 'local-member-id': formatId(server.self), ...kind },
      event,
    );
  }
  if (refusal === undefined)
    respondToMemberChange(server, proposal.waiter.call, single?.nodeId ?? NO_NODE, event);
  else fail(server, proposal.waiter.call, refusal, event);
}

const noopConfChange = (): ConfChange => ({
  version: 1,
  id: 0n,
  change: { type: 'update-node', nodeId: NO_NODE },
  context: EMPTY_BYTES,
});

function changeMembership(
  server: ServerState,
  { type, nodeId: id }: ConfChangeSingle,
  change: ConfChange,
  cause: EventId,
  isReplayed: boolean,
): void {
  const { cluster } = server.machine;
  const ids = {
    'cluster-id': formatId(server.clusterId),
    'local-member-id': formatId(server.self),
  };
  if (type === 'remove-node') {
    const { peerUrls = [], isLearner = false } = cluster.get(id) ?? {};
    cluster.remove(id);
    storeMemberRemoved(server, id);
    server.peers.lost(id);
    const peer = { 'removed-remote-peer-id': formatId(id), 'removed-remote-peer-urls': peerUrls };
    server.out.log(
      'removed-member',
      { ...ids, ...peer, ...learnerField(server.config, 'removed-remote-peer', isLearner) },
      cause,
    );
    if (id === server.self) {
      server.loop.stopAt = simTime(server.out.now + STOP_DELAY_MICROS);
    }
    return;
  }
  const known = cluster.get(id);
  if (known !== undefined && type === 'add-node') {
    const promoted = { ...known, isLearner: false };
    cluster.put(promoted);
    storeMemberUpdated(server, promoted);
    if (isLeader(server)) server.metrics.promotions++;
    server.out.log(
      'promoted-member',
      versionRules(server.config).logsLearners
        ? { ...ids, 'promoted-member-id': formatId(id) }
        : ids,
      cause,
    );
    return;
  }
  const member = decodeMember(change.context);
  if (known !== undefined) {
    // Up to 3.5, an updated learner is listed as a voter from then on. This affects only member
    // lists.
    const isLearner = known.isLearner && versionRules(server.config).keepsLearners;
    const updated = { ...known, peerUrls: member.peerUrls, isLearner };
    cluster.put(updated);
    storeMemberUpdated(server, updated);
    const peer = {
      'updated-remote-peer-id': formatId(id),
      'updated-remote-peer-urls': member.peerUrls,
    };
    server.out.log(
      'updated-member',
      { ...ids, ...peer, ...learnerField(server.config, 'updated-remote-peer', isLearner) },
      cause,
    );
    return;
  }
  cluster.put({ ...member, id });
  storeMemberAdded(server, { ...member, id });
  const peer = { 'added-peer-id': formatId(id), 'added-peer-peer-urls': member.peerUrls };
  const line =
    isReplayed && versionRules(server.config).logsReplayedMembers
      ? 'already-added-member'
      : 'added-member';
  server.out.log(
    line,
    { ...ids, ...peer, ...learnerField(server.config, 'added-peer', member.isLearner) },
    cause,
  );
}
