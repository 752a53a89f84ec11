/**
 * Starting elections, requesting votes and counting them (paper §5.2; dissertation §9.6 for
 * pre-votes).
 */

import { assert } from '#base/assert.ts';
import { logIndex, term as termOf } from '#base/brand.ts';
import { isLearner, isVoter, voterIds } from '#etcd/raft/membership/configuration.ts';
import type { CandidateRole, RaftState } from '#etcd/raft/raft-state.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import type { MsgVoteResp } from '#etcd/raft/message.ts';
import { jointVote, type VoteResult } from '#etcd/raft/membership/quorum.ts';
import { becomeCandidate, becomePreCandidate } from '#etcd/raft/roles.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

export type ElectionReason = RaftEventFields<'election-started'>['reason'];

/** Returns why this node cannot become leader, or undefined if it can. */
export function unpromotableReason(
  raft: RaftState,
): RaftEventFields<'unpromotable'>['reason'] | undefined {
  if (isLearner(raft.config, raft.id)) return 'learner';
  if (!isVoter(raft.config, raft.id)) return 'not-in-configuration';
  return raft.log.hasPendingSnapshot() ? 'snapshot-pending' : undefined;
}

/**
 * Starts an election if this node is allowed to campaign.
 * @param ticks ticks since the last contact with a leader
 */
export function startElection(raft: RaftState, reason: ElectionReason, ticks: number): void {
  if (raft.role.type === 'leader') {
    raft.emit({ type: 'campaign-ignored-by-leader' });
    return;
  }
  const obstacle = unpromotableReason(raft);
  if (obstacle !== undefined) {
    raft.emit({ type: 'unpromotable', reason: obstacle });
    return;
  }
  if (hasUnappliedConfChange(raft)) {
    raft.emit({ type: 'campaign-blocked-by-conf-change', term: raft.term });
    return;
  }
  raft.emit({ type: 'election-started', term: raft.term, reason, ticks });
  if (reason === 'transfer') campaign(raft, 'transfer');
  else campaign(raft, raft.settings.preVote ? 'pre-election' : 'election');
}

/** Page size for {@link hasUnappliedConfChange}, because the backlog can be long. */
const SCAN_PAGE_BYTES = 1 << 20;

/**
 * Returns whether a committed configuration change is still unapplied. A configuration takes effect
 * when it is applied, so this node could be several changes behind, and a majority of its outdated
 * voters might not overlap with the real one.
 */
function hasUnappliedConfChange(raft: RaftState): boolean {
  const { log } = raft;
  for (let lo = log.applied + 1; lo <= log.committed;) {
    const page = log.slice(logIndex(lo), logIndex(log.committed + 1), SCAN_PAGE_BYTES);
    assert(page.ok, () => `entries from ${lo} on are committed and not applied, but compacted`);
    if (page.value.some((entry) => entry.type !== 'EntryNormal')) return true;
    lo += page.value.length;
  }
  return false;
}

/**
 * Becomes a candidate or pre-candidate and requests votes from all voters. Requests for a
 * leadership transfer bypass the voters' leader leases.
 */
export function campaign(raft: RaftState, kind: 'pre-election' | 'election' | 'transfer'): void {
  const isPre = kind === 'pre-election';
  if (isPre) becomePreCandidate(raft);
  else becomeCandidate(raft);
  // A pre-vote carries the term of the prospective election.
  const term = isPre ? termOf(raft.term + 1) : raft.term;
  const last = raft.log.lastId();
  for (const to of voterIds(raft.config)) {
    if (to === raft.id) {
      // Like any other vote, the self-vote counts only once it is durable.
      sendAfterAppend(raft, {
        type: isPre ? 'MsgPreVoteResp' : 'MsgVoteResp',
        from: raft.id,
        to,
        term,
        reject: false,
      });
      continue;
    }
    const type = isPre ? 'MsgPreVote' : 'MsgVote';
    raft.emit({
      type: 'vote-requested',
      message: type,
      peer: to,
      logTerm: last.term,
      index: last.index,
      term: raft.term,
    });
    send(raft, {
      type,
      from: raft.id,
      to,
      term,
      logTerm: last.term,
      index: last.index,
      transfer: kind === 'transfer',
    });
  }
}

/**
 * Records a vote response and returns the tally. Votes are kept by voter instead of being counted,
 * so a duplicated response cannot complete a majority.
 */
export function countVote(raft: RaftState, role: CandidateRole, message: MsgVoteResp): VoteResult {
  const { from, type, reject } = message;
  raft.emit({
    type: 'vote-received',
    message: type,
    peer: from,
    rejected: reject,
    term: raft.term,
  });
  // A rejection may have answered a request from an earlier term, so a vote replaces it.
  if (!role.votes.has(from) || (raft.settings.rejectStaleTerms && !reject))
    role.votes.set(from, !reject);
  const { config } = raft;
  let granted = 0;
  let rejected = 0;
  for (const id of voterIds(config)) {
    const vote = role.votes.get(id);
    if (vote === true) granted += 1;
    else if (vote === false) rejected += 1;
  }
  const outgoing = raft.settings.broken.ignoreOutgoing === true ? [] : config.outgoing;
  const result = jointVote(config.voters, outgoing, role.votes);
  raft.emit({ type: 'votes-counted', message: type, granted, rejected, result });
  return result;
}
