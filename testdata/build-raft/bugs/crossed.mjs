// Model-written mistakes that show only when two themes meet, such as a lost reply and a snapshot.

const bugOf =
  (base, ...common) =>
  (name, ...edits) => ({ name, base, edits: [...common, ...edits] });
const plain = bugOf('lab-plain.ts');
const manual = bugOf('lab-plain.ts', [
  'export function onStart',
  'export const manualDisk = true;\nexport function onStart',
]);
const background = bugOf('lab-async.ts');
const preVote = bugOf('lab-pre-vote.ts');

const STORE = '  let index = rpc.prevLogIndex;';
const acceptsIf = (condition) => [
  STORE,
  `  if (${condition}) return accept(raft, ctx, rpc.leaderId, rpc.prevLogIndex + rpc.entries.length);\n${STORE}`,
];
const INSIDE = 'rpc.prevLogIndex < snapshotIndex(raft)';
const WAITS_FOR_REPLIES = ['  nextIndex[peer] = lastIndex(raft) + 1;\n}', '}'];
const IS_NEWS = '  if (snapshot.index > raft.volatile.commitIndex) {';
const NEW_TERM = 'ctx.persist(); // The new term.';
const STEP_DOWN = 'stepDown(raft, ctx, rpc.term);';
const NOTES_NEW_TERM = [
  '  if (rpc.term > raft.persistent.currentTerm)',
  '  const isNewTerm = rpc.term > raft.persistent.currentTerm;\n  if (isNewTerm)',
];
const FIND_NEW = '  const firstNew =';

const SLOW = [
  'crossed-term-not-saved',
  'only-for-votes',
  'without-pipelining',
  'rejects-inside-snapshot',
  'background-accepts-inside-snapshot',
  'snapshot-within-log',
  'probe-inside-snapshot-rejected',
  'full-batch-of-earlier-term',
];

/** Names the test that must catch these bugs. */
const caughtBy = (test, ...bugs) =>
  bugs.map((bug) => ({ ...bug, test, isSlow: SLOW.some((end) => bug.name.endsWith(end)) }));

