// A correct solution to all seven steps in the style of a production library: pre-vote, stepping down without a quorum,
// ReadIndex, heartbeats without entries, and probing before pipelining. The leader sends a fresh snapshot of its state
// machine instead of the stored one, and a follower that already has the snapshot's last entry only commits up to it.
import type { ClientRequest, Context, LogEntry, MemberId, Snapshot, State } from 'build-raft';

type Position = { index: number; logTerm: number };
type Body =
  | ({ type: 'PreVote' | 'Vote' } & Position)
  | { type: 'PreVoteGranted' | 'VoteGranted' | 'TermNotice' }
  | ({ type: 'Append'; entries: LogEntry[]; commit: number } & Position)
  | { type: 'Snapshot'; snapshot: Snapshot }
  | { type: 'Accepted'; index: number }
  | ({ type: 'Rejected'; rejected: number } & Position)
  | { type: 'Heartbeat'; commit: number; round: number }
  | { type: 'HeartbeatReply'; round: number };
/** Even a pre-vote carries the sender's real term. */
type Rpc = Body & { term: number };

interface Progress {
  match: number;
  next: number;
  /** While probing, the leader sends one message for each reply. */
  isProbing: boolean;
  isActive: boolean;
  round: number;
}

interface Extra {
  poll: { type: 'PreVote' | 'Vote'; granted: MemberId[] } | null;
  /** Whether a leader has been in contact within the shortest election timeout. */
  hasLeader: boolean;
  progress: Record<MemberId, Progress>;
  round: number;
  reads: { request: ClientRequest; round: number }[];
  sessions: Record<string, { seq: number; value: string }>;
}
type Raft = State<Record<string, any>, Extra>;
type Ctx = Context<Rpc>;

const HEARTBEAT_MS = 100;
const ELECTION_MS = 1000;
const MAX_ENTRIES = 64;

export const onStart = (raft: Raft, ctx: Ctx) => member(raft, ctx).start();
export const onTimer = (raft: Raft, ctx: Ctx, name: string) => member(raft, ctx).expire(name);
export const onMessage = (raft: Raft, ctx: Ctx, from: MemberId, rpc: Rpc) => member(raft, ctx).receive(from, rpc);
export const onClientRequest = (raft: Raft, ctx: Ctx, request: ClientRequest) => member(raft, ctx).serve(request);

