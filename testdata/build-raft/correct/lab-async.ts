// A correct solution to all seven steps with the manual disk. Terms, votes and received snapshots are saved at once, but
// entries are written in the background, and a member vouches only for the entries up to `savedIndex`. A leader starts
// its term with a no-op, and collects requests for a moment before sending them. Logs are compacted at half the limit.
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientRequest,
  Context,
  InstallSnapshot,
  LogEntry,
  MemberId,
  RequestVote,
  RequestVoteReply,
  Snapshot,
  State,
} from 'build-raft';

export const manualDisk = true;

/** After a rejection, the leader continues from `retryFrom`. */
type Reply = AppendEntriesReply & { retryFrom?: number };
type Rpc = RequestVote | RequestVoteReply | AppendEntries | InstallSnapshot | Reply;

interface Extra {
  votes: Record<MemberId, true>;
  sessions: Record<string, { seq: number; value: string }>;
  /** The log in memory is on disk up to this index. */
  savedIndex: number;
  /** The log in memory is known to match the current leader's up to this index. */
  verifiedIndex: number;
  /** Unfinished writes. Each agrees with the log in memory up to its index. */
  writes: { tag: number; index: number }[];
  lastTag: number;
  isBatchOpen: boolean;
}
type Raft = State<Record<string, any>, Extra>;
type Ctx = Context<Rpc>;

const BATCH_MS = 2;
const HEARTBEAT_MS = 120;
const ELECTION_MS = 500;

const baseIndex = (raft: Raft): number => raft.persistent.snapshot?.index ?? 0;
const lastIndex = (raft: Raft): number => baseIndex(raft) + raft.persistent.log.length - 1;
const termAt = (raft: Raft, index: number): number | undefined =>
  raft.persistent.log[index - baseIndex(raft)]?.term;
const entriesAfter = (raft: Raft, index: number): LogEntry[] =>
  raft.persistent.log.slice(index - baseIndex(raft) + 1);
const quorum = (ctx: Ctx): number => Math.floor((ctx.peers.length + 1) / 2) + 1;
const resetElectionTimer = (ctx: Ctx): void =>
  ctx.setTimer('election', ELECTION_MS * (1 + ctx.random()));

export function onStart(raft: Raft, ctx: Ctx): void {
  raft.volatile.extra = {
    votes: {},
    sessions: {},
    savedIndex: lastIndex(raft),
    verifiedIndex: 0,
    writes: [],
    lastTag: 0,
    isBatchOpen: false,
  };
  if (raft.persistent.snapshot) restore(raft, ctx, raft.persistent.snapshot);
  resetElectionTimer(ctx);
}

export function onTimer(raft: Raft, ctx: Ctx, name: string): void {
  if (name === 'election') campaign(raft, ctx);
  else broadcast(raft, ctx);
}

export function onMessage(raft: Raft, ctx: Ctx, from: MemberId, rpc: Rpc): void {
  if (rpc.term > raft.persistent.currentTerm) {
    enterTerm(raft, ctx, rpc.term);
    ctx.persist(); // The new term.
  }
  const isCurrent = rpc.term === raft.persistent.currentTerm;
  switch (rpc.type) {
    case 'RequestVote':
      return onRequestVote(raft, ctx, rpc);
    case 'RequestVoteReply':
      if (isCurrent && rpc.voteGranted && raft.volatile.role === 'candidate')
        countVote(raft, ctx, from);
      return;
    case 'AppendEntriesReply':
      if (isCurrent && raft.volatile.role === 'leader') onReply(raft, ctx, from, rpc);
      return;
    default:
      if (!isCurrent) return reject(raft, ctx, from);
      raft.volatile.role = 'follower';
      raft.volatile.leaderId = from;
      resetElectionTimer(ctx);
      if (rpc.type === 'AppendEntries') onAppendEntries(raft, ctx, rpc);
      else onInstallSnapshot(raft, ctx, rpc.snapshot);
  }
}

export function onClientRequest(raft: Raft, ctx: Ctx, request: ClientRequest): void {
  const { role, leaderId, extra } = raft.volatile;
  if (role !== 'leader') return ctx.reply(request, { ok: false, leaderId });
  propose(raft, ctx, request);
  if (!extra.isBatchOpen) ctx.setTimer('broadcast', BATCH_MS);
  extra.isBatchOpen = true;
}

// The disk

export function onPersisted(raft: Raft, ctx: Ctx, tag: number): void {
  const { role, leaderId, extra } = raft.volatile;
  const write = extra.writes.find((candidate) => candidate.tag === tag);
  extra.writes = extra.writes.filter((candidate) => candidate.tag > tag);
  if (write === undefined || write.index <= extra.savedIndex) return;
  extra.savedIndex = write.index;
  if (role === 'leader') advanceCommitIndex(raft, ctx);
  else if (leaderId !== null) acknowledge(raft, ctx);
}

