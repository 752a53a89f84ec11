/** Compares an answer with the engine's, and explains each difference. */

import { assertDefined, elementAt } from '#base/assert.ts';
import type { englishPractice } from '#i18n/en/practice.ts';
import {
  lastEntry,
  sharedLength,
  type AppendProblem,
  type ElectionProblem,
  type EntryFate,
  type Problem,
  type RepairProblem,
  type ReplyProblem,
  type SafeProblem,
} from '#protocol/practice.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import {
  builtLog,
  entryKey,
  keptBy,
  logOf,
  solutionOf,
  type Answer,
} from '#web/features/practice/answer.ts';
import { explainPossible } from '#web/features/practice/possible-feedback.ts';
import type { Remark } from '#web/features/practice/remark.ts';

type Words = typeof englishPractice;

const OUTCOME_RULES: Readonly<Record<ReplyProblem['outcome'], RaftRule>> = {
  stale: 'lower-term',
  voted: 'one-vote',
  'lower-last-term': 'up-to-date',
  shorter: 'up-to-date',
  'higher-last-term': 'grant-vote',
  'long-enough': 'grant-vote',
  missing: 'check-previous',
  mismatch: 'check-previous',
  conflict: 'truncate',
  extends: 'append-new',
  known: 'truncate',
};

function electionRemarks(problem: ElectionProblem, answer: Answer, { election }: Words): Remark[] {
  const { logs, candidacies } = problem;
  const ranked = candidacies.toSorted((a, b) => a.voters.length - b.voters.length);
  const closest = [ranked.find(({ wins }) => wins), ranked.findLast(({ wins }) => !wins)];
  return candidacies.map((candidacy) => {
    const { candidate, wins, voters } = candidacy;
    const { length } = logOf(problem, candidate);
    // A voter whose decision surprises a learner who compares only lengths.
    const surprise = logs.find(
      ({ name, log }) => voters.includes(name) === wins && log.length > length === wins,
    );
    const reason = surprise
      ? election[wins ? 'termWins' : 'lengthLoses'](surprise.name)
      : election[wins ? 'enough' : 'behind'];
    return {
      sentences: [election[wins ? 'wins' : 'loses'](candidate, voters, logs.length), reason],
      rule: wins && !surprise ? 'win' : 'up-to-date',
      proof: candidate,
      isMistake: answer.picked.includes(candidate) !== wins,
      isKey: closest.includes(candidacy),
    };
  });
}

function safeRemarks(problem: SafeProblem, answer: Answer, { safe }: Words): Remark[] {
  const { entries, winners, logs } = problem;
  const isPicked = (entry: EntryFate): boolean => answer.picked.includes(entryKey(entry));
  const lasting = entries.filter(({ erasedBy }) => !erasedBy);
  const erased = entries.filter(({ erasedBy }) => erasedBy).toSorted((a, b) => b.copies - a.copies);
  // One example of each mistake is enough, since the picture marks them all.
  const examples = [
    erased.find(isPicked) ?? erased[0],
    lasting.findLast((entry) => !isPicked(entry)) ?? lasting.at(-1),
  ];
  return examples
    .filter((entry) => entry !== undefined)
    .map((entry) => {
      const { erasedBy, copies } = entry;
      const isFigure8 = 2 * copies > logs.length;
      const common = { isMistake: isPicked(entry) !== !erasedBy, isKey: true };
      if (erasedBy === undefined) {
        const sentences = [safe.survives(entry, winners)];
        return { ...common, sentences, rule: 'up-to-date', proof: elementAt(winners, 0) };
      }
      return {
        ...common,
        sentences: [safe[isFigure8 ? 'figure8' : 'minority'](entry, copies, logs.length, erasedBy)],
        rule: isFigure8 ? 'commit-own-term' : 'commit-majority',
        proof: erasedBy,
      };
    });
}

/** Describes the first error in the log that the learner built, if there is one. */
function logErrors(problem: AppendProblem | RepairProblem, answer: Answer, words: Words): string[] {
  const built = builtLog(problem, answer);
  const at = sharedLength(built, problem.logAfter);
  const [given, term] = [built[at], problem.logAfter[at]];
  if (term === undefined) return given === undefined ? [] : [words.builder.extra(at)];
  const entry = { index: at + 1, term };
  return [given === undefined ? words.builder.lacks(entry) : words.builder.differs(entry, given)];
}

