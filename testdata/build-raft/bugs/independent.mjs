// Bugs in snapshots, efficiency and the manual disk, as exact text replacements in the correct/lab-* solutions. They are
// model-written from the API contract, without knowledge of the tests.

const snapshots = [
  {
    name: 'step6-install-keeps-own-sessions.ts',
    bug: 'Sessions are restored after a restart, but not from the snapshot of a leader.',
    edits: [['    restoreSnapshot(raft, ctx, snapshot);\n', '    ctx.restore(snapshot);\n    raft.volatile.commitIndex = raft.volatile.lastApplied = snapshot.index;\n']],
  },
  {
    name: 'step6-sessions-lose-results.ts',
    bug: 'A snapshot keeps the sequence number of each session, but not its result.',
    edits: [['{ ...volatile.extra.sessions }', "Object.fromEntries(Object.entries(volatile.extra.sessions).map(([id, { seq }]) => [id, { seq, value: '' }]))"]],
  },
  {
    name: 'step6-snapshot-reply-claims-whole-log.ts',
    bug: 'A follower answers a snapshot with its last index, although the entries after the snapshot were never compared.',
    edits: [['accept(raft, ctx, leaderId, snapshot.index)', 'accept(raft, ctx, leaderId, lastIndex(raft))']],
  },
  {
    name: 'step6-follower-compacts-whole-log.ts',
    bug: 'A follower that compacts its log also drops the entries that it has not applied yet.',
    edits: [['snapshot, entriesAfter(raft, index));', "snapshot, volatile.role === 'leader' ? entriesAfter(raft, index) : []);"]],
  },
  {
    name: 'step6-sent-snapshot-counts-as-installed.ts',
    bug: 'The leader advances matchIndex when it sends a snapshot, so it never repeats a lost one.',
    isSlow: true,
    edits: [['leaderId: ctx.id, snapshot });\n', 'leaderId: ctx.id, snapshot });\n    raft.volatile.matchIndex[peer] = snapshot.index;\n    nextIndex[peer] = snapshot.index + 1;\n']],
  },
  {
    name: 'step6-answers-only-new-snapshots.ts',
    bug: 'A follower does not answer a snapshot that it already has, so one lost reply stalls replication.',
    edits: [['  }\n  accept(raft, ctx, leaderId, snapshot.index);\n', '    accept(raft, ctx, leaderId, snapshot.index);\n  }\n']],
  },
  {
    name: 'step6-snapshot-boundary-off-by-one.ts',
    bug: 'The leader sends no snapshot to a follower that lacks only its last entry.',
    edits: [['nextIndex[peer] <= snapshot.index', 'nextIndex[peer] < snapshot.index']],
  },
  {
    name: 'step6-remembers-every-result.ts',
    bug: 'Sessions keep the result of every request, so snapshots grow without limit.',
    edits: [['    const { seq, value } = sessions[request.clientId];\n', '    const { seq, value } = sessions[request.clientId];\n    sessions[`${request.clientId}/${seq}`] = { seq, value };\n']],
  },
  {
    name: 'step6-snapshot-lowers-commit-index.ts',
    bug: 'A member that applies late installs a snapshot between lastApplied and commitIndex, and sets both to its index.',
    base: 'lab-ticks.js',
    edits: [['Math.max(this.memory.commitIndex, snapshot.index)', 'snapshot.index']],
  },
  {
    name: 'step6-own-snapshot-replaces-newer.ts',
    bug: 'A snapshot that a member prepared earlier replaces a newer one that it has since received.',
    base: 'lab-outbox.js',
    edits: [['  x.checkpoint = null;\n', '']],
  },
];

