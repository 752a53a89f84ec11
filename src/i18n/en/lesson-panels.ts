/** English messages for the panels and the command transcript of guided lessons. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishLessonPanels = defineNamespace('lesson-panels', {
  member: 'member',
  down: 'down',
  log: {
    facts: (commit: number, term: number, index: number): string =>
      `commit ${commit} · last: term ${term}, index ${index}`,
    members: (count: number): string => `${count} ${count === 1 ? 'member' : 'members'}`,
    voters: (count: number): string => `${count} ${count === 1 ? 'voter' : 'voters'}`,
    entry: (index: number, term: number | undefined): string =>
      term === undefined ? `Entry ${index}` : `Entry ${index} (term ${term})`,
    copies: (entry: string, copies: number, group: string, quorum: number | undefined): string =>
      `${entry} is on ${copies} of ${group}${quorum === undefined ? '' : copies < quorum ? ', no majority' : ', a majority'}`,
    compacted: (index: number, count: number, group: string): string =>
      `Entry ${index} is compacted on ${count} of ${group}`,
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
    watchers: 'next for watcher',
    waiting: (clients: readonly string[]): string => `← next for ${clients.join(', ')}`,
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
  majorities: {
    title: 'Two majorities',
    size: 'Members',
    help: 'Drag the tiles sideways, or press to add or remove one.',
    enough: (has: number, of: number): string => `✓ ${has} of ${of}`,
    short: (has: number, of: number, needs: number): string => `${has} of ${of}, needs ${needs}`,
    stored: {
      label: 'Stored the entry',
      mark: 'entry',
      tooFew: 'Too few copies. The entry isn’t committed, so no client was promised anything.',
    },
    voted: {
      label: 'Voted for the new leader',
      mark: 'vote',
      tooFew: 'Too few votes. The candidate isn’t elected, so it can’t overwrite anything.',
    },
    shared: (count: number): string =>
      `${count} members are in both groups. Can you get that to zero?`,
    farthest: (shared: readonly string[], quorum: number, size: number): string =>
      `${shared.join(' and ')} ${shared.length === 1 ? 'is' : 'are'} still in both. Separate groups would take ${quorum} + ${quorum} members, and there are only ${size}.`,
  },
  joint: {
    title: 'Old: etcd-1 to etcd-3. New: all five.',
    pair: 'Configurations of candidates A and B',
    names: { old: 'old', joint: 'joint', new: 'new' },
    votes: (candidate: string, configuration: string): string =>
      `Votes for ${candidate} (${configuration})`,
    loses: (candidate: string): string =>
      `${candidate} lacks a majority that it needs, so it isn’t elected.`,
    shared: (shared: readonly string[]): string =>
      `With these votes, ${shared.join(', ')} would have to vote twice.`,
    split: 'Two leaders in one term! Both won, and no member voted twice.',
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
    emptyMemory: (status: string): string => `empty (${status})`,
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
    /** Lessons capitalize the names of these properties, as the paper does. */
    name: (name: string): string => name.replaceAll(/\b[a-z]/g, (first) => first.toUpperCase()),
    violations: {
      'election-safety': (members: readonly string[]): string =>
        `Violated: ${members.join(' and ')} led the same term`,
      'leader-append-only': ([leader]: readonly string[], index: number): string =>
        `Violated: ${leader} overwrote its entry ${index}`,
      'log-matching': (members: readonly string[], index: number): string =>
        `Violated: ${members.join(' and ')} differ before entry ${index}`,
      'leader-completeness': ([leader]: readonly string[], index: number): string =>
        `Violated: leader ${leader} lacks committed entry ${index}`,
      'state-machine-safety': (members: readonly string[], index: number): string =>
        members.length === 1
          ? `Violated: ${members[0]} went past its log or commit index`
          : `Violated: ${members.join(' and ')} disagree${index === 0 ? '' : ` on entry ${index}`}`,
    },
    others: (names: readonly string[]): string => `Other violations: ${names.join(', ')}`,
  },
  transcript: {
    title: 'Commands and output',
    client: 'client',
    waiting: 'no output yet…',
    error: 'Error:',
    showEarlier: (count: number): string =>
      `Show ${count} earlier ${count === 1 ? 'command' : 'commands'}`,
    hideEarlier: 'Hide earlier commands',
    txn: { compares: 'If', success: 'Then', failure: 'Else' },
    outcomes: { true: '✓ true', false: '✕ false', ran: 'ran', skipped: 'skipped' },
  },
});