function reasonsFor(problem: ReplyProblem, { vote, append }: Words): string[] {
  const log = logOf(problem, problem.member);
  if (problem.type === 'append') {
    const reason = append.outcomes[problem.outcome](problem, sharedLength(log, problem.logAfter));
    return problem.accepts ? [reason] : [reason, append.unchanged];
  }
  const reason = vote.outcomes[problem.outcome](problem, lastEntry(log));
  if (!problem.accepts || problem.vote === undefined) return [reason];
  return [reason, problem.termAfter > problem.term ? vote.newTerm : vote.sameCandidate];
}

function replyRemarks(problem: ReplyProblem, answer: Answer, words: Words): Remark[] {
  const errors = problem.type === 'append' ? logErrors(problem, answer, words) : [];
  const isNewTerm = problem.termAfter > problem.term;
  return [
    {
      sentences: [...reasonsFor(problem, words), ...errors],
      rule: OUTCOME_RULES[problem.outcome],
      proof: problem.member,
      isMistake: answer.accepts !== problem.accepts || errors.length > 0,
      isKey: true,
    },
    {
      sentences: [words.reply[isNewTerm ? 'adoptsTerm' : 'keepsTerm'](problem)],
      rule: 'higher-term',
      proof: problem.member,
      isMistake: answer.term !== problem.termAfter,
      isKey: isNewTerm,
    },
  ];
}

function repairRemarks(problem: RepairProblem, answer: Answer, words: Words): Remark[] {
  const { leader, member, logs, logAfter } = problem;
  const { repair } = words;
  const solution = solutionOf(problem);
  const cuts = logs.map(({ name, log }): Remark => {
    const [kept, given] = [keptBy(problem, solution, name), keptBy(problem, answer, name)];
    const common = { proof: name, isMistake: given !== kept, isKey: name === member };
    const term = log[kept];
    if (name === leader)
      return { ...common, sentences: [repair.leaderKeeps(name)], rule: 'append-command' };
    if (given < kept || term === undefined)
      return { ...common, sentences: [repair.keeps(name, kept)], rule: 'back-up' };
    const sentence = repair.deletes(name, { index: kept + 1, term }, elementAt(logAfter, kept));
    return { ...common, sentences: [sentence], rule: 'truncate' };
  });
  const sentences = logErrors(problem, answer, words);
  const isMistake = sentences.length > 0;
  return [...cuts, { sentences, rule: 'append-new', proof: member, isMistake, isKey: false }];
}

/** Returns the correct answer as a sentence, and a remark on each of its parts. */
function explain(problem: Problem, answer: Answer, words: Words): [string, Remark[]] {
  switch (problem.type) {
    case 'election':
      return [
        words.election.answer(solutionOf(problem).picked),
        electionRemarks(problem, answer, words),
      ];
    case 'safe': {
      const last = problem.entries.findLast(({ erasedBy }) => !erasedBy);
      return [
        words.safe.answer(assertDefined(last, 'a safe entry')),
        safeRemarks(problem, answer, words),
      ];
    }
    case 'vote':
    case 'append': {
      const decision = problem.accepts ? words[problem.type].accept : words.reply.reject;
      return [
        words.reply.answer(decision, problem.termAfter),
        replyRemarks(problem, answer, words),
      ];
    }
    case 'repair':
      return [words.repair.answer(problem.leader), repairRemarks(problem, answer, words)];
    case 'possible':
      return explainPossible(problem, answer, words);
  }
}

export interface Feedback {
  readonly isRight: boolean;
  readonly summary: string;
  /** The mistakes or, if there are none, the reasons for the answer. */
  readonly remarks: readonly Remark[];
}

export function feedbackOn(problem: Problem, answer: Answer, words: Words): Feedback {
  const [summary, remarks] = explain(problem, answer, words);
  const mistakes = remarks.filter(({ isMistake }) => isMistake);
  const isRight = mistakes.length === 0;
  return { isRight, summary, remarks: isRight ? remarks.filter(({ isKey }) => isKey) : mistakes };
}
