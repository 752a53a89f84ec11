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
  'no-holes': 'A log has no holes.',
  'terms-never-fall': 'Terms never decrease within a log.',
  'one-past': 'Logs that share an entry agree on everything before it.',
  'one-leader': 'A term has one leader at most.',
  'own-term':
    'A member’s own term is never behind its log, and a leader is in the term that it leads.',
  'leader-runs': 'A dead member does not lead.',
  'leader-has-its-term': 'A leader has all entries of its term.',
  'committed-stays': 'What is committed stays.',
  'majority-elects': 'A leader needs the votes of a majority whose logs are not ahead of its own.',
};

const entries = (from: number, to: number): string =>
  from === to ? `entry ${from}` : `entries ${from} to ${to}`;

export const englishReachability = {
  title: 'Can this happen?',
  about:
    'Draw the logs of a cluster: each number is the term of an entry. Say who leads, which term each member is in, and who is dead. The answer is a run that leads there, or the rule that forbids it.',
  keys: 'Keys on an entry: digits set its term, + and − change it, c: committed up to here, Delete removes it, arrows move.',
  ask: 'Can this happen?',
  present: 'Draw the running cluster',
  example: 'Draw an example…',
  examples: EXAMPLES,
  addMember: 'Add a member',
  removeMember: (name: string): string => `Remove ${name}`,
  addEntry: (name: string): string => `Add an entry to ${name}`,
  role: (name: string): string => `Role of ${name}`,
  anyRole: 'any role',
  inTerm: (term: number): string => `in term ${term}`,
  dead: 'dead',
  isDead: (name: string): string => `${name} is dead`,
  anyLog: 'any log',
  leads: (term: number): string => `leads term ${term}`,
  entry: (name: string, index: number, term: number, isCommitted: boolean): string =>
    `${name}, entry ${index}: ${term === 0 ? 'missing' : `term ${term}`}${isCommitted ? ', committed' : ''}`,
  lower: 'Lower term',
  higher: 'Higher term',
  commit: 'Committed up to here',
  hole: 'Missing',
  remove: 'Remove',
  chosen: (name: string, index: number): string => `${name}, entry ${index}`,
  noneChosen: 'Choose an entry to change it.',
  fromCluster: (leftOut: number, lower: number): string =>
    [
      leftOut === 0 ? '' : `The first ${leftOut} entries, which all members share, are left out.`,
      lower === 0 ? '' : `Terms are ${lower} lower than in the cluster.`,
    ]
      .filter(Boolean)
      .join(' '),
  tooMuch: 'The logs of the running cluster differ by more than a drawing can hold.',
  working: 'Looking for a way there…',
  cancel: 'Cancel',
  possible: 'Yes. This run leads there:',
  impossible: 'No.',
  notFound: (steps: number): string =>
    `In ${steps} steps, the search found neither a run that leads there nor a proof that none exists. It may still be possible.`,
  notPlayed: 'No rule forbids it, but the cluster did not follow the run that should lead there.',
  play: 'Play this run',
  playing: 'Playing it…',
  part: 'The smallest part that is already impossible:',
  rules: RULES,
  breach: formatRuleViolation,
  elected: (term: number, leader: string, voters: readonly string[]): string =>
    `Term ${term}: ${voters.join(', ')} elect ${leader}.`,
  comesAlone: (name: string, term: number): string =>
    `${name} moves to term ${term}: it asks for votes, but nobody hears it.`,
  die: (names: readonly string[]): string =>
    `${names.join(', ')} ${names.length === 1 ? 'dies' : 'die'}.`,
  writes: (from: number, to: number): string =>
    to < from ? 'It writes nothing.' : `It writes ${entries(from, to)}.`,
  reaches: (members: readonly string[], { length, commits }: ReplicationStep): string =>
    `${members.join(', ')} ${members.length === 1 ? 'gets' : 'get'} its log up to entry ${length}${commits ? ', which commits it' : ''}.`,
};
