/** English questions, explanations and labels for the Events tab. */

import type { DiskProblem } from '#base/process-status.ts';
import { englishObstacles, englishObstacleSentence } from '#i18n/en/cluster/requests.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { MessageView } from '#protocol/frame.ts';
import type {
  BallotReason,
  CatchUpFault,
  MissingReason,
  SilenceReason,
  WhyFact,
  WhyQuestion,
} from '#protocol/explain/why.ts';
import { englishList } from '#i18n/en/cluster/list.ts';
import { englishFact } from '#i18n/en/cluster/facts.ts';
import { englishMerged } from '#i18n/en/cluster/merged-reasons.ts';
import type { MergedFact } from '#i18n/merge-reasons.ts';
import { englishElection } from '#i18n/en/cluster/elections.ts';
import { englishFault, REPLACE, WITHOUT_QUORUM } from '#i18n/en/cluster/faults.ts';
import { englishEndedFault, inPastTense } from '#i18n/en/cluster/past-tense.ts';
import { RULE, type FactSentence, type WhySentence } from '#i18n/fact-sentence.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { unmarked, type MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';
import { isIgnoredVote } from '#protocol/ignored-vote.ts';

type Kind = MessageView['kind'];

const KINDS: Readonly<Record<Kind, string>> = {
  append: 'AppendEntries request',
  'append-ack': 'acknowledgment',
  'append-nack': 'AppendEntries rejection',
  heartbeat: 'heartbeat',
  'heartbeat-ack': 'heartbeat response',
  vote: 'vote request',
  'vote-grant': 'vote',
  'vote-refusal': 'vote rejection',
  'pre-vote': 'pre-vote request',
  'pre-vote-grant': 'pre-vote',
  'pre-vote-refusal': 'pre-vote rejection',
  snapshot: 'snapshot',
  'timeout-now': 'TimeoutNow message',
  forward: 'forwarded proposal',
  'read-index': 'ReadIndex request',
  'read-index-answer': 'ReadIndex response',
  'non-raft': 'non-Raft message',
  call: 'request',
  reply: 'response',
  'watch-event': 'watch event',
};

const DOWN = { dead: 'is down', crashed: 'has crashed', frozen: 'is frozen' } as const;

/** Explains why `to` receives nothing from `member`. */
function silent(member: string, to: string, reason: SilenceReason): string {
  switch (reason) {
    case 'dead':
    case 'crashed':
    case 'frozen':
      return `${member} ${DOWN[reason]}`;
    case 'removed':
      return `${member} was removed from the cluster`;
    case 'cut':
      return `The link from ${member} to ${to} is cut`;
    case 'lost':
      return `The last message from ${member} to ${to} was lost`;
    case 'missed':
      return `${to} was down when ${member} last sent it a message`;
    case 'not-leading':
      return `${member} is no longer the leader`;
    case 'unknown':
      return `${to} has received nothing from ${member}`;
  }
}

const NO_BALLOT: Readonly<Record<BallotReason, string>> = {
  dead: 'it is down',
  crashed: 'it has crashed',
  frozen: 'it is frozen',
  cut: 'the link between them is cut',
  lost: 'a message between them was lost',
  missed: 'it was down when the request arrived',
  'not-asked': 'no request has been sent to it yet',
  unknown: 'it has not decided yet',
  'on-the-way': 'the request is in flight',
};

const MISSING: Readonly<Record<MissingReason, string>> = {
  dead: 'it is down',
  crashed: 'it has crashed',
  frozen: 'it is frozen',
  cut: 'the link to the leader is cut',
  'on-the-way': 'a message is in flight',
  saving: 'it is still writing to disk, and responds only after fsync',
  snapshot: 'it needs a snapshot first',
  behind: 'the leader has not replicated that far to it yet',
  unanswered: 'the leader has sent it and is waiting for a response',
  lost: 'the last message about it was lost, and the leader will retry',
  missed: 'it was down when the leader last sent it a message, and the leader will retry',
};

