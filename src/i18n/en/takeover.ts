/**
 * English messages for takeover mode, in which "you" refers to the member that the user controls.
 */

import type {
  ManualAction,
  DecisionName,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { DecisionPrompt, SpecialRule, VerdictView } from '#protocol/takeover.ts';

/** Joins names for use in a sentence. */
const listed = (names: readonly string[]): string => names.join(names.length > 2 ? ', ' : ' and ');

const entries = ({ entries: sent }: DecisionPrompt): string => {
  const [first, last] = [sent[0]?.index, sent.at(-1)?.index];
  return first === last ? `entry ${first ?? 0}` : `entries ${first ?? 0} to ${last ?? 0}`;
};

/** Counts the members, including the leader, known to have replicated the log up to `index`. */
const holders = ({ self, others }: DecisionPrompt, index: number): number =>
  Number(self.stable >= index) + others.filter((other) => other.index >= index).length;

const QUESTIONS: Readonly<Record<ManualPromptKind, (asked: DecisionPrompt) => string>> = {
  vote: ({ from, term, place }) =>
    `${from} requests your vote in term ${term}. Its log ends with entry ${place.index} of term ${place.term}.`,
  'pre-vote': ({ from, term, place }) =>
    `${from} requests your pre-vote for term ${term}. Its log ends with entry ${place.index} of term ${place.term}.`,
  votes: ({ from, votes, majority, isPreVote }) =>
    `You started ${isPreVote ? 'a pre-vote' : 'an election'}, and ${from} has responded. You need ${majority} ${isPreVote ? 'pre-votes' : 'votes'} and have ${votes.length}${votes.length === 0 ? '' : `, from ${listed(votes)}`}.`,
  append: (asked) =>
    asked.entries.length === 0
      ? `${asked.from} is leader in term ${asked.term} and checks whether your log has entry ${asked.place.index} of term ${asked.place.term}.`
      : `${asked.from} is leader in term ${asked.term} and sends ${entries(asked)} to follow entry ${asked.place.index} of term ${asked.place.term}.`,
  'old-leader': ({ from, term, self }) =>
    `${from} claims to be the leader of term ${term}. You are in term ${self.term}.`,
  'other-leader': ({ from, term, self }) =>
    term > self.term
      ? `A message from ${from} carries term ${term}. You are in term ${self.term}.`
      : `${from} claims to be the leader of term ${term}.`,
  commit: ({ from, place }) =>
    `${from} has stored everything up to entry ${place.index}. What is the commit index?`,
  refused: ({ from, place }) =>
    `${from} rejects your AppendEntries request: it does not have your entry ${place.index}.`,
  snapshot: ({ from, place, self }) =>
    `${from} sends a snapshot of everything up to entry ${place.index}. Your log ends at ${self.last.index}.`,
  read: ({ from }) => `${from} has a client’s read request. How far must it apply the log first?`,
  proposal: ({ from }) => `${from} forwards a client’s write.`,
  'timeout-now': ({ from }) => `${from} is transferring leadership to you.`,
};

/** Choices for each prompt, each with a hint that is true only if the choice is correct. */
const CHOICES: Readonly<
  Record<
    ManualPromptKind,
    Partial<Readonly<Record<DecisionName, { readonly text: string; readonly because: string }>>>
  >
> = {
  vote: {
    grant: {
      text: 'Grant vote',
      because: 'I have not voted in its term, and its log is not behind mine.',
    },
    refuse: {
      text: 'Reject',
      because: 'I have already voted in its term, or my log is more up-to-date.',
    },
    ignore: { text: 'Ignore', because: 'Only a granted vote needs a response.' },
  },
  'pre-vote': {
    grant: {
      text: 'Grant pre-vote',
      because: 'I have not voted in its term, and its log is not behind mine.',
    },
    refuse: {
      text: 'No',
      because: 'I have already voted in its term, or my log is more up-to-date.',
    },
    ignore: { text: 'Ignore', because: 'Only a granted vote needs a response.' },
  },
  votes: {
    lead: { text: 'Proceed', because: 'A quorum voted for me.' },
    wait: { text: 'Wait', because: 'I need more votes and can still get them.' },
    'step-down': { text: 'Step down', because: 'Too many members rejected me.' },
  },
  append: {
    append: { text: 'Append the entries', because: 'I have the preceding entry.' },
    refuse: { text: 'Reject', because: 'I do not have the preceding entry.' },
    acknowledge: {
      text: 'Acknowledge without storing',
      because: 'It is safe to store them later.',
    },
    ignore: { text: 'Ignore', because: 'The leader does not need a response.' },
  },
  'old-leader': {
    append: { text: 'Accept', because: 'It was elected in my term.' },
    refuse: {
      text: 'Reply with the new term',
      because: 'Its term is stale, so it needs to step down.',
    },
    acknowledge: {
      text: 'Acknowledge without storing',
      because: 'An acknowledgment promises nothing.',
    },
    ignore: { text: 'Ignore', because: 'Only the current leader gets a response.' },
  },
  'other-leader': {
    'step-down': { text: 'Become a follower', because: 'Its term is higher than mine.' },
    lead: { text: 'Lead that term', because: 'An earlier claim to leadership takes priority.' },
    ignore: { text: 'Ignore', because: 'Its term is stale.' },
  },
  commit: {},
  refused: {
    resend: { text: 'Retry with earlier entries', because: 'Our logs match at an earlier index.' },
    count: { text: 'Count it anyway', because: 'An entry counts once I have sent it.' },
    ignore: { text: 'Ignore', because: 'It will fetch the missing entries itself.' },
  },
  snapshot: {
    append: { text: 'Install it', because: 'I do not have its last entry.' },
    acknowledge: { text: 'Acknowledge and keep my log', because: 'I already have its last entry.' },
    ignore: { text: 'Ignore', because: 'The leader does not need a response.' },
  },
  read: {
    answer: { text: 'Respond immediately', because: 'A leader’s data is always current.' },
    ask: {
      text: 'Confirm with a quorum first',
      because: 'Another member may be the leader by now.',
    },
    ignore: { text: 'Ignore', because: 'It can serve the read without me.' },
  },
  proposal: {
    append: {
      text: 'Append and replicate',
      because: 'I remain the leader, and a quorum must store it.',
    },
    commit: {
      text: 'Append and commit immediately',
      because: 'I am the leader, so my writes are final.',
    },
    ignore: { text: 'Drop it', because: 'I am giving up leadership.' },
  },
  'timeout-now': {
    campaign: {
      text: 'Start an election now',
      because: 'The leader requested it, and I am ready.',
    },
    ignore: { text: 'Ignore', because: 'I must first apply a membership change or snapshot.' },
  },
};

/** Choices for an empty append, which only probes whether the logs match up to that point. */
const PROBE_CHOICES: (typeof CHOICES)['append'] = {
  append: { text: 'Yes', because: 'I have that entry.' },
  refuse: { text: 'No', because: 'I do not have that entry.' },
  acknowledge: {
    text: 'Acknowledge anyway',
    because: 'My answer does not affect which entries it sends.',
  },
  ignore: { text: 'Ignore', because: 'The leader does not need a response.' },
};

const PRE_VOTE_CHOICES: (typeof CHOICES)['votes'] = {
  ...CHOICES.votes,
  lead: { text: 'Proceed', because: 'A quorum would vote for me, so I can start an election.' },
  wait: { text: 'Wait', because: 'I need more pre-votes and can still get them.' },
};

/** Hints that replace the usual ones where a special rule applies. */
const SPECIAL_HINTS: Readonly<Record<SpecialRule, Partial<Record<DecisionName, string>>>> = {
  'leader-lease': {
    grant: 'I know of no active leader, and its log is not behind mine.',
    refuse: 'I know of no active leader, but my log is more up-to-date.',
    ignore: 'The leader was active a moment ago (CheckQuorum).',
  },
  'repeated-vote': {
    grant: 'I already voted for it, and its log is not behind mine.',
    refuse: 'I voted for a different candidate, or my log is more up-to-date.',
  },
  'known-leader': {
    grant: 'Its term has no leader yet, and its log is not behind mine.',
    refuse: 'Its term already has a leader, or my log is more up-to-date.',
  },
  'rejects-stale-vote': {
    grant: 'Its term is current, and its log is not behind mine.',
    refuse: 'Its term is stale, or my log is more up-to-date.',
  },
  'ignores-stale-vote': {
    grant: 'Its term is current, and its log is not behind mine.',
    refuse: 'Its term is current, but my log is more up-to-date.',
    ignore: 'Its term is stale.',
  },
  'ignores-stale-leader': {
    refuse: 'Its term is stale, and PreVote or CheckQuorum is on.',
    ignore: 'Its term is stale.',
  },
  'awaits-timeout': {
    wait: 'I can try again when my timer runs out.',
    'step-down': 'Its term is higher than mine.',
  },
  'same-term-leader': { 'step-down': 'It has already won this term.' },
};

function choicesOf({ kind, entries: sent, isPreVote }: DecisionPrompt): (typeof CHOICES)['append'] {
  if (isPreVote) return PRE_VOTE_CHOICES;
  return kind === 'append' && sent.length === 0 ? PROBE_CHOICES : CHOICES[kind];
}

function hintText(asked: DecisionPrompt, { does, index = 0 }: ManualAction): string {
  const { kind, rule, self, others } = asked;
  if (kind !== 'commit')
    return (rule && SPECIAL_HINTS[rule][does]) ?? choicesOf(asked)[does]?.because ?? '';
  const copies = holders(asked, index);
  if (index !== self.commit && copies < asked.majority)
    return `No quorum is needed; ${copies} of ${others.length + 1} is enough.`;
  return index === self.commit
    ? 'No quorum has acknowledged a later entry of my term.'
    : `It is my term’s last entry on a quorum (${copies} of ${others.length + 1}).`;
}

function choiceText(asked: DecisionPrompt, { does, index = 0 }: ManualAction): string {
  const { kind, self } = asked;
  if (kind === 'commit')
    return index === self.commit ? `Up to entry ${index}, as before` : `Up to entry ${index}`;
  return choicesOf(asked)[does]?.text ?? does;
}

/** Explanations of the correct decision. */
const REASONS: Readonly<Record<DefaultDecisionReason, (asked: DecisionPrompt) => string>> = {
  free: ({ kind }) =>
    kind === 'vote'
      ? 'You had not voted in this term, and its log is not behind yours.'
      : 'You have no active leader, and its log is not behind yours.',
  again: () => 'You already voted for it in this term. Repeating the vote changes nothing.',
  'voted-for-other': ({ self }) =>
    `Your vote in this term went to ${self.vote ?? 'another member'}. You have one vote per term.`,
  'follows-a-leader': ({ self }) =>
    `${self.lead ?? 'Another member'} is already the leader in this term.`,
  'log-not-up-to-date': () =>
    'Your log is more up-to-date. A leader must have every committed entry.',
  'lower-term': ({ term }) => `Term ${term} is stale.`,
  'in-lease': ({ self }) =>
    `You heard from ${self.lead ?? 'a leader'} a moment ago. Members ignore vote requests while they have an active leader.`,
  fits: () => 'Your log has the preceding entry.',
  conflict: () =>
    'Your log has the preceding entry. The conflicting entries after it were never committed and are overwritten.',
  'has-it-all': () => 'You already have these entries, so you acknowledge them.',
  'no-match': ({ place }) =>
    `Your entry ${place.index} has a different term, so the logs match only at an earlier index.`,
  gap: ({ self }) =>
    `Your log ends at ${self.last.index}. An entry cannot be added without the one before it.`,
  'old-term': ({ term, from }) =>
    `Term ${term} is stale, so its messages are rejected. Your response tells ${from} the current term.`,
  'higher-term': ({ term }) =>
    `Term ${term} is higher than yours, so you adopt it and become a follower.`,
  elected: ({ from }) => `A quorum has elected ${from} in this term.`,
  majority: ({ kind, isPreVote }) => {
    if (isPreVote) return 'A quorum granted you a pre-vote, so you start an election.';
    return kind === 'votes' ? 'A quorum voted for you.' : 'A quorum has it on disk.';
  },
  'no-majority': ({ kind }) =>
    kind === 'votes'
      ? 'You do not have a quorum yet.'
      : 'A quorum has not acknowledged any later entry.',
  lost: () => 'A quorum rejected you.',
  'awaits-timeout': () =>
    'A quorum rejected you. In the Raft paper, you stay a candidate until you time out, hear from the winner or see a higher term.',
  'older-term': () =>
    'A quorum has it, but it is from an earlier term: it is committed only along with an entry from your own term.',
  'goes-back': () =>
    'Your logs match at an earlier index. The follower copies your entries from there.',
  behind: () => 'The leader no longer has the entries that you lack.',
  'may-be-deposed': () =>
    'A new leader may have been elected. A quorum must confirm that you are still the leader.',
  'first-commit': () =>
    'You have committed nothing in your term yet, so your commit index may be out of date.',
  'leader-appends': () => 'An entry from your own term is committed once a quorum has it.',
  'handing-over': () => 'You are transferring leadership, so you cannot accept writes.',
  'asked-by-leader': () =>
    'A leadership transfer starts an election without waiting for a timeout.',
  'cannot-lead': () => 'You cannot become the leader now.',
};

/** Describes the possible consequence of a wrong choice. */
function consequence({ asked: { kind }, chosen, risk }: VerdictView): string {
  switch (risk) {
    case 'election-safety':
      return 'Now a term may have two leaders.';
    case 'log-matching':
      return 'Now two logs may have the same entry and differ before it.';
    case 'leader-completeness':
      if (chosen?.does === 'acknowledge')
        return 'Now the leader believes that you have its entries. It may count you toward a quorum, and you may apply different entries at those indexes.';
      return kind === 'vote'
        ? 'Now a member that lacks committed entries may become the leader.'
        : 'Now an entry may be committed without a quorum, and the next leader may not have it.';
    case 'state-machine-safety':
      return 'Now two members may apply different entries at the same index.';
    case 'linearizability':
      return 'Now a client may read stale data.';
    case undefined:
      return harmless(kind, chosen?.does);
  }
}

function harmless(kind: ManualPromptKind, does: DecisionName | undefined): string {
  if (does === 'ignore') return 'This is safe: Raft tolerates lost messages.';
  if (does === 'acknowledge')
    return 'A member must never acknowledge entries that it has not stored. The leader will soon refer to entries that you lack, and etcd will panic.';
  if (kind === 'vote' || kind === 'pre-vote' || kind === 'votes')
    return does === 'grant'
      ? 'This is safe: at worst there is an unnecessary election.'
      : 'This is safe: the election takes longer.';
  if (kind === 'append') return 'This is safe: the leader will send the entries again.';
  return kind === 'commit'
    ? 'This is safe, but the client has to keep waiting.'
    : 'This is safe: it takes a little longer.';
}

export const englishTakeover = defineNamespace('takeover', {
  region: 'Manually controlled member',
  title: (member: string): string => `You are ${member}`,
  handBack: 'Release control',
  grades: { help: 'With hints', free: 'No hints', clock: 'Timed' },
  grade: 'Difficulty',
  players: 'Players',
  player: (number: number): string => `Player ${number}`,
  nameOf: (number: number): string => `Name of player ${number}`,
  score: (right: number, answers: number): string =>
    answers === 0 ? '' : `${right} of ${answers} correct`,
  round: (round: number): string => `Decision ${round}`,
  waits: 'Time runs until a message needs your decision.',
  idle: (hasOtherLeader: boolean): string =>
    `Nothing needs your decision yet. Send a write from Client, or ${hasOtherLeader ? 'kill the leader' : 'inject a fault'}.`,
  reminder: 'Time and new faults are waiting for your decision.',
  paused: 'Time is paused.',
  past: 'You are viewing the past. Return to the present to decide, or run from here.',
  down: (member: string): string => `${member} is not running, so it receives no messages.`,
  self: ({ self }: DecisionPrompt): readonly (readonly [string, string])[] => [
    ['Term', `${self.term}`],
    [`Vote in term ${self.term}`, self.vote ?? 'not cast'],
    ['Last known leader', self.lead ?? 'none'],
    ['Last entry', `${self.last.index}, term ${self.last.term}`],
    ['Commit index', `${self.commit}`],
  ],
  question: (asked: DecisionPrompt): string => QUESTIONS[asked.kind](asked),
  yours: 'Your log',
  choices: 'Available actions',
  choice: choiceText,
  chosen: (asked: DecisionPrompt, chosen: ManualAction): string => `${choiceText(asked, chosen)}.`,
  because: hintText,
  upTo: 'Commit up to entry',
  decide: 'Decide',
  left: (seconds: number): string => `${seconds} s`,
  right: 'Correct.',
  wrong: ({ asked, own }: VerdictView): string =>
    `Not quite. The correct choice was “${choiceText(asked, own)}”.`,
  late: ({ asked, own }: VerdictView): string =>
    `Too late: “${choiceText(asked, own)}” was correct and was chosen for you.`,
  goOn: 'Next decision',
  reason: ({ asked, reason }: VerdictView): string => REASONS[reason](asked),
  consequence,
  brokenRule: (rule: string): string => `The rule: ${rule}`,
  broken: 'Violated:',
});

export type TakeoverMessages = typeof englishTakeover;
