/** A summary of Raft in the names of the Build Raft API, with the same markup as the briefs. */

export const englishFigure2 = {
  about:
    'This page summarizes Raft with the names that your code uses. It covers the same ground as Figure 2 of the paper, and adds the checks that late and duplicate messages require.',
  sections: [
    {
      title: 'State that survives a crash (state.persistent)',
      items: [
        '`currentTerm`: the highest term that this member knows of. It starts at 0.',
        '`votedFor`: the member that got its vote in that term, or null.',
        '`log`: entries of the form `{ term, command }`. `log[0]` is a placeholder, so the last index is `log.length - 1`.',
      ],
    },
    {
      title: 'State that a crash resets (state.volatile)',
      items: [
        '`role` and `leaderId`: every member starts as a follower with no known leader.',
        '`commitIndex`: the log is known to be committed up to here. It starts at 0.',
        '`lastApplied`: the store reflects the log up to here. It starts at 0.',
        '`nextIndex[peer]`: where the leader’s next batch for this peer begins.',
        '`matchIndex[peer]`: how much of the leader’s log this peer has confirmed.',
      ],
    },
    {
      title: 'Every member (§5.1, §5.3)',
      items: [
        'Before handling a message with a higher `term`, adopt that term, clear `votedFor` and become a follower.',
        'Reject requests with a lower `term`, and ignore replies with one. Put `currentTerm` in every message.',
        'While `lastApplied` is behind `commitIndex`, advance it by one and call `ctx.apply` with it.',
      ],
    },
    {
      title: 'Followers and candidates (§5.2)',
      items: [
        'When the randomized election timer expires, become a candidate in the next term. Vote for yourself, reset the timer, and send RequestVote to all peers.',
        'Count each voter of this term once. A majority of the whole cluster, including you, makes you the leader.',
      ],
    },
    {
      title: 'Receiving RequestVote (§5.2, §5.4.1)',
      items: [
        'The request has `term`, `candidateId`, `lastLogIndex` and `lastLogTerm`. The reply has `term` and `voteGranted`.',
        'Refuse if another member already has your vote in this term.',
        'Refuse if your log is more up-to-date: its last entry has a higher term than `lastLogTerm`, or the same term and a higher index than `lastLogIndex`.',
        'Otherwise, set `votedFor`, reset the election timer and grant the vote.',
      ],
    },
    {
      title: 'Receiving AppendEntries (§5.3)',
      items: [
        'The request has `term`, `leaderId`, `prevLogIndex`, `prevLogTerm`, `entries` and `leaderCommit`. The reply has `term`, `success` and `matchIndex`.',
        'Unless its term is lower, the sender is your leader. Be a follower, and reset the election timer.',
        'Reject the request unless `log[prevLogIndex]` exists and has the term `prevLogTerm`.',
        'Place `entries` after that index. Keep the entries that you already have, but at the first one with a different term, drop the rest of your log.',
        'Reply with `matchIndex = prevLogIndex + entries.length`. Raise `commitIndex` to the smaller of that and `leaderCommit`, but never lower it.',
      ],
    },
    {
      title: 'Leaders (§5.3, §5.4.2)',
      items: [
        'On winning, set every `nextIndex` to `log.length` and every `matchIndex` to 0.',
        'Send each peer AppendEntries with the log from its `nextIndex` on. Do so at once, and repeat it well within the election timeout, even with no entries.',
        'Append each client request to your log with `currentTerm`. Reply once you have applied it.',
        'After a success, raise the peer’s `matchIndex` and continue from the next entry. After a rejection, move its `nextIndex` back and send again.',
        'Raise `commitIndex` to the last entry that is both stored on a majority and from `currentTerm`.',
      ],
    },
  ],
};
