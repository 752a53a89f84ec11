/** The facts about a healthy group that makes no progress. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const LIVENESS = {
  'field-missing': {
    text: '{member} sent a message of type {type} without the standard field {field}, so code that reads {field} gets undefined. The message has only {fields:list}.',
  },

  // Elections
  'no-stable-leader': {
    text: '{group:list} were running and connected for {seconds} s, but did not agree on a leader that lasted 5 s.',
    headline: ['A majority is healthy, ', 'but has no stable leader.'],
  },
  'no-campaign': {
    text: 'No member started an election in that time.',
    question: 'What makes a follower start an election when it hears from no leader?',
  },
  'asks-without-campaign': {
    text: '{member} timed out and sent {type} messages {count} times, but never became a candidate in a new term.',
    question: 'Which replies is {member} waiting for, and why do the other members not send them?',
  },
  'refused-without-leader': {
    text: '{member} ignored or refused {type} from {sender} {seconds} s after its last message from a leader, although the log of {sender} is at least as up to date as its own.',
    question:
      'Which condition makes {member} refuse, and what should change it once the leader is silent?',
  },
  'leader-remembered': {
    text: '{field} has been true on {member} ever since that leader’s last message. No timer has cleared it.',
  },
  'no-timer': {
    text: '{member} has no timer set, so it does nothing until a message arrives.',
    question:
      'Which was the last handler that ran on {member}, and what was supposed to wake it up after that?',
  },
  'started-without-timer': {
    text: '{member} did not set a timer in onStart.',
    question:
      'What makes a member start an election if it hears from no leader after a start or a restart?',
  },
  'resigned-without-timer': {
    text: '{member} stepped down as leader without starting its election timer again.',
    question: 'Which timer does a follower need that a leader does not?',
  },
  'timer-not-renewed': {
    text: 'When its timer "{name}" expired, {member} did not set any timer again.',
    question: 'A timer fires only once. What should happen if no election succeeds after that?',
  },
  'follower-keeps-sending': {
    text: '{member} is not a leader, but keeps sending {type} messages to {receiver}, which sets a timer again each time.',
    question:
      'In which ways can {member} stop being the leader? Should each of them happen, and what else must stop with it?',
  },
  'timer-outlived-leader': {
    text: '{member} stepped down as leader, but its timer "{name}" kept running and still sends these messages.',
  },
  'elections-without-winner': {
    text: '{count} elections in a row had no winner.',
  },
  'term-ignored': {
    text: '{member} received term {sentTerm} from {sender} and stayed in term {term}.',
    question: 'What must a member do first when a message has a higher term than its own?',
  },
  'split-vote': {
    text: 'In term {term}, {candidates:list} were all candidates, and none of them got a majority.',
    question:
      'What makes a candidate try again in a new term, and at a different moment than the others?',
  },
  'fixed-timeout': {
    text: 'Every candidate set its timer "{name}" to exactly {ms} ms each time.',
    question: 'Why do these members keep starting their elections at the same moment?',
  },
  'too-few-votes': {
    text: 'In term {term}, {member} was the only candidate, and still did not get a majority.',
    question:
      'Did the vote requests reach the other members, and which condition made them refuse?',
  },
  'vote-carried-over': {
    text: '{member} entered term {term} with its votedFor still set to {votedFor}, as in the term before.',
    question: 'For how long does a vote bind the member that cast it?',
  },
  'vote-withheld': {
    text: '{member} had not voted in term {term} and did not vote for {candidate}, although the log of {candidate} (last index {lastIndex}, term {lastTerm}) is at least as up to date as its own (last index {voterIndex}, term {voterTerm}).',
    question: 'Which condition made {member} refuse, and does Figure 2 ask for it?',
  },
  'majority-without-leader': {
    text: 'In term {term}, {voters:list} voted for {member}, which is a majority, but it did not become leader.',
    question: 'Which votes does {member} count, and how many does it wait for?',
  },
  'leaders-replaced': {
    text: 'A leader was elected {count} times.',
  },
  'leader-gave-up': {
    text: '{leader} stopped being the leader of term {term} after {ms} ms.',
    question:
      'What made {leader} give up its role, and should that happen to a leader that reaches a majority?',
  },
  'leader-timed-out': {
    text: '{leader} started a new election when its timer "{name}" expired, although it was the leader.',
    question: 'What should happen to the election timer when a member becomes leader?',
  },
  'leader-challenged': {
    text: '{leader} was the leader of term {term}, but {member} moved to a higher term {ms} ms after it last heard from {leader}.',
    question: 'What keeps a follower from starting an election while the leader is alive?',
  },
  'timer-not-reset': {
    text: '{member} received {count} messages from {leader} without resetting its timer "{name}", which then expired.',
  },
  'leader-silent': {
    text: '{leader} sent {member} no heartbeat between the moment {member} set its timer "{name}" and the moment it expired.',
    question:
      'Does the leader keep sending heartbeats, and is their interval well below the shortest election timeout?',
  },
  'term-not-shared': {
    text: '{leader} is the leader of term {term}, but {member} is in term {memberTerm}.',
    question:
      'How does a member find out that another one has a higher term, and does that work for requests and replies alike?',
  },

  // Requests
  'request-stalled': {
    text: 'Client {client} kept sending its request ({operation} {key}) to {group:list} for {seconds} s without success, although they were running and connected.',
    headline: ['A majority is healthy, ', 'but client {client} gets no result.'],
  },
  'write-not-applied': {
    text: 'The write at index {index} succeeded, but {member} had still not applied it 30 s later.',
    headline: ['Entry {index} is committed, ', 'but {member} never applies it.'],
  },
  'request-ignored': {
    text: 'The leader, {leader}, received the request and did nothing at all. Either onClientRequest is not exported, or it returned without changing the state or sending anything.',
    question:
      'Does the definition of onClientRequest start with "export", and what does it do on a leader?',
  },
  'request-not-appended': {
    text: 'The leader, {leader}, does not have the request in its log.',
    question: 'What does onClientRequest do on a leader?',
  },
  'follower-behind': {
    text: 'The leader, {leader}, has entry {index}, but the log of {member} matches it only up to index {agreed}.',
    question:
      'Which entries does the leader send to {member}, and what changes on each side after {member} responds?',
  },
  'entries-not-sent': {
    text: 'None of the last {count} messages that {member} received contained an entry.',
    question:
      'What makes the leader send the entries that {member} lacks, even if an earlier message was lost?',
  },
  'replicated-not-committed': {
    text: 'Entry {index} is on a majority, but the commitIndex of the leader, {leader}, stays at {commitIndex}.',
    question:
      'When does the leader check whether an entry can be committed, and whose copies does it count?',
  },
  'copy-not-recorded': {
    text: '{member} has entry {index}, but the leader’s matchIndex for {member} stays at {matchIndex}.',
    question:
      'Which index does {member} report in its reply, and which of your functions records it on the leader?',
  },
  'commit-not-learned': {
    text: '{member} has entry {index}, but its commitIndex stays at {commitIndex}.',
    question: 'How does a follower learn about a commit when there are no new entries to send?',
  },
  'committed-not-applied': {
    text: '{member} has committed entry {index}, but its lastApplied stays at {lastApplied}.',
    question: 'In which places can commitIndex advance, and what happens next in each of them?',
  },
  'applied-not-answered': {
    text: 'The leader, {leader}, applied the request at index {index}, but the client received no successful reply.',
    question:
      'Where does your code reply to the client, and does a repeated request get there too?',
  },
  'repeat-unanswered': {
    text: 'After applying the request, {leader} received {count} repeats of it and never answered them with the earlier result.',
    question:
      'If the first reply is lost, where does your code answer a request that it recognizes as a duplicate?',
  },
  'read-unanswered': {
    text: 'The leader, {leader}, did not complete the read.',
    question: 'What is the read waiting for, and what checks whether that has happened?',
  },
  'read-before-commit': {
    text: 'The leader, {leader}, did not complete the read, and has not committed any entry of its term {term}.',
    question:
      'If no client writes anything, how does the leader ever commit an entry of its own term?',
  },

  // Endless exchanges
  'endless-exchange': {
    text: '{member} and {peer} keep answering each other’s messages without making progress, which floods the network.',
    headline: ['{member} and {peer} ', 'are stuck in an endless exchange.'],
  },
  'keeps-rejecting': {
    text: '{member} keeps rejecting the request with prevLogIndex {index}.',
  },
  'match-too-high': {
    text: 'The matchIndex that {leader} keeps for {member} is {matchIndex}, but their logs match only up to index {agreed}.',
    question:
      'Where did that matchIndex come from, and did {member} have those entries at the time?',
  },
  'counted-unconfirmed': {
    text: '{leader} set its matchIndex for {member} to {matchIndex} without a successful reply from {member}.',
    question:
      'What does {leader} know for certain about the log of {member} at that moment, given that any message can be lost?',
  },
  'rejects-matching': {
    text: 'The log of {member} matches the leader’s at index {index}, so the consistency check should pass.',
    question: 'Which condition makes {member} reject the request?',
  },
  'misreported-previous': {
    text: '{leader} sent a prevLogTerm of {sentTerm}, but its own entry {index} is from term {term}.',
    question: 'Which entry does prevLogTerm describe?',
  },
  'next-index-stuck': {
    text: 'The two logs match only up to index {agreed}, but {leader} keeps sending {member} a higher prevLogIndex.',
    question:
      'How does a rejection change nextIndex, and does anything undo that change before the next rejection arrives?',
  },
  'hint-past-conflict': {
    text: 'The rejection from {member} has {field} set to {hint}, which does not tell {leader} to go further back.',
    question: 'From which index should {leader} try again, and how does {member} work that out?',
  },
  'request-empty': {
    text: '{leader} sent {member} a request with no entries, although entry {index} is due: prevLogIndex is {previous}, and the leader’s log ends at index {lastIndex}.',
    question:
      'How does {leader} choose the entries of a request, and why does that leave out entry {index}?',
  },
  'resent-on-success': {
    text: '{leader} answers each successful reply from {member} with another request. Its nextIndex for {member} stays at {nextIndex}, and its log ends at index {lastIndex}.',
    question:
      'How should a successful reply change nextIndex, and when is there nothing left to send?',
  },
  'answers-every-reply': {
    text: '{member} answers each {received} with another {type}.',
    question: 'Does this {received} need an answer, and what could be different the next time?',
  },
} as const satisfies FactWordings;
