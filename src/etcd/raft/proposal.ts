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
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import { payloadsSize, type Entry, type Proposal } from '#etcd/raft/log/entry.ts';
import { dropped, type StepResult } from '#etcd/raft/error.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';

/**
 * Appends proposals to the leader's log. The caller is responsible for sending them.
 * @returns an error, without appending anything, if the uncommitted size limit would be exceeded
 */
export function appendProposals(
  core: RaftState,
  role: LeaderRole,
  proposals: readonly Proposal[],
): StepResult {
  const size = payloadsSize(proposals);
  // A proposal of any size is allowed when nothing is uncommitted. Empty ones are always allowed,
  // because the leader itself appends them.
  if (
    role.uncommittedSize > 0 &&
    size > 0 &&
    role.uncommittedSize + size > core.settings.maxUncommittedSize
  ) {
    core.emit({
      type: 'proposal-dropped-by-size',
      uncommittedBytes: role.uncommittedSize,
      proposedBytes: size,
    });
    return dropped('uncommitted-size');
  }
  role.uncommittedSize += size;
  const first = core.log.lastIndex() + 1;
  const entries: Entry[] = proposals.map(({ type, data }, i) => ({
    type,
    term: core.term,
    index: logIndex(first + i),
    data,
  }));
  const last = core.log.append(entries);
  core.emit({ type: 'entries-appended', first, last, term: core.term, proposed: true });
  // The leader's own acknowledgment counts only once the entries are durable locally (dissertation
  // §10.2.1).
  acknowledgeOwn(core, last);
  return undefined;
}

function acknowledgeOwn(core: RaftState, index: LogIndex): void {
  sendAfterAppend(core, {
    type: 'MsgAppResp',
    from: core.id,
    to: core.id,
    term: core.term,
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
  core: RaftState,
  role: LeaderRole,
  proposals: readonly Proposal[],
): StepResult {
  assert(proposals.length > 0, 'MsgProp without entries');
  // A leader that was removed from the configuration drops proposals.
  if (!role.progress.has(core.id)) return dropped('not-in-configuration');
  if (role.transferee !== NO_NODE) {
    core.emit({ type: 'proposal-dropped-by-transfer', term: core.term, peer: role.transferee });
    return dropped('transfer-in-progress');
  }
  const first = core.log.lastIndex() + 1;
  const checked = proposals.map((proposal, i) =>
    checkConfChange(core, role, proposal, logIndex(first + i)),
  );
  return appendProposals(core, role, checked);
}

/** Accepts a configuration change or replaces it with an empty entry. */
function checkConfChange(
  core: RaftState,
  role: LeaderRole,
  proposal: Proposal,
  index: LogIndex,
): Proposal {
  if (proposal.type === 'EntryNormal') return proposal;
  const change = decodeConfChange(proposal.type, proposal.data);
  const reason = rejectionReason(core, role, change);
  if (reason === undefined || core.settings.disableConfChangeValidation) {
    assert(
      index > role.pendingConfIndex,
      () => `pending configuration change goes from ${role.pendingConfIndex} to ${index}`,
    );
    role.pendingConfIndex = index;
    return proposal;
  }
  const { config } = core;
  core.emit({
    type: 'conf-change-ignored',
    change,
    config,
    reason,
    pendingIndex: role.pendingConfIndex,
    applied: core.log.applied,
  });
  return { type: 'EntryNormal', data: EMPTY_BYTES };
}

/**
 * Returns why a configuration change is not allowed now. Only one may be pending (dissertation
 * §4.1), and a joint configuration must be left first.
 */
function rejectionReason(
  core: RaftState,
  role: LeaderRole,
  change: ConfChange,
): RaftEventFields<'conf-change-ignored'>['reason'] | undefined {
  const wantsToLeave = toV2(change).changes.length === 0;
  if (role.pendingConfIndex > core.log.applied) return 'unapplied-change';
  if (isJoint(core.config) && !wantsToLeave) return 'must-leave-joint';
  if (!isJoint(core.config) && wantsToLeave) return 'not-joint';
  return undefined;
}
