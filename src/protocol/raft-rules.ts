/** The rules on the rule card. Their IDs appear in lesson files, puzzle files and links. */

import type { BrokenRule } from '#base/broken-rule.ts';

/** The card's sections and their rules, in reading order. */
export const RULE_SECTIONS = {
  everyone: ['higher-term', 'lower-term', 'persist', 'restart', 'apply'],
  elections: ['election-timeout', 'campaign', 'win', 'yield', 'retry-election'],
  voting: ['one-vote', 'up-to-date', 'grant-vote'],
  leading: [
    'take-office',
    'heartbeat',
    'append-command',
    'replicate',
    'record-match',
    'back-up',
    'commit-majority',
    'commit-own-term',
  ],
  following: ['reset-timer', 'check-previous', 'truncate', 'append-new', 'follow-commit'],
  snapshots: ['take-snapshot', 'send-snapshot', 'snapshot-chunks', 'keep-log', 'install-snapshot'],
  clients: ['forward', 'no-op', 'confirm-read', 'deduplicate'],
  membership: ['one-change', 'joint-majority', 'learner'],
} as const;

export type RuleSection = keyof typeof RULE_SECTIONS;
export type RaftRule = (typeof RULE_SECTIONS)[RuleSection][number];

export const RAFT_RULES: readonly RaftRule[] = Object.values(RULE_SECTIONS).flat();

/** A rule that a member has just applied. */
export interface AppliedRule {
  readonly rule: RaftRule;
  readonly member: string;
}

export const isRaftRule = (id: string | undefined): id is RaftRule =>
  RAFT_RULES.some((rule) => rule === id);

/** The rule that each `--break` switch removes. */
export const RULE_BROKEN_BY: Readonly<Partial<Record<BrokenRule, RaftRule>>> = {
  'forget-vote-on-restart': 'restart',
  'vote-twice': 'one-vote',
  'vote-for-outdated-log': 'up-to-date',
  'commit-older-term': 'commit-own-term',
  'commit-without-majority': 'commit-majority',
  'ack-before-flush': 'persist',
  'keep-conflicting': 'truncate',
  'lead-into-higher-term': 'higher-term',
  'read-without-quorum': 'confirm-read',
  'many-conf-changes': 'one-change',
  'ignore-outgoing': 'joint-majority',
  'count-learners': 'learner',
  'skip-log-matching': 'check-previous',
  'no-empty-entry': 'no-op',
  'swap-applies': 'apply',
};

/** Returns whether members apply a rule all the time, even in an idle cluster. */
export const isRoutine = (rule: RaftRule): boolean =>
  rule === 'heartbeat' || rule === 'reset-timer';
