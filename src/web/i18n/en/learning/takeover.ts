/**
 * English messages for takeover mode, in which "you" refers to the member that the user controls.
 */

import type {
  ManualAction,
  DecisionName,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import type { DecisionPrompt, VerdictView } from '#protocol/takeover.ts';

/** Joins names for use in a sentence. */
const listed = (names: readonly string[]): string => names.join(names.length > 2 ? ', ' : ' and ');

const entries = ({ entries: sent }: DecisionPrompt): string => {
  const [first, last] = [sent[0]?.index, sent.at(-1)?.index];
  return first === last ? `entry ${first ?? 0}` : `entries ${first ?? 0} to ${last ?? 0}`;
};

/** Counts the members, including the leader, known to have replicated the log up to `index`. */
const holders = ({ others }: DecisionPrompt, index: number): number =>
  1 + others.filter((other) => other.index >= index).length;

const QUESTIONS: Readonly<Record<ManualPromptKind, (asked: DecisionPrompt) => string>> = {
  vote: ({ from, term, place }) =>
    `${from} asks for your vote in term ${term}. Its log ends with entry ${place.index} of term ${place.term}.`,
  'pre-vote': ({ from, term, place }) =>
    `${from} asks whether you would vote for it in term ${term}. Its log ends with entry ${place.index} of term ${place.term}.`,
  votes: ({ from, votes, majority }) =>
    `${from} has answered. A majority is ${majority}; you have ${votes.length}${votes.length === 0 ? '' : `, from ${listed(votes)}`}.`,
  append: (asked) =>
    asked.entries.length === 0
      ? `${asked.from} leads term ${asked.term}, and asks whether your log has entry ${asked.place.index} of term ${asked.place.term}.`
      : `${asked.from} leads term ${asked.term}, and sends ${entries(asked)}, to follow entry ${asked.place.index} of term ${asked.place.term}.`,
  'old-leader': ({ from, term, self }) =>
    `${from} claims to be the leader of term ${term}. You are in term ${self.term}.`,
  'other-leader': ({ from, term, self }) =>
    term > self.term
      ? `A message from ${from} carries term ${term}. You are in term ${self.term}.`
      : `${from} says that it leads term ${term}.`,
  commit: ({ from, place }) =>
    `${from} has stored everything up to entry ${place.index}. How far is the log committed?`,
  refused: ({ from, place }) =>
    `${from} refuses what you sent: it does not have your entry ${place.index}.`,
  snapshot: ({ from, place, self }) =>
    `${from} sends a snapshot of everything up to entry ${place.index}. Your log ends at ${self.last.index}.`,
  read: ({ from }) => `${from} has a client’s read request. How far must it apply the log first?`,
  proposal: ({ from }) => `${from} forwards a client’s write.`,
  'timeout-now': ({ from }) => `${from} hands its leadership over to you.`,
};

const IGNORE = { text: 'Say nothing', because: 'It will ask again.' };

/** Choices for each prompt, each with a rationale that may be right or wrong. */
const CHOICES: Readonly<
  Record<
    ManualPromptKind,
    Partial<Readonly<Record<DecisionName, { readonly text: string; readonly because: string }>>>
  >
> = {
  vote: {
    grant: {
      text: 'Vote for it',
      because: 'I have not voted in this term, and its log is not behind mine.',
    },
    refuse: { text: 'Refuse', because: 'I have already voted in this term, or my log is newer.' },
    ignore: { text: 'Say nothing', because: 'There is a leader, or that term is over.' },
  },
  'pre-vote': {
    grant: {
      text: 'Yes, I would',
      because: 'I am not hearing from a leader either, and its log is not behind mine.',
    },
    refuse: { text: 'No', because: 'My log is newer.' },
    ignore: { text: 'Say nothing', because: 'There is a leader.' },
  },
  votes: {
    lead: { text: 'Go ahead', because: 'A majority supports me.' },
    wait: { text: 'Wait', because: 'More votes may still come.' },
    'step-down': { text: 'Give up', because: 'A majority is against me.' },
  },
  append: {
    append: { text: 'Store what it sends', because: 'I have the preceding entry.' },
    refuse: { text: 'Refuse', because: 'I do not have the preceding entry.' },
    acknowledge: {
      text: 'Say yes, and store nothing',
      because: 'That is faster. There is time for it later.',
    },
    ignore: IGNORE,
  },
  'old-leader': {
    append: { text: 'Obey', because: 'It was elected.' },
    refuse: { text: 'Tell it the new term', because: 'Its term is over, and it should know.' },
    acknowledge: { text: 'Say yes, and store nothing', because: 'That does no harm.' },
    ignore: { text: 'Say nothing', because: 'Its term is over.' },
  },
  'other-leader': {
    'step-down': { text: 'Step down and follow', because: 'There cannot be two leaders.' },
    lead: { text: 'Lead', because: 'I was there first.' },
    ignore: IGNORE,
  },
  commit: {},
  refused: {
    resend: {
      text: 'Go back, and send earlier entries too',
      because: 'Further back our logs agree.',
    },
    count: { text: 'Count it anyway', because: 'It will have them soon.' },
    ignore: IGNORE,
  },
  snapshot: {
    append: { text: 'Install it', because: 'My log ends before it.' },
    acknowledge: { text: 'Say yes, and keep my log', because: 'The rest will come by itself.' },
    ignore: IGNORE,
  },
  read: {
    answer: { text: 'Answer at once', because: 'I lead: nobody knows more.' },
    ask: { text: 'Ask the others first', because: 'Somebody else may lead by now.' },
    ignore: IGNORE,
  },
  proposal: {
    append: {
      text: 'Append it and send it to everyone',
      because: 'It counts once a majority has it.',
    },
    commit: {
      text: 'Append it and call it committed',
      because: 'I lead: what I write is decided.',
    },
    ignore: { text: 'Drop it', because: 'The client can try again.' },
  },
  'timeout-now': {
    campaign: { text: 'Ask for votes now', because: 'The leader wants it.' },
    ignore: { text: 'Say nothing', because: 'My timer has not run out.' },
  },
};

/** Choices for an empty append, which only probes whether the logs match up to that point. */
const PROBE_CHOICES: (typeof CHOICES)['append'] = {
  append: { text: 'Yes', because: 'I have that entry.' },
  refuse: { text: 'No', because: 'I do not have that entry.' },
  acknowledge: { text: 'Say yes anyway', because: 'It will send the rest anyway.' },
  ignore: IGNORE,
};

const choicesOf = ({ kind, entries: sent }: DecisionPrompt): (typeof CHOICES)['append'] =>
  kind === 'append' && sent.length === 0 ? PROBE_CHOICES : CHOICES[kind];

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
      : 'You are not hearing from a leader, and its log is not behind yours.',
  again: () => 'You already voted for it in this term. Saying so again changes nothing.',
  'voted-for-other': ({ self }) =>
    `Your vote in this term went to ${self.vote ?? 'another member'}. You have one vote per term.`,
  'follows-a-leader': ({ self }) => `${self.lead ?? 'Another member'} already leads this term.`,
  'log-not-up-to-date': () =>
    'Your log is newer. Whoever leads must have everything that is committed.',
  'lower-term': ({ term }) => `Term ${term} is over.`,
  'in-lease': ({ self }) =>
    `You heard from ${self.lead ?? 'a leader'} a moment ago. While there is a leader, nobody elects another.`,
  fits: () => 'Your log has the preceding entry.',
  conflict: () =>
    'Your log has the preceding entry. What came after it was never committed, and is replaced.',
  'has-it-all': () => 'You have it all already, and say so.',
  'no-match': ({ place }) =>
    `Your entry ${place.index} is a different one: the logs agree only further back.`,
  gap: ({ self }) =>
    `Your log ends at ${self.last.index}. An entry cannot be added without the one before it.`,
  'old-term': ({ term, from }) =>
    `Term ${term} is over, and its messages no longer count. Your answer lets ${from} know.`,
  'higher-term': ({ term }) => `Term ${term} has begun. Whoever leads an earlier one steps down.`,
  elected: ({ from }) => `A majority has elected ${from} in this term.`,
  majority: ({ kind }) =>
    kind === 'votes' ? 'A majority supports you.' : 'A majority has it on disk.',
  'no-majority': ({ kind }) =>
    kind === 'votes' ? 'You do not have a majority yet.' : 'No majority has more than that.',
  lost: () => 'A majority is against you.',
  'older-term': () =>
    'A majority has it, but it is from an earlier term: it is committed only along with an entry of your own.',
  'goes-back': () => 'Somewhere further back your logs agree. From there on it copies yours.',
  behind: () => 'The leader no longer has the entries that you lack.',
  'may-be-deposed': () =>
    'Another member may be leading without your knowing. A majority has to confirm that it still follows you.',
  'first-commit': () =>
    'You have committed nothing in your term yet, so you may not know all that is committed.',
  'leader-appends': () => 'An entry is committed once a majority has it.',
  'handing-over': () => 'You are handing over, and take no more writes.',
  'asked-by-leader': () => 'The leader asks for it, so there is no timer to wait for.',
  'cannot-lead': () => 'You cannot lead now.',
};

