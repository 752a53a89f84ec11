/** Turns an ID into a problem: it chooses a case, then tries random histories until one has it. */

import { AssertionError } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { LOG_RULES, type Problem, type ProblemId, type ProvenProblem } from '#protocol/practice.ts';
import { electionProblem, repairProblem, safeProblem } from '#runtime/practice/log-problems.ts';
import { possibleProblem } from '#runtime/practice/possible-problems.ts';
import { pick, SHAPES } from '#runtime/practice/random-history.ts';
import type { SolvedProblem } from '#runtime/practice/recorded-run.ts';
import { replyProblem, type ReplyCase } from '#runtime/practice/reply-problems.ts';

/** Cases repeat, so that about half of each kind of request is accepted. */
const BASIC_REPLIES: readonly ReplyCase[] = [
  'vote long-enough',
  'vote long-enough',
  'vote shorter',
  'vote voted',
  'append extends',
  'append conflict',
  'append missing',
  'append stale',
];
const ALL_REPLIES: readonly ReplyCase[] = [
  ...BASIC_REPLIES,
  'vote higher-last-term',
  'vote higher-last-term',
  'vote lower-last-term',
  'vote stale',
  'append conflict',
  'append known',
  'append mismatch',
  'append mismatch',
];

/** Far more histories than the rarest case needs. */
const ATTEMPTS_MAX = 10_000;

function solve({ topic, level, seed }: ProblemId): SolvedProblem {
  const random = createPrng(seed, `practice/${topic}/${level}`);
  const shape = SHAPES[level];
  const hasTrap = level > 1 && random.nextBelow(6) < level;
  const reply = pick(random, level === 1 ? BASIC_REPLIES : ALL_REPLIES);
  // One more draw from `random` would change the problems of the other topics.
  const choices = createPrng(seed, `practice/flaw/${level}`);
  const [rule, isPossible] = [pick(choices, LOG_RULES), choices.nextBelow(2) === 0];
  const attempt = {
    election: () => electionProblem(random, shape, hasTrap),
    safe: () => safeProblem(random, shape, hasTrap),
    reply: () => replyProblem(random, shape, reply),
    repair: () => repairProblem(random, shape),
    possible: () => possibleProblem(random, level, rule, isPossible),
  }[topic];
  for (let left = ATTEMPTS_MAX; left > 0; left--) {
    const solved = attempt();
    if (solved !== undefined) return solved;
  }
  throw new AssertionError(`no ${topic} problem at level ${level} for seed ${seed}`);
}

export const generateProblem = (id: ProblemId): Problem => solve(id).problem;

export function generateWithProofs(id: ProblemId): ProvenProblem {
  const { problem, runs } = solve(id);
  const proofs = Object.fromEntries([...runs].map(([name, run]) => [name, run.replay()]));
  return { problem, proofs };
}
