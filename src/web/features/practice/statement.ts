import type { englishPractice } from '#i18n/en/practice.ts';
import type { Problem } from '#protocol/practice.ts';

export const REQUEST_NAMES = { vote: 'RequestVote', append: 'AppendEntries' } as const;

/** A question, its assumptions, and how to answer it on screen and on paper. */
type Statement = Readonly<Record<'question' | 'given' | 'how' | 'onPaper', string>>;

export function statementOf(problem: Problem, words: typeof englishPractice): Statement {
  const { election, safe, reply, repair } = words;
  switch (problem.type) {
    case 'election':
      return { ...election, given: election.given(problem.term) };
    case 'safe':
      return safe;
    case 'possible':
      return words.possible;
    case 'vote':
    case 'append':
      return {
        ...words[problem.type],
        question: reply.question(problem.member, REQUEST_NAMES[problem.type]),
        given: reply.given(problem.member, problem.term, problem.vote),
      };
    case 'repair':
      return {
        question: repair.question,
        given: repair.given(problem.leader, problem.term),
        how: repair.how(problem.member),
        onPaper: repair.onPaper(problem.member),
      };
  }
}