const RECOVERY = `To recover the member, ${REPLACE}. ${WITHOUT_QUORUM}`;
const DISK_PROBLEMS: Readonly<Record<DiskProblem, string>> = {
  wiped: `was wiped. Without its log and its vote, it cannot safely rejoin as the same member. ${RECOVERY}`,
  corrupt: `is corrupt, and etcd refuses to start if a checksum fails. ${RECOVERY}`,
  full: 'is full, and etcd exits when it cannot write. “Repair everything” frees the space and restarts it',
  fsync:
    'fails every fsync, which makes etcd exit. “Repair everything” fixes the disk and restarts it',
};

const ENDED_DISK_PROBLEMS: Readonly<Record<DiskProblem, string>> = {
  wiped: 'had been wiped',
  corrupt: 'was corrupt',
  full: 'was full',
  fsync: 'failed every fsync',
};

const CATCH_UP: Readonly<Record<CatchUpFault, { state: string; after: string }>> = {
  down: { state: 'down', after: 'After restarting, ' },
  frozen: { state: 'frozen', after: 'Once it was running again, ' },
  cut: { state: 'cut off from the leader', after: 'Once a leader could reach it, ' },
};

const EFFECT = { none: '', unknown: ' The request may or may not have taken effect.' } as const;

/** Writes an event as a whole sentence. Names keep their case. */
const sentence = ({ actor, text }: FactSentence): string =>
  `${`${actor} ${text}`
    .trim()
    .replace(
      /^(?:the|an?|all|every|your?) /,
      (word) => word.charAt(0).toUpperCase() + word.slice(1),
    )
    .replace(/\.$/, '')}.`;

const of = (n: number, word: string, many = `${word}s`): string =>
  n === 1 ? `1 ${word}` : `${n} ${many}`;
/** Prepends a capitalized indefinite article. */
const a = (what: string): string => `${/^[aeiou]/i.test(what) ? 'An' : 'A'} ${what}`;
const client = (name: string): string => (name === 'you' ? 'your client' : name);
const Client = (name: string): string => (name === 'you' ? 'Your client' : name);
const has = (names: readonly string[]): string => (names.length === 1 ? 'has' : 'have');
const are = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');

function question(asked: WhyQuestion, code = unmarked): string {
  switch (asked.type) {
    case 'no-leader':
      return 'Why is there no leader?';
    case 'leads':
      return `Why is ${asked.leader} the leader in term ${asked.term}?`;
    case 'booting':
      return 'Why is there no leader yet?';
    case 'member':
      return memberQuestion(asked);
    case 'entry':
      return entryQuestion(asked);
    case 'request':
      return {
        waiting: `Why is ${code(briefLabel(asked.label))} hanging?`,
        done: `Why did ${code(briefLabel(asked.label))} succeed?`,
        failed: `Why did ${code(briefLabel(asked.label))} fail?`,
        'given-up': `Why did ${code(briefLabel(asked.label))} time out?`,
        streams: `Why is ${code(briefLabel(asked.label))} still open?`,
        closed: `Why did ${code(briefLabel(asked.label))} end?`,
      }[asked.state];
    case 'message':
      return {
        travels: `Why is this ${KINDS[asked.kind]} in flight from ${asked.from} to ${asked.to}?`,
        arrived: `Why did ${asked.from} send ${asked.to} this ${KINDS[asked.kind]}?`,
        lost: `Why was the ${KINDS[asked.kind]} from ${asked.from} to ${asked.to} lost?`,
      }[asked.state];
    case 'repair':
      return asked.keptLeader === undefined
        ? 'What did this repair end?'
        : `Why was ${asked.keptLeader} still the leader after ${asked.started === undefined ? 'the repair' : `${asked.started} started`}?`;
    case 'event':
      return eventQuestion(asked, code);
    case 'link':
      return {
        cut: `Why can’t messages get from ${asked.from} to ${asked.to}?`,
        changed: `What was changed on the link from ${asked.from} to ${asked.to}?`,
        whole: `The link from ${asked.from} to ${asked.to} works normally`,
      }[asked.state];
    case 'client':
      return `What is ${client(asked.client)} waiting for?`;
    case 'key':
      return `Why does ${code(asked.key)} have this value?`;
    case 'lease':
      return `How long will lease ${asked.lease} last?`;
    case 'watch':
      return asked.state === 'open'
        ? `What does the watch on ${code(asked.label)} see?`
        : `Why did the watch on ${code(asked.label)} end?`;
    case 'term':
      return `Why did term ${asked.term} start?`;
    case 'forgotten':
      return 'This is no longer in memory';
  }
}

