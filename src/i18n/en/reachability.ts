/** English messages for "Can this happen?". */

import { formatRuleViolation } from '#analysis/reachability/format.ts';
import type { ExampleName } from '#analysis/reachability/examples.ts';
import type { Rule } from '#analysis/reachability/rules.ts';
import type { RunStep, SketchScenario } from '#analysis/reachability/steps.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

const EXAMPLES: Readonly<Record<ExampleName, string>> = {
  'figure-7': 'Logs when a new leader is elected (figure 7 of the paper)',
  'figure-8': 'An old entry on a majority (figure 8)',
  'terms-fall': 'A log whose terms decrease',
  'two-leaders': 'Two leaders at once',
  'lost-commit': 'A committed entry that the new leader lacks',
};

/** Why each example is interesting. */
const QUESTIONS: Readonly<Record<ExampleName, string>> = {
  'figure-7':
    'The followers lack entries, have extra ones, or both: can crashes alone leave logs this different?',
  'figure-8':
    'Entry 2 (term 2) is on three of five members but is not committed, because S5, whose log ends in the higher term 3, could still be elected and overwrite it.',
  'terms-fall':
    'An entry from term 2 follows one from term 3: can an old leader append after a newer one?',
  'two-leaders': 'S1 and S2 both act as leader, in different terms: does Raft allow that?',
  'lost-commit':
    'S1 has committed entry 2 (term 1), but the leader S2 has a different entry there: can a committed write be lost?',
};

const STEP_ACTIONS = {
  elect: 'is elected',
  append: 'appends',
  replicate: 'replicates',
  campaign: 'starts an election',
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

const list = (names: readonly string[]): string => new Intl.ListFormat('en').format(names);

export const englishReachability = defineNamespace('reachability', {
  title: 'Cluster state',
  about: 'Each row is a member’s log, and each number is the term of an entry.',
  keys: 'With an entry selected, type a digit to set its term, + or − to change it, c to commit up to it, or Delete to remove it. Arrow keys move the selection.',
  ask: 'Can this happen?',
  present: 'Load current cluster',
  example: 'Load an example…',
  examples: EXAMPLES,
  questions: QUESTIONS,
  position: {
    present: 'Present this position',
    share: 'Share this position',
    shifted: (entries: number, terms: number): string =>
      `Indexes are ${entries} higher than you typed, and terms are ${terms} higher.`,
    filled: (names: readonly string[]): string => `The simulator chose a log for ${list(names)}.`,
    lags: (names: readonly string[]): string =>
      `The commit index that you marked has not reached ${list(names)} yet.`,
  },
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
  possible: 'Yes. These steps lead to this state:',
  noSteps: 'Yes. A new cluster is already in this state.',
  impossible: 'No.',
  notFound: (steps: number): string =>
    `In ${steps} steps, the search found neither a run that reaches this state nor a proof that none exists. It may still be possible.`,
  notPlayed: 'No rule forbids it, but the simulator could not reproduce the run that was found.',
  play: 'Open in the playground',
  playing: 'Opening…',
  part: 'The smallest impossible subset:',
  rules: RULES,
  breach: formatRuleViolation,
  steps: 'Steps',
  previous: 'Previous',
  next: 'Next',
  afterStep: (step: number, count: number): string => `After step ${step} of ${count}`,
  roleInTerm: (role: string, term: number): string => `${role}, term ${term}`,
  roles: {
    follower: 'follower',
    'pre-candidate': 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
    stale: 'stale leader',
    down: 'down',
  },
  legend: {
    committed: 'known to be committed',
    uncommitted: 'not known to be committed',
    changed: 'written in this step',
  },
  sentences: (parts: readonly string[]): string => parts.join(' '),
  elected: (leader: string, term: number, voters: readonly string[]): string =>
    `${leader} wins the election for term ${term}${voters.length === 0 ? '' : ` with ${voters.length === 1 ? 'a vote' : 'votes'} from ${list(voters)}`}.`,
  entries: (from: number, to: number, terms: readonly number[]): string =>
    `${from === to ? `entry ${from}` : `entries ${from}–${to}`} (${terms.length === 1 ? 'term' : 'terms'} ${list(terms.map(String))})`,
  thenAppends: (entries: string): string => `It appends ${entries}.`,
  appends: (leader: string, entries: string): string => `${leader} appends ${entries}.`,
  replicates: (leader: string, entries: string, followers: readonly string[]): string =>
    `${leader} replicates ${entries} to ${list(followers)}.`,
  staysUncommitted: (index: number, copies: number, members: number): string =>
    `Entry ${index} is on ${copies} of ${members} members but is not committed: a leader commits an older entry only together with one from its own term.`,
  overwrites: (names: readonly string[]): string =>
    `This overwrites conflicting entries on ${list(names)}.`,
  commits: (index: number): string => `Entry ${index} is now committed.`,
  campaigns: (name: string, term: number): string =>
    `${name} starts an election for term ${term}, but its vote requests are lost.`,
  stop: (names: readonly string[]): string =>
    `${list(names)} ${names.length === 1 ? 'goes down' : 'go down'}.`,
  bookmark: (number: number, step: RunStep): string =>
    `Step ${number}: ${step.type === 'stop' ? 'members go down' : `etcd-${step.member + 1} ${STEP_ACTIONS[step.type]}`}`,
  renumbered: (first: string, { entries: count, terms }: SketchScenario['bootstrap']): string =>
    count === 0
      ? `Each step becomes a bookmark on the timeline.${first === 'etcd-1' ? '' : ` In the playground, ${first} is named etcd-1.`}`
      : `Each step becomes a bookmark on the timeline. In the playground, ${first === 'etcd-1' ? '' : `${first} is named etcd-1, `}indexes are ${count} higher and terms are ${terms} higher, because a new cluster first writes its own entries.`,
});
