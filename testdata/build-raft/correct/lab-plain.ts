// A correct solution to all seven steps that stays close to the paper. It calls `persist` after each change, so it is
// also correct with the manual disk. Reads go through the log, and the leader sends entries without waiting for replies.
import type { AppendEntries, AppendEntriesReply, ClientRequest, Context, InstallSnapshot, LogEntry, MemberId, RequestVote, RequestVoteReply, Snapshot, State } from 'build-raft';

/** After a rejection, the leader continues from `conflictIndex`. */
type Reply = AppendEntriesReply & { conflictIndex: number };
type Rpc = RequestVote | RequestVoteReply | AppendEntries | InstallSnapshot | Reply;

interface Extra {
  voters: MemberId[];
  /** Each client's latest request and its result. */
  sessions: Record<string, { seq: number; value: string }>;
}
type Raft = State<Record<string, any>, Extra>;
type Ctx = Context<Rpc>;

const HEARTBEAT_MS = 100;
const ELECTION_MS = 400;

export function onStart(raft: Raft, ctx: Ctx): void {
  raft.volatile.extra = { voters: [], sessions: {} };
  if (raft.persistent.snapshot) restoreSnapshot(raft, ctx, raft.persistent.snapshot);
  resetElectionTimer(ctx);
}

export function onTimer(raft: Raft, ctx: Ctx, name: string): void {
  if (name === 'election') startElection(raft, ctx);
  else broadcast(raft, ctx);
}

export function onMessage(raft: Raft, ctx: Ctx, from: MemberId, rpc: Rpc): void {
  if (rpc.term > raft.persistent.currentTerm) stepDown(raft, ctx, rpc.term);
  if (rpc.type === 'RequestVote') onRequestVote(raft, ctx, rpc);
  else if (rpc.type === 'RequestVoteReply') onRequestVoteReply(raft, ctx, from, rpc);
  else if (rpc.type === 'AppendEntries') onAppendEntries(raft, ctx, rpc);
  else if (rpc.type === 'InstallSnapshot') onInstallSnapshot(raft, ctx, rpc);
  else onAppendEntriesReply(raft, ctx, from, rpc);
  applyCommitted(raft, ctx);
  compact(raft, ctx);
}

export function onClientRequest(raft: Raft, ctx: Ctx, request: ClientRequest): void {
  const { persistent, volatile } = raft;
  if (volatile.role !== 'leader') return ctx.reply(request, { ok: false, leaderId: volatile.leaderId });
  persistent.log.push({ term: persistent.currentTerm, command: request });
  ctx.persist(); // The leader counts its own copy.
  broadcast(raft, ctx); // Do not wait for the next heartbeat.
}

// The log, by absolute index

function snapshotIndex(raft: Raft): number {
  return raft.persistent.snapshot?.index ?? 0;
}

function lastIndex(raft: Raft): number {
  return snapshotIndex(raft) + raft.persistent.log.length - 1;
}

function entryAt(raft: Raft, index: number): LogEntry {
  return raft.persistent.log[index - snapshotIndex(raft)];
}

function entriesAfter(raft: Raft, index: number): LogEntry[] {
  return raft.persistent.log.slice(index - snapshotIndex(raft) + 1);
}

function lastTerm(raft: Raft): number {
  return entryAt(raft, lastIndex(raft)).term;
}

// Elections (§5.2, §5.4.1)

function resetElectionTimer(ctx: Ctx): void {
  ctx.setTimer('election', ELECTION_MS + ELECTION_MS * ctx.random());
}

function isMajority(ctx: Ctx, count: number): boolean {
  return count > (ctx.peers.length + 1) / 2;
}

function stepDown({ persistent, volatile }: Raft, ctx: Ctx, term: number): void {
  if (volatile.role === 'leader') {
    ctx.cancelTimer('heartbeat');
    resetElectionTimer(ctx);
  }
  persistent.currentTerm = term;
  persistent.votedFor = null;
  ctx.persist(); // The new term.
  volatile.role = 'follower';
  volatile.leaderId = null;
}

function startElection(raft: Raft, ctx: Ctx): void {
  const { persistent, volatile } = raft;
  persistent.currentTerm++;
  persistent.votedFor = ctx.id;
  ctx.persist(); // The candidate's term and its own vote.
  volatile.role = 'candidate';
  volatile.leaderId = null;
  volatile.extra.voters = [ctx.id];
  resetElectionTimer(ctx);
  for (const peer of ctx.peers) {
    ctx.send(peer, { type: 'RequestVote', term: persistent.currentTerm, candidateId: ctx.id, lastLogIndex: lastIndex(raft), lastLogTerm: lastTerm(raft) });
  }
}