function memberQuestion({
  member,
  state,
  term,
  lead,
  isRemoved,
}: Extract<WhyQuestion, { readonly type: 'member' }>): string {
  switch (state) {
    case 'leader':
      return `Why is ${member} the leader in term ${term}?`;
    case 'stale-leader':
      return `Why is ${member} still the leader without a quorum?`;
    case 'candidate':
      return `Why is ${member} a candidate in term ${term}?`;
    case 'pre-candidate':
      return `Why is ${member} running a pre-vote?`;
    case 'leaderless':
      return `Why does ${member} not know of a leader?`;
    case 'behind':
      return `Why is ${member} behind?`;
    case 'unacknowledged':
      return `Why is the leader missing an acknowledgment from ${member}?`;
    case 'follower':
      return lead === undefined
        ? `Why is ${member} a follower?`
        : `Why does ${member} follow ${lead}?`;
    case 'dead':
      return isRemoved ? `Why did ${member} leave the cluster?` : `Why is ${member} down?`;
    case 'crashed':
      return `Why did ${member} crash?`;
    case 'frozen':
      return `Why is ${member} frozen?`;
  }
}

function entryQuestion({
  member,
  index,
  term,
  state,
}: Extract<WhyQuestion, { readonly type: 'entry' }>): string {
  const entry = `entry ${index} of term ${term}`;
  switch (state) {
    case 'committed':
      return `Why is ${entry} on ${member} committed?`;
    case 'uncommitted':
      return `Why is ${entry} on ${member} not committed?`;
    case 'not-known-committed':
      return `Why does ${member} not know that ${entry} is committed?`;
    case 'gone':
      return `Why did ${entry} disappear from ${member}?`;
  }
}

function eventQuestion(
  { item, isPast }: Extract<WhyQuestion, { readonly type: 'event' }>,
  code: MarkCode,
): string {
  const who = item.member ?? '';
  const { fact } = item;
  switch (fact.type) {
    case 'election-timeout':
      return `Why did ${who}’s election timer fire?`;
    case 'became-pre-candidate':
      return `Why is ${who} running a pre-vote?`;
    case 'became-candidate':
      return `Why did ${who} become a candidate in term ${item.term ?? '?'}?`;
    case 'became-leader':
      return `Why did ${who} become leader in term ${item.term ?? '?'}?`;
    case 'became-follower':
      return fact.lead === undefined
        ? `Why did ${who} become a follower?`
        : `Why does ${who} follow ${fact.lead}?`;
    case 'stepped-down':
      return `Why did ${who} step down?`;
    case 'vote-granted':
      return fact.pre
        ? `Why did ${who} grant ${fact.to} a pre-vote?`
        : `Why did ${who} vote for ${fact.to}?`;
    case 'vote-refused':
      return `Why did ${who} ${isIgnoredVote(fact) ? 'ignore' : 'reject'} ${fact.to}’s ${fact.pre ? 'pre-vote' : 'vote'} request?`;
    case 'lease-expired':
      return 'Why did this lease expire?';
    case 'leader-refused':
      return `Why did ${who} reject ${fact.to}’s request?`;
    case 'append-refused':
      return `Why did ${fact.from} reject an AppendEntries request?`;
    case 'truncated':
      return `Why did ${who} truncate its log from index ${fact.from}?`;
    case 'committed':
      return `Why was ${who} able to commit entry ${fact.index}?`;
    case 'snapshot-sent':
      return `Why does ${fact.to} need a snapshot?`;
    case 'request-waiting':
    case 'request-resumed':
      return `Why did ${code(briefLabel(fact.label))} have to wait?`;
    case 'read-stale':
      return `Why ${fact.isCertain ? 'did' : 'could'} ${code(briefLabel(fact.label))} return stale data?`;
    case 'write-settled':
      return `What happened to ${code(briefLabel(fact.label))}?`;
    case 'watch-cancelled':
      return 'Why did this watch end?';
    case 'message-lost':
      return `Why was this message from ${fact.from} to ${fact.to} lost?`;
    case 'crashed':
      return `Why did ${who} crash?`;
    default: {
      const { actor, text } = (isPast ? englishEndedFault : englishFact)(item, code);
      return `Why: ${actor} ${text}`;
    }
  }
}

