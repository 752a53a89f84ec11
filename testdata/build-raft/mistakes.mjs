// Ordinary mistakes, as [name, before, after, unguarded?] replacements in the reference solution of
// step 4. They are model-written, and were model-labelled before their first run. The faulty lines
// are the changed ones. If a check was deleted, `unguarded` is the line that now lacks it.
export default [
  // Slips
  [
    'term without persistent',
    'message.term > state.persistent.currentTerm',
    'message.term > state.currentTerm',
  ],
  ['reply.granted', '!reply.voteGranted', '!reply.granted'],
  ['reply.sucess', 'if (reply.success)', 'if (reply.sucess)'],
  ['request.commitIndex', 'request.leaderCommit', 'request.commitIndex'],
  ['capitalized role', "role !== 'candidate'", "role !== 'Candidate'"],
  ['undefined vote', 'votedFor = null', 'votedFor = undefined'],
  ['votes in a Set', 'votes = [ctx.id]', 'votes = new Set([ctx.id])'],
  ['operation as the command', 'command: request }', 'command: request.operation }'],
  ['misspelled function', ') becomeLeader(state, ctx)', ') becomeleader(state, ctx)'],
  ['misspelled timer', "name === 'heartbeat'", "name === 'heartBeat'"],
  ['unchecked index', 'log[index]?.term !== request', 'log[index].term !== request'],
  [
    'last index past the end',
    'lastLogIndex = persistent.log.length - 1',
    'lastLogIndex = persistent.log.length',
  ],
  // Wrong conditions
  ['steps down in the same term', 'message.term > state', 'message.term >= state'],
  ['half is a majority', 'count > (', 'count >= ('],
  ['majority too large', '(ctx.peers.length + 1) / 2', '(ctx.peers.length + 1) / 2 + 1'],
  ['votes twice', ' && canVote', ''],
  ['never votes', 'votedFor === null ||', 'votedFor === null &&'],
  ['counts a duplicate vote', 'if (!extra.votes.includes(from)) ', ''],
  ['counts a refusal', ' || !reply.voteGranted', ''],
  ['requires a longer log', 'lastLogIndex >= log', 'lastLogIndex > log'],
  ['prefers an older log', 'lastLogTerm > lastTerm', 'lastLogTerm < lastTerm'],
  ['always truncates', 'if (log[index]?.term !== entry.term) ', ''],
  ['checks only the length', 'log[index]?.term !== request.prevLogTerm', 'index >= log.length'],
  ['never commits the last entry', 'n < persistent.log.length;', 'n < persistent.log.length - 1;'],
  // Wrong values
  [
    'clears the vote on start',
    'onStart(state: State, ctx: Context) {',
    'onStart(state: State, ctx: Context) {\n  state.persistent.votedFor = null;',
  ],
  ['lowers commitIndex', 'Math.max(state.volatile.commitIndex, commit)', 'commit'],
  ['pushes on a conflict', 'log.splice(index, Infinity, entry)', 'log.push(entry)'],
  [
    'assumes that the whole log matches',
    'Math.max(matchIndex[from], reply.matchIndex)',
    'state.persistent.log.length - 1',
  ],
  [
    'nextIndex past the end',
    '[peer] = state.persistent.log.length',
    '[peer] = state.persistent.log.length + 1',
  ],
  ['sends one entry too many', 'log.slice(next)', 'log.slice(next - 1)'],
  ['counts itself twice', 'copies.length + 1', 'copies.length + 2'],
  [
    'applies the commit index',
    'ctx.apply(volatile.lastApplied)',
    'ctx.apply(volatile.commitIndex)',
  ],
  // Missing statements
  [
    'Figure 8',
    'if (persistent.log[n].term !== persistent.currentTerm) continue;',
    '',
    'volatile.commitIndex = n',
  ],
  [
    'counts a late vote',
    'if (reply.term !== state.persistent.currentTerm) return;',
    '',
    'extra.votes.push(from)',
  ],
  ['never steps down', 'stepDown(state, ctx, message.term);', ''],
  ['keeps its vote', 'state.persistent.votedFor = null;', ''],
  ['does not record its vote', 'state.persistent.votedFor = candidateId;', ''],

  // A second set, written without knowledge of the marks
  ['timer name typo', "name === 'heartbeat'", "name === 'heartbeats'"],
  [
    'votedFor typo',
    'state.persistent.votedFor = candidateId',
    'state.persistent.voteFor = candidateId',
  ],
  ['candidate gets follower role', "volatile.role = 'candidate'", "volatile.role = 'follower'"],
  ['votes typo', 'volatile.extra.votes = [', 'volatile.extra.vote = ['],
  ['length typo', 'extra.votes.length', 'extra.votes.lenght'],
  ['cancels wrong timer', "ctx.cancelTimer('election')", "ctx.cancelTimer('heartbeat')"],
  ['extra zero in heartbeat', 'HEARTBEAT_MS = 100', 'HEARTBEAT_MS = 1000'],
  ['wrong prev field', 'let index = request.prevLogIndex', 'let index = request.prevLogTerm'],
  ['splice for slice', 'log.slice(next)', 'log.splice(next)'],
  ['success reported as false', 'reply(true, index)', 'reply(false, index)'],
  ['counts nextIndex', 'volatile.matchIndex[peer] >= n', 'volatile.nextIndex[peer] >= n'],
  ['peer as leaderId', 'term: currentTerm, leaderId: ctx.id', 'term: currentTerm, leaderId: peer'],
  ['majority omits self', 'count > (ctx.peers.length + 1) / 2', 'count >= ctx.peers.length / 2'],
  ['forgets canVote', 'term && canVote && ', 'term && '],
  [
    'reversed log term comparison',
    'request.lastLogTerm > lastTerm',
    'request.lastLogTerm < lastTerm',
  ],
  ['strict log length', 'request.lastLogIndex >= log', 'request.lastLogIndex > log'],
  ['counts refused votes', ' || !reply.voteGranted', ''],
  [
    'nextIndex starts too high',
    '= state.persistent.log.length;',
    '= state.persistent.log.length + 1;',
  ],
  ['rejects same term', 'request.term < term', 'request.term <= term'],
  ['checks only existence', 'log[index]?.term !== request.prevLogTerm', 'index >= log.length'],
  ['always truncates again', 'if (log[index]?.term !== entry.term) log.splice', 'log.splice'],
  [
    'matchIndex from own log',
    'matchIndex[from], reply.matchIndex',
    'matchIndex[from], state.persistent.log.length - 1',
  ],
  ['commit loop stops early', 'n < persistent.log.length;', 'n < persistent.log.length - 1;'],
  ['applies commitIndex', 'ctx.apply(volatile.lastApplied)', 'ctx.apply(volatile.commitIndex)'],
  ['commit count omits leader', 'copies.length + 1', 'copies.length'],
];

// These two only make the search faster.
export const INVALID_STATES = [
  'votedFor typo',
  'peer as leaderId',
  'request.commitIndex',
  'undefined vote',
  'votes in a Set',
  'operation as the command',
];
export const FIRST_STEPS = {
  'reply.sucess': 2,
  'operation as the command': 2,
  'unchecked index': 2,
  'always truncates': 2,
  'checks only the length': 2,
  'never commits the last entry': 2,
  'lowers commitIndex': 2,
  'pushes on a conflict': 2,
  'assumes that the whole log matches': 2,
  'counts itself twice': 2,
  'applies the commit index': 2,
  'prefers an older log': 3,
  'Figure 8': 3,
  'clears the vote on start': 4,
};
