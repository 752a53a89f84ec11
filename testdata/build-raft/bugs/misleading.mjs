// Model-written mistakes that once passed, or whose explanation pointed away from the cause.

const bug = (name, base, test, ...edits) => ({ name, base, test, edits });

export default [
  bug('step2-commits-past-batch', 'lab-ticks.js', 'long-logs', [
    'Math.min(decided, index)',
    'Math.min(decided, this.log.end)',
  ]),
  bug('step2-announces-last-index-as-commit', 'lab-pre-vote.ts', 'late-messages', [
    'entries, commit: soft.commitIndex',
    'entries, commit: lastIndex()',
  ]),
  bug('step3-sends-current-term-as-last', 'lab-ticks.js', 'outdated-candidate', [
    '[this.log.end, this.log.at(this.log.end).term]',
    '[this.log.end, this.disk.currentTerm]',
  ]),
  bug('step4-disk-marks-current-state-saved', 'lab-outbox.js', 'unsaved-entries',
    ['onPersisted = handler(({ x, ctx })', 'onPersisted = handler(({ p, x, ctx })'],
    ['x.saved = x.writing.version;', 'x.saved = version(p);'],
  ),
];
