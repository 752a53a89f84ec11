// Model-written mistakes that no directed scenario aims at. The schedule search has to find them.

const bug = (name, base, test, ...edits) => ({ name, base, test, edits });

export default [
  bug(
    'step4-search-late-vote',
    'lab-plain.ts',
    'random-crashes',
    [
      'ctx.persist(); // The vote.\n    resetElectionTimer(ctx);',
      'ctx.persistLater(ctx.peers.indexOf(rpc.candidateId));\n    return resetElectionTimer(ctx);',
    ],
    [
      'export function onStart',
      `export const manualDisk = true;

export function onPersisted(raft: Raft, ctx: Ctx, tag: number): void {
  ctx.send(ctx.peers[tag], { type: 'RequestVoteReply', term: raft.persistent.currentTerm, voteGranted: true });
}

export function onStart`,
    ],
  ),
  bug('step5-search-empty-result', 'lab-plain.ts', 'random-requests', [
    'const isNew = request.seq',
    'const isNew = !sessions[request.clientId]?.value || request.seq',
  ]),
  bug('step5-search-figure-8-by-read', 'lab-versions.js', 'random-requests', [
    ' && termAt(s, n) === s.persistent.currentTerm',
    '',
  ]),
  bug('step3-search-log-positions-compared-as-arrays', 'lab-outbox.js', 'random-partitions', [
    '(logTerm - termAt(p, last(p)) || index - last(p)) < 0',
    '[logTerm, index] < [termAt(p, last(p)), last(p)]',
  ]),
  bug('step5-search-old-duplicate-rewinds-session', 'lab-async.ts', 'random-requests', [
    'ctx.apply(volatile.lastApplied) };\n',
    'ctx.apply(volatile.lastApplied) };\n    sessions[clientId].seq = seq;\n',
  ]),
  bug(
    'step5-search-verified-index-survives-campaign',
    'lab-async.ts',
    'random-requests',
    ['  volatile.extra.verifiedIndex = 0;\n', ''],
    [
      '    enterTerm(raft, ctx, rpc.term);\n',
      '    enterTerm(raft, ctx, rpc.term);\n    raft.volatile.extra.verifiedIndex = 0;\n',
    ],
  ),
  // A leader counts its own copy by an index from an earlier term, although its log was cut since.
  bug('step6-search-own-match-survives-election', 'lab-versions.js', 'random-snapshots', [
    '  v.extra.ownMatch = 0;\n',
    '',
  ]),
  bug(
    'step6-search-own-match-index-survives-truncation',
    'lab-async.ts',
    'random-snapshots',
    ['[extra.savedIndex, ...ctx.peers', '[matchIndex[ctx.id] ?? 0, ...ctx.peers'],
    [
      "  if (role === 'leader') advanceCommitIndex(raft, ctx);",
      `  if (role === 'leader') raft.volatile.matchIndex[ctx.id] = write.index;
  if (role === 'leader') advanceCommitIndex(raft, ctx);`,
    ],
    ['    extra.writes = [];', '    extra.writes = [];\n    raft.volatile.matchIndex[ctx.id] = 0;'],
  ),
];
