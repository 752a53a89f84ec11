/** English search hints for the examples, by name. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'leader-killed': {
    keywords: 'leader crash, automatic failover, re-election, takeover, kill the leader',
    questions:
      'What happens when the leader dies? Who takes over? Does the data survive a leader crash?',
  },
  'two-leaders': {
    keywords: 'split brain, dual leaders, old and new leader, multiple leaders',
    questions: 'Can there be two leaders at the same time? Which leader accepts my write?',
  },
  'paper-figure-7': {
    keywords: 'Raft paper diagram, missing entries, extra entries, six followers',
    questions: 'How are the logs in Figure 7 repaired? Does a leader ever delete its own entries?',
  },
  'paper-figure-8': {
    keywords: 'Raft paper diagram, replicated but not committed, overwritten entry, ghost entry',
    questions: 'Can an entry on most nodes still be lost? What happens in Figure 8?',
  },
  'log-truncated': {
    keywords: 'rollback, uncommitted write discarded, undo entries, overwritten log',
    questions: 'What happens to uncommitted writes? Why did an entry disappear from the log?',
  },
  'snapshot-installed': {
    keywords: 'full resync, state transfer, long downtime, missed entries',
    questions:
      'What happens when a node comes back after a long time? What if the leader no longer has the entries?',
  },
  'quorum-lost': {
    keywords:
      'majority down, two of three nodes fail, cluster unavailable, cannot write, CheckQuorum',
    questions: 'What happens when most nodes crash? Can the last node keep working?',
  },
  'stale-read': {
    keywords: 'outdated value, old data, local read, isolated node',
    questions: 'Why did my read return an old value? Can I read from a disconnected node?',
  },
  'lease-survives': {
    keywords: 'TTL reset, late expiration, lease extended, TTL after failover',
    questions: 'What happens to a TTL when the leader changes? Why did my key expire late?',
  },
  'watch-goes-on': {
    keywords:
      'uninterrupted subscription, event order, watch on a follower, watch during an election',
    questions: 'Does a leader change interrupt my watch? Are events lost during an election?',
  },
  'decided-early': {
    keywords: 'point of no return, predict the winner, luck, root cause',
    questions: 'Why did this node win the election? When was the result decided?',
  },
  'two-candidates': {
    keywords: 'competing candidates, tiebreaker, one vote per term, choose the winner',
    questions: 'Which candidate should get my vote? Can I vote for both?',
  },
  'two-pasts': {
    keywords: 'forked history, same index with different entries, possible states, reachable state',
    questions: 'Can two nodes have different entries at one position? Is this log state possible?',
  },
  'issue-13433': {
    keywords: 'delayed write, value reverts, writes out of order',
    questions: 'Why did my key change back to an earlier value?',
  },
  'issue-18424': {
    keywords: 'duplicate put, lost response, at least once',
    questions: 'Why was my put applied twice?',
  },
  'issue-10811': {
    keywords: 'lock expired, paused lock holder, lock not exclusive',
    questions: 'Why did two processes get the same lock?',
  },
  'issue-9888': {
    keywords: 'TTL keeps resetting, key not deleted, stuck lease',
    questions: 'Why is my key still there long after its TTL?',
  },
  'issue-8980': {
    keywords: 'watch hangs, no events, WithRequireLeader',
    questions: 'Why did my watch stop without an error?',
  },
  'issue-8877': {
    keywords: 'event index is outdated and cleared, 1000 events, error 401, waitIndex',
    questions: 'Why does a v2 watch on a quiet key fail?',
  },
  'issue-10566': {
    keywords: 'key does not exist, not equal, txn condition always false',
    questions: 'Why does my comparison fail when the key is absent?',
  },
  'issue-14267': {
    keywords: 'file size unchanged, free pages, forgot to defrag',
    questions: 'Why did compaction not free any space?',
  },
  'issue-9992': {
    keywords: 'alarm disarm, clear the alarm, alarm still active',
    questions: 'Why are writes rejected after I freed space?',
  },
  'issue-2780': {
    keywords: 'node fails to start, deleted data directory, initial-cluster-state',
    questions: 'Why does etcd refuse to start after I deleted its data?',
  },
  'issue-10254': {
    keywords: 'tocommit is out of range, panic on startup, raft log corrupted, empty log',
    questions: 'Why does a node panic when it rejoins without its data?',
  },
  'issue-7820': {
    keywords: 'one node to two, member add hangs, new member not started',
    questions: 'Why did my single node stop working after member add?',
  },
  'issue-6103': {
    keywords: 'member remove times out, removal needs a quorum, stuck membership',
    questions: 'Why does member remove hang?',
  },
  'issue-3329': {
    keywords: 'force-new-cluster, last survivor, forced restart',
    questions: 'How do I rebuild a cluster from the only node left?',
  },
  'issue-10450': {
    keywords: 'ErrCompacted, watch canceled, start revision too old',
    questions: 'Why can I not watch from an old revision?',
  },
  'issue-13350': {
    keywords: 'move-leader has no effect, wrong member ID, script mistake',
    questions: 'Why is the leader unchanged after move-leader?',
  },
  'issue-13093': {
    keywords: 'separate clusters, restored nodes do not sync, missing initial-cluster',
    questions: 'Why is every node its own leader after a restore?',
  },
  'issue-8129': {
    keywords: 'partial partition, follower cannot reach the leader, no leader on one node',
    questions: 'Why do requests time out on only one node?',
  },
  'issue-10114': {
    keywords: 'member add rejected, strict-reconfig-check, remove before adding',
    questions: 'Why can I not add a node while another is down?',
  },
  'issue-9563': {
    keywords: 'PreVote disabled, term inflation, forced step-down',
    questions: 'Why did a healthy leader step down when a follower reconnected?',
  },
  'issue-14370': {
    keywords: 'single-node durability, standalone data loss, acknowledged write missing',
    questions: 'Can a one-node cluster lose a confirmed write?',
  },
  'issue-17780': {
    keywords: 'revision goes backward, restart after compaction, lower revision',
    questions: 'Why is the revision lower after a restart?',
  },
  'issue-18089': {
    keywords: 'delete event lost, compacted tombstone, missing DELETE',
    questions: 'Why was my watcher not told about a deleted key?',
  },
  'issue-15271': {
    keywords: 'old events replayed, start revision ignored, watch after a snapshot',
    questions: 'Why does my watch return events from before its start revision?',
  },
  'issue-20418': {
    keywords: 'ReadIndex bug, reused request ID, late heartbeat response',
    questions: 'How could a linearizable read return old data?',
  },
  'rule-broken': {
    keywords: 'double voting, multiple votes, election safety',
    questions: 'Why can a node vote only once per term?',
  },
  'break-forget-vote-on-restart': {
    keywords: 'votedFor, vote not saved, amnesia',
    questions: 'Why must a vote be saved to disk?',
  },
  'break-vote-for-outdated-log': {
    keywords: 'skip the log comparison, lagging candidate wins, no election restriction',
    questions: 'What if voters do not compare logs?',
  },
  'break-lead-into-higher-term': {
    keywords: 'refuse to step down, stubborn leader, never demoted',
    questions: 'Why must a leader step down when it sees a higher term?',
  },
  'break-commit-without-majority': {
    keywords: 'asynchronous replication, acks=1, leader-only commit',
    questions: 'What if the leader does not wait for followers?',
  },
  'break-commit-older-term': {
    keywords: 'current-term rule disabled, unsafe commit, counting old replicas',
    questions: 'What if a leader commits old entries by counting copies?',
  },
  'break-ack-before-flush': {
    keywords: 'disable fsync, unsafe-no-fsync, asynchronous flush, page cache',
    questions: 'What if a node responds before it writes to disk?',
  },
  'break-keep-conflicting': {
    keywords: 'no truncation, follower keeps its entry, committed entries differ',
    questions: 'Why must a follower delete entries that conflict?',
  },
  'break-skip-log-matching': {
    keywords: 'blind append, ignore prevLogTerm, unchecked entries',
    questions: 'What if a follower does not check the previous entry?',
  },
  'break-swap-applies': {
    keywords: 'deterministic state machine, execution order, same log with different data',
    questions: 'Why must all nodes run commands in the same order?',
  },
  'break-read-without-quorum': {
    keywords: 'skip ReadIndex, unconfirmed leadership, linearizability violation',
    questions: 'What if the leader serves reads without checking?',
  },
  'break-count-learners': {
    keywords: 'learner acknowledgment, non-voter counted, only one voter',
    questions: 'Why do learners not count toward a majority?',
  },
  'break-many-conf-changes': {
    keywords: 'disjoint majorities, concurrent configuration changes, bulk removal',
    questions: 'What if two membership changes overlap?',
  },
  'break-lease-clock': {
    keywords: 'premature expiration, TTL cut short, lock released too soon',
    questions: 'What if a new leader ends a lease before its TTL?',
  },
  'break-watch-resume': {
    keywords: 'off by one, event gap, wrong resume revision',
    questions: 'What if a watch restarts one revision too late?',
  },
};
