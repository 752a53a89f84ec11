/** English messages for "Can this happen?". */

import { formatRuleViolation } from '#analysis/reachability/format.ts';
import type { ExampleName } from '#analysis/reachability/examples.ts';
import type { ReplicationStep } from '#analysis/reachability/run.ts';
import type { Rule } from '#analysis/reachability/rules.ts';

const EXAMPLES: Readonly<Record<ExampleName, string>> = {
  'figure-7': 'Logs when a new leader is elected (figure 7 of the paper)',
  'figure-8': 'An old entry on a majority (figure 8)',
  'terms-fall': 'A log whose terms decrease',
  'two-leaders': 'Two leaders at once',
  'lost-commit': 'A committed entry that the new leader lacks',
};

/** General statement of each rule, independent of where it is violated. */
const RULES: Readonly<Record<Rule, string>> = {
  'no-holes': 'A log has no gaps.',
  'terms-never-fall': 'Terms never decrease within a log.',
  'one-past': 'Logs that share an entry agree on everything before it.',
  'one-leader': 'A term has at most one leader.',
  'own-term':
    'A member’s term is at least the term of its last entry, and a leader’s term is the one it was elected in.',
  'leader-runs': 'A member that is down cannot be the leader.',
  'leader-has-its-term': 'A leader has all entries of its term.',
  'committed-stays': 'Committed entries are never lost.',
  'majority-elects':
    'A leader needs votes from a quorum whose logs are no more up to date than its own.',
};

const entries = (from: number, to: number): string =>
  from === to ? `entry ${from}` : `entries ${from} to ${to}`;

export const englishReachability = {
  title: 'Can this happen?',
  about:
    'Sketch each member’s log, where each number is an entry’s term. Set the roles and terms, and mark members that are down. The result is a run that reaches this state, or the Raft rule that prevents it.',
  keys: 'With an entry selected, type a digit to set its term, + or − to change it, c to commit up to it, or Delete to remove it. Arrow keys move the selection.',
  ask: 'Can this happen?',
  present: 'Load current cluster',
  example: 'Load an example…',
  examples: EXAMPLES,
  addMember: 'Add a member',
  removeMember: (name: string): string => `Remove ${name}`,
  addEntry: (name: string): string => `Add an entry to ${name}`,
  role: (name: string): string => `Role of ${name}`,
  anyRole: 'any role',
  inTerm: (term: number): string => `in term ${term}`,
  dead: 'down',
  isDead: (name: string): string => `${name} is down`,
  anyLog: 'any log',
  leads: (term: number): string => `leader in term ${term}`,
  entry: (name: string, index: number, term: number, isCommitted: boolean): string =>
    `${name}, entry ${index}: ${term === 0 ? 'missing' : `term ${term}`}${isCommitted ? ', committed' : ''}`,
  lower: 'Lower term',
  higher: 'Higher term',
  commit: 'Commit up to here',
  hole: 'Missing',
  remove: 'Remove',
  chosen: (name: string, index: number): string => `${name}, entry ${index}`,
  noneChosen: 'Select an entry to edit it.',
  fromCluster: (leftOut: number, lower: number): string =>
    [
      leftOut === 0 ? '' : `The first ${leftOut} entries, which all members share, are omitted.`,
      lower === 0 ? '' : `Terms are ${lower} lower than in the cluster.`,
    ]
      .filter(Boolean)
      .join(' '),
  tooMuch: 'The current cluster’s logs differ by too many entries to fit in the editor.',
  working: 'Searching for a run…',
  cancel: 'Cancel',
  possible: 'Yes. This run reaches the state:',
  impossible: 'No.',
  notFound: (steps: number): string =>
    `In ${steps} steps, the search found neither a run that reaches this state nor a proof that none exists. It may still be possible.`,
  notPlayed: 'No rule forbids it, but the simulator could not reproduce the run that was found.',
  play: 'Replay this run',
  playing: 'Replaying…',
  part: 'The smallest impossible subset:',
  rules: RULES,
  breach: formatRuleViolation,
  elected: (term: number, leader: string, voters: readonly string[]): string =>
    `Term ${term}: ${voters.join(', ')} elect ${leader}.`,
  comesAlone: (name: string, term: number): string =>
    `${name} moves to term ${term}: it starts an election, but its vote requests are lost.`,
  die: (names: readonly string[]): string =>
    `${names.join(', ')} ${names.length === 1 ? 'goes down' : 'go down'}.`,
  writes: (from: number, to: number): string =>
    to < from ? 'It appends no entries.' : `It appends ${entries(from, to)}.`,
  reaches: (members: readonly string[], { length, commits }: ReplicationStep): string =>
    `${members.join(', ')} ${members.length === 1 ? 'receives' : 'receive'} its log up to entry ${length}${commits ? ', which commits it' : ''}.`,
};