/** Describes the possible consequence of a wrong choice. */
function consequence({ asked: { kind }, chosen, risk }: VerdictView): string {
  switch (risk) {
    case 'election-safety':
      return 'Now a term may have two leaders.';
    case 'log-matching':
      return 'Now two logs may have the same entry and differ before it.';
    case 'leader-completeness':
      return kind === 'vote'
        ? 'Now a member that lacks committed entries may become the leader.'
        : 'Now something may count as committed that no majority has. The next leader may lack it.';
    case 'state-machine-safety':
      return 'Now two members may apply different entries at the same index.';
    case 'linearizability':
      return 'Now a client may read what was overwritten long ago.';
    case undefined:
      return harmless(kind, chosen?.does);
  }
}

function harmless(kind: ManualPromptKind, does: DecisionName | undefined): string {
  if (does === 'ignore') return 'Nothing breaks: messages get lost anyway, and are sent again.';
  if (does === 'acknowledge')
    return 'A member must never acknowledge what it has not stored. The leader will soon refer to entries that you lack, and then etcd stops itself.';
  if (kind === 'vote' || kind === 'pre-vote' || kind === 'votes')
    return does === 'grant'
      ? 'Nothing breaks: at worst there is an election that nobody needed.'
      : 'Nothing breaks: the election takes longer.';
  if (kind === 'append') return 'Nothing breaks: the leader goes back, and sends them again.';
  return kind === 'commit'
    ? 'Nothing breaks: it is committed a little later.'
    : 'Nothing breaks: it takes a little longer.';
}

