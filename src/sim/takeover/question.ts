/**
 * Determines which decision a message requires of a member and which choices it has. Most messages
 * require none, such as a heartbeat from the current leader or a duplicate acknowledgment.
 */

import type { ManualAction, ManualPromptKind } from '#base/manual-action.ts';
import type { RaftInspection } from '#etcd/server/contract/inspection.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type {
  Message,
  MsgApp,
  MsgAppResp,
  MsgHeartbeat,
  MsgSnap,
  MsgVoteResp,
} from '#etcd/raft/message.ts';

/** A member's own state when a message arrives. */
export interface MemberRaftState {
  readonly status: MemberStatus;
  readonly raft: RaftInspection;
}

/** Returns the kind of decision a message requires, or undefined if there is none. */
export function decisionKindOf(
  message: Message,
  standing: MemberRaftState,
): ManualPromptKind | undefined {
  const { term, role, voters } = standing.status;
  switch (message.type) {
    case 'MsgVote':
      return 'vote';
    case 'MsgPreVote':
      return 'pre-vote';
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return ofVotes(message, standing.status);
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      return promptForLeaderMessage(message, standing.status);
    case 'MsgAppResp':
      if (message.term > term) return canStepDown(role) ? 'other-leader' : undefined;
      return message.term === term && role === 'leader' ? ofAnswer(message, standing) : undefined;
    case 'MsgHeartbeatResp':
      return message.term > term && canStepDown(role) ? 'other-leader' : undefined;
    case 'MsgProp':
      return role === 'leader' && voters.length > 1 ? 'proposal' : undefined;
    case 'MsgReadIndex':
      return role === 'leader' && voters.length > 1 ? 'read' : undefined;
    case 'MsgTimeoutNow':
      return role === 'follower' && message.term === term ? 'timeout-now' : undefined;
    default:
      return undefined;
  }
}

/** Returns whether the role is one that a member can step down from. */
const canStepDown = (role: MemberStatus['role']): boolean =>
  role === 'leader' || role === 'candidate';

function ofVotes(message: MsgVoteResp, { role, term }: MemberStatus): ManualPromptKind | undefined {
  if (message.type === 'MsgPreVoteResp')
    return role === 'pre-candidate' && (!message.reject || message.term === term)
      ? 'votes'
      : undefined;
  if (message.term > term) return canStepDown(role) ? 'other-leader' : undefined;
  return role === 'candidate' && message.term === term ? 'votes' : undefined;
}

function promptForLeaderMessage(
  message: MsgApp | MsgHeartbeat | MsgSnap,
  status: MemberStatus,
): ManualPromptKind | undefined {
  const { role, term, commit, lastIndex, lastTerm } = status;
  if (message.term < term) return 'old-leader';
  if (canStepDown(role) && (message.term > term || role === 'candidate')) return 'other-leader';
  if (role === 'leader' || message.type === 'MsgHeartbeat') return undefined;
  if (message.type === 'MsgSnap') return message.snapshot.index > commit ? 'snapshot' : undefined;
  const atEnd = message.index === lastIndex && message.logTerm === lastTerm;
  // An empty append only carries the commit index or probes the follower's log.
  return message.entries.length === 0 && (atEnd || message.index <= commit) ? undefined : 'append';
}

function ofAnswer(
  message: MsgAppResp,
  { status, raft }: MemberRaftState,
): ManualPromptKind | undefined {
  const peer = raft.progress.find(({ id }) => id === message.from);
  if (peer === undefined) return undefined;
  if (message.reject) return message.index > peer.match ? 'refused' : undefined;
  return message.index > status.commit && message.index > peer.match ? 'commit' : undefined;
}

/** Maximum number of indexes offered: the current one, the correct one and the highest log ends. */
const INDEXES_MAX = 4;

/** Returns plausible commit indexes: the current one and each known end of a member's log. */
function commitsFor(
  message: MsgAppResp,
  { status, raft }: MemberRaftState,
  correct = status.commit,
): readonly ManualAction[] {
  const known = raft.progress.map(({ id, match }) =>
    id === message.from ? Math.max(match, message.index) : match,
  );
  const ends = [...new Set([...known, status.lastIndex])]
    .filter((index) => index > status.commit && index !== correct)
    .sort((a, b) => a - b);
  const required = new Set([status.commit, correct]);
  const offered = [...required, ...ends.slice(required.size - INDEXES_MAX)];
  return offered
    .sort((a, b) => a - b)
    .map((index) => ({
      does: 'commit',
      index,
    }));
}

/**
 * Returns a member's choices for a message, in display order. The correct choice is always
 * included, at any position.
 */
export function choicesFor(
  kind: ManualPromptKind,
  message: Message,
  standing: MemberRaftState,
  correct?: ManualAction,
): readonly ManualAction[] {
  const { lastIndex } = standing.status;
  const plain = (...names: readonly ManualAction['does'][]): readonly ManualAction[] =>
    names.map((does) => ({ does }));
  switch (kind) {
    case 'vote':
    case 'pre-vote':
      return plain('grant', 'refuse', 'ignore');
    case 'votes':
      return plain('lead', 'wait', 'step-down');
    case 'append': {
      // An entry cannot be appended without its predecessor.
      const hasPlace = message.type !== 'MsgApp' || message.index <= lastIndex;
      return hasPlace
        ? plain('append', 'refuse', 'acknowledge', 'ignore')
        : plain('refuse', 'acknowledge', 'ignore');
    }
    case 'old-leader':
      if (message.type !== 'MsgSnap') return plain('append', 'refuse', 'ignore');
      // Only a member that rejects stale terms can refuse a snapshot.
      return correct?.does === 'refuse'
        ? plain('refuse', 'ignore', 'acknowledge')
        : plain('ignore', 'acknowledge');
    case 'other-leader':
      return plain('step-down', 'lead', 'ignore');
    case 'commit':
      return message.type === 'MsgAppResp' ? commitsFor(message, standing, correct?.index) : [];
    case 'refused':
      return plain('resend', 'count', 'ignore');
    case 'snapshot':
      return plain('append', 'acknowledge', 'ignore');
    case 'read':
      return plain('answer', 'ask', 'ignore');
    case 'proposal': {
      const count = message.type === 'MsgProp' ? message.entries.length : 0;
      return [{ does: 'append' }, { does: 'commit', index: lastIndex + count }, { does: 'ignore' }];
    }
    case 'timeout-now':
      return plain('campaign', 'ignore');
  }
}

export const isSameDecision = (a: ManualAction, b: ManualAction): boolean =>
  a.does === b.does && a.index === b.index;
