import { SNAPSHOT_RULES } from '#analysis/build-raft/explain/en/snapshots.ts';
import type { RuleWording } from '#analysis/build-raft/explain/wording.ts';
import type { Rule } from '#protocol/build-raft/verdict.ts';

export const RULES: Readonly<Record<Rule, RuleWording>> = {
  'election-safety': {
    name: 'Election Safety',
    statement: 'At most one leader per term',
    question:
      'Any two majorities share a member. How did both leaders come to believe that they had a majority in this term?',
  },
  'monotone-term': {
    name: 'Monotonic terms',
    statement: 'A member’s term never decreases',
    question:
      'Where does your code assign currentTerm, and can the new value be older than the current one?',
  },
  'monotone-vote': {
    name: 'One vote per term',
    statement: 'A member keeps its vote for the whole term',
    question: 'Where does your code assign votedFor, and is the term new in each of those places?',
  },
  'election-liveness': {
    name: 'Election liveness',
    statement: 'A healthy majority elects a leader and keeps it',
    question: 'Follow one election from the timeout to the first heartbeat. Where does it stop?',
  },
  'invalid-behavior': {
    name: 'Valid behavior',
    statement: 'Handlers finish without errors and follow the API',
    question:
      'Look at the state and the arguments of the last call. Which of them did your code not expect?',
  },
  'resource-limit': {
    name: 'Resource limits',
    statement: 'Handlers use a bounded amount of time, memory and messages',
    question: 'Which loop runs in this call, and what makes it end?',
  },
  'pure-handlers': {
    name: 'Pure handlers',
    statement: 'The same state, event and random numbers always give the same result',
    question:
      'What does this call read besides its arguments? Look for global variables, clocks, and random numbers that do not come from ctx.random.',
  },
  'leader-append-only': {
    name: 'Leader Append-Only',
    statement: 'A leader never changes or removes its own entries',
    question:
      'Should this member have been changing its log here, and should it still have been the leader?',
  },
  'log-matching': {
    name: 'Log Matching',
    statement: 'Logs that agree on an entry agree on everything before it',
    question:
      'What must a follower check before it stores an entry, and at which index does the entry belong?',
  },
  'state-machine-safety': {
    name: 'State Machine Safety',
    statement: 'A committed entry never changes',
    question: 'Was the entry committed too early, or replaced when it should have been kept?',
  },
  'monotone-commit': {
    name: 'Monotonic commit index',
    statement: 'The commit index and the applied index only move forward, within the log',
    question: 'Which values go into this index, and what does each of them really promise?',
  },
  'apply-order': {
    name: 'Apply order',
    statement: 'Members apply committed entries in order, without gaps',
    question:
      'Is lastApplied the last entry that was applied or the next one to apply, and does all of your code agree?',
  },
  durability: {
    name: 'Durability',
    statement: 'A committed entry stays on a majority',
    question:
      'How does the leader know which members have an entry, and how many of them are enough?',
  },
  'acknowledged-write': {
    name: 'Acknowledged writes',
    statement: 'A write is acknowledged only after it is committed',
    question: 'At what point can a leader be sure that this very request will not be lost?',
  },
  'request-liveness': {
    name: 'Request liveness',
    statement: 'A healthy majority answers clients and applies their writes',
    question:
      'Follow the request as it is appended, replicated, committed, applied and answered. Where does it stop?',
  },
  'leader-completeness': {
    name: 'Leader Completeness',
    statement: 'A new leader has every committed entry',
    question:
      'A majority had the entry and a majority voted. Why did no member of both stop this election?',
  },
  'exactly-once': {
    name: 'Exactly once',
    statement: 'A repeated write takes effect only once',
    question:
      'A client that gets no reply sends the same request again. How can every member recognize the second copy?',
  },
  linearizability: {
    name: 'Linearizability',
    statement: 'Clients see one order of operations that respects real time',
    question: 'Where did the value in this reply come from, and at what moment was it correct?',
  },
  ...SNAPSHOT_RULES,
  efficiency: {
    name: 'Efficiency',
    statement: 'Every measure stays within its budget',
    question: 'Which of these messages and waits does Raft need, and which could you avoid?',
  },
};
