/** English messages for the rule card. */

import { englishRuleText } from '#i18n/en/rules/rule-text.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishRules = defineNamespace('rules', {
  title: 'Rule card',
  about: 'The Raft algorithm, as the rules that each member follows.',
  heading: 'Roles and rules',
  rules: englishRuleText,
  sections: {
    everyone: 'Every member',
    elections: 'Elections',
    voting: 'Voting',
    leading: 'Leader',
    following: 'Follower',
    snapshots: 'Snapshots',
    clients: 'Clients',
    membership: 'Membership',
  },
  without: 'Without it:',
  inEtcd: 'In etcd:',
  missing: 'Switched off',
  lesson: (title: string, step: number): string => `Lesson: ${title}, step ${step}`,
  puzzle: 'Break it yourself',
  example: 'Watch it break',
  scope: 'Rules to show',
  learned: (count: number): string => `Learned so far (${count})`,
  all: (count: number): string => `All ${count} rules`,
  expand: 'Show details',
  print: 'Print',
  openPage: 'Open the printable card',
  added: 'Just learned',
  inUse: 'Rules in use',
  idle: 'A rule lights up when a member applies it.',
  open: (count: number): string => `Rule card (${count})`,
  members: (count: number): string => `${count} members`,
  roles: {
    title: 'Roles',
    follower: 'Follower',
    candidate: 'Candidate',
    leader: 'Leader',
    description:
      'A member starts as a follower, and becomes a candidate when it times out. A candidate becomes the leader with a majority, retries if there is no winner, or follows the winner. A higher term makes any member a follower.',
    arrows: {
      restart: 'starts',
      'election-timeout': 'times out',
      'retry-election': 'no winner: retries',
      win: 'wins a majority',
      yield: 'sees a winner or a higher term',
      'higher-term': 'sees a higher term',
    },
  },
  fields: {
    persistent: {
      title: 'State that survives a crash',
      items: [
        '`currentTerm`: the highest term seen, at first 0',
        '`votedFor`: the member chosen in that term, or null',
        '`log`: entries with a `term` and a `command`, from index 1',
      ],
    },
    volatile: {
      title: 'State that a crash resets',
      items: [
        '`commitIndex`: the last entry known to be committed, at first 0',
        '`lastApplied`: the last entry applied, at first 0',
        '`nextIndex[peer]`: where the leader’s next batch starts',
        '`matchIndex[peer]`: how much of the leader’s log the peer has confirmed',
      ],
    },
    vote: {
      title: 'RequestVote',
      items: [
        '`term`, `candidateId`: the sender',
        '`lastLogIndex`, `lastLogTerm`: its last entry',
        'Reply: `term`, `voteGranted`',
      ],
    },
    append: {
      title: 'AppendEntries',
      items: [
        '`term`, `leaderId`: the sender',
        '`entries`: the batch, empty in a heartbeat',
        '`prevLogIndex`, `prevLogTerm`: the entry before it',
        '`leaderCommit`: the sender’s commit index',
        'Reply: `term`, `success`',
      ],
    },
    snapshot: {
      title: 'InstallSnapshot',
      items: [
        '`term`, `leaderId`: the sender',
        '`lastIncludedIndex`, `lastIncludedTerm`: the last entry covered',
        '`data`, `offset`, `done`: a chunk, its position, and whether it is the last',
        'Reply: `term`',
      ],
    },
  },
  api: {
    about:
      'These are the rules of the paper’s Figure 2, with the names that your code uses and the checks that late and duplicate messages require.',
    persistent:
      'These are in `state.persistent`, which is saved for you. `log[0]` is a placeholder, so the last index is `log.length - 1`.',
    volatile:
      'These are in `state.volatile`, with `role` and `leaderId`. Every member starts as a follower with no known leader.',
    append: 'Your reply also has `matchIndex`.',
  },
});
