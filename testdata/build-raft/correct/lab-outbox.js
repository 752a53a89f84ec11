// A correct solution to all seven steps with the manual disk, which never calls `persist`. The Raft logic knows nothing
// about the disk: its messages wait in an outbox until the state that produced them is saved. One write runs at a time
// and covers all changes since the previous one (group commit). Snapshots lag behind the state machine, so that the log
// keeps recent entries for slow followers.
export const manualDisk = true;

const HEARTBEAT_MS = 50;
const ELECTION_MS = 250;
/** Bounds the outbox while the disk is stalled. Raft tolerates the lost messages. */
const OUTBOX_SIZE = 120;

// The disk

/** Identifies the persistent state: by log matching, the last entry determines the whole log. */
const version = (p) => [p.currentTerm, p.votedFor, first(p), last(p), termAt(p, last(p))].join();

/** Runs `logic` on the persistent (p), volatile (v) and extra (x) state, then saves changes or releases messages. */
function handler(logic) {
  return ({ persistent: p, volatile: v }, ctx, ...args) => {
    const x = v.extra;
    logic({ p, v, x, ctx }, ...args);
    if (x.writing !== null) return;
    if (version(p) === x.saved) return release(ctx, x.outbox.splice(0));
    x.writing = { version: version(p), messages: x.outbox.splice(0) };
    ctx.persistLater(0);
  };
}

function post({ p, x }, to, message) {
  x.outbox.push([to, { ...message, term: p.currentTerm }]);
  if (x.outbox.length > OUTBOX_SIZE) x.outbox.shift();
}

function release(ctx, messages) {
  for (const [to, message] of messages) ctx.send(to, message);
}

export const onPersisted = handler(({ x, ctx }) => {
  release(ctx, x.writing.messages);
  x.saved = x.writing.version;
  x.writing = null;
});

// The log

const first = (p) => p.snapshot?.index ?? 0;
const last = (p) => first(p) + p.log.length - 1;
const termAt = (p, index) => p.log[index - first(p)]?.term;

/** Returns the last index of each term in the log. */
const termEnds = (p) => Object.fromEntries(p.log.map(({ term }, offset) => [term, first(p) + offset]));

function compact(p, snapshot) {
  p.log = termAt(p, snapshot.index) === snapshot.term ? p.log.slice(snapshot.index - first(p)) : [];
  p.log[0] = { term: snapshot.term, command: null };
  p.snapshot = snapshot;
}

// Raft

export const onStart = handler((node) => {
  const { p, x } = node;
  Object.assign(x, { saved: version(p), writing: null, outbox: [], votes: [], clients: {}, waiting: {}, checkpoint: null });
  if (p.snapshot) restore(node);
  awaitLeader(node);
});

export const onTimer = handler((node) => {
  const { p, v, x, ctx } = node;
  if (v.role === 'leader') return heartbeat(node);
  Object.assign(p, { currentTerm: p.currentTerm + 1, votedFor: ctx.id });
  Object.assign(v, { role: 'candidate', leaderId: null });
  x.votes = [ctx.id];
  awaitLeader(node);
  for (const peer of ctx.peers) post(node, peer, { type: 'ballot', index: last(p), logTerm: termAt(p, last(p)) });
});

export const onClientRequest = handler((node, request) => {
  const { p, v, x, ctx } = node;
  const known = x.clients[request.clientId];
  if (known?.seq === request.seq) return ctx.reply(request, { ok: true, value: known.value });
  if (v.role !== 'leader') return ctx.reply(request, { ok: false, leaderId: v.leaderId });
  x.waiting[request.clientId] = Math.max(x.waiting[request.clientId] ?? 0, request.seq);
  p.log.push({ term: p.currentTerm, command: request });
  for (const peer of ctx.peers) feed(node, peer);
});

export const onMessage = handler((node, from, message) => {
  const { p, v } = node;
  if (message.term < p.currentTerm) return post(node, from, { type: 'newTerm' });
  if (message.term > p.currentTerm) {
    if (v.role === 'leader') awaitLeader(node);
    Object.assign(p, { currentTerm: message.term, votedFor: null });
    Object.assign(v, { role: 'follower', leaderId: null });
  }
  RECEIVERS[message.type]?.(node, from, message);
});