const efficiency = [
  {
    name: 'step7-no-hint-for-short-log.ts',
    bug: 'A rejection skips a conflicting term, but gives no hint if the log is too short.',
    edits: [['> lastIndex(raft)) return reject(raft, ctx, rpc.leaderId, lastIndex(raft) + 1)', '> lastIndex(raft)) return reject(raft, ctx, rpc.leaderId, rpc.prevLogIndex)']],
  },
  {
    name: 'step7-catches-up-entry-by-entry.ts',
    bug: 'The leader finds the conflict quickly, but then sends one entry per round trip.',
    base: 'lab-ticks.js',
    edits: [['BATCH_SIZE = 32', 'BATCH_SIZE = 1']],
  },
  {
    name: 'step7-counts-replies-at-heartbeat.ts',
    bug: 'The leader replicates at once, but counts the replies only at the next heartbeat.',
    edits: [
      ['    advanceCommitIndex(raft, ctx);\n', ''],
      ['  else broadcast(raft, ctx);\n', '  else {\n    advanceCommitIndex(raft, ctx);\n    broadcast(raft, ctx);\n  }\n'],
    ],
  },
  {
    name: 'step7-reply-echoes-request.ts',
    bug: 'Each reply contains its whole request, including the entries, which doubles the traffic.',
    isWithinBudget: true,
    edits: [['  accept(raft, ctx, rpc.leaderId, index);', "  ctx.send(rpc.leaderId, { ...rpc, type: 'AppendEntriesReply', success: true, matchIndex: index });"]],
  },
  {
    name: 'step7-retry-timers-never-stop.ts',
    bug: 'Each request starts a retry timer that is never canceled, so idle traffic grows with every write.',
    edits: [
      ['// Do not wait for the next heartbeat.', '\n  ctx.setTimer(`retry ${lastIndex(raft)}`, HEARTBEAT_MS);'],
      ['  else broadcast(raft, ctx);\n', "  else if (raft.volatile.role === 'leader') {\n    broadcast(raft, ctx);\n    ctx.setTimer(name, HEARTBEAT_MS);\n  }\n"],
    ],
  },
  {
    name: 'step7-reply-rewinds-pipeline.ts',
    bug: 'Each successful reply moves nextIndex back to matchIndex + 1, so the entries in flight are sent again.',
    edits: [['Math.max(nextIndex[from], rpc.matchIndex + 1)', 'rpc.matchIndex + 1']],
  },
];

const disk = [
  {
    name: 'step4-disk-saves-when-log-grows.ts',
    bug: 'A follower saves its log only if it has grown, and so misses replaced entries.',
    edits: [
      ['  let index = rpc.prevLogIndex;\n', '  const oldLength = persistent.log.length;\n  let index = rpc.prevLogIndex;\n'],
      ['if (rpc.entries.length > 0) ctx.persist()', 'if (persistent.log.length > oldLength) ctx.persist()'],
    ],
  },
  {
    name: 'step4-disk-no-op-unsaved.ts',
    bug: 'A leader saves client requests, but not its no-op.',
    base: 'lab-pre-vote.ts',
    edits: [['command });\n    ctx.persist();', 'command });\n    if (command !== null) ctx.persist();']],
  },
  {
    name: 'step4-disk-vote-saved-in-background.ts',
    bug: 'A member sends its vote while the write is still in progress.',
    base: 'lab-async.ts',
    edits: [['ctx.persist(); // The vote.', 'startWrite(raft, ctx);']],
  },
  {
    name: 'step4-disk-any-write-covers-log.ts',
    bug: 'A finished write counts for the entries that were appended after it began.',
    base: 'lab-async.ts',
    edits: [['extra.savedIndex = write.index', 'extra.savedIndex = lastIndex(raft)']],
  },
  {
    name: 'step4-disk-replacements-count-as-saved.ts',
    bug: 'Entries that replace saved ones count as saved.',
    base: 'lab-async.ts',
    edits: [['  extra.savedIndex = Math.min(extra.savedIndex, index);\n', '']],
  },
  {
    name: 'step4-disk-releases-whole-outbox.ts',
    bug: 'A finished write also releases the messages that are waiting for the next write.',
    base: 'lab-outbox.js',
    edits: [['release(ctx, x.writing.messages)', 'release(ctx, [...x.writing.messages, ...x.outbox.splice(0)])']],
  },
  {
    name: 'step4-disk-change-check-omits-vote.ts',
    bug: 'The check for unsaved changes ignores votedFor, so a vote is saved only together with a new term.',
    base: 'lab-outbox.js',
    edits: [['[p.currentTerm, p.votedFor, ', '[p.currentTerm, ']],
  },
  {
    name: 'step6-disk-received-snapshot-unsaved.ts',
    bug: 'A follower acknowledges a snapshot without saving it, so after a restart it is behind its matchIndex.',
    isSlow: true,
    edits: [["    ctx.persist(); // The leader's snapshot.\n", '']],
  },
];

const MANUAL_DISK = ['const HEARTBEAT_MS', 'export const manualDisk = true;\nconst HEARTBEAT_MS'];
const withManualDisk = (bug) => (['lab-async.ts', 'lab-outbox.js'].includes(bug.base) ? bug : { ...bug, edits: [...bug.edits, MANUAL_DISK] });

export default [...snapshots, ...efficiency, ...disk.map(withManualDisk)]
  .filter((bug) => !bug.isWithinBudget)
  .map((bug) => ({ base: 'lab-plain.ts', ...bug }));
