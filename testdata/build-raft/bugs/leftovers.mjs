// Mutants that once survived. Each mishandles a message or state from an earlier role.

const plain = (name, ...edits) => ({ name, base: 'lab-plain.ts', edits });
const background = (name, ...edits) => ({ name, base: 'lab-async.ts', edits });

const STALE_SNAPSHOT =
  '  if (term < raft.persistent.currentTerm) return reject(raft, ctx, leaderId, lastIndex(raft) + 1);';

export default [
  background('step4-disk-wins-again-after-restart', [" && raft.volatile.role === 'candidate'", '']),
  { ...plain('step6-follows-stale-snapshot', [STALE_SNAPSHOT, '']), test: 'late-snapshot' },
  plain('step6-acknowledges-stale-snapshot', [
    STALE_SNAPSHOT,
    'if (term < raft.persistent.currentTerm) return accept(raft, ctx, leaderId, snapshot.index);',
  ]),
  background('step6-disk-snapshot-keeps-writes', ['    extra.writes = [];', '']),
  background('step6-disk-snapshot-keeps-saved-index', [
    '    extra.savedIndex = lastIndex(raft);',
    '',
  ]),
  {
    name: 'step6-rejects-inside-snapshot-forever',
    base: 'lab-ticks.js',
    edits: [['index < this.base || ', '']],
  },
];
