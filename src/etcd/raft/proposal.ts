/** Validates proposals on the leader and appends them to the log. */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE, term as termOf, type LogIndex } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import {
  decodeConfChange,
  toV2,
  type ConfChange,
} from '#etcd/raft/membership/conf-change-entry.ts';
import { isJoint } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { payloadsSize, type Entry, type Proposal } from '#etcd/raft/log/entry.ts';
import { dropped, type StepResult } from '#etcd/raft/error.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';

/**
 * Appends proposals to the leader's log. The caller is responsible for sending them.
 * @returns an error, without appending anything, if the uncommitted size limit would be exceeded
 */
export function appendProposals(
  raft: RaftState,
  role: LeaderRole,
  proposals: readonly Proposal[],
): StepResult {
  const size = payloadsSize(proposals);
  // A proposal of any size is allowed when nothing is uncommitted. Empty ones are always allowed,
  // because the leader itself appends them.
  if (
    role.uncommittedSize > 0 &&
    size > 0 &&
    role.uncommittedSize + size > raft.settings.maxUncommittedSize
  ) {
    raft.emit({
      type: 'proposal-dropped-by-size',
      uncommittedBytes: role.uncommittedSize,
      proposedBytes: size,
    });
    return dropped('uncommitted-size');
  }
  role.uncommittedSize += size;
  const first = raft.log.lastIndex() + 1;
  const entries: Entry[] = proposals.map(({ type, data, replacesChange }, i) => {
    const entry = { type, term: raft.term, index: logIndex(first + i), data };
    return replacesChange === true ? { ...entry, replacesChange } : entry;
  });
  const last = raft.log.append(entries);
  raft.emit({ type: 'entries-appended', first, last, term: raft.term, proposed: true });
  // The leader's own acknowledgment counts only once the entries are durable locally (dissertation
  // §10.2.1).
  acknowledgeOwn(raft, last);
  return undefined;
}

function acknowledgeOwn(raft: RaftState, index: LogIndex): void {
  sendAfterAppend(raft, {
    type: 'MsgAppResp',
    from: raft.id,
    to: raft.id,
    term: raft.term,
    index,
    reject: false,
    rejectHint: logIndex(0),
    logTerm: termOf(0),
  });
}

/**
 * Handles proposals from the application or a follower. A configuration change that is not allowed
 * now is appended as an empty entry, so it applies as a no-op.
 */
export function propose(
  raft: RaftState,
  role: LeaderRole,
  proposals: readonly Proposal[],
): StepResult {
  assert(proposals.length > 0, 'MsgProp without entries');
  // A leader that was removed from the configuration drops proposals.
  if (!role.progress.has(raft.id)) return dropped('not-in-configuration');
  if (role.transferee !== NO_NODE) {
    raft.emit({ type: 'proposal-dropped-by-transfer', term: raft.term, peer: role.transferee });
    return dropped('transfer-in-progress');
  }
  const first = raft.log.lastIndex() + 1;
  const checked = proposals.map((proposal, i) =>
    checkConfChange(raft, role, proposal, logIndex(first + i)),
  );
  return appendProposals(raft, role, checked);
}

/** Accepts a configuration change or replaces it with an empty entry. */
function checkConfChange(
  raft: RaftState,
  role: LeaderRole,
  proposal: Proposal,
  index: LogIndex,
): Proposal {
  if (proposal.type === 'EntryNormal') return proposal;
  const change = decodeConfChange(proposal.type, proposal.data);
  const reason = rejectionReason(raft, role, change);
  if (reason === undefined || raft.settings.disableConfChangeValidation) {
    assert(
      index > role.pendingConfIndex,
      () => `pending configuration change goes from ${role.pendingConfIndex} to ${index}`,
    );
    role.pendingConfIndex = index;
    return proposal;
  }
  const { config } = raft;
  raft.emit({
    type: 'conf-change-ignored',
    change,
    config,
    reason,
    pendingIndex: role.pendingConfIndex,
    applied: raft.log.applied,
  });
  return { type: 'EntryNormal', data: EMPTY_BYTES, replacesChange: true };
}

/**
 * Returns why a configuration change is not allowed now. Only one may be pending (dissertation
 * §4.1), and a joint configuration must be left first.
 */
function rejectionReason(
  raft: RaftState,
  role: LeaderRole,
  change: ConfChange,
): RaftEventFields<'conf-change-ignored'>['reason'] | undefined {
  const wantsToLeave = toV2(change).changes.length === 0;
  if (role.pendingConfIndex > raft.log.applied) return 'unapplied-change';
  if (isJoint(raft.config) && !wantsToLeave) return 'must-leave-joint';
  if (!isJoint(raft.config) && wantsToLeave) return 'not-joint';
  return undefined;
}