function member({ persistent: hard, volatile: soft }: Raft, ctx: Ctx) {
  const own = soft.extra;
  const offset = () => hard.snapshot?.index ?? 0;
  const lastIndex = () => offset() + hard.log.length - 1;
  const termOf = (index: number) => hard.log[index - offset()]?.term ?? -1;
  const position = (index: number): Position => ({ index, logTerm: termOf(index) });
  const send = (to: MemberId, body: Body) => ctx.send(to, { ...body, term: hard.currentTerm });
  const isQuorum = (test: (peer: MemberId) => boolean) => 2 * ctx.peers.filter(test).length >= ctx.peers.length;
  const resetTimeout = () => ctx.setTimer('timeout', ELECTION_MS * (1 + ctx.random()));
  return { start, expire, receive, serve };

  function start(): void {
    Object.assign(own, { poll: null, hasLeader: false, progress: {}, round: 0, reads: [], sessions: {} });
    if (hard.snapshot) restore(hard.snapshot);
    resetTimeout();
  }

  function expire(name: string): void {
    if (name === 'contact') own.hasLeader = false;
    else if (name === 'heartbeat') heartbeat();
    else if (soft.role === 'leader') checkQuorum();
    else startPoll('PreVote');
  }

  function receive(from: MemberId, rpc: Rpc): void {
    if (rpc.term < hard.currentTerm) return send(from, { type: 'TermNotice' });
    if (rpc.term > hard.currentTerm) {
      saveVote(rpc.term, null);
      becomeFollower(null);
    }
    if (rpc.type === 'PreVote' || rpc.type === 'Vote') considerVote(from, rpc.type, rpc);
    else if (rpc.type === `${own.poll?.type}Granted`) countVote(from);
    else if (soft.role === 'leader') stepLeader(from, rpc);
    else stepFollower(from, rpc);
  }

  function serve(request: ClientRequest): void {
    if (soft.role !== 'leader') return ctx.reply(request, { ok: false, leaderId: soft.leaderId });
    if (request.operation.type !== 'get') return propose(request);
    heartbeat();
    own.reads.push({ request, round: own.round });
  }

  // Elections

  function saveVote(term: number, votedFor: MemberId | null): void {
    hard.currentTerm = term;
    hard.votedFor = votedFor;
    ctx.persist();
  }

  function becomeFollower(leaderId: MemberId | null): void {
    if (soft.role === 'leader') ctx.cancelTimer('heartbeat');
    for (const { request } of own.reads.splice(0)) ctx.reply(request, { ok: false });
    soft.role = 'follower';
    soft.leaderId = leaderId;
    own.poll = null;
    own.hasLeader = leaderId !== null;
    if (leaderId === null) return;
    ctx.setTimer('contact', ELECTION_MS);
    resetTimeout();
  }

  function startPoll(type: 'PreVote' | 'Vote'): void {
    if (type === 'Vote') saveVote(hard.currentTerm + 1, ctx.id);
    soft.role = type === 'Vote' ? 'candidate' : 'follower';
    soft.leaderId = null;
    own.poll = { type, granted: [] };
    resetTimeout();
    for (const peer of ctx.peers) send(peer, { type, ...position(lastIndex()) });
  }

  function considerVote(from: MemberId, type: 'PreVote' | 'Vote', { index, logTerm }: Position): void {
    if ((logTerm - termOf(lastIndex()) || index - lastIndex()) < 0) return;
    if (type === 'PreVote') {
      if (soft.role !== 'leader' && !own.hasLeader) send(from, { type: 'PreVoteGranted' });
    } else if ((hard.votedFor ?? from) === from) {
      saveVote(hard.currentTerm, from);
      resetTimeout();
      send(from, { type: 'VoteGranted' });
    }
  }

  function countVote(from: MemberId): void {
    const { type, granted } = own.poll!;
    granted.push(from);
    if (!isQuorum((peer) => granted.includes(peer))) return;
    if (type === 'PreVote') return startPoll('Vote');
    soft.role = 'leader';
    soft.leaderId = ctx.id;
    own.poll = null;
    for (const peer of ctx.peers) own.progress[peer] = { match: 0, next: lastIndex() + 1, isProbing: true, isActive: false, round: 0 };
    propose(null);
    ctx.peers.forEach(sendAppend);
    ctx.setTimer('heartbeat', HEARTBEAT_MS);
    resetTimeout();
  }

  function checkQuorum(): void {
    if (!isQuorum((peer) => own.progress[peer].isActive)) becomeFollower(null);
    for (const peer of ctx.peers) own.progress[peer].isActive = false;
    resetTimeout();
  }

  // Replication

  function propose(command: ClientRequest | null): void {
    hard.log.push({ term: hard.currentTerm, command });
    ctx.persist();
    ctx.peers.filter((peer) => !own.progress[peer].isProbing).forEach(sendAppend);
  }

  function heartbeat(): void {
    own.round++;
    for (const peer of ctx.peers) send(peer, { type: 'Heartbeat', commit: Math.min(soft.commitIndex, own.progress[peer].match), round: own.round });
    ctx.setTimer('heartbeat', HEARTBEAT_MS);
  }

  function sendAppend(peer: MemberId): void {
    const progress = own.progress[peer];
    if (progress.next <= offset()) {
      progress.isProbing = true;
      return send(peer, { type: 'Snapshot', snapshot: takeSnapshot() });
    }
    const entries = hard.log.slice(progress.next - offset()).slice(0, MAX_ENTRIES);
    send(peer, { type: 'Append', ...position(progress.next - 1), entries, commit: soft.commitIndex });
    if (!progress.isProbing) progress.next += entries.length;
  }

  /** Returns the highest index at which this log could match a log that contains the given entry. */
  function possibleMatch({ index, logTerm }: Position): number {
    let candidate = Math.min(index, lastIndex());
    while (termOf(candidate) > logTerm) candidate--;
    return candidate;
  }

  function stepLeader(from: MemberId, rpc: Rpc): void {
    const progress = own.progress[from];
    if (rpc.type === 'HeartbeatReply') {
      progress.isActive = true;
      progress.round = Math.max(progress.round, rpc.round);
      if (progress.match < lastIndex()) sendAppend(from);
    } else if (rpc.type === 'Accepted' && rpc.index > progress.match) {
      Object.assign(progress, { match: rpc.index, next: Math.max(progress.next, rpc.index + 1), isProbing: false, isActive: true });
      for (let index = rpc.index; index > soft.commitIndex && termOf(index) === hard.currentTerm; index--) {
        if (isQuorum((peer) => own.progress[peer].match >= index)) commitTo(index);
      }
      if (progress.next <= lastIndex()) sendAppend(from);
    } else if (rpc.type === 'Rejected' && (progress.isProbing ? rpc.rejected === progress.next - 1 : rpc.rejected > progress.match)) {
      progress.next = Math.max(progress.match, possibleMatch(rpc)) + 1;
      progress.isProbing = true;
      sendAppend(from);
    }
    answerReads();
  }

  function stepFollower(from: MemberId, rpc: Rpc): void {
    if (rpc.type === 'Heartbeat') {
      becomeFollower(from);
      commitTo(rpc.commit);
      send(from, { type: 'HeartbeatReply', round: rpc.round });
    } else if (rpc.type === 'Snapshot') {
      becomeFollower(from);
      install(rpc.snapshot);
      send(from, { type: 'Accepted', index: soft.commitIndex });
    } else if (rpc.type === 'Append') {
      becomeFollower(from);
      if (rpc.index < soft.commitIndex) return send(from, { type: 'Accepted', index: soft.commitIndex });
      if (termOf(rpc.index) !== rpc.logTerm) return send(from, { type: 'Rejected', rejected: rpc.index, ...position(possibleMatch(rpc)) });
      let { index } = rpc;
      for (const entry of rpc.entries) {
        if (termOf(++index) === entry.term) continue;
        hard.log.splice(index - offset(), Infinity, entry);
        ctx.persist();
      }
      commitTo(Math.min(rpc.commit, index));
      send(from, { type: 'Accepted', index });
    }
  }

  // The state machine

  function commitTo(index: number): void {
    soft.commitIndex = Math.max(soft.commitIndex, index);
    while (soft.lastApplied < soft.commitIndex) {
      const { command } = hard.log[++soft.lastApplied - offset()];
      if (command === null) continue;
      const { clientId, seq } = command;
      if (seq > (own.sessions[clientId]?.seq ?? 0)) own.sessions[clientId] = { seq, value: ctx.apply(soft.lastApplied) };
      if (soft.role === 'leader' && own.sessions[clientId].seq === seq) ctx.reply(command, { ok: true, value: own.sessions[clientId].value });
    }
    if (soft.lastApplied - offset() >= (ctx.maxLog ?? Infinity)) saveSnapshot(takeSnapshot(), hard.log.slice(soft.lastApplied - offset() + 1));
  }

  function answerReads(): void {
    if (termOf(soft.commitIndex) !== hard.currentTerm) return;
    while (own.reads.length > 0 && isQuorum((peer) => own.progress[peer].round >= own.reads[0].round)) {
      const { request } = own.reads.shift()!;
      ctx.reply(request, { ok: true, value: ctx.read(request.operation.key) });
    }
  }

  function takeSnapshot(): Snapshot {
    return { index: soft.lastApplied, term: termOf(soft.lastApplied), store: ctx.dump(), extra: { ...own.sessions } };
  }

  function saveSnapshot(snapshot: Snapshot, suffix: LogEntry[]): void {
    hard.snapshot = snapshot;
    hard.log = [{ term: snapshot.term, command: null }, ...suffix];
    ctx.persist();
  }

  function install(snapshot: Snapshot): void {
    if (snapshot.index <= soft.commitIndex || termOf(snapshot.index) === snapshot.term) return commitTo(snapshot.index);
    restore(snapshot);
    saveSnapshot(snapshot, []);
  }

  function restore(snapshot: Snapshot): void {
    ctx.restore(snapshot);
    own.sessions = { ...snapshot.extra };
    soft.commitIndex = soft.lastApplied = snapshot.index;
  }
}
