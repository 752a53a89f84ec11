/**
 * The "Can this happen?" command. Given a state sketch, it produces a simulator run that ends in
 * that state, or the rule that forbids it.
 */

import { formatFileReadError } from '#base/files/read-error.ts';
import { readText } from '#base/files/text.ts';
import type { Bytes } from '#base/bytes.ts';
import { formatRuleViolation, memberLine } from '#analysis/reachability/format.ts';
import { checkReachability, STEPS_MAX } from '#analysis/reachability/check.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import type { ReachabilityOutput } from '#sim/shell/play-line.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

export const REACHABILITY_EXIT_CODES = {
  possible: 0,
  impossible: 1,
  'not found': 2,
  unread: 2,
} as const;

const unread = (problem: string): ReachabilityOutput => ({
  problem,
  lines: [],
  code: REACHABILITY_EXIT_CODES.unread,
});

/** Checks the sketch in a file. */
export function runReachabilityCommand(file: Bytes, stepsMax = STEPS_MAX): ReachabilityOutput {
  const text = readText(file);
  if (text.type === 'error') return unread(formatFileReadError(text.problem));
  const read = parseSketch(text.text);
  if (read.type === 'error') return unread(`line ${read.line}: ${read.message}`);
  const answer = checkReachability(read.drawing, stepsMax);
  switch (answer.type) {
    case 'possible': {
      const played = loadScenario('the run', answer.lines.join('\n'), PROGRAMS);
      if (played.type === 'ok')
        return {
          problem: undefined,
          lines: [...answer.lines, 'possible'],
          code: REACHABILITY_EXIT_CODES.possible,
        };
      return notFound(
        `No rule forbids it, but the cluster did not reach this state in the generated run: ${played.message}`,
      );
    }
    case 'impossible': {
      const { part, breach } = answer;
      const head = 'The smallest part that is already impossible:';
      const lines = [
        formatRuleViolation(part, breach),
        head,
        ...part.map((member) => `  ${memberLine(member)}`),
        `impossible: ${breach.rule}`,
      ];
      return { problem: undefined, lines, code: REACHABILITY_EXIT_CODES.impossible };
    }
    case 'not-found':
      return notFound(
        `Found no run to this state and no proof that it is impossible within ${answer.steps} steps.`,
      );
  }
}

const notFound = (why: string): ReachabilityOutput => ({
  problem: undefined,
  lines: [why, 'not found'],
  code: REACHABILITY_EXIT_CODES['not found'],
});
