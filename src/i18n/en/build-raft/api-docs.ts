/** The short descriptions in the editor's completion list. The keys are the API's own names. */

export const englishApiDocs = {
  context: {
    id: 'The ID of this member, such as "s1".',
    peers: 'The IDs of all other members. The cluster has peers.length + 1 members.',
    send: 'Sends a one-way message to a peer. It may be lost, delayed or duplicated.',
    setTimer: 'Calls onTimer once, after ms milliseconds. Replaces any timer of the same name.',
    cancelTimer: 'Cancels the timer with this name, if it is set.',
    random: 'Returns a number in [0, 1). Use it instead of Math.random.',
    apply:
      'Executes the entry at this index on the state machine and returns the result. It does not update lastApplied.',
    read: 'Returns a key’s value in this member’s state machine, which may be stale.',
    reply: 'Responds to a client with { ok: true, value } or { ok: false, leaderId }.',
    debug: 'Adds a line to the debug output, which the replay shows.',
  },
  state: {
    persistent: 'The state that survives a crash. It is saved when the handler returns.',
    volatile: 'The state that is lost in a crash.',
  },
  persistent: {
    currentTerm: 'The latest term that this member has seen. Initially 0.',
    votedFor: 'The member that received this member’s vote in currentTerm, or null.',
    log: 'The log entries. log[0] is a placeholder, so the last index is log.length - 1.',
    extra: 'Your own fields that must survive a crash. Plain data only.',
  },
  volatile: {
    role: "'follower', 'candidate' or 'leader'.",
    leaderId: 'The member believed to be the leader, or null.',
    commitIndex: 'The highest index known to be committed. Initially 0.',
    lastApplied: 'The highest index that has been applied or skipped. Initially 0.',
    nextIndex: 'For each peer, the index of the next entry that the leader will send.',
    matchIndex: 'For each peer, the highest index known to match the leader’s log.',
    extra: 'Your own fields that are lost in a crash. Plain data only, so no Map or Set.',
  },
  entry: {
    term: 'The term in which a leader created this entry.',
    command: 'The client’s request, or null for a no-op.',
  },
  message: {
    type: 'The kind of message, such as RequestVote or AppendEntriesReply.',
    term: 'The sender’s currentTerm.',
    candidateId: 'RequestVote: the candidate that requests the vote.',
    lastLogIndex: 'RequestVote: the index of the candidate’s last entry.',
    lastLogTerm: 'RequestVote: the term of the candidate’s last entry.',
    voteGranted: 'RequestVoteReply: whether the candidate received the vote.',
    leaderId: 'AppendEntries: the leader that sent the message.',
    prevLogIndex: 'AppendEntries: the index of the entry just before the new ones.',
    prevLogTerm: 'AppendEntries: the term of the entry at prevLogIndex.',
    entries: 'AppendEntries: the entries to store. Empty in a heartbeat.',
    leaderCommit: 'AppendEntries: the leader’s commitIndex.',
    success: 'AppendEntriesReply: whether the follower’s log matched at prevLogIndex.',
    matchIndex: 'AppendEntriesReply: prevLogIndex + entries.length on success, otherwise 0.',
  },
  request: {
    clientId: 'The ID of the client, such as "c1".',
    seq: 'The client’s number for this request: 1, 2, 3 and so on.',
    operation: 'The put, append or get to execute.',
  },
  operation: {
    type: "'put', 'append' or 'get'.",
    key: 'The key to read or write.',
    value: 'The value to put or append. A get has none.',
  },
};

export type ApiDocs = typeof englishApiDocs;
