/** The facts that lead up to the violation of a safety rule. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const CAUSES = {
  // The call that broke the rule
  'during-message': {
    text: '{member} was handling a message of type {type}, which {sender} sent in term {senderTerm}.',
  },
  'during-timer': {
    text: '{member} was handling its timer "{name}".',
  },
  'during-request': {
    text: '{member} was handling a request from client {client}.',
  },
  'during-restart': {
    text: '{member} was restarting after a crash.',
    question:
      'onStart also runs after a crash. Which parts of the state must it leave as it finds them?',
  },

  // A repeated call
  'state-differs': {
    text: 'The first time, {field} ended up as {first}. The second time, it was {second}.',
  },
  'effect-differs': {
    text: 'The first time, the call had the effect {first}. The second time, it had {second}.',
  },
  'effect-missing': {
    text: 'The call had the effect {first} the first time, but not the second.',
  },
  'effect-added': {
    text: 'The call had the effect {second} the second time, but not the first.',
  },
  'repeat-failed': {
    text: 'The first time, the call succeeded. The second time, it failed: {detail}',
  },

  // Votes
  'vote-cast': {
    text: '{member} had voted for {candidate} earlier in term {term}.',
  },
  'campaigned-in-same-term': {
    text: '{member} started an election without increasing its currentTerm, which stayed at {term}.',
    question: 'What must a member do first when it starts an election?',
  },
  'voted-twice': {
    text: '{member} voted for {first} and then for {second} in that term.',
    question:
      'When the second vote request arrived, how could {member} have known that it had already voted?',
  },
  'voted-across-restart': {
    text: '{member} voted for {first}, restarted, and then voted for {second} in the same term.',
    question: 'What does {member} still know about its first vote after the restart?',
  },
  'vote-unrecorded': {
    text: 'When {member} granted its vote to {candidate}, its votedFor did not become {candidate}.',
  },
  'own-vote-unrecorded': {
    text: 'When {member} became a candidate, its votedFor did not become {member}.',
  },
  'elected-by-minority': {
    text: '{leader} became leader although only {count} of {size} members had voted for it in term {term}: {voters:list}.',
    question: 'Which votes did {leader} count, and how many does it need among {size} members?',
  },
  'elected-alone': {
    text: '{leader} became leader although no other member had voted for it in term {term}.',
    question: 'Which votes did {leader} count, and how many does it need?',
  },
  'kept-leading': {
    text: '{leader} was the leader of term {from}, and kept that role when it moved to term {term}.',
    question: 'What does a higher term tell a leader about its own role?',
  },
  'won-as-follower': {
    text: '{leader} was a follower, not a candidate, when it became leader.',
    question: 'A vote can arrive after its election is over. In which role may a member count it?',
  },
  'started-as-leader': {
    text: '{leader} made itself the leader of term {term} when it restarted.',
    question: 'What does the persistent state prove about the outcome of an election?',
  },
  'late-vote': {
    text: 'While in term {term}, {leader} received a vote that {voter} had granted in term {voteTerm}.',
    question:
      'A reply can be delayed for any length of time. How does {leader} know which election a vote belongs to?',
  },
  'earlier-vote': {
    text: '{leader} had received a vote from {voter} in an earlier election, in term {voteTerm}.',
    question:
      'What happens to the votes that {leader} has collected when it starts another election?',
  },
  'repeated-vote': {
    text: '{leader} received the vote of {voter} more than once.',
    question: 'The network can deliver a message twice. Does {leader} count replies or voters?',
  },
  'won-on-refusal': {
    text: 'The reply that made {leader} leader came from {voter}, which had refused its vote.',
    question: 'Which replies does {leader} count as votes?',
  },
  'won-on-unbacked-message': {
    text: '{leader} won on a {type} message from {voter}, which sent it in term {voteTerm} with its votedFor set to {votedFor}.',
    question: 'Was that message a vote in this election? If so, where did {voter} record the vote?',
  },
  'voted-on-old-write': {
    text: '{voter} sent {leader} a vote for term {term} when a disk write from term {writeTerm} completed. By then, its votedFor was {votedFor}.',
    question:
      'The term can change while a write is in progress. Which term does a reply that waited for the write belong to?',
  },
  'tally-carried-over': {
    text: 'When {leader} started its election for term {term}, {field} still listed {voter}, which it had added on an earlier {type} message.',
    question: 'Which members should {field} list at the start of an election?',
  },
  'voted-for-older-log': {
    text: '{voter} voted for {leader}, although its own last entry (index {voterIndex}, term {voterTerm}) is from a later term than the candidate’s (index {lastIndex}, term {lastTerm}).',
    question:
      'Does your code compare the two logs before every vote that it grants, and how does it decide which is more up to date?',
  },
  'voted-for-shorter-log': {
    text: '{voter} voted for {leader}, although both logs end in term {lastTerm} and its own is longer (last index {voterIndex}, against {lastIndex}).',
    question:
      'Does your code compare the two logs before every vote that it grants, and how does it decide which is more up to date?',
  },
  'misreported-log': {
    text: 'The vote request of {leader} contained index {sentIndex} and term {sentTerm}, which is not where its log ends.',
    question: 'How does a candidate work out the index and the term of its last entry?',
  },
  'votes-were-fair': {
    text: '{voters:list} voted for {leader}, whose log (last index {lastIndex}, term {lastTerm}) was at least as up to date as that of each voter.',
  },

  // Changes to a log
  'obeyed-old-term': {
    text: '{member} was already in term {term} when it changed its log at index {index} on a message that {sender} sent in term {senderTerm}.',
    question: 'What does the term of this message tell {member} about its sender?',
  },
  'obeyed-non-leader': {
    text: '{member} changed its log at index {index} on a message that {sender} sent when it was not a leader.',
    question:
      'Which of your timers and handlers can send entries, and can they still run after a leader steps down?',
  },
  'dropped-without-conflict': {
    text: '{member} removed entry {index} on a message from {sender}, although nothing in the sender’s log conflicted with that entry.',
    question:
      'Messages can arrive out of order. What should a message that ends earlier than the follower’s log do to the entries after it?',
  },
  'dropped-unprompted': {
    text: '{member} removed entry {index} while handling a message of type {type} from {sender}, which carried no entries.',
    question:
      'An entry can be committed without {member} knowing it. What is the only evidence that allows a member to remove one?',
  },
  'dropped-on-start': {
    text: '{member} removed entry {index} when it restarted.',
    question:
      'After a restart, can {member} tell which of its entries a leader has counted toward a majority?',
  },
  'stored-after-conflict': {
    text: '{member} stored entry {index} from {sender}, but kept its own entry {differing}, which conflicts with the sender’s log.',
    question:
      'How does a follower find out that one of its entries conflicts with the leader’s log, and what must happen then?',
  },
  'kept-after-conflict': {
    text: '{member} replaced its entry {index} with the one from {sender}, but kept the entries that followed the old one.',
    question:
      'If one entry conflicts with the leader’s log, what does that say about the entries after it?',
  },
  'stored-elsewhere': {
    text: 'On a message from {sender}, {member} stored ({entry}) at index {index}, but the sender’s log does not have that entry there.',
    question:
      'Is each entry stored unchanged and at the right index, even if the message arrives twice or the follower’s log is longer or shorter than expected?',
  },
  'created-by-non-leader': {
    text: '{member} created entry {index} ({entry}) when it was not a leader.',
    question: 'Which members may create entries, and what should the others do with a request?',
  },
  'created-with-other-term': {
    text: '{member} wrote ({entry}) at index {index} while it was the leader of term {term}.',
    question: 'What does the term of an entry say about where the entry came from?',
  },
  'entry-written': {
    text: '{member} stored ({entry}) at index {index} in term {term}.',
  },

  // Commits
  'committed-by': {
    text: '{member} committed entry {index} in term {term}, when it was on {holders:list}.',
  },
  'committed-old-term': {
    text: '{member} committed entry {index} as the leader of term {term}, when it was on {holders:list}. The entry is from term {entryTerm}, and no entry of term {term} was committed with it.',
    question:
      'The entry was on a majority, and could still be replaced. For which entries is counting copies enough?',
  },
  'committed-unmatched': {
    text: 'The commit on {member} followed a message from {sender}, whose log does not have ({entry}) at index {index}.',
    question:
      'After this message, how much of its own log does {member} know to match the leader’s?',
  },
  'commit-sent-unchecked': {
    text: '{member} took its commit index from a message of type {type}, which has no entries. {sender} put commit index {commitIndex} in that message, although their logs matched only up to index {agreed}.',
    question:
      'A follower may commit only entries that are known to match the leader’s. What limits the commit index in this message?',
  },
  'committed-past-message': {
    text: '{member} raised its commitIndex to {commitIndex}, although the message covered its log only up to index {covered}.',
    question:
      'Entries after the end of a message may come from an earlier leader. What must limit a follower’s commitIndex, besides leaderCommit?',
  },
  'previous-unmatched': {
    text: '{member} acted on a message with prevLogIndex {index} and prevLogTerm {term}, although its log had no such entry.',
    question:
      'Which check must an AppendEntries pass before the follower commits or acknowledges anything?',
  },
  'kept-from-old-term': {
    text: '{member} relied on extra.{field}, which it had set to {index} in term {oldTerm} and had not reset by term {term}.',
    question:
      'A new leader can have a different log. Does a value from term {oldTerm} still mean anything in term {term}?',
  },
  'failed-beyond-log': {
    text: '{member} had just set its commitIndex to {commitIndex}, although its log ended at index {lastIndex}.',
    question: 'How much of its own log does {member} know to match the leader’s?',
  },
  'previous-beyond-log': {
    text: 'The message had a prevLogIndex of {index}, but the log of {member} ended at index {lastIndex}.',
    question: 'What should a follower do if it has no entry at prevLogIndex?',
  },
  'committed-ahead': {
    text: '{member} committed entry {index} on a message from {sender}, whose own commitIndex was only {commitIndex}.',
    question: 'How does a follower learn that an entry is committed?',
  },
  'misreported-commit': {
    text: '{leader} set {field} to {claimed} in that message, although its own commitIndex was {commitIndex}.',
    question: 'Which index may a leader announce as committed?',
  },
  'committed-without-leader': {
    text: '{member} was not a leader when it committed entry {index}, and was not handling a message from one.',
    question: 'How can a member that is not the leader know that an entry is committed?',
  },
  'kept-conflict': {
    text: '{sender} sent {member} a different entry for index {index}, and {member} reported success but kept its own ({entry}).',
    question:
      'What must a follower do when it already has an entry at an index, but from a different term?',
  },
  'counted-wrongly': {
    text: '{leader} set its matchIndex for {member} to {matchIndex}, but {member} did not have entry {index} of the leader’s log.',
    question:
      'Which entries does a reply really confirm, given that both logs may have changed since the request was sent?',
  },
  'acknowledged-past-message': {
    text: '{member} acknowledged index {claimed}, although the message that it answered covered its log only up to index {covered}.',
    question:
      'Entries after the end of a message may come from an earlier leader. Which index may a follower acknowledge?',
  },
  'counted-past-reply': {
    text: 'The reply from {member} acknowledged entries only up to index {claimed}, so the leader took the higher index from somewhere else.',
    question:
      'The leader’s log and nextIndex can change while a request is in flight. Where should the new matchIndex come from?',
  },
  'counted-too-few': {
    text: 'According to its own matchIndex, {leader} knew that entry {index} was on {count} of {size} members, including itself, but a majority is {majority}.',
    question: 'How does {leader} work out the highest index that a majority of {size} members has?',
  },
  'match-indexes': {
    text: 'Its matchIndex values were {indexes:list}, and its own log ended at index {lastIndex}.',
  },
  'counted-old-reply': {
    text: 'In term {term}, {leader} set its matchIndex for {member} to {matchIndex} on a reply that {member} sent in term {replyTerm}.',
    question: 'What does a reply from another term say about the log that the leader has now?',
  },
  'counted-in-old-term': {
    text: 'The matchIndex of {matchIndex} that {leader} has for {member} dates from term {term}, and {member} does not have entry {index} of the leader’s log.',
    question: 'What does a member know about the other logs at the moment it becomes leader again?',
  },

  // Applying
  'applied-before-crash': {
    text: '{member} had applied that entry before it crashed, but a restart empties the state machine.',
    question:
      'Which of your data survives a crash although it describes the state machine, which does not?',
  },
  'first-applied': {
    text: '{member} had already applied the same request at index {index}.',
  },
  'elected-between': {
    text: 'In between, {member} became the leader of term {term}.',
    question:
      'What does a new leader know about the requests that it applied before it was elected?',
  },
  'older-request-between': {
    text: 'The older request {seq} of the same client is between the two copies, at index {index}.',
  },
  'changed-on-skip': {
    text: '{member} skipped entry {index}, but still changed extra.{field}.',
    question:
      'What should {member} remember about a client after it skips one of its old requests?',
  },
  'result-was-empty': {
    text: 'The result of request {seq} of client {client}, at index {index}, was the empty string.',
    question: 'Can your check for duplicates tell an empty result from a missing one?',
  },
  'newer-request-between': {
    text: 'Request {seq} of the same client is between the two copies, at index {index}.',
    question:
      'An old request can arrive after a newer one from the same client. How does your code recognize it then?',
  },

  // Replies
  'replied-before-commit': {
    text: 'When {member} sent the reply, the write was at index {index} of its log, and its commitIndex was {commitIndex}.',
  },
  'replied-without-entry': {
    text: 'When {member} sent the reply, the write was not in its log.',
    question: 'What made {member} treat this request as done?',
  },
  'replied-after-overwrite': {
    text: '{member} had stored the write at index {index}, but that entry was gone by the time of the reply.',
    question:
      'When an index is committed, how does {member} know that it still holds the request that was put there?',
  },
  'replied-to-repeat': {
    text: 'The write had taken effect earlier, at index {index}, and {member} was answering a repeat of it.',
    question:
      'Which result does a repeated write get if the key has changed since its first execution?',
  },
  'missed-write': {
    text: 'The read missed the write ({command}) at index {index}, which had already been acknowledged to client {client}.',
  },
  'newer-value-seen': {
    text: 'Client {client} had already seen the newer value "{value}".',
  },
  'read-from-non-leader': {
    text: '{member} was not a leader when it answered.',
    question: 'How can a member know that its state machine has every acknowledged write?',
  },
  'read-after-waiting': {
    text: '{member} was not a leader. It held the read, and answered when its lastApplied was {lastApplied}.',
    question:
      'Which index did {member} wait for? Where did that index come from, and did it cover every write that had finished when this read began?',
  },
  'read-from-old-leader': {
    text: '{member} answered as the leader of term {term}, but {leader} had already won term {laterTerm}.',
    question:
      'What evidence does {member} have that it was still the leader after the read arrived?',
  },
  'read-at-once': {
    text: '{member} answered as soon as the read arrived, without first confirming its leadership with a majority.',
  },
  'read-on-old-reply': {
    text: '{member} released the read on a reply from {peer} to a message that it had sent before the read arrived.',
    question:
      'Such a reply proves nothing about the time after the read arrived. How does {member} tell it from a reply to a later message?',
  },
  'read-on-few-replies': {
    text: 'Only {count} of {size} members, including {member}, had confirmed its term since the read arrived.',
    question:
      'Which replies does {member} count as a confirmation? Can it count a member twice, or count a reply that is older than the read?',
  },
  'read-before-catching-up': {
    text: '{member} answered as the leader of term {term} with a commitIndex of {commitIndex}, although entry {index} had been committed in an earlier term.',
    question:
      'A new leader has every committed entry. At what point does it know which of its entries those are?',
  },
  'read-despite-applying': {
    text: 'When {member} answered, it had already applied entry {index}, so its state machine had a newer value.',
    question: 'Where did the value in this reply come from, and when was it read?',
  },
  'read-before-applying': {
    text: 'When {member} answered, it had committed entry {index}, but its lastApplied was {lastApplied}.',
    question: 'Which entries must the state machine contain before it can answer this read?',
  },
} as const satisfies FactWordings;
