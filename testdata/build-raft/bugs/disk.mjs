// Model-written mistakes with the manual disk, as edits of three correct solutions.

const bugOf =
  (base, ...common) =>
  (step, name, ...edits) => ({
    name: `step${step}-disk-${name}`,
    base,
    edits: [...common, ...edits],
  });
const plain = bugOf('lab-plain.ts', [
  'export function onStart',
  'export const manualDisk = true;\nexport function onStart',
]);
const background = bugOf('lab-async.ts');
const outbox = bugOf('lab-outbox.js');

const VOTE = 'ctx.persist(); // The vote.';
const CANDIDACY = "ctx.persist(); // The candidate's term and its own vote.";
const SNAPSHOT = "ctx.persist(); // The leader's snapshot.";
const APPEND = 'if (rpc.entries.length > 0) ctx.persist();';
const ACKNOWLEDGE_ALL =
  "ctx.send(rpc.leaderId, { type: 'AppendEntriesReply', term: rpc.term, success: true, matchIndex: extra.verifiedIndex });";
const POST = "post(node, from, { type: 'vote' });";

export default [
  // Missing writes
  plain(4, 'vote-not-saved', [VOTE, '']),
  plain(4, 'candidacy-not-saved', [CANDIDACY, '']),
  plain(4, 'follower-does-not-save', [APPEND, '']),
  plain(4, 'leader-does-not-save', ['ctx.persist(); // The leader counts its own copy.', '']),
  plain(
    4,
    'saves-only-longer-log',
    [APPEND, 'if (lastIndex(raft) > oldLast) ctx.persist();'],
    [
      'let index = rpc.prevLogIndex;',
      'let index = rpc.prevLogIndex;\n  const oldLast = lastIndex(raft);',
    ],
  ),
  plain(6, 'snapshot-not-saved', [SNAPSHOT, '']),
  outbox(4, 'vote-is-no-change', [
    'p.currentTerm, p.votedFor, first(p)',
    'p.currentTerm, first(p)',
  ]),
  outbox(4, 'replacement-is-no-change', [', termAt(p, last(p))].join()', '].join()']),

  // Not waiting for a write
  background(4, 'votes-during-write', [VOTE, 'startWrite(raft, ctx);']),
  background(4, 'wins-during-write', [CANDIDACY, 'startWrite(raft, ctx);']),
  background(4, 'acknowledges-during-write', [
    '// `onPersisted` sends the reply.',
    ACKNOWLEDGE_ALL,
  ]),
  background(4, 'heartbeat-acknowledges-memory', [
    'acknowledge(raft, ctx); // There is nothing to write.',
    `if (rpc.entries.length === 0) ${ACKNOWLEDGE_ALL} else acknowledge(raft, ctx);`,
  ]),
  background(4, 'repeat-acknowledges-memory', [
    'acknowledge(raft, ctx); // There is nothing to write.',
    `if (rpc.entries.length > 0) ${ACKNOWLEDGE_ALL} else acknowledge(raft, ctx);`,
  ]),
  background(4, 'leader-counts-memory', [
    '[extra.savedIndex, ...ctx.peers',
    '[lastIndex(raft), ...ctx.peers',
  ]),
  background(
    6,
    'acknowledges-snapshot-during-write',
    [SNAPSHOT, 'startWrite(raft, ctx);'],
  ),
  outbox(4, 'repeated-vote-skips-outbox', [
    'p.votedFor = from;',
    "if (p.votedFor === from) return node.ctx.send(from, { type: 'vote', term: p.currentTerm });\n    p.votedFor = from;",
  ]),
  outbox(4, 'vote-skips-outbox', [
    POST,
    "node.ctx.send(from, { type: 'vote', term: p.currentTerm });",
  ]),

  // Misreading a completed write
  background(4, 'acknowledges-replaced-write', [
    'for (const write of extra.writes) write.index = Math.min(write.index, index);',
    '',
  ]),
  background(4, 'saved-index-survives-truncation', [
    'extra.savedIndex = Math.min(extra.savedIndex, index);',
    '',
  ]),
  background(4, 'write-covers-later-entries', [
    'extra.savedIndex = write.index;',
    'extra.savedIndex = lastIndex(raft);',
  ]),
  outbox(4, 'releases-later-messages', [
    'release(ctx, x.writing.messages);',
    'release(ctx, [...x.writing.messages, ...x.outbox.splice(0)]);',
  ]),
];