/** The facts that state a fault, or its direct effect. */
const FAULT_STATES: ReadonlySet<WhyFact['type']> = new Set<WhyFact['type']>([
  'alive',
  'blocked',
  'by-chance',
  'claims',
  'forwarded-to',
  'held-by-network',
  'inbox-full',
  'leader-kept',
  'leads-elsewhere',
  'link-setting',
  'minority-side',
  'missing-ack',
  'no-ballot',
  'other-leader',
  'silent',
  'slow-disk',
  'split',
  'waits-for-leader',
]);

function reason(fact: WhyFact, code = unmarked, isPast = false): WhySentence {
  const stated = statement(fact, code, isPast);
  return isPast && FAULT_STATES.has(fact.type)
    ? { ...stated, text: asPastState(stated.text) }
    : stated;
}

/** After a timestamp, "was cut" would read as the moment of the fault. */
const asPastState = (text: string): string =>
  inPastTense(text.replace(/ (is|are) (?=cut|frozen|partitioned)/, ' $1 still '));

function merged(group: MergedFact, isPast = false): string {
  const text = englishMerged(group, (fact) => reason(fact).text);
  return isPast && FAULT_STATES.has(group.fact.type) ? asPastState(text) : text;
}

function statement(fact: WhyFact, code: MarkCode, isPast: boolean): WhySentence {
  switch (fact.type) {
    case 'happened': {
      if (fact.item.fact.type === 'command')
        return { text: `You ran the command ${code(fact.item.fact.line)}` };
      const event = (isPast ? englishEndedFault : englishFact)(fact.item, code);
      // The event also describes the disk, which may have changed since.
      if (fact.item.fact.type === 'killed' && !fact.item.fact.powerLoss)
        return { text: `${event.actor} was killed.` };
      return { text: sentence(event), rule: event.rule };
    }
    case 'message': {
      const what = `${KINDS[fact.kind]} from ${fact.from} to ${fact.to}`;
      if (fact.state === 'travels') return { text: `${a(what)} is in flight.` };
      const took = fact.micros === undefined ? '' : ` after ${formatShortDuration(fact.micros)}`;
      return {
        text:
          fact.state === 'arrived' ? `${a(what)} arrived${took}.` : `The ${what} was lost${took}.`,
      };
    }
    case 'first-election':
    case 'leader-lost':
    case 'campaigns-failed':
    case 'voter-restarted':
    case 'timers-aligned':
    case 'timed-out':
    case 'majority':
    case 'leader-kept':
      return englishElection(fact);
    case 'asked-to-campaign':
      return fact.by === 'user'
        ? { text: `You triggered an election timeout on ${fact.member}.` }
        : {
            text: `The leader transferred leadership to ${fact.member}, which starts an election immediately.`,
            rule: RULE.transfer,
          };
    case 'last-heard':
      return {
        text: `${fact.member} last heard from ${fact.leader} ${formatShortDuration(fact.before)} earlier${fact.hadOlderTerm === true ? ', but that message had an older term and did not reset its timer' : ''}.`,
      };
    case 'never-heard':
      return { text: `${fact.member} had not seen a leader since it started.` };
    case 'silent':
      return { text: `${silent(fact.member, fact.to, fact.reason)}.` };
    case 'pre-vote-won':
      return {
        text: `${fact.granted} of ${fact.voters} granted ${fact.member} a pre-vote, so it incremented its term.`,
        rule: RULE.preVote,
      };
    case 'ballot':
      if (fact.isIgnored)
        return {
          text: `${fact.voter} ignored ${fact.candidate}’s ${fact.pre ? 'pre-vote' : 'vote'} request.`,
          rule: RULE.checkQuorum,
        };
      return {
        text: fact.pre
          ? `${fact.voter} ${fact.granted ? 'granted' : 'rejected'} ${fact.candidate}’s pre-vote request.`
          : `${fact.voter} ${fact.granted ? 'voted' : 'did not vote'} for ${fact.voter === fact.candidate ? 'itself' : fact.candidate}.`,
        rule: fact.pre ? RULE.preVote : RULE.election,
      };
    case 'no-ballot':
      return {
        text: `${fact.voter} has not responded to ${fact.candidate}: ${NO_BALLOT[fact.reason]}.`,
      };
    case 'voted-for':
      return {
        text: `${fact.voter} had voted for ${fact.voter === fact.votedFor ? 'itself' : fact.votedFor} in term ${fact.term}, and can vote only once per term.`,
        rule: RULE.election,
      };
    case 'compared-logs':
      return {
        text: `${fact.voter}’s log ends with entry ${fact.own.index} of term ${fact.own.term}, ${fact.candidate}’s with entry ${fact.theirs.index} of term ${fact.theirs.term}: ${fact.behind ? 'the voter’s is more up to date' : 'the candidate’s is at least as up to date'}. The higher last term wins, and length only breaks a tie.`,
        rule: RULE.upToDate,
      };
    case 'in-lease':
      return {
        text:
          fact.voter === fact.leader
            ? `${fact.voter} is the leader and had heard from a quorum less than an election timeout earlier.`
            : `${fact.voter} had heard from ${fact.leader ?? 'a leader'} ${fact.micros === undefined ? '' : `${formatShortDuration(fact.micros)} earlier, `}less than an election timeout${fact.micros === undefined ? ' earlier by its clock' : ''}. ${fact.isRejected ? 'Members reject vote requests for a term whose leader they know' : 'Members ignore vote requests for that long after hearing from a leader'}.`,
        rule: RULE.checkQuorum,
      };
    case 'older-term':
      return {
        text: `${fact.from} sent its request with a term lower than ${fact.own}.`,
        rule: RULE.terms,
      };
    case 'newer-term':
      return {
        text: `${fact.kind === undefined ? 'A message' : a(KINDS[fact.kind])} from ${fact.from} carried term ${fact.term}, and the recipient was in term ${fact.own}. A member that sees a higher term adopts it.`,
        rule: RULE.terms,
      };
    case 'quorum-check':
      return {
        text: `During a full election timeout, it heard from ${fact.active.length === 0 ? 'no other voter' : `only ${englishList(fact.active)}`}. Counting itself, that is ${fact.active.length + 1} of ${fact.of}; quorum is ${fact.needed}.`,
        rule: RULE.checkQuorum,
      };
    case 'will-step-down':
      return {
        text: `If nothing changes, ${fact.member} will step down at a quorum check in ${formatShortDuration(fact.micros)}.`,
        rule: RULE.checkQuorum,
      };
    case 'no-quorum-check':
      return {
        text: `CheckQuorum is off, as in the Raft paper, so ${fact.member} steps down only when it sees a higher term. It cannot commit new entries without a quorum.`,
        rule: RULE.checkQuorum,
      };
    case 'claims':
      return {
        text: `${fact.member} is leader in term ${fact.term}, but is in contact with ${fact.hears.length === 0 ? 'no other voter' : `only ${englishList(fact.hears)}`}.`,
      };
    case 'follows':
      return {
        text: `${fact.member} heard from ${fact.leader} as the leader of term ${fact.term}.`,
        rule: RULE.election,
      };
    case 'holders':
      return {
        text: `${fact.holders.length === 0 ? `As far as the leader knows, no member has entry ${fact.index} on disk` : `As far as the leader knows, ${englishList(fact.holders)} ${has(fact.holders)} entry ${fact.index} on disk`}: ${fact.holders.length} of ${fact.of}; quorum is ${fact.needed}.`,
        rule: RULE.replication,
      };
    case 'missing-ack':
      return {
        text: `${fact.voter} has not acknowledged entry ${fact.index}: ${MISSING[fact.reason]}.`,
      };
    case 'own-term-rule':
      return {
        text: `A quorum has the entry, but it is from term ${fact.entryTerm}. The leader of term ${fact.leaderTerm} counts replicas only for entries from its own term. Older entries are committed along with those.`,
        rule: RULE.ownTerm,
      };
    case 'covered-by-own-term':
      return {
        text: `It was committed together with entry ${fact.index}, which is from the leader’s own term ${fact.term}.`,
        rule: RULE.ownTerm,
      };
    case 'other-leader':
    case 'leads-elsewhere':
      return { text: `${fact.leader} is leader in term ${fact.term}.`, rule: RULE.terms };
    case 'will-be-replaced':
      return {
        text: `${fact.leader} ${fact.theirTerm === undefined ? `has no entry ${fact.index}` : `has an entry of term ${fact.theirTerm} at index ${fact.index}`}. Once they reconnect, the leader will overwrite this entry.`,
        rule: RULE.replication,
      };
    case 'commit-unknown':
      return {
        text: `${fact.leader} has committed up to index ${fact.commit}; ${fact.member} will learn that from the next message that reaches it.`,
        rule: RULE.replication,
      };
    case 'not-applied':
      return { text: `${fact.member} has applied up to index ${fact.applied} so far.` };
    case 'log-mismatch':
      return {
        text:
          fact.ownTerm === 0
            ? `${fact.follower} has no entry ${fact.index}, and ${fact.leader} tried to append after it.`
            : `${fact.follower} has an entry of term ${fact.ownTerm} at index ${fact.index}, but ${fact.leader} has one of term ${fact.leaderTerm}. The logs must match there before new entries can be appended.`,
        rule: RULE.replication,
      };
    case 'backs-up':
      return {
        text: `${fact.leader} retries from index ${fact.to}.`,
        rule: RULE.replication,
      };
    case 'conflict':
      return {
        text: `At index ${fact.index}, ${fact.member} had an entry of term ${fact.ownTerm}, but the leader has one of term ${fact.newTerm}. The leader’s entry overwrites it.`,
        rule: RULE.replication,
      };
    case 'fell-behind':
      return {
        text: `${fact.member} was ${CATCH_UP[fact.fault].state} when entry ${fact.index} was replicated, so it fell behind.`,
      };
    case 'caught-up': {
      const { member, leader, first, last, after } = fact;
      const start = `${after === undefined ? '' : CATCH_UP[after].after}${member} caught up: ${leader} sent it`;
      return first === undefined
        ? {
            text: `${start} a snapshot up to entry ${last}, because the log had been compacted.`,
            rule: RULE.compaction,
          }
        : {
            text: `${start} ${first === last ? `entry ${last}` : `entries ${first}–${last}`}.`,
            rule: RULE.replication,
          };
    }
    case 'never-committed':
      return {
        text: `The entries from index ${fact.index} onward were never committed, so they were never acknowledged to a client.`,
        rule: RULE.commit,
      };
    case 'commit-learned':
      return {
        text: `${fact.leader} sent commit index ${fact.index} to ${fact.member}.`,
        rule: RULE.replication,
      };
    case 'needs-snapshot':
      return {
        text: `${fact.member} needs entries from index ${fact.next}, but the leader’s log starts at ${fact.first}. Earlier entries were compacted into a snapshot.`,
        rule: RULE.compaction,
      };
    case 'behind':
      return {
        text: `The leader’s last index is ${fact.last}, and ${fact.member}’s match index is ${fact.match}, so ${of(fact.by, 'entry is', 'entries are')} unacknowledged.`,
      };
    case 'alive':
      return {
        text:
          fact.down.length === 0
            ? `All ${fact.of} voters are running; an election needs ${fact.needed} of them.`
            : `${fact.faults ? englishObstacles(fact.faults, false) : `${englishList(fact.down)} ${are(fact.down)} not running`}: ${fact.up.length} of ${fact.of} voters ${are(fact.up)} left; an election needs ${fact.needed}.`,
        rule: RULE.election,
      };
    case 'split':
      return {
        text: `The network is partitioned. The running voters are split into ${fact.sides.map((side) => (side.length === 0 ? 'none' : englishList(side))).join(' | ')}: no side has the ${fact.needed} needed for a quorum.`,
        rule: RULE.election,
      };
    case 'minority-side':
      return {
        text: `The network is partitioned, and ${fact.member} is on the minority side. Of ${fact.of} voters, ${fact.side.length === 0 ? 'none is running' : `only ${englishList(fact.side)} ${are(fact.side)} running`} there; quorum is ${fact.needed}.`,
        rule: RULE.election,
      };
    case 'split-vote':
      return {
        text: `${englishList(fact.candidates)} are candidates in the same term, ${fact.term}. A split vote would require another election.`,
        rule: RULE.election,
      };
    case 'next-timeout':
      return {
        text: `The next election timer to fire is ${fact.member}’s, in ${formatShortDuration(fact.micros)}.`,
        rule: RULE.election,
      };
    case 'blocked':
      return { text: `The link from ${fact.from} to ${fact.to} is cut.` };
    case 'link-setting':
      return { text: sentence(englishFault({ ...fact, type: 'link-changed' }, '')) };
    case 'fault-forgotten':
      return { text: 'The repair ended a fault that is no longer in the recorded history.' };
    case 'by-chance':
      return { text: `The link from ${fact.from} to ${fact.to} drops messages at random.` };
    case 'chosen-by-user':
      return {
        text: `You ${fact.isIgnored ? `made ${fact.member} ignore` : `chose how ${fact.member} handled`} a message from ${fact.from}, so Raft’s rules did not decide.`,
      };
    case 'dropped-by-user':
      return { text: 'You dropped it.' };
    case 'inbox-full':
      return { text: `${fact.member} is not processing messages, and its queue is full.` };
    case 'obstacle':
      return { text: englishObstacleSentence(fact.obstacle, fact.hasEnded || isPast) };
    case 'committed-after-heal':
      return {
        text: `${fact.member} was cut off from ${fact.leader}, which committed the write only after the network was healed.`,
      };
    case 'held-by-network':
      return {
        text: `The link between ${client(fact.client)} and ${fact.member} is cut, so the data is queued until it reconnects.`,
      };
    case 'waits-for-leader':
      return {
        text: `${fact.member} does not know of a leader, so it holds the request until it finds one.`,
        rule: RULE.clients,
      };
    case 'not-serving': {
      const why =
        fact.waitsFor === 'leader'
          ? 'it must first publish its name and address through the log, and does not know of a leader to send them to'
          : 'the entry that publishes its name and address is not applied yet';
      const waiting =
        fact.held === 0
          ? ''
          : ` ${fact.held === 1 ? 'One request is' : `${fact.held} requests are`} waiting there.`;
      return {
        text: `${fact.member} is up but does not serve clients yet: ${why}.${waiting}`,
        rule: RULE.publish,
      };
    }
    case 'forwarded-to':
      return {
        text: `${fact.member} is not the leader and forwarded it to ${fact.leader}${fact.arrived ? '' : ', where it has not arrived'}.`,
        rule: RULE.clients,
      };
    case 'waits-for-read-index':
      return {
        text:
          fact.leader === undefined
            ? `A linearizable read needs a read index from a leader, and ${fact.member} does not know of one.`
            : `A linearizable read waits until ${fact.leader} has confirmed its leadership with a quorum.`,
        rule: RULE.readIndex,
      };
    case 'got-read-index':
      return {
        text: `The leader confirmed read index ${fact.index}, so ${fact.member} could respond once it had applied that entry.`,
        rule: RULE.readIndex,
      };
    case 'waits-to-apply':
      return {
        text: `It needs ${fact.member} to apply entry ${fact.index}; so far it has applied up to index ${fact.applied}.`,
        rule: RULE.readIndex,
      };
    case 'answer-on-the-way':
      return {
        text: `${fact.member} has responded, and the response is in flight to ${client(fact.client)}.`,
      };
    case 'local-read':
      return {
        text: 'A serializable read returns the member’s own copy, without asking the leader whether it is current.',
        rule: RULE.clients,
      };
    case 'no-timeout':
      return {
        text: 'The client has no timeout for this request, so it keeps waiting instead of failing.',
      };
    case 'streams':
      return {
        text: 'This is a streaming request. It stays open until the client or server closes it.',
      };
    case 'error':
      return {
        text:
          fact.effect === 'unknown'
            ? `“${fact.text}”: the outcome is unknown, and the request may still take effect.`
            : `etcd responded with the error “${fact.text}”.`,
      };
    case 'deadline':
      return { text: `${Client(fact.client)} timed out.${EFFECT[fact.effect]}` };
    case 'not-connected':
      return { text: `${Client(fact.client)} could not connect to ${fact.endpoint}.` };
    case 'connection-broke':
      return { text: `The connection broke before the request finished.${EFFECT[fact.effect]}` };
    case 'stream-needs-leader':
      return {
        text: `${fact.member} does not know of a leader, and this stream requires one to stay up to date.`,
      };
    case 'watch-from':
      return {
        text:
          fact.revision > 0
            ? `The client requested events starting at revision ${fact.revision}.`
            : `It watches ${code(fact.key)} from the moment it was created.`,
      };
    case 'compacted':
      return {
        text: `${fact.member} has compacted revisions below ${fact.revision}, so the requested events are no longer available.`,
      };
    case 'closed-by-client':
      return { text: `${Client(fact.client)} canceled it.` };
    case 'server-refused':
      return { text: `etcd rejected the request: “${fact.text}”.` };
    case 'crash':
      return { text: `${fact.member} stopped with the error “${fact.reason}”.` };
    case 'loading':
      return { text: `${fact.member} is still loading its data, and takes no part in Raft yet.` };
    case 'disk-unusable':
      return {
        text: `${fact.member}’s disk ${(isPast ? ENDED_DISK_PROBLEMS : DISK_PROBLEMS)[fact.problem]}.`,
      };
    case 'slow-disk':
      return {
        text: `${fact.member} ${fact.isDone ? 'waited' : 'has waited'} ${formatShortDuration(fact.micros)} for its slow disk to finish an fsync.`,
        rule: RULE.persistence,
      };
    case 'removed':
      return {
        text: `${fact.member} was removed from the cluster, so a restart does not bring it back.`,
      };
    case 'restart-helps':
      return {
        text: `Its disk is intact. When restarted, ${fact.member} recovers from it and catches up.`,
        rule: RULE.persistence,
      };
    case 'key-state':
      return fact.value === undefined
        ? { text: `${fact.member} has no key ${code(fact.key)} now.` }
        : {
            text: `On ${fact.member} it is ${code(fact.value || '""')}, written at revision ${fact.revision}, version ${fact.version}.`,
          };
    case 'lease-state':
      return {
        text: `It was granted for ${fact.ttlSeconds} s${fact.leftMicros === undefined ? '; only the leader tracks its expiry' : `, with ${formatShortDuration(fact.leftMicros)} left`}. ${fact.keys.length === 0 ? 'No keys are attached to it.' : `When it expires, ${englishList(fact.keys.map(code))} will be deleted.`}`,
      };
    case 'lease-gone':
      return {
        text: `${fact.member} has no such lease now: it was revoked, has expired, or is not granted yet.`,
      };
  }
}

export const englishWhy = defineNamespace('why', {
  question,
  reason,
  merged,
  title: 'Why',
  /** Heading of the causal chain. */
  chain: 'Causal chain',
  forgotten: 'This event is too old to be kept in memory. Rewind the timeline to see it again.',
  noReasons: 'There is no further explanation in the loaded history.',
  /** Prefix for a reason that describes an earlier state. */
  asOf: (instant: string): string => `At ${instant}:`,
  goThere: (text: string): string => `Go to: ${text}`,
  followed: 'Lifecycle of this request',
});

export type ExplainMessages = typeof englishWhy;
