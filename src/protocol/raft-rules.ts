/** The rules on the rule card. Their IDs appear in lesson files, puzzle files and links. */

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
