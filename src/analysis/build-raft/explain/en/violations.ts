/** The facts that state how a safety rule was broken. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const VIOLATIONS = {
  // Handlers
  exception: {
    text: 'The handler on {member} threw an exception: {detail}',
    headline: ['{member} ', 'threw an exception.'],
    question:
      'Is every name on the failing line spelled as in the API? If the line reads an index outside the log, which earlier message did that index come from?',
  },
  'invalid-state': {
    text: 'The handler on {member} left a state that the API does not allow: {detail}',
    headline: ['{member} ', 'has an invalid state.'],
    question: 'Where does this call assign that field, and which type does the API give it?',
  },
  'invalid-argument': {
    text: 'The handler on {member} passed an invalid argument to ctx: {detail}',
    headline: ['{member} ', 'passed an invalid argument.'],
    question: 'Where does that argument come from, and which values does the API accept?',
  },
  'invalid-answer': {
    text: 'In a call on {member}, the program wrote a line that is not a valid answer: {detail}',
    headline: ['{member} ', 'gave an invalid answer.'],
    question:
      'Does the program write exactly one JSON line per call to standard output, with both state and effects?',
  },
  exited: {
    text: 'The program exited during a call on {member}: {detail}',
    headline: ['{member} ', 'exited.'],
  },
  'too-slow': {
    text: 'The handler on {member} was stopped: {detail}',
    headline: ['{member} ', 'did not finish its handler.'],
  },
  'out-of-memory': {
    text: 'The handler on {member} used too much memory: {detail}',
    headline: ['{member} ', 'ran out of memory.'],
    question: 'Which array, string or object grows in this call, and what stops it from growing?',
  },
  'message-storm': {
    text: '{member} sent more than 10,000 messages within one second.',
    headline: ['{member} ', 'is flooding the network.'],
    question: 'Which of your messages cause more messages, and what ends that exchange?',
  },
  'answers-differ': {
    text: 'A call on {member} was repeated on a freshly loaded copy of your code, and gave a different result.',
    headline: ['{member} ', 'depends on data outside its state.'],
  },

  // Elections
  'two-leaders': {
    text: '{first} and {second} both became leader in term {term}.',
    headline: ['{second} is the leader in term {term}, ', 'which {first} already won.'],
  },
  'term-decreased': {
    text: '{member} went back from term {from} to term {to}.',
    headline: ['{member} was in term {from}, ', 'and went back to term {to}.'],
  },
  'vote-changed': {
    text: '{member} changed its vote in term {term} from {first} to {second}.',
    headline: ['{member} voted for {first} in term {term}, ', 'and then for {second}.'],
    question: 'What must be true of votedFor before a member may grant a vote?',
  },
  'vote-cleared': {
    text: '{member} reset votedFor from {first} to null, although it is still in term {term}.',
    headline: ['{member} voted for {first} in term {term}, ', 'and forgot its vote.'],
  },

  // Logs
  'leader-dropped-entry': {
    text: '{member} dropped entry {index} ({entry}) from its own log while it was the leader of term {term}.',
    headline: ['{member} is the leader in term {term}, ', 'and dropped its own entry {index}.'],
  },
  'entries-differ': {
    text: '{member} and {other} both have an entry of term {term} at index {index}, but the entries differ: {member} has ({entry}) and {other} has ({otherEntry}).',
    headline: [
      '{member} and {other} agree on the term of entry {index}, ',
      'but not on its command.',
    ],
  },
  'prefixes-differ': {
    text: '{member} and {other} both have an entry of term {term} at index {index}, but their logs differ at index {differing}: {member} has ({entry}) and {other} has ({otherEntry}).',
    headline: ['{member} and {other} agree on entry {index}, ', 'but not on entry {differing}.'],
  },

  // Commits
  'elected-without-entry': {
    text: 'Entry {index} ({entry}) was committed in term {commitTerm}, but {leader} became leader in term {term} without it.',
    headline: ['{leader} is the leader in term {term}, ', 'without committed entry {index}.'],
  },
  'committed-too-late': {
    text: '{member} committed entry {index} ({entry}) in term {commitTerm}, but {leader} had already become leader in term {term} without it.',
    headline: ['{member} committed entry {index}, ', 'which the leader of term {term} lacks.'],
  },
  'two-commits': {
    text: '{member} committed ({entry}) at index {index}, where {other} had already committed ({otherEntry}).',
    headline: ['{member} committed entry {index}, ', 'but not the one that {other} committed.'],
  },
  'committed-entry-dropped': {
    text: '{member} dropped entry {index} ({entry}), although its commitIndex was {commitIndex}.',
    headline: ['{member} had committed entry {index}, ', 'and then dropped it.'],
  },
  'index-decreased': {
    text: '{member} lowered its {field} from {from} to {to}.',
    headline: ['The {field} of {member} ', 'went back from {from} to {to}.'],
    question:
      'Messages can arrive late, and a new leader may know less than its followers. Can the value that you assign be lower than the current one?',
  },
  'commit-beyond-log': {
    text: '{member} has a commitIndex of {commitIndex}, but its log ends at index {lastIndex}.',
    headline: ['{member} committed entry {commitIndex}, ', 'which it does not have.'],
    question: 'How much of its own log does this member know to match the leader’s?',
  },
  'applied-beyond-commit': {
    text: '{member} has a lastApplied of {lastApplied}, but a commitIndex of only {commitIndex}.',
    headline: ['{member} applied entry {lastApplied}, ', 'which it has not committed.'],
    question: 'An applied entry cannot be undone. Which entries are safe to apply?',
  },
  'committed-on-minority': {
    text: '{member} committed entry {index} ({entry}) when it was on only {count} of {size} members: {holders:list}.',
    headline: ['{member} committed entry {index}, ', 'which is on only {count} of {size} members.'],
  },
  'majority-lost': {
    text: '{member} dropped the committed entry {index} ({entry}), which is now on only {count} of {size} members.',
    headline: ['Entry {index} is committed, ', 'but is now on only {count} of {size} members.'],
    question: 'When may a follower remove entries from its log?',
  },

  // Applying
  'applied-placeholder': {
    text: '{member} applied index 0, but log[0] is only a placeholder. The first real entry has index 1.',
    headline: ['{member} applied log[0], ', 'which is only a placeholder.'],
  },
  'applied-again': {
    text: '{member} applied entry {index}, although its lastApplied was already {lastApplied}.',
    headline: ['{member} applied entry {index}, ', 'which it had already passed.'],
  },
  'applied-out-of-order': {
    text: '{member} applied entry {index} after entry {previous} in the same call.',
    headline: ['{member} applied entry {index} ', 'out of order.'],
  },
  'applied-unrecorded': {
    text: '{member} applied entry {index}, but ended the call with a lastApplied of {lastApplied}.',
    headline: ['{member} applied entry {index}, ', 'but its lastApplied is {lastApplied}.'],
  },
  'entry-skipped': {
    text: '{member} advanced lastApplied to {lastApplied} without applying entry {index} ({entry}), which is a write and not a duplicate.',
    headline: ['{member} ', 'skipped entry {index}.'],
    question:
      'Which path through your code advances lastApplied without calling ctx.apply, and why did this entry take it?',
  },
  'applied-twice': {
    text: '{member} applied request {seq} of client {client} ({command}) a second time, at index {index}.',
    headline: ['{member} applied {command} ', 'twice.'],
  },

  // Clients
  'acknowledged-uncommitted': {
    text: '{member} told client {client} that its write ({command}) had succeeded, but no member had committed it.',
    headline: ['{member} acknowledged {command} ', 'before it was committed.'],
  },
  'stale-read': {
    text: 'Client {client} read {key} from {member} and got "{value}", which was out of date before the read began.',
    headline: ['{member} answered a read of {key} ', 'with a stale value.'],
  },
  'wrong-result': {
    text: 'Client {client} got the result "{value}" for ({command}) from {member}, and no order of the clients’ operations explains all results. In the order of the committed log, the result is "{expected}".',
    headline: ['{member} answered {command} ', 'with an impossible result.'],
  },
} as const satisfies FactWordings;
