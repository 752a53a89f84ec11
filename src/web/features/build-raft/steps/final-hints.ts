/** The code outline of each final hint. The build for courses empties this file. */

import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';

export const FINAL_HINTS: Readonly<Partial<Record<Stage, string>>> = {
  1: `// startElection
const { persistent, volatile } = state;
persistent.currentTerm++;
persistent.votedFor = ctx.id;
volatile.role = 'candidate';
volatile.extra.votes = [ctx.id];
resetElectionTimer(ctx);
for (const peer of ctx.peers) ctx.send(peer, { type: 'RequestVote', … });

// onRequestVoteReply
if (volatile.role !== 'candidate' || !reply.voteGranted) return;
if (reply.term !== persistent.currentTerm) return;
const { votes } = volatile.extra;
if (!votes.includes(from)) votes.push(from);
if (isMajority(ctx, votes.length)) becomeLeader(state, ctx);`,
  2: `// onAppendEntries
let index = request.prevLogIndex;
for (const entry of request.entries) {
  index++;
  if (log[index]?.term !== entry.term) log.splice(index, Infinity, entry);
}
const commit = Math.min(request.leaderCommit, index);
volatile.commitIndex = Math.max(volatile.commitIndex, commit);
applyCommitted(state, ctx);
reply(true, index);

// applyCommitted
while (volatile.lastApplied < volatile.commitIndex) {
  const value = ctx.apply(++volatile.lastApplied);
  const { command } = log[volatile.lastApplied];
  if (command && volatile.role === 'leader') ctx.reply(command, …);
}`,
  3: `// isUpToDate
const lastTerm = log[log.length - 1].term;
if (request.lastLogTerm !== lastTerm) return request.lastLogTerm > lastTerm;
return request.lastLogIndex >= log.length - 1;

// advanceCommitIndex
for (let n = commitIndex + 1; n < log.length; n++) {
  if (log[n].term !== currentTerm) continue;
  …
}`,
  4: `export function onStart(state: State, ctx: Context) {
  state.volatile.extra.votes = [];
  resetElectionTimer(ctx);
}`,
  5: `// onStart
state.volatile.extra.sessions = {};

// applyCommitted
const { sessions } = volatile.extra;
const { clientId, seq } = command;
if (seq > (sessions[clientId]?.seq ?? 0)) {
  sessions[clientId] = { seq, value: ctx.apply(…) };
}
if (volatile.role === 'leader' && seq === sessions[clientId].seq) {
  ctx.reply(command, { ok: true, value: … });
}`,
  6: `// compact
const { lastApplied: index, extra } = state.volatile;
if (ctx.maxLog === null || index - snapshotIndex(state) <= ctx.maxLog) return;
storeSnapshot(state, {
  index, term: …, store: ctx.dump(),
  extra: { sessions: { ...extra.sessions } },
});

// storeSnapshot
const { index, term } = snapshot;
const isMatch = entryAt(state, index)?.term === term;
const kept = isMatch ? entriesAfter(state, index) : [];
state.persistent.log = [{ term, command: null }, ...kept];
state.persistent.snapshot = snapshot;`,
  7: `// sendAppendEntries
ctx.send(peer, { type: 'AppendEntries', … });
nextIndex[peer] = lastIndex(state) + 1;

// onAppendEntriesReply
if (reply.success) {
  …
  nextIndex[from] = Math.max(nextIndex[from], matchIndex[from] + 1);
} else {
  const retryAt = Math.min(nextIndex[from], reply.conflictIndex ?? 0);
  nextIndex[from] = Math.max(retryAt, matchIndex[from] + 1);
  …
}

// findConflict
if (prevLogIndex > lastIndex(state)) return lastIndex(state) + 1;
let index = prevLogIndex;
while (index > commitIndex && entryAt(state, index).term === …) index--;
return index + 1;`,
  disk: `// startElection, stepDown, onClientRequest
ctx.persist();

// onRequestVote
if (voteGranted) ctx.persist();

// onAppendEntries
if (request.entries.length > 0) ctx.persist();`,
};
