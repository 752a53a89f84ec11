/** The facts about a measure that is over its budget. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const EFFICIENCY = {
  'put-stalled': {
    text: 'A put from {client} did not succeed within {seconds} s, so the test could not take its measurement.',
    headline: ['A majority is healthy, ', 'but a put does not finish.'],
    question:
      'Follow the put as it is appended, replicated, committed and answered. Where does it stop?',
  },
  'busy-when-idle': {
    text: 'The members sent {value} messages in 10 s without any client requests. The budget is {budget}.',
    headline: ['The cluster is idle, ', 'but sent {value} messages.'],
  },
  'sent-on-timer': {
    text: '{member} sent {count} of them from its timer “{name}”, about every {ms} ms.',
    question: 'How many heartbeats does a follower need within one election timeout?',
  },
  'sent-on-many-timers': {
    text: '{member} sent {count} of them from {names} different timers.',
    question: 'Which of these timers are still needed once every entry is acknowledged?',
  },
  'sent-on-reply': {
    text: '{member} sent {count} of them in response to {type} messages.',
    question: 'If the other member is already up to date, does its {type} need a response?',
  },
  'slow-puts': {
    text: 'The median time of 20 consecutive puts was {value} ms. The budget is {budget} ms.',
    headline: ['A message takes 5 ms, ', 'but a put takes {value} ms.'],
  },
  'put-stages': {
    text: 'After the median put arrived, {member} took {toSend} ms to send the entry, {toCommit} ms more to commit it, and {toReply} ms more to reply.',
  },
  'entry-waited-for-timer': {
    text: '{member} sent the entry only when its timer “{name}” expired.',
    question: 'What is the earliest moment at which a leader can send a new entry?',
  },
  'entry-waited': {
    text: 'The longest wait was before {member} sent the entry.',
    question: 'What is the earliest moment at which a leader can send a new entry?',
  },
  'slow-commit': {
    text: 'The longest wait was for the commit, although a round trip takes only {ms} ms.',
    question:
      'When does a follower acknowledge an entry, and when does the leader count the acknowledgments?',
  },
  'slow-reply': {
    text: 'The longest wait was after {member} had committed the entry.',
    question: 'What does the leader wait for before it applies a committed entry and replies?',
  },
  'heavy-puts': {
    text: 'The members sent {value} bytes for 20 consecutive puts of 5,000 characters each. The budget is {budget}.',
    headline: ['A client wrote 100,000 bytes, ', 'but the members sent {value}.'],
  },
  'heavy-burst': {
    text: 'The members sent {value} bytes for 40 concurrent puts of 1,000 characters each. The budget is {budget}.',
    headline: ['Clients wrote 40,000 bytes, ', 'but the members sent {value}.'],
  },
  'bytes-by-type': {
    text: '{count} {type} messages account for {bytes} bytes.',
    question: 'Which parts of these {type} messages does the receiver already have?',
  },
  'value-repeated': {
    text: '{member} sent the same value to {receiver} {count} times.',
  },
  'resent-late': {
    text: '{member} sent {count} of these copies more than a round trip after the first one to {receiver}.',
    question:
      'Once {receiver} has acknowledged an entry, at which index should the next message start?',
  },
  'resent-in-flight': {
    text: '{member} sent {count} of these copies within one round trip, without waiting for a reply from {receiver}.',
    question:
      'When another request arrives, how can the leader know which entries are already in flight?',
  },
  'resent-on-reply': {
    text: '{member} sent {count} of these copies in response to {type} messages, within one round trip of the first copy to {receiver}.',
    question: 'When a reply arrives, how can the leader know which entries it has already sent?',
  },
  'resent-on-timer': {
    text: '{member} sent {count} of these copies from its timer “{name}”, before {receiver} could acknowledge the first one.',
    question:
      'When this timer expires, how can the leader know which entries are already in flight?',
  },
  'resent-after-success': {
    text: 'After a successful reply from {receiver}, {member} resent entries from index {to}, although nextIndex had reached {from}.',
    question:
      'A reply can arrive while later entries are still in flight. Should a success ever lower nextIndex?',
  },
  'costly-repair': {
    text: '{member} and {follower} exchanged {value} messages to replace the conflicting entries in {follower}’s log. The budget is {budget}.',
    headline: ['{follower}’s log is repaired, ', 'but it took {value} messages.'],
  },
  'endless-repair': {
    text: 'The logs of {member} and {follower} still differed after {value} messages, so the test stopped. The budget is {budget}.',
    headline: ['After {value} messages, ', '{follower}’s log is not repaired.'],
  },
  'repair-stalled': {
    text: '{member} and {follower} were connected for {seconds} s, but their logs still differ.',
    headline: ['After {seconds} s, ', '{follower}’s log is not repaired.'],
    question: 'What does a leader send after a follower has rejected its entries?',
  },
  'slow-backup': {
    text: 'During the first {count} messages, {follower} stored none of {member}’s entries.',
    question:
      'What could a rejection tell the leader, so that it can skip many entries at once? Consider both a log that is too short and a log with a conflicting term.',
  },
  'constant-backup': {
    text: 'In most of {member}’s requests, {field} went down by only {step}: from {from} to {to}, and so on.',
  },
  'probe-repeated': {
    text: 'After {follower} had rejected prevLogIndex {index}, {member} sent the same prevLogIndex again.',
    question:
      'If sending entries moves nextIndex forward, what value does it have when the rejection arrives? Where should the next attempt start?',
  },
  'hint-ignored': {
    text: '{follower}’s rejection had conflictIndex {hint}, but {member} did not follow it: the next prevLogIndex was {next}.',
    question:
      'The rejection already says where to try again. How does the leader choose nextIndex when it arrives?',
  },
  'hint-too-short': {
    text: '{follower} rejected prevLogIndex {index} with conflictIndex {hint}, which takes the leader back by one entry at most.',
    question:
      'How many entries can the follower rule out at once? Consider both a log that is too short and a log with a conflicting term.',
  },
  'slow-transfer': {
    text: 'After {member} had found where the logs match, it took {count} messages to copy the entries to {follower}. The number of batches was {batches}.',
    question: 'How many new entries does each message carry, and how many could it carry?',
  },
  'slow-failover': {
    text: 'Over 9 leader crashes, the median time until a put succeeded was {value} ms. The budget is {budget} ms.',
    headline: ['When the leader crashes, ', 'clients wait {value} ms.'],
  },
  'failover-stages': {
    text: 'After the median crash, it took {toCampaign} ms to start an election, {toWin} ms more to elect a leader, and {toPut} ms more to finish the put.',
  },
  'late-campaign': {
    text: 'The longest wait was before {member} became the first candidate.',
    question:
      'How many heartbeats must a follower miss before it can assume that the leader has failed?',
  },
  'slow-election': {
    text: 'The longest wait was for {member} to win. The number of candidacies was {count}.',
    question:
      'Do the election timeouts differ enough for one candidate to finish before the next one starts?',
  },
  'slow-first-put': {
    text: 'The longest wait was after {member} had won the election.',
    question: 'What does a new leader wait for before it serves clients?',
  },
  starved: {
    text: '{member} and {outdated} had no leader for {value} ms. The budget is {budget} ms. {outdated} has an outdated log, and its clock runs three times as fast.',
    headline: ['{member} could win an election, ', 'but there was no leader for {value} ms.'],
    question:
      'Only {member} can win. Which events postpone its election timeout, and which ones should?',
  },
  'futile-campaigns': {
    text: '{outdated} started {count} of the elections, and {member} started {own}.',
  },
  'postponed-by': {
    text: '{member} postponed its own election when it received the {type} message from {outdated}.',
  },
  'reset-without-vote': {
    text: '{member} reset its election timer for {count} of {outdated}’s messages, without granting its vote.',
    question: 'According to Figure 2, which two events keep a follower from starting an election?',
  },
} as const satisfies FactWordings;
