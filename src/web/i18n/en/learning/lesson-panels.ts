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
    compacted: (index: number, count: number, members: number): string =>
      `Entry ${index} is compacted on ${count} of ${members} members`,
    conflict: (index: number): string => `The logs have different entries at index ${index}`,
    choose: (index: number): string => `Choose entry ${index}`,
    chooseHint: 'Choose a column to answer',
    chosen: 'your answer',
    correct: 'correct',
  },
  store: {
    key: 'key',
    value: 'value',
    summary: (revision: number, member: string): string => `revision ${revision} on ${member}`,
    hidden: (count: number): string => `${count} more not shown`,
    unavailable: 'No member is running.',
  },
  keys: {
    title: 'Keys',
    lease: 'lease',
    empty: (prefix: string): string =>
      prefix === '' ? 'There are no keys.' : `No key starts with ${prefix}`,
    missing: 'does not exist',
    secondsLeft: (seconds: number): string => `${seconds} s left`,
  },
  history: {
    title: 'History',
    revision: 'revision',
    change: 'change',
    watchers: 'watch position',
    watching: (clients: readonly string[]): string => `← ${clients.join(', ')}`,
    empty: 'There are no changes yet.',
    kept: 'kept',
    compacted: (revision: number): string => `Revisions before ${revision} are compacted`,
    absent: {
      compacted: 'compacted, so it can no longer be read',
      future: 'does not exist yet',
      initial: 'the empty store',
      unlisted: 'changed none of these keys',
    },
    unchanged: 'has no stored changes',
  },
  sizes: {
    title: 'Database size',
    inUse: 'in use',
    free: 'free',
    quota: (size: string): string => `quota ${size}`,
    numbers: (size: string, inUse: string): string => `${size}, ${inUse} in use`,
    defragmenting: 'defragmenting',
  },
  disks: {
    title: 'Memory and disk',
    note: '* differs from the disk',
    memory: 'Memory',
    disk: 'Disk',
    term: 'term',
    vote: 'vote',
    lastIndex: 'last index',
    noVote: 'none',
    emptyMemory: 'empty (down)',
    emptyDisk: 'no readable log',
  },
  safety: {
    title: 'Safety properties',
    note: 'Raft paper, Figure 3',
    meanings: {
      'election-safety': 'At most one leader per term',
      'leader-append-only': 'A leader only adds to its log',
      'log-matching': 'Same index and term, same past',
      'leader-completeness': 'New leaders have all commits',
      'state-machine-safety': 'All apply the same entries',
    },
    violatedBy: (members: readonly string[], index: number): string =>
      `Violated: ${[...members, ...(index === 0 ? [] : [`entry ${index}`])].join(', ')}`,
    others: (names: readonly string[]): string => `Other violations: ${names.join(', ')}`,
  },
  transcript: {
    title: 'Commands and output',
    client: 'client',
    waiting: 'waiting for a reply…',
    error: 'Error:',
    showEarlier: (count: number): string =>
      `Show ${count} earlier ${count === 1 ? 'command' : 'commands'}`,
    hideEarlier: 'Hide earlier commands',
    txn: { compares: 'If', success: 'Then', failure: 'Else' },
  },
};