const RECEIVERS = {
  ballot(node, from, { index, logTerm }) {
    const { p } = node;
    if ((p.votedFor ?? from) !== from || (logTerm - termAt(p, last(p)) || index - last(p)) < 0) return;
    p.votedFor = from;
    awaitLeader(node);
    post(node, from, { type: 'vote' });
  },

  vote(node, from) {
    const { p, v, x, ctx } = node;
    if (v.role !== 'candidate' || x.votes.includes(from)) return;
    x.votes.push(from);
    if (x.votes.length <= (ctx.peers.length + 1) / 2) return;
    Object.assign(v, { role: 'leader', leaderId: ctx.id });
    for (const peer of ctx.peers) {
      v.nextIndex[peer] = last(p) + 1;
      v.matchIndex[peer] = 0;
    }
    heartbeat(node);
  },

  entries(node, from, { index, logTerm, entries, commit }) {
    const { p } = node;
    follow(node, from);
    if (termAt(p, index) !== logTerm) return post(node, from, { type: 'mismatch', ends: termEnds(p) });
    for (const entry of entries) {
      if (termAt(p, ++index) !== entry.term) p.log = [...p.log.slice(0, index - first(p)), entry];
    }
    commitTo(node, Math.min(commit, index));
    post(node, from, { type: 'stored', index });
  },

  snapshot(node, from, { snapshot }) {
    follow(node, from);
    if (snapshot.index > node.v.commitIndex) {
      compact(node.p, snapshot);
      restore(node);
    }
    post(node, from, { type: 'stored', index: snapshot.index });
  },

  stored(node, from, { index }) {
    const { p, v, ctx } = node;
    if (v.role !== 'leader') return;
    v.matchIndex[from] = Math.max(v.matchIndex[from], index);
    // The leader's copy always counts, because it was saved before the entries left the outbox.
    const indexes = [last(p), ...Object.values(v.matchIndex)].sort((a, b) => a - b);
    const agreed = indexes[Math.floor(ctx.peers.length / 2)];
    if (termAt(p, agreed) === p.currentTerm) commitTo(node, agreed);
  },

  /** Two logs that both contain a term agree up to the earlier of its two ends. */
  mismatch(node, from, { ends }) {
    const { p, v } = node;
    if (v.role !== 'leader') return;
    const shared = Object.entries(termEnds(p)).map(([term, end]) => Math.min(end, ends[term] ?? 0));
    v.nextIndex[from] = Math.max(v.matchIndex[from], ...shared) + 1;
    feed(node, from);
  },
};

function awaitLeader({ ctx }) {
  ctx.setTimer('timeout', ELECTION_MS * (1 + ctx.random()));
}

function follow(node, leaderId) {
  Object.assign(node.v, { role: 'follower', leaderId });
  awaitLeader(node);
}

function heartbeat(node) {
  for (const peer of node.ctx.peers) feed(node, peer);
  node.ctx.setTimer('timeout', HEARTBEAT_MS);
}

/** Sends everything that the peer has not been sent yet. */
function feed(node, peer) {
  const { p, v } = node;
  if (v.nextIndex[peer] <= first(p)) {
    post(node, peer, { type: 'snapshot', snapshot: p.snapshot });
    v.nextIndex[peer] = first(p) + 1;
    return;
  }
  const index = v.nextIndex[peer] - 1;
  post(node, peer, { type: 'entries', index, logTerm: termAt(p, index), entries: p.log.slice(index - first(p) + 1), commit: v.commitIndex });
  v.nextIndex[peer] = last(p) + 1;
}

// The state machine

function commitTo(node, target) {
  const { p, v, x, ctx } = node;
  while (v.commitIndex < target) {
    const index = (v.lastApplied = ++v.commitIndex);
    const { term, command } = p.log[index - first(p)];
    const { clientId, seq } = command;
    if (seq > (x.clients[clientId]?.seq ?? 0)) {
      x.clients[clientId] = { seq, value: ctx.apply(index) };
      if (x.waiting[clientId] === seq) ctx.reply(command, { ok: true, value: x.clients[clientId].value });
    }
    // Each checkpoint becomes the snapshot when the next one is taken.
    if (ctx.maxLog !== null && index % Math.floor(ctx.maxLog / 2) === 0) {
      if (x.checkpoint !== null) compact(p, x.checkpoint);
      x.checkpoint = { index, term, store: ctx.dump(), extra: { ...x.clients } };
    }
  }
}

function restore({ p, v, x, ctx }) {
  ctx.restore(p.snapshot);
  v.commitIndex = v.lastApplied = p.snapshot.index;
  x.clients = { ...p.snapshot.extra };
  x.checkpoint = null;
}
