/** The rules of Raft, addressed to a member. */

import type { RaftRule } from '#protocol/raft-rules.ts';

export interface RuleText {
  /** Stands in for the text where there is only room for a few words. */
  readonly name: string;
  readonly text: string;
  /** The failure that the rule prevents. */
  readonly without: string;
  /** Details for an implementer, in the paper's names. This and the fields below have markup. */
  readonly exact?: string;
  /** Continues `exact` in Build Raft. */
  readonly api?: string;
  /** How etcd differs. See docs/internals/raft.md. */
  readonly etcd?: string;
}

export const englishRuleText: Readonly<Record<RaftRule, RuleText>> = {
  'higher-term': {
    name: 'Adopt a higher term',
    text: 'On seeing a higher term, adopt it and become a follower.',
    exact: 'Do this before handling any request or reply, and clear `votedFor`.',
    without: 'A replaced leader keeps leading beside the new one.',
    etcd: 'A pre-vote changes no term, and vote requests are ignored while a leader is active.',
  },
  'lower-term': {
    name: 'Reject a lower term',
    text: 'Reject requests from a lower term, and ignore replies from one.',
    exact: 'Put `currentTerm` in every message, so that an outdated sender finds out.',
    without: 'A late message from an old leader can overwrite committed entries.',
    etcd: 'Most such requests get no reply.',
  },
  persist: {
    name: 'Save before replying',
    text: 'Save your term, vote and log to disk before you reply.',
    api: 'Update `state.persistent` in the handler that replies. The harness saves it for you.',
    without: 'A power failure erases a vote or a copy that was already counted.',
    etcd: 'A leader sends entries while it saves them. Its own copy counts once it is saved.',
  },
  restart: {
    name: 'Restart as a follower',
    text: 'Restart as a follower, with the term, vote and log that you saved.',
    without: 'A member that forgets its vote can help elect two leaders in one term.',
    etcd: 'The commit index and the applied data are saved too.',
  },
  apply: {
    name: 'Apply in order',
    text: 'Apply committed entries to your data, in log order.',
    exact: 'While `lastApplied` is behind `commitIndex`, advance it by one and apply that entry.',
    api: 'Call `ctx.apply` with each index.',
    without: 'Members with the same log end up with different data.',
  },
  'election-timeout': {
    name: 'Time out',
    text: 'If your election timer runs out, become a candidate.',
    exact: 'Choose the timeout at random. Until then, a follower only answers requests.',
    without: 'A failed leader is never replaced.',
    etcd: 'With PreVote, a member first checks that it could win.',
  },
  campaign: {
    name: 'Request votes',
    text: 'As a candidate, start the next term, vote for yourself and request votes.',
    exact: 'Reset your election timer, and send RequestVote to all peers.',
    without: 'Votes in the old term are already spent, so no new leader can win.',
  },
  win: {
    name: 'Win with a majority',
    text: 'With votes from a majority, become the leader.',
    exact:
      'Count each voter of this term once, including you. The majority is of the whole cluster, running or not.',
    without: 'Each side of a partition can elect a leader in the same term.',
  },
  yield: {
    name: 'Follow the winner',
    text: 'If another candidate wins your term, follow it.',
    exact: 'An AppendEntries in `currentTerm` proves that its sender won. Keep `votedFor`.',
    without: 'The loser times out again and deposes a working leader.',
    etcd: 'A candidate also gives up once too many members have rejected it.',
  },
  'retry-election': {
    name: 'Retry the election',
    text: 'If there is no winner, try again after a new random timeout.',
    without: 'A split vote leaves the cluster without a leader.',
  },
  'one-vote': {
    name: 'One vote per term',
    text: 'Vote for at most one candidate in each term.',
    exact:
      'Reject the request if `votedFor` names a different member. The same candidate may ask again.',
    without: 'Two candidates can both win the same term.',
  },
  'up-to-date': {
    name: 'Reject an outdated log',
    text: 'Reject a candidate whose log is behind yours: compare the last entries by term, then by index.',
    exact:
      'Reject if your last entry’s term exceeds `lastLogTerm`, or equals it and its index exceeds `lastLogIndex`.',
    without: 'A member that lacks a committed write can win and erase it.',
  },
  'grant-vote': {
    name: 'Grant the vote',
    text: 'If no rule forbids it, grant your vote and reset your election timer.',
    exact:
      'Set `votedFor` to `candidateId`. Rejecting a candidate is no reason to reset the timer.',
    without: 'Voters time out and compete with the candidate that they chose.',
    etcd: 'Adopting a higher term also resets the timer. A member that knows the term’s leader grants no new vote.',
  },
  'take-office': {
    name: 'Start tracking followers',
    text: 'On winning, guess that every log matches yours, but count no copy until it is confirmed.',
    exact: 'Set every `nextIndex` to your last index + 1, and every `matchIndex` to 0.',
    api: '`nextIndex` therefore starts at `log.length`.',
    without: 'The leader counts copies from an earlier term that may be gone.',
  },
  heartbeat: {
    name: 'Send heartbeats',
    text: 'Send heartbeats as soon as you win, and keep sending them.',
    exact: 'Send each peer AppendEntries well within the election timeout, even with no entries.',
    without: 'Followers keep replacing a healthy leader.',
    etcd: 'A heartbeat is a separate message. A leader steps down if no majority replies (CheckQuorum).',
  },
  'append-command': {
    name: 'Append the write',
    text: 'Append each client’s write to your log. Reply once you have applied it.',
    exact: 'The entry gets `currentTerm`. A leader never changes or removes its own entries.',
    api: 'Reads can go through the log in the same way.',
    without: 'A client can get “OK” for a write that is later lost.',
  },
  replicate: {
    name: 'Send missing entries',
    text: 'Send every follower the entries that it lacks.',
    exact: 'Send the log from its `nextIndex` on, and repeat until it is acknowledged.',
    without: 'No write reaches a majority.',
    etcd: 'The next batch is sent without waiting for a reply (pipelining).',
  },
  'record-match': {
    name: 'Record the copy',
    text: 'When a follower accepts, record how far its log matches yours.',
    exact:
      'Raise its `matchIndex`, and set `nextIndex` just after it. A late reply must not lower it.',
    without: 'The leader cannot tell when a majority has an entry.',
  },
  'back-up': {
    name: 'Back up and retry',
    text: 'If a follower’s log does not match, retry from an earlier entry.',
    exact: 'Move its `nextIndex` back, and send again.',
    without: 'A follower that fell behind never catches up.',
    etcd: 'The rejection has a hint that skips whole terms.',
  },
  'commit-majority': {
    name: 'Commit on a majority',
    text: 'Commit an entry of your term once a majority has stored it.',
    exact:
      'Raise `commitIndex` to the last such entry. Count yourself and each peer whose `matchIndex` reaches it.',
    without: 'The members that lack a committed write can elect a leader and erase it.',
  },
  'commit-own-term': {
    name: 'Count only your term',
    text: 'Commit entries of earlier terms only by committing a later one of your own.',
    exact: 'The entry at the new `commitIndex` must be from `currentTerm`.',
    without: 'An entry can be committed and then overwritten (Figure 8).',
  },
  'reset-timer': {
    name: 'Reset the timer',
    text: 'Reset your election timer whenever the leader contacts you.',
    exact:
      'Unless its term is lower, the sender of AppendEntries is your leader, even if your logs do not match.',
    without: 'Elections keep interrupting a healthy leader.',
  },
  'check-previous': {
    name: 'Check the previous entry',
    text: 'Accept entries only if the entry before them matches yours.',
    exact: 'Reject the request unless `log[prevLogIndex]` exists and has the term `prevLogTerm`.',
    without: 'Logs can end with the same entry but differ before it.',
  },
  truncate: {
    name: 'Drop conflicting entries',
    text: 'If an entry conflicts with the leader’s, drop your log from there on.',
    exact:
      'A conflict is a different term at the same index. Drop nothing without one: the request may be late.',
    without: 'A follower applies a write that was never committed.',
  },
  'append-new': {
    name: 'Append new entries',
    text: 'Append the entries that you lack, and acknowledge them.',
    exact: 'Place `entries` after `prevLogIndex`, skipping those that you already have.',
    api: 'Reply with `matchIndex = prevLogIndex + entries.length`.',
    without: 'A duplicated message adds the same write twice.',
  },
  'follow-commit': {
    name: 'Learn the commit index',
    text: 'Follow the leader’s commit index, as far as your log is known to match.',
    exact:
      'Raise `commitIndex` to the smaller of `leaderCommit` and `prevLogIndex + entries.length`. Never lower it.',
    without: 'A follower applies nothing, or applies an old leader’s leftover entries.',
  },
  'take-snapshot': {
    name: 'Take a snapshot',
    text: 'Now and then, replace applied entries with a snapshot of your data.',
    exact: 'Keep the last such entry’s index and term, and the membership at that point.',
    without: 'The log grows until the disk is full.',
    etcd: 'Some recent entries are kept for slow followers.',
  },
  'send-snapshot': {
    name: 'Send a snapshot',
    text: 'If a follower needs entries that you have discarded, send your snapshot.',
    without: 'A follower that is far behind never catches up.',
  },
  'snapshot-chunks': {
    name: 'Receive the whole snapshot',
    text: 'Collect a snapshot’s chunks, and use it only when it is complete.',
    exact:
      '`offset` 0 starts a file. Store each chunk at its `offset` and reply. At `done`, save the file and delete older snapshots.',
    without: 'An interrupted transfer leaves a member with half of its data.',
    etcd: 'The database is streamed in a single request.',
  },
  'keep-log': {
    name: 'Keep a matching log',
    text: 'If you already have a snapshot’s last entry, keep the entries after it.',
    exact: 'Both `lastIncludedIndex` and `lastIncludedTerm` must match.',
    without: 'A late snapshot erases entries that you have acknowledged.',
    etcd: 'Such a snapshot at most advances the commit index.',
  },
  'install-snapshot': {
    name: 'Install the snapshot',
    text: 'If a snapshot ends past your commit index, at an entry you lack, drop your log and load it.',
    without: 'New entries are applied on top of outdated data.',
  },
  forward: {
    name: 'Refer to the leader',
    text: 'If you are not the leader, direct clients’ requests to it.',
    without: 'Clients must guess which member is the leader.',
    etcd: 'The member forwards the request itself, instead of redirecting the client.',
  },
  'no-op': {
    name: 'Start with a no-op',
    text: 'Start your term with an empty entry, and serve no reads until it commits.',
    without: 'Inherited entries stay uncommitted until a client writes.',
  },
  'confirm-read': {
    name: 'Confirm before reading',
    text: 'Before answering a read, confirm with a majority that you still lead.',
    exact: 'Note `commitIndex` first, and answer once `lastApplied` reaches it.',
    without: 'A replaced leader returns stale data.',
    etcd: 'Serializable reads skip this check.',
  },
  deduplicate: {
    name: 'Apply a retry once',
    text: 'Number each client’s requests, and answer a repeat with the saved result.',
    without: 'A retried write can take effect twice.',
    etcd: 'Retries are not detected. Guard them with a transaction.',
  },
  'one-change': {
    name: 'One change at a time',
    text: 'Change the membership through the log, one change at a time.',
    without: 'The old and new members can form majorities that do not overlap.',
    etcd: 'A change takes effect when it is applied, not when it is appended.',
  },
  'joint-majority': {
    name: 'Require both majorities',
    text: 'While changing several members at once, require majorities of both the old and the new set.',
    without: 'Each set can elect its own leader.',
    etcd: 'The Raft library supports this, but the server changes one member at a time.',
  },
  learner: {
    name: 'Learners do not count',
    text: 'Let a new member catch up before it counts toward a majority.',
    without: 'An empty voter can stall writes, and counting a learner’s copy can lose them.',
    etcd: 'This is optional: add the member with `--learner`, and promote it later.',
  },
};