function startWrite(raft: Raft, ctx: Ctx): void {
  const { extra } = raft.volatile;
  extra.writes.push({ tag: ++extra.lastTag, index: lastIndex(raft) });
  ctx.persistLater(extra.lastTag);
}

/** Removes the entries after `index`. Writes of those entries say nothing about the ones that replace them. */
function truncateAfter(raft: Raft, index: number): void {
  const { extra } = raft.volatile;
  raft.persistent.log.length = index - baseIndex(raft) + 1;
  extra.savedIndex = Math.min(extra.savedIndex, index);
  for (const write of extra.writes) write.index = Math.min(write.index, index);
}

// Elections

function enterTerm({ persistent, volatile }: Raft, ctx: Ctx, term: number): void {
  if (volatile.role === 'leader') {
    ctx.cancelTimer('broadcast');
    resetElectionTimer(ctx);
  }
  persistent.currentTerm = term;
  persistent.votedFor = null;
  volatile.role = 'follower';
  volatile.leaderId = null;
  volatile.extra.verifiedIndex = 0;
}

function campaign(raft: Raft, ctx: Ctx): void {
  const { persistent, volatile } = raft;
  enterTerm(raft, ctx, persistent.currentTerm + 1);
  persistent.votedFor = ctx.id;
  ctx.persist(); // The candidate's term and its own vote.
  volatile.role = 'candidate';
  volatile.extra.votes = { [ctx.id]: true };
  resetElectionTimer(ctx);
  const lastLogIndex = lastIndex(raft);
  const lastLogTerm = termAt(raft, lastLogIndex)!;
  for (const peer of ctx.peers)
    ctx.send(peer, {
      type: 'RequestVote',
      term: persistent.currentTerm,
      candidateId: ctx.id,
      lastLogIndex,
      lastLogTerm,
    });
}

function onRequestVote(raft: Raft, ctx: Ctx, rpc: RequestVote): void {
  const { persistent } = raft;
  const ownIndex = lastIndex(raft);
  const lead = rpc.lastLogTerm - termAt(raft, ownIndex)! || rpc.lastLogIndex - ownIndex;
  const voteGranted =
    rpc.term === persistent.currentTerm &&
    (persistent.votedFor ?? rpc.candidateId) === rpc.candidateId &&
    lead >= 0;
  if (voteGranted) {
    persistent.votedFor = rpc.candidateId;
    ctx.persist(); // The vote.
    resetElectionTimer(ctx);
  }
  ctx.send(rpc.candidateId, {
    type: 'RequestVoteReply',
    term: persistent.currentTerm,
    voteGranted,
  });
}

function countVote(raft: Raft, ctx: Ctx, voter: MemberId): void {
  const { volatile } = raft;
  volatile.extra.votes[voter] = true;
  if (Object.keys(volatile.extra.votes).length < quorum(ctx)) return;
  volatile.role = 'leader';
  volatile.leaderId = ctx.id;
  for (const peer of ctx.peers) {
    volatile.nextIndex[peer] = lastIndex(raft) + 1;
    volatile.matchIndex[peer] = 0;
  }
  ctx.cancelTimer('election');
  propose(raft, ctx, null);
  broadcast(raft, ctx);
}

// The leader

function propose(raft: Raft, ctx: Ctx, command: ClientRequest | null): void {
  raft.persistent.log.push({ term: raft.persistent.currentTerm, command });
  startWrite(raft, ctx); // Runs in parallel with replication.
}

function broadcast(raft: Raft, ctx: Ctx): void {
  raft.volatile.extra.isBatchOpen = false;
  for (const peer of ctx.peers) replicate(raft, ctx, peer);
  ctx.setTimer('broadcast', HEARTBEAT_MS);
}

function replicate(raft: Raft, ctx: Ctx, peer: MemberId): void {
  const { currentTerm: term, snapshot } = raft.persistent;
  const { nextIndex, commitIndex: leaderCommit } = raft.volatile;
  const prevLogIndex = nextIndex[peer] - 1;
  if (snapshot && prevLogIndex < snapshot.index) {
    ctx.send(peer, { type: 'InstallSnapshot', term, leaderId: ctx.id, snapshot });
    nextIndex[peer] = snapshot.index + 1;
  } else {
    const entries = entriesAfter(raft, prevLogIndex);
    ctx.send(peer, {
      type: 'AppendEntries',
      term,
      leaderId: ctx.id,
      prevLogIndex,
      prevLogTerm: termAt(raft, prevLogIndex)!,
      entries,
      leaderCommit,
    });
    nextIndex[peer] += entries.length;
  }
}