function onRequestVote(raft: Raft, ctx: Ctx, rpc: RequestVote): void {
  const { persistent } = raft;
  const isFree = persistent.votedFor === null || persistent.votedFor === rpc.candidateId;
  const isUpToDate = rpc.lastLogTerm > lastTerm(raft) || (rpc.lastLogTerm === lastTerm(raft) && rpc.lastLogIndex >= lastIndex(raft));
  const voteGranted = rpc.term === persistent.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    persistent.votedFor = rpc.candidateId;
    ctx.persist(); // The vote.
    resetElectionTimer(ctx);
  }
  ctx.send(rpc.candidateId, { type: 'RequestVoteReply', term: persistent.currentTerm, voteGranted });
}

function onRequestVoteReply(raft: Raft, ctx: Ctx, from: MemberId, rpc: RequestVoteReply): void {
  const { role, extra } = raft.volatile;
  if (role !== 'candidate' || rpc.term !== raft.persistent.currentTerm || !rpc.voteGranted) return;
  if (!extra.voters.includes(from)) extra.voters.push(from);
  if (isMajority(ctx, extra.voters.length)) becomeLeader(raft, ctx);
}

function becomeLeader(raft: Raft, ctx: Ctx): void {
  const { volatile } = raft;
  volatile.role = 'leader';
  volatile.leaderId = ctx.id;
  for (const peer of ctx.peers) {
    volatile.nextIndex[peer] = lastIndex(raft) + 1;
    volatile.matchIndex[peer] = 0;
  }
  ctx.cancelTimer('election');
  broadcast(raft, ctx);
}

// Replication on the leader (§5.3)

function broadcast(raft: Raft, ctx: Ctx): void {
  for (const peer of ctx.peers) replicate(raft, ctx, peer);
  ctx.setTimer('heartbeat', HEARTBEAT_MS);
}

function replicate(raft: Raft, ctx: Ctx, peer: MemberId): void {
  const { currentTerm: term, snapshot } = raft.persistent;
  const { nextIndex, commitIndex } = raft.volatile;
  if (snapshot && nextIndex[peer] <= snapshot.index) {
    ctx.send(peer, { type: 'InstallSnapshot', term, leaderId: ctx.id, snapshot });
    return;
  }
  const prevLogIndex = nextIndex[peer] - 1;
  ctx.send(peer, {
    type: 'AppendEntries',
    term,
    leaderId: ctx.id,
    prevLogIndex,
    prevLogTerm: entryAt(raft, prevLogIndex).term,
    entries: entriesAfter(raft, prevLogIndex),
    leaderCommit: commitIndex,
  });
  // Assume that the entries arrive. If they do not, the follower rejects the next message.
  nextIndex[peer] = lastIndex(raft) + 1;
}

function onAppendEntriesReply(raft: Raft, ctx: Ctx, from: MemberId, rpc: Reply): void {
  const { role, nextIndex, matchIndex } = raft.volatile;
  if (role !== 'leader' || rpc.term !== raft.persistent.currentTerm) return;
  if (rpc.success) {
    if (rpc.matchIndex <= matchIndex[from]) return;
    matchIndex[from] = rpc.matchIndex;
    nextIndex[from] = Math.max(nextIndex[from], rpc.matchIndex + 1);
    advanceCommitIndex(raft, ctx);
  } else {
    nextIndex[from] = Math.max(matchIndex[from] + 1, Math.min(nextIndex[from], rpc.conflictIndex));
  }
  if (nextIndex[from] <= lastIndex(raft)) replicate(raft, ctx, from);
}

function advanceCommitIndex(raft: Raft, ctx: Ctx): void {
  const { persistent, volatile } = raft;
  for (let n = volatile.commitIndex + 1; n <= lastIndex(raft); n++) {
    const copies = 1 + ctx.peers.filter((peer) => volatile.matchIndex[peer] >= n).length;
    if (!isMajority(ctx, copies)) break;
    // Counting replicas commits only entries of the current term (§5.4.2).
    if (entryAt(raft, n).term === persistent.currentTerm) volatile.commitIndex = n;
  }
}

// Replication on a follower (§5.3)

function accept(raft: Raft, ctx: Ctx, leaderId: MemberId, matchIndex: number): void {
  ctx.send(leaderId, { type: 'AppendEntriesReply', term: raft.persistent.currentTerm, success: true, matchIndex, conflictIndex: 0 });
}

function reject(raft: Raft, ctx: Ctx, leaderId: MemberId, conflictIndex: number): void {
  ctx.send(leaderId, { type: 'AppendEntriesReply', term: raft.persistent.currentTerm, success: false, matchIndex: 0, conflictIndex });
}

