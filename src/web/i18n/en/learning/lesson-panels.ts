/** English messages for the panels and the command transcript of guided lessons. */

export const englishLessonPanels = {
  member: 'member',
  down: 'down',
  log: {
    title: 'Raft log',
    index: 'index',
    uncommitted: 'uncommitted',
    committed: 'committed',
    applied: 'applied',
    noOp: 'no-op',
    startup: 'startup',
    snapshot: 'snapshot',
    upTo: (index: number): string => `to ${index}`,
    commit: 'commit',
    last: 'last entry',
    lastEntry: (term: number, index: number): string => `term ${term}, index ${index}`,
    copies: (index: number, copies: number, members: number): string =>
      copies === 0
        ? `No member has entry ${index}`
        : `Entry ${index} is on ${copies} of ${members} ${members === 1 ? 'member' : 'members'}`,
    conflict: (index: number): string => `The logs have different entries at index ${index}`,
    choose: (index: number): string => `Choose entry ${index}`,
    chooseHint: 'Choose a column to answer',
    chosen: 'your answer',
    correct: 'correct',
  },
  transcript: {
    title: 'Commands and output',
    waiting: 'waiting for a reply…',
    error: 'Error:',
    showEarlier: (count: number): string =>
      `Show ${count} earlier ${count === 1 ? 'command' : 'commands'}`,
    hideEarlier: 'Hide earlier commands',
    txn: { compares: 'If', success: 'Then', failure: 'Else' },
  },
};