export default [
  ...caughtBy(
    'deposed-leaders',
    preVote('step1-crossed-timer-lapses-while-leading', ["'leader') checkQuorum();", "'leader') return;"]),
  ),
  ...caughtBy(
    'late-messages',
    preVote('step2-crossed-late-rejection-goes-below-match', ['Math.max(progress.match, possibleMatch(rpc))', 'possibleMatch(rpc)']),
  ),
  ...caughtBy(
    'figure-8',
    preVote('step3-crossed-commits-full-batch-of-earlier-term', [' && termOf(index) === hard.currentTerm; index--', '; index--']),
  ),
  ...caughtBy(
    'late-snapshot',
    background('step6-crossed-background-installs-outdated-snapshot', ['snapshot.index > commitIndex', 'snapshot.index > baseIndex(raft)']),
    plain('step6-crossed-installs-outdated-snapshot', [IS_NEWS, '  if (snapshot.index > snapshotIndex(raft)) {']),
  ),
  ...caughtBy(
    'lagging-follower',
    plain(
      'step2-crossed-accepts-before-commit-index',
      acceptsIf('rpc.prevLogIndex < volatile.commitIndex'),
    ),
    plain(
      'step2-crossed-accepts-known-prefix',
      acceptsIf(
        'rpc.entries.length > 0 && entryAt(raft, rpc.prevLogIndex + 1)?.term === rpc.entries[0].term',
      ),
    ),
  ),
  ...caughtBy(
    'matching-snapshot',
    preVote('step6-crossed-probe-inside-snapshot-rejected', ['rpc.index < soft.commitIndex', 'false']),
    preVote('step6-crossed-fresh-snapshot-discards-suffix', [' || termOf(snapshot.index) === snapshot.term', '']),
    plain('step6-crossed-accepts-inside-snapshot', acceptsIf(INSIDE)),
    plain(
      'step6-crossed-accepts-inside-snapshot-without-pipelining',
      acceptsIf(INSIDE),
      WAITS_FOR_REPLIES,
    ),
    plain(
      'step6-crossed-rejects-inside-snapshot',
      [
        STORE,
        `  if (${INSIDE}) return reject(raft, ctx, rpc.leaderId, lastIndex(raft) + 1);\n${STORE}`,
      ],
      WAITS_FOR_REPLIES,
    ),
    plain('step6-crossed-stops-inside-snapshot', [
      'if (index <= snapshotIndex(raft)) continue;',
      'if (index <= snapshotIndex(raft)) { index = rpc.prevLogIndex + rpc.entries.length; break; }',
    ]),
    background('step6-crossed-background-accepts-inside-snapshot', [
      FIND_NEW,
      `  if (rpc.prevLogIndex < baseIndex(raft)) return ctx.send(rpc.leaderId, { type: 'AppendEntriesReply', term: rpc.term, success: true, matchIndex: extra.verifiedIndex });\n${FIND_NEW}`,
    ]),
    manual('step6-crossed-saves-only-after-snapshot', [
      'if (rpc.entries.length > 0) ctx.persist();',
      'if (rpc.entries.length > 0 && rpc.prevLogIndex >= snapshotIndex(raft)) ctx.persist();',
    ]),
  ),
  ...caughtBy(
    'compacting-leaders',
    plain(
      'step6-crossed-accepts-at-snapshot',
      acceptsIf('persistent.snapshot && rpc.prevLogIndex === snapshotIndex(raft)'),
    ),
    plain('step6-crossed-skips-snapshot-within-log', [
      IS_NEWS,
      '  if (snapshot.index > lastIndex(raft)) {',
    ]),
  ),
  ...caughtBy(
    'conflict-after-snapshot',
    plain('step6-crossed-repeated-snapshot-counts-whole-log', [
      IS_NEWS,
      `  if (snapshot.index <= raft.volatile.commitIndex) return accept(raft, ctx, leaderId, lastIndex(raft));\n${IS_NEWS}`,
    ]),
  ),
  ...caughtBy(
    'slow-disks',
    manual('step4-crossed-term-not-saved', [NEW_TERM, '']),
    manual(
      'step4-crossed-term-saved-only-for-votes',
      [NEW_TERM, ''],
      ['  const isFree =', '  ctx.persist();\n  const isFree ='],
    ),
    manual(
      'step4-crossed-term-of-refused-vote-not-saved',
      [NEW_TERM, ''],
      [STEP_DOWN, `${STEP_DOWN}\n  if (isNewTerm && rpc.type !== 'RequestVote') ctx.persist();`],
      NOTES_NEW_TERM,
    ),
    manual(
      'step4-crossed-term-of-reply-not-saved',
      [NEW_TERM, ''],
      [STEP_DOWN, `${STEP_DOWN}\n  if (isNewTerm && !rpc.type.endsWith('Reply')) ctx.persist();`],
      NOTES_NEW_TERM,
    ),
    background('step4-crossed-background-term-not-saved', [NEW_TERM, '']),
    background('step4-crossed-answers-while-saving-term', [NEW_TERM, 'startWrite(raft, ctx);']),
  ),
  ...caughtBy(
    'unsaved-snapshot',
    manual(
      'step6-crossed-conflicting-snapshot-not-saved',
      ["ctx.persist(); // The leader's snapshot.", 'if (isLonger) ctx.persist();'],
      [IS_NEWS, `  const isLonger = snapshot.index > lastIndex(raft);\n${IS_NEWS}`],
    ),
    background('step6-crossed-write-completes-after-snapshot', ['write === undefined || ', '']),
  ),
  background('step4-crossed-write-completes-without-leader', [
    'else if (leaderId !== null) ack',
    'else ack',
  ]),
];
