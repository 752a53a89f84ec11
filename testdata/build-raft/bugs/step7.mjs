// Inefficient variants of correct/lab-plain.ts, as exact text replacements. `test` is the test that must fail, and `cause` is
// the last fact of its explanation.

const WAITS = ['  broadcast(raft, ctx); // Do not wait for the next heartbeat.\n', ''];
const NO_PIPELINE = ['rejects the next message.\n  nextIndex[peer] = lastIndex(raft) + 1;\n', 'rejects the next message.\n'];
const SEND_MORE = '  if (nextIndex[from] <= lastIndex(raft)) replicate(raft, ctx, from);';
const ONLY_AFTER_REJECTION = [SEND_MORE, '  if (!rpc.success) replicate(raft, ctx, from);'];
const heartbeat = (ms) => ['HEARTBEAT_MS = 100', `HEARTBEAT_MS = ${ms}`];

const BACKS_UP_BY_ONE = ['startOfTerm(raft, rpc.prevLogIndex))', 'rpc.prevLogIndex)'];
const DECREMENTS = ['Math.min(nextIndex[from], rpc.conflictIndex)', 'nextIndex[from] - 1'];
const NO_HINT = ['matchIndex: 0, conflictIndex }', 'matchIndex: 0 }'];
const refusesWrites = (condition) => ["if (volatile.role !== 'leader') return ctx.reply", `if (volatile.role !== 'leader' || ${condition}) return ctx.reply`];

/** Correct variations that make it harder to set up the test of log repair. */
export const STYLES = {
  savesVotesLater: [
    ['const HEARTBEAT_MS', 'export const manualDisk = true;\nconst HEARTBEAT_MS'],
    [
      '    ctx.persist(); // The vote.\n    resetElectionTimer(ctx);',
      '    ctx.persistLater(0);\n    (raft.volatile.extra.unsent ??= []).push([rpc.candidateId, rpc.term]);\n    return resetElectionTimer(ctx);',
    ],
    [
      '// The log, by absolute index',
      "export function onPersisted(raft, ctx) {\n  const [to, term] = raft.volatile.extra.unsent.shift();\n  ctx.send(to, { type: 'RequestVoteReply', term, voteGranted: true });\n}",
    ],
  ],
  waitsForFirstCommit: [
    ["  ctx.cancelTimer('election');\n", "  ctx.cancelTimer('election');\n  raft.persistent.log.push({ term: raft.persistent.currentTerm, command: null });\n  ctx.persist();\n"],
    refusesWrites('entryAt(raft, volatile.commitIndex).term < persistent.currentTerm'),
  ],
};