function follow({ volatile }: Raft, ctx: Ctx, leaderId: MemberId): void {
  volatile.role = 'follower';
  volatile.leaderId = leaderId;
  resetElectionTimer(ctx);
}

function onAppendEntries(raft: Raft, ctx: Ctx, rpc: AppendEntries): void {
  const { persistent, volatile } = raft;
  if (rpc.term < persistent.currentTerm) return reject(raft, ctx, rpc.leaderId, lastIndex(raft) + 1);
  follow(raft, ctx, rpc.leaderId);
  if (rpc.prevLogIndex > lastIndex(raft)) return reject(raft, ctx, rpc.leaderId, lastIndex(raft) + 1);
  // Entries inside the snapshot are committed, so they match the leader's.
  if (rpc.prevLogIndex >= snapshotIndex(raft) && entryAt(raft, rpc.prevLogIndex).term !== rpc.prevLogTerm) {
    return reject(raft, ctx, rpc.leaderId, startOfTerm(raft, rpc.prevLogIndex));
  }

  let index = rpc.prevLogIndex;
  for (const entry of rpc.entries) {
    index++;
    if (index <= snapshotIndex(raft)) continue;
    // Truncate only on a conflict: this message may be older than entries that are already here.
    if (index <= lastIndex(raft) && entryAt(raft, index).term !== entry.term) persistent.log.length = index - snapshotIndex(raft);
    if (index > lastIndex(raft)) persistent.log.push(entry);
  }
  if (rpc.entries.length > 0) ctx.persist(); // The follower's new entries.
  volatile.commitIndex = Math.max(volatile.commitIndex, Math.min(rpc.leaderCommit, index));
  accept(raft, ctx, rpc.leaderId, index);
}

/** Returns the first uncommitted index with the same term as `index`, so that one rejection skips a whole term. */
function startOfTerm(raft: Raft, index: number): number {
  const { term } = entryAt(raft, index);
  while (index - 1 > raft.volatile.commitIndex && entryAt(raft, index - 1).term === term) index--;
  return index;
}

// The state machine (§8)

function applyCommitted(raft: Raft, ctx: Ctx): void {
  const { volatile } = raft;
  const { sessions } = volatile.extra;
  while (volatile.lastApplied < volatile.commitIndex) {
    const index = ++volatile.lastApplied;
    const request = entryAt(raft, index).command;
    if (request === null) continue;
    const isNew = request.seq > (sessions[request.clientId]?.seq ?? 0);
    if (isNew) sessions[request.clientId] = { seq: request.seq, value: ctx.apply(index) };
    const { seq, value } = sessions[request.clientId];
    if (volatile.role === 'leader' && seq === request.seq) ctx.reply(request, { ok: true, value });
  }
}

// Snapshots (§7)

function compact(raft: Raft, ctx: Ctx): void {
  const { volatile } = raft;
  if (ctx.maxLog === null || volatile.lastApplied - snapshotIndex(raft) <= ctx.maxLog) return;
  const index = volatile.lastApplied;
  const snapshot = { index, term: entryAt(raft, index).term, store: ctx.dump(), extra: { sessions: { ...volatile.extra.sessions } } };
  replaceLog(raft, snapshot, entriesAfter(raft, index));
  ctx.persist(); // The compacted log.
}

function onInstallSnapshot(raft: Raft, ctx: Ctx, { term, leaderId, snapshot }: InstallSnapshot): void {
  if (term < raft.persistent.currentTerm) return reject(raft, ctx, leaderId, lastIndex(raft) + 1);
  follow(raft, ctx, leaderId);
  if (snapshot.index > raft.volatile.commitIndex) {
    // Entries after a matching snapshot may already have been acknowledged, so they must stay.
    const isMatch = snapshot.index <= lastIndex(raft) && entryAt(raft, snapshot.index).term === snapshot.term;
    replaceLog(raft, snapshot, isMatch ? entriesAfter(raft, snapshot.index) : []);
    ctx.persist(); // The leader's snapshot.
    restoreSnapshot(raft, ctx, snapshot);
  }
  accept(raft, ctx, leaderId, snapshot.index);
}

function replaceLog({ persistent }: Raft, snapshot: Snapshot, suffix: LogEntry[]): void {
  persistent.snapshot = snapshot;
  persistent.log = [{ term: snapshot.term, command: null }, ...suffix];
}

function restoreSnapshot({ volatile }: Raft, ctx: Ctx, snapshot: Snapshot): void {
  ctx.restore(snapshot);
  volatile.extra.sessions = { ...snapshot.extra.sessions };
  volatile.commitIndex = snapshot.index;
  volatile.lastApplied = snapshot.index;
}
