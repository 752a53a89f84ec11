/** Numeric IDs of the trace records that the checks use, resolved once for fast comparison. */

import { RAFT_EVENTS } from '#etcd/raft/event.ts';
import { TRACE_SCHEMA } from '#etcd/trace/event.ts';

/** Raft event IDs. */
export const RAFT = {
  becameFollower: RAFT_EVENTS['became-follower'].id,
  becameCandidate: RAFT_EVENTS['became-candidate'].id,
  becamePreCandidate: RAFT_EVENTS['became-pre-candidate'].id,
  becameLeader: RAFT_EVENTS['became-leader'].id,
  started: RAFT_EVENTS['raft-started'].id,
  conflict: RAFT_EVENTS['conflict-found'].id,
  replaced: RAFT_EVENTS['unstable-replaced'].id,
  truncated: RAFT_EVENTS['unstable-truncated'].id,
  committed: RAFT_EVENTS['commit-advanced'].id,
  appended: RAFT_EVENTS['entries-appended'].id,
};
/** The `commit-advanced` reason for a commit by quorum. */
export const BY_QUORUM = RAFT_EVENTS['commit-advanced'].fields.reason.indexOf('quorum');
/** Trace record kinds. */
export const KINDS = {
  raft: TRACE_SCHEMA.raft.kind,
  sent: TRACE_SCHEMA['message-sent'].kind,
  submitted: TRACE_SCHEMA['save-submitted'].kind,
  completed: TRACE_SCHEMA['save-completed'].kind,
  recovered: TRACE_SCHEMA.recovered.kind,
  applied: TRACE_SCHEMA.applied.kind,
};
/** Messages that imply durability. */
export const APPEND_RESPONSE = 'MsgAppResp';
export const VOTE_RESPONSE = 'MsgVoteResp';