const bugs = [
  {
    name: 'step7-rapid-heartbeats.ts',
    bug: 'The leader sends a heartbeat every 10 ms.',
    test: 'idle-messages',
    cause: 'sent-on-timer',
    edits: [heartbeat(10)],
  },
  {
    name: 'step7-answers-every-reply.ts',
    bug: 'The leader answers every reply with another AppendEntries, which also postpones its heartbeat.',
    test: 'idle-messages',
    cause: 'sent-on-reply',
    edits: [
      ['    if (rpc.matchIndex <= matchIndex[from]) return;\n    matchIndex[from] = rpc.matchIndex;', '    matchIndex[from] = Math.max(matchIndex[from], rpc.matchIndex);'],
      [SEND_MORE, "  replicate(raft, ctx, from);\n  ctx.setTimer('heartbeat', HEARTBEAT_MS);"],
    ],
  },
  {
    name: 'step7-waits-for-heartbeat.ts',
    bug: 'A new entry is sent only with the next heartbeat.',
    test: 'write-time',
    cause: 'entry-waited-for-timer',
    edits: [WAITS],
  },
  {
    name: 'step7-waits-for-frequent-heartbeat.ts',
    bug: 'The same, with heartbeats as frequent as the budget for idle messages allows.',
    test: 'write-time',
    cause: 'entry-waited-for-timer',
    edits: [WAITS, heartbeat(45)],
  },
  {
    name: 'step7-commits-on-heartbeat.ts',
    bug: 'The leader counts acknowledgments only when its heartbeat timer expires.',
    test: 'write-time',
    cause: 'slow-commit',
    edits: [
      ['    advanceCommitIndex(raft, ctx);\n', ''],
      ['  else broadcast(raft, ctx);', '  else {\n    advanceCommitIndex(raft, ctx);\n    broadcast(raft, ctx);\n  }'],
    ],
  },
  {
    name: 'step7-applies-on-heartbeat.ts',
    bug: 'The leader applies committed entries only when its heartbeat timer expires.',
    test: 'write-time',
    cause: 'slow-reply',
    edits: [
      ['  applyCommitted(raft, ctx);\n', "  if (raft.volatile.role !== 'leader') applyCommitted(raft, ctx);\n"],
      ['  else broadcast(raft, ctx);', '  else broadcast(raft, ctx);\n  applyCommitted(raft, ctx);\n  compact(raft, ctx);'],
    ],
  },
  {
    name: 'step7-sends-whole-log.ts',
    bug: 'Every AppendEntries carries the whole log.',
    test: 'write-bytes',
    cause: 'resent-late',
    edits: [['prevLogIndex = nextIndex[peer] - 1', 'prevLogIndex = snapshotIndex(raft)']],
  },
  {
    name: 'step7-never-advances-next-index.ts',
    bug: 'An acknowledgment moves nextIndex no further than the snapshot.',
    test: 'write-bytes',
    cause: 'resent-late',
    edits: [NO_PIPELINE, ONLY_AFTER_REJECTION, ['nextIndex[from], rpc.matchIndex + 1)', 'nextIndex[from], Math.min(rpc.matchIndex, snapshotIndex(raft)) + 1)']],
  },
  {
    name: 'step7-resends-unacknowledged.ts',
    bug: 'Every request makes the leader send all unacknowledged entries again.',
    test: 'burst-bytes',
    cause: 'resent-in-flight',
    edits: [NO_PIPELINE, ONLY_AFTER_REJECTION],
  },
  {
    name: 'step7-resends-on-every-reply.ts',
    bug: 'A request sends only its own entry, but every acknowledgment sends all later entries again.',
    test: 'burst-bytes',
    cause: 'resent-on-reply',
    edits: [
      NO_PIPELINE,
      [WAITS[0], '  const next = { ...volatile.nextIndex };\n  for (const peer of ctx.peers) volatile.nextIndex[peer] = lastIndex(raft);\n  broadcast(raft, ctx);\n  volatile.nextIndex = next;\n'],
    ],
  },
  {
    name: 'step7-retries-too-soon.ts',
    bug: 'The leader repeats uncommitted entries every 2 ms, which is less than a round trip.',
    test: 'write-bytes',
    cause: 'resent-on-timer',
    edits: [NO_PIPELINE, ["setTimer('heartbeat', HEARTBEAT_MS)", "setTimer('heartbeat', raft.volatile.commitIndex < lastIndex(raft) ? 2 : HEARTBEAT_MS)"]],
  },
  {
    name: 'step7-success-lowers-next-index.ts',
    bug: 'An acknowledgment moves nextIndex back to entries that are in flight.',
    test: 'burst-bytes',
    cause: 'resent-after-success',
    edits: [['Math.max(nextIndex[from], rpc.matchIndex + 1)', 'rpc.matchIndex + 1']],
  },
  {
    name: 'step7-backs-up-by-one.ts',
    bug: 'Each rejection moves nextIndex back by one entry.',
    test: 'repair-messages',
    cause: 'hint-too-short',
    edits: [BACKS_UP_BY_ONE],
  },
  {
    name: 'step7-backs-up-by-one-and-saves-votes-later.ts',
    bug: 'The same, with votes that wait for a background write.',
    test: 'repair-messages',
    cause: 'hint-too-short',
    edits: [BACKS_UP_BY_ONE, ...STYLES.savesVotesLater],
  },
  {
    name: 'step7-ignores-conflict-index.ts',
    bug: 'The leader only decrements nextIndex, although the rejection has a conflictIndex.',
    test: 'repair-messages',
    cause: 'hint-ignored',
    edits: [DECREMENTS],
  },
  {
    name: 'step7-repeats-probe.ts',
    bug: 'Rejections have no conflictIndex, and pipelining undoes each decrement of nextIndex.',
    test: 'repair-messages',
    cause: 'probe-repeated',
    edits: [DECREMENTS, NO_HINT],
  },
  {
    name: 'step7-no-conflict-index.ts',
    bug: 'Rejections have no conflictIndex, so the leader goes back one entry at a time.',
    test: 'repair-messages',
    cause: 'constant-backup',
    edits: [DECREMENTS, NO_HINT, NO_PIPELINE],
  },
  {
    name: 'step7-one-entry-per-message.ts',
    bug: 'An AppendEntries carries at most one entry.',
    test: 'repair-messages',
    cause: 'slow-transfer',
    edits: [NO_PIPELINE, ['entriesAfter(raft, prevLogIndex)', 'entriesAfter(raft, prevLogIndex).slice(0, 1)']],
  },
  {
    name: 'step7-long-timeouts.ts',
    bug: 'Election timeouts are 6 to 12 s.',
    test: 'failover-time',
    cause: 'late-campaign',
    edits: [['ELECTION_MS = 400', 'ELECTION_MS = 6000']],
  },
  {
    name: 'step7-refused-vote-resets-timer.ts',
    bug: 'Every RequestVote resets the election timer, even if the vote is refused.',
    test: 'starvation',
    cause: 'reset-without-vote',
    edits: [['  if (voteGranted) {\n', "  if (raft.volatile.role !== 'leader') resetElectionTimer(ctx);\n  if (voteGranted) {\n"]],
  },
  {
    name: 'step7-any-term-resets-timer.ts',
    bug: 'Every higher term resets the election timer.',
    test: 'starvation',
    cause: 'reset-without-vote',
    edits: [['  persistent.currentTerm = term;\n', '  persistent.currentTerm = term;\n  resetElectionTimer(ctx);\n']],
  },
];

export default bugs.map((bug) => ({ ...bug, base: 'lab-plain.ts' }));