function onReply(raft: Raft, ctx: Ctx, from: MemberId, rpc: Reply): void {
  const { nextIndex, matchIndex } = raft.volatile;
  if (rpc.success) matchIndex[from] = Math.max(matchIndex[from], rpc.matchIndex);
  nextIndex[from] = Math.max(
    matchIndex[from] + 1,
    Math.min(nextIndex[from], rpc.retryFrom ?? Infinity),
  );
  if (nextIndex[from] <= lastIndex(raft)) replicate(raft, ctx, from);
  advanceCommitIndex(raft, ctx);
}

function advanceCommitIndex(raft: Raft, ctx: Ctx): void {
  const { matchIndex, extra } = raft.volatile;
  const saved = [extra.savedIndex, ...ctx.peers.map((peer) => matchIndex[peer])];
  const index = saved.sort((a, b) => b - a)[quorum(ctx) - 1];
  if (termAt(raft, index) === raft.persistent.currentTerm) commit(raft, ctx, index);
}

// Followers

function acknowledge({ persistent, volatile }: Raft, ctx: Ctx): void {
  const matchIndex = Math.min(volatile.extra.verifiedIndex, volatile.extra.savedIndex);
  ctx.send(volatile.leaderId!, {
    type: 'AppendEntriesReply',
    term: persistent.currentTerm,
    success: true,
    matchIndex,
  });
}

/** Requests everything after the last entry that is known to match, so one rejection repairs any log. */
function reject({ persistent, volatile }: Raft, ctx: Ctx, to: MemberId): void {
  const retryFrom = Math.max(volatile.commitIndex, volatile.extra.verifiedIndex) + 1;
  ctx.send(to, {
    type: 'AppendEntriesReply',
    term: persistent.currentTerm,
    success: false,
    matchIndex: 0,
    retryFrom,
  });
}

function onAppendEntries(raft: Raft, ctx: Ctx, rpc: AppendEntries): void {
  const { extra } = raft.volatile;
  if (rpc.prevLogIndex >= baseIndex(raft) && termAt(raft, rpc.prevLogIndex) !== rpc.prevLogTerm)
    return reject(raft, ctx, rpc.leaderId);
  extra.verifiedIndex = Math.max(extra.verifiedIndex, rpc.prevLogIndex + rpc.entries.length);
  const firstNew = rpc.entries.findIndex((entry, offset) => {
    const index = rpc.prevLogIndex + 1 + offset;
    return index > baseIndex(raft) && termAt(raft, index) !== entry.term;
  });
  if (firstNew === -1) {
    acknowledge(raft, ctx); // There is nothing to write.
  } else {
    truncateAfter(raft, rpc.prevLogIndex + firstNew);
    raft.persistent.log.push(...rpc.entries.slice(firstNew));
    startWrite(raft, ctx); // `onPersisted` sends the reply.
  }
  commit(raft, ctx, Math.min(rpc.leaderCommit, extra.verifiedIndex));
}

function onInstallSnapshot(raft: Raft, ctx: Ctx, snapshot: Snapshot): void {
  const { commitIndex, extra } = raft.volatile;
  if (snapshot.index > commitIndex) {
    adopt(raft, snapshot);
    restore(raft, ctx, snapshot);
    ctx.persist(); // The leader's snapshot.
    extra.writes = [];
    extra.savedIndex = lastIndex(raft);
  }
  extra.verifiedIndex = Math.max(extra.verifiedIndex, snapshot.index);
  acknowledge(raft, ctx);
}

// The state machine

function commit(raft: Raft, ctx: Ctx, index: number): void {
  const { persistent, volatile } = raft;
  if (index <= volatile.commitIndex) return;
  volatile.commitIndex = index;
  const { sessions } = volatile.extra;
  while (volatile.lastApplied < index) {
    const { command } = persistent.log[++volatile.lastApplied - baseIndex(raft)];
    if (command === null) continue;
    const { clientId, seq } = command;
    if (seq > (sessions[clientId]?.seq ?? 0))
      sessions[clientId] = { seq, value: ctx.apply(volatile.lastApplied) };
    if (volatile.role === 'leader' && sessions[clientId].seq === seq)
      ctx.reply(command, { ok: true, value: sessions[clientId].value });
  }
  if (ctx.maxLog !== null && index - baseIndex(raft) >= ctx.maxLog / 2) {
    // The next write saves this snapshot. Until then, the longer log on disk is just as good.
    adopt(raft, { index, term: termAt(raft, index)!, store: ctx.dump(), extra: { ...sessions } });
  }
}

function adopt(raft: Raft, snapshot: Snapshot): void {
  const suffix =
    termAt(raft, snapshot.index) === snapshot.term ? entriesAfter(raft, snapshot.index) : [];
  raft.persistent.log = [{ term: snapshot.term, command: null }, ...suffix];
  raft.persistent.snapshot = snapshot;
}

function restore({ volatile }: Raft, ctx: Ctx, snapshot: Snapshot): void {
  ctx.restore(snapshot);
  volatile.extra.sessions = { ...snapshot.extra };
  volatile.commitIndex = volatile.lastApplied = snapshot.index;
}