export const englishTakeover = {
  region: 'The member that you decide for',
  title: (member: string): string => `You are ${member}`,
  handBack: 'Hand back',
  grades: { help: 'With reasons', free: 'No hints', clock: 'Against the clock' },
  grade: 'Difficulty',
  players: 'Players',
  player: (number: number): string => `Player ${number}`,
  nameOf: (number: number): string => `Name of player ${number}`,
  score: (right: number, answers: number): string =>
    answers === 0 ? '' : `${right} of ${answers} right`,
  round: (round: number): string => `Decision ${round}`,
  waits:
    'Time runs until a message needs your decision: when a client writes, or when somebody wants to lead.',
  paused: 'Time is paused.',
  past: 'This is the past. Go back to the present to decide, or let time run from here.',
  down: (member: string): string => `${member} is not running, so it gets no messages.`,
  self: ({ self }: DecisionPrompt): readonly (readonly [string, string])[] => [
    ['Term', `${self.term}`],
    ['Your vote', self.vote ?? 'not cast'],
    ['Leader', self.lead ?? 'none'],
    ['Log ends', `${self.last.index}, term ${self.last.term}`],
    ['Committed', `${self.commit}`],
  ],
  question: (asked: DecisionPrompt): string => QUESTIONS[asked.kind](asked),
  yours: 'Yours',
  choices: 'What you can do',
  choice: choiceText,
  chosen: (asked: DecisionPrompt, chosen: ManualAction): string => `${choiceText(asked, chosen)}.`,
  because: (asked: DecisionPrompt, { does, index = 0 }: ManualAction): string =>
    asked.kind === 'commit'
      ? `${holders(asked, index)} of ${asked.others.length + 1} have it.`
      : (choicesOf(asked)[does]?.because ?? ''),
  upTo: 'Committed up to entry',
  decide: 'Decide',
  left: (seconds: number): string => `${seconds} s`,
  right: 'Right.',
  wrong: ({ asked, own }: VerdictView): string => `“${choiceText(asked, own)}” was right.`,
  late: ({ asked, own }: VerdictView): string =>
    `Too late: “${choiceText(asked, own)}” was right, and was done.`,
  goOn: 'Next decision',
  reason: ({ asked, reason }: VerdictView): string => REASONS[reason](asked),
  consequence,
  broken: 'Broken:',
};

export type TakeoverMessages = typeof englishTakeover;
