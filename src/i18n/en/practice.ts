/** Messages for generated practice problems and the printed worksheet. */

import { englishReachability } from '#i18n/en/reachability.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type {
  AppendProblem,
  EntryId,
  ReplyProblem,
  TermLog,
  VoteProblem,
} from '#protocol/practice.ts';

type Names = readonly string[];

const list = (names: Names): string => new Intl.ListFormat('en').format(names);
const entry = ({ index, term }: EntryId): string => `index ${index}, term ${term}`;
const terms = (log: TermLog): string => `[${log.join('\u00A0')}]`;
const stale = ({ member, term, messageTerm }: ReplyProblem): string =>
  `The request is from term ${messageTerm}, but ${member} is already in term ${term}, so it rejects the request whatever the logs contain. The paper sends a rejection, while this Raft core ignores the request.`;

export const englishPractice = defineNamespace('practice', {
  title: 'Practice',
  about: 'Solve as many exam-style problems as you like. Each answer comes with an explanation.',
  topic: 'Topic',
  topics: {
    mixed: 'All topics',
    election: 'Elections',
    safe: 'Safe entries',
    reply: 'Replies',
    repair: 'Log repair',
    possible: 'Possible logs',
  },
  difficulty: 'Difficulty',
  levels: {
    rising: 'Levels 1 to 4',
    1: 'Level 1: warm-up',
    2: 'Level 2: homework',
    3: 'Level 3: exam',
    4: 'Level 4: Figure 7',
  },
  score: (topic: string, right: number, all: number): string =>
    `${topic}: ${right} of ${all} correct`,
  levelUp: (level: number): string => `This topic moves up to level ${level}.`,
  levelDown: (level: number): string => `This topic goes back to level ${level} for now.`,
  loading: 'Running Raft…',
  failed: (reason: string): string => `The problems could not be generated: ${reason}`,
  retry: 'Try again',
  unsaved:
    'This browser’s storage is full or blocked, so your levels and scores are not saved. They last until you leave this page.',
  badLink: (text: string): string =>
    `This link ends in “${text}”, which is not valid, so you get new problems instead. Check that the link is complete.`,
  check: 'Check',
  skip: 'Skip',
  next: 'Next problem',
  showMe: 'Show me',
  copyLink: 'Copy link',
  right: 'Correct',
  wrong: 'Not quite',
  rule: (name: string): string => `Rule: ${name}`,
  paragraph: (sentences: readonly string[]): string => sentences.join(' '),
  legend: 'Each square is a log entry, and its number is the entry’s term.',
  keys: 'Use the arrow keys to move, and Space to select.',
  marked: 'The picture now shows the answer. Dashed red outlines mark your mistakes.',
  entryOf: (member: string, id: EntryId): string => `${member}, ${entry(id)}`,
  election: {
    question: 'Who can win the next election?',
    given: (term: number): string =>
      `All members have just restarted as followers in term ${term}. One of them starts an election for term ${term + 1}. It has no rival, and no message is lost.`,
    how: 'Select every member that would win as that candidate.',
    onPaper: 'Circle every member that would win as that candidate.',
    answer: (names: Names): string => `${list(names)} can win.`,
    wins: (name: string, voters: Names, all: number): string =>
      `${name} wins with ${voters.length} of ${all} votes, from ${list(voters)}.`,
    loses: (name: string, voters: Names, all: number): string =>
      `${name} loses with ${voters.length} of ${all} votes, from ${list(voters)}.`,
    lengthLoses: (voter: string): string =>
      `Length does not help it: the log of ${voter} ends in a higher term, and terms are compared first.`,
    behind: 'Every other log ends in a higher term, or ends in the same term and is longer.',
    termWins: (voter: string): string =>
      `${voter} has a longer log, but voters compare the last entry’s term first.`,
    enough:
      'A winner’s log only has to be at least as up-to-date as those of a majority, counting its own.',
    proof: (name: string): string => `${name} starts an election`,
  },
  safe: {
    question: 'Which entries are safe?',
    given:
      'All members have just restarted as followers, and no message is in flight. Any elections, writes, crashes and message losses may follow. An entry is safe if it can never be overwritten.',
    how: 'Select every safe entry. Its copies are selected with it.',
    onPaper: 'Circle every safe entry.',
    answer: (last: EntryId): string =>
      last.index === 1
        ? `Only the entry at ${entry(last)} is safe.`
        : `The entry at ${entry(last)} is safe, along with everything before it in the same log.`,
    survives: (id: EntryId, winners: Names): string =>
      `The entry at ${entry(id)} is safe. Only ${list(winners)} can win the next election. The winner has it, and so will every later leader.`,
    minority: (id: EntryId, copies: number, all: number, rival: string): string =>
      `The entry at ${entry(id)} is on only ${copies} of ${all} members. ${rival} can win without it, and then overwrite it.`,
    figure8: (id: EntryId, copies: number, all: number, rival: string): string =>
      `The entry at ${entry(id)} is on ${copies} of ${all} members, but a majority is not enough. ${rival} can win without it, because its log ends in a higher term than at least one of theirs. It then overwrites the entry, as in the paper’s Figure 8.`,
    proof: (name: string): string => `${name} wins and replicates its log`,
  },
  reply: {
    question: (member: string, request: string): string =>
      `How does ${member} respond to this ${request}?`,
    given: (member: string, term: number, vote: string | undefined): string =>
      `${member} is in term ${term}, in which it ${vote === undefined ? 'has not voted' : `voted for ${vote === member ? 'itself' : vote}`}. The request may be delayed or duplicated. Ignoring it counts as rejecting it.`,
    decision: 'Response',
    reject: 'Reject',
    termAfter: (member: string): string => `Term of ${member} afterward`,
    answer: (decision: string, term: number): string => `${decision}. The term is then ${term}.`,
    adoptsTerm: ({ member, messageTerm }: ReplyProblem): string =>
      `${member} moves to term ${messageTerm}. A member adopts a higher term first, whether or not it accepts the request.`,
    keepsTerm: ({ member, term }: ReplyProblem): string =>
      `${member} stays in term ${term}. Only a request from a higher term would change that.`,
    proof: (name: string): string => `${name} receives the request`,
  },
  vote: {
    how: 'Choose the response and the term.',
    onPaper: 'Mark the response, and fill in the term.',
    accept: 'Grant the vote',
    newTerm: 'Its earlier vote does not count in the new term.',
    sameCandidate: 'It may repeat its vote for the same candidate.',
    outcomes: {
      stale,
      voted: ({ member, term, vote }: VoteProblem): string =>
        `The vote of ${member} in term ${term} has already gone to ${vote}. It cannot vote for a second candidate, whatever the logs contain.`,
      'lower-last-term': ({ member, from, anchor }: VoteProblem, last: EntryId): string =>
        `The log of ${from} ends in term ${anchor.term}, and that of ${member} in term ${last.term}. The candidate is less up-to-date, whatever the lengths, so ${member} rejects it.`,
      shorter: ({ member, from, anchor }: VoteProblem, last: EntryId): string =>
        `Both logs end in term ${last.term}, so length decides. ${from} ends at index ${anchor.index} and ${member} at index ${last.index}, so ${member} rejects it.`,
      'higher-last-term': ({ member, from, anchor }: VoteProblem, last: EntryId): string =>
        `The log of ${from} ends in term ${anchor.term}, and that of ${member} in term ${last.term}. The candidate is more up-to-date, whatever the lengths, so ${member} votes for it.`,
      'long-enough': ({ member, from }: VoteProblem, last: EntryId): string =>
        `Both logs end in term ${last.term}, and that of ${from} is at least as long, so ${member} votes for it.`,
    },
  },
  append: {
    how: 'Choose the response and the term. If the log changes, select the first entry to delete, if any, and append the new ones.',
    onPaper: 'Mark the response, and fill in the term and the resulting log.',
    accept: 'Accept',
    unchanged: 'A rejected request leaves the log unchanged.',
    outcomes: {
      stale,
      missing: ({ member, anchor }: AppendProblem): string =>
        `${member} has no entry at index ${anchor.index}, so it rejects the request. A log cannot have gaps.`,
      mismatch: ({ member, anchor }: AppendProblem): string =>
        `${member} has an entry at index ${anchor.index}, but its term is not ${anchor.term}, so ${member} rejects the request.`,
      conflict: ({ member, anchor }: AppendProblem, kept: number): string =>
        `${member} has ${entry(anchor)}, so it accepts. The terms conflict at index ${kept + 1}, so it deletes that entry and all later ones, then appends the new entries.`,
      extends: ({ member, anchor }: AppendProblem, kept: number): string =>
        `${member} has ${entry(anchor)}, so it accepts. Nothing conflicts, so it only appends the entries that it lacks, from index ${kept + 1}.`,
      known: ({ member, anchor }: AppendProblem): string =>
        `${member} has ${entry(anchor)}, so it accepts. It already has every entry in the request. Only a conflict deletes entries, so its log does not change.`,
    },
  },
  repair: {
    question: 'What do the logs look like after repair?',
    given: (leader: string, term: number): string =>
      `${leader} has won term ${term}, and has already appended the one entry of that term that you see. It appends nothing more, stays leader, and reaches every follower.`,
    how: (member: string): string =>
      `In each log that loses entries, select the first one to be deleted. Then complete the log of ${member}.`,
    onPaper: (member: string): string =>
      `Cross out every entry that is deleted, and fill in the final log of ${member}.`,
    answer: (leader: string): string => `Every log ends up the same as that of ${leader}.`,
    leaderKeeps: (leader: string): string =>
      `${leader} is the leader, and a leader never deletes its own entries.`,
    keeps: (member: string, index: number): string =>
      `${member} keeps its entries through index ${index}, because they match the leader’s.`,
    deletes: (member: string, id: EntryId, leaderTerm: number): string =>
      `At index ${id.index}, ${member} has term ${id.term} and the leader has term ${leaderTerm}. ${member} deletes that entry and all later ones.`,
    proof: (leader: string, first: string): string =>
      `${leader} repairs the logs${first === leader ? '' : `, starting with ${first}`}`,
  },
  possible: {
    question: 'Are these logs possible?',
    given:
      'These are the complete logs of all members, which started empty. Any elections, writes, crashes and message losses may have happened since.',
    how: 'Decide whether Raft can produce them. If it cannot, choose the first rule that they break.',
    onPaper:
      'Mark whether Raft can produce them. If it cannot, mark the first rule that they break.',
    verdict: 'Answer',
    yes: 'Possible',
    no: 'Impossible',
    reason: 'Broken rule',
    shared: englishReachability,
    isPossible: 'These logs are possible.',
    isImpossible: (rule: string): string =>
      `These logs are impossible. They break this rule: ${rule}`,
    history: 'This history produces them:',
    copies: (index: number, followers: Names): string =>
      `It replicates its log through entry ${index} to ${list(followers)}.`,
    marked: 'The outlined entries show why these logs are impossible.',
    termFalls: (name: string, id: EntryId, before: number): string =>
      `Entry ${id.index} of ${name} is from term ${id.term}, but the entry before it is from term ${before}.`,
    whyTermsRise:
      'A leader gives each new entry its current term, which is at least as high as every term in its log, and a follower accepts that entry only if the preceding entry matches the leader’s.',
    sameEntry: (one: string, other: string, id: EntryId): string =>
      `${one} and ${other} share entry ${id.index}: both have term ${id.term} at that index. One leader created that entry, and a follower accepts an entry only if the preceding one matches, so both logs must equal that leader’s log up to it.`,
    earlierDifference: (index: number, one: number, other: number): string =>
      `But they differ at entry ${index}, where their terms are ${one} and ${other}.`,
    candidate: (name: string, id: EntryId, log: TermLog): string =>
      `Entry ${id.index} of ${name} is the first from term ${id.term}, so the leader of that term was elected with the log ${terms(log)}.`,
    rival: (name: string, id: EntryId): string => `entry ${id.index} of ${name} (term ${id.term})`,
    refusals: (rivals: Names, all: number): string =>
      `But ${list(rivals)} are from earlier terms, and a log with any of them is more up-to-date. They conflict with each other, so ${rivals.length} different members held them. Those members could not vote for that leader, which leaves at most ${all - rivals.length} of ${all} votes.`,
    termsRise: (name: string, log: TermLog): string =>
      `No term is lower than the one before it in the same log. For example, ${name} has ${terms(log)}. A log may skip terms.`,
    logsMatch: (one: string, other: string, index: number): string =>
      `Log Matching holds. For example, ${one} and ${other} differ at index ${index}, but that is allowed, because they have no later entry with the same index and term.`,
    votesSuffice: 'Every leader can get enough votes.',
    votesLater: 'You do not need to count votes here, because the logs break an earlier rule.',
    proof: (): string => 'A history that produces these logs',
  },
  builder: {
    title: (member: string): string => `Log of ${member} afterward`,
    append: 'Append',
    appendTerm: (term: number): string => `Append an entry of term ${term}`,
    undo: 'Undo',
    yours: 'You',
    lacks: (id: EntryId): string => `Your log stops too early: it lacks ${entry(id)}.`,
    extra: (last: number): string => `Your log is too long: it should end at index ${last}.`,
    differs: (id: EntryId, given: number): string =>
      `At index ${id.index}, your log has term ${given} instead of term ${id.term}.`,
  },
  worksheet: {
    title: 'Raft worksheet',
    open: 'Print a worksheet',
    about:
      'The same settings always give the same problems. The answer key starts on a new page. Anyone who knows the seed can see the answers, so only the key shows it.',
    firstTopics: 'First four topics',
    seed: 'Seed',
    badSeed: (text: string): string =>
      `“${text}” is not a valid seed. Enter a whole number of up to nine digits.`,
    count: 'Problems',
    newSeed: 'New seed',
    print: 'Print',
    name: 'Name',
    assume: 'Use the rules in Figure 2 of the Raft paper. The membership never changes.',
    key: (seed: number): string => `Answer key for seed ${seed}`,
  },
});
