// Model-written mistakes with snapshots, as edits of correct/lab-plain.ts.

const bug = (name, ...edits) => ({ name: `step6-${name}`, base: 'lab-plain.ts', edits });

const ON_START = 'if (raft.persistent.snapshot) restoreSnapshot(raft, ctx, raft.persistent.snapshot);';
const SEND = "ctx.send(peer, { type: 'InstallSnapshot', term, leaderId: ctx.id, snapshot });";
const IS_NEWS = 'if (snapshot.index > raft.volatile.commitIndex) {';
const SUFFIX = 'isMatch ? entriesAfter(raft, snapshot.index) : []';
const SESSIONS = 'extra: { sessions: { ...volatile.extra.sessions } }';

export default [
  // Indexes
  bug('length-as-last-index', ['return snapshotIndex(raft) + raft.persistent.log.length - 1;', 'return raft.persistent.log.length - 1;']),
  bug('position-as-index', ['prevLogTerm: entryAt(raft, prevLogIndex).term', 'prevLogTerm: raft.persistent.log[prevLogIndex].term']),
  bug('voter-compares-length', ['rpc.lastLogIndex >= lastIndex(raft)', 'rpc.lastLogIndex >= persistent.log.length - 1']),
  bug('candidate-sends-length', ['lastLogIndex: lastIndex(raft)', 'lastLogIndex: persistent.log.length - 1']),
  bug('truncates-at-position', ['persistent.log.length = index - snapshotIndex(raft)', 'persistent.log.splice(index)']),
  bug('empty-log-has-term-0', ['return entryAt(raft, lastIndex(raft)).term;', 'return raft.persistent.log.length > 1 ? entryAt(raft, lastIndex(raft)).term : 0;']),
  bug('appends-inside-snapshot', ['if (index <= snapshotIndex(raft)) continue;', 'if (index <= snapshotIndex(raft)) { persistent.log.push(entry); continue; }']),
  bug('checks-inside-snapshot', ['rpc.prevLogIndex >= snapshotIndex(raft) && ', '']),

  // Sending
  bug('never-sends-snapshot', [`${SEND}\n    return;`, 'nextIndex[peer] = snapshot.index + 1;'], ['if (nextIndex[from] <= lastIndex(raft)) replicate', 'if (nextIndex[from] > snapshotIndex(raft) && nextIndex[from] <= lastIndex(raft)) replicate']),
  bug('next-index-stays', ['accept(raft, ctx, leaderId, snapshot.index);', 'accept(raft, ctx, leaderId, 0);']),
  bug('repeated-snapshot-unanswered', [IS_NEWS, 'if (snapshot.index <= raft.volatile.commitIndex) return;\n  {']),
  bug('sends-snapshot-one-late', ['nextIndex[peer] <= snapshot.index', 'nextIndex[peer] < snapshot.index']),
  bug('sends-current-store', [SEND, SEND.replace('snapshot }', 'snapshot: { ...snapshot, store: ctx.dump() } }')]),
  bug('counts-snapshot-as-whole-log', ['accept(raft, ctx, leaderId, snapshot.index);', 'accept(raft, ctx, leaderId, lastIndex(raft));']),

  // Installing
  bug('installs-older-snapshot', [IS_NEWS, '{'], ['entryAt(raft, snapshot.index).term', 'entryAt(raft, snapshot.index)?.term']),
  bug('restores-older-snapshot', ['  accept(raft, ctx, leaderId, snapshot.index);', '  ctx.restore(snapshot);\n  accept(raft, ctx, leaderId, snapshot.index);']),
  bug('compares-with-own-snapshot', [IS_NEWS, 'if (snapshot.index > snapshotIndex(raft)) {']),
  bug('discards-matching-suffix', [SUFFIX, '[]']),
  bug('keeps-conflicting-suffix', [SUFFIX, 'entriesAfter(raft, snapshot.index)']),
  bug('installs-without-restoring', ['    restoreSnapshot(raft, ctx, snapshot);', '    raft.volatile.commitIndex = raft.volatile.lastApplied = snapshot.index;']),

  // Compacting
  bug('never-compacts', ['  compact(raft, ctx);\n', '']),
  bug('only-leader-compacts', ['  compact(raft, ctx);\n', "  if (raft.volatile.role === 'leader') compact(raft, ctx);\n"]),
  bug('labeled-with-current-term', ['term: entryAt(raft, index).term, store', 'term: raft.persistent.currentTerm, store']),
  bug('labeled-with-last-term', ['term: entryAt(raft, index).term, store', 'term: lastTerm(raft), store']),
  bug('labeled-with-commit-index', ['const index = volatile.lastApplied;', 'const index = volatile.commitIndex;'], ['while (volatile.lastApplied < volatile.commitIndex)', 'for (let n = 0; n < 2 && volatile.lastApplied < volatile.commitIndex; n++)']),
  bug('labeled-with-last-index', ['const index = volatile.lastApplied;', 'const index = lastIndex(raft);']),
  bug('compaction-drops-suffix', ['replaceLog(raft, snapshot, entriesAfter(raft, index));', 'replaceLog(raft, snapshot, []);']),
  bug('compaction-keeps-last-entry', ['replaceLog(raft, snapshot, entriesAfter(raft, index));', 'replaceLog(raft, snapshot, entriesAfter(raft, index - 1));']),
  bug('keeps-every-result', ['const { seq, value } = sessions[request.clientId];', 'const { seq, value } = sessions[request.clientId];\n    (volatile.extra.results ??= {})[index] = value;']),

  // Sessions and restarts
  bug('snapshot-without-sessions', [SESSIONS, 'extra: {}']),
  bug('sends-no-sessions', [SEND, SEND.replace('snapshot }', 'snapshot: { ...snapshot, extra: {} } }')]),
  bug('sessions-without-results', [SESSIONS, "extra: { sessions: Object.fromEntries(Object.entries(volatile.extra.sessions).map(([id, { seq }]) => [id, { seq, value: '' }])) }"]),
  bug('starts-without-restoring', [ON_START, 'raft.volatile.commitIndex = raft.volatile.lastApplied = snapshotIndex(raft);']),
  bug('start-ignores-snapshot', [ON_START, '']),
  bug('restores-without-indexes', [ON_START, 'if (raft.persistent.snapshot) ctx.restore(raft.persistent.snapshot);']),
];
