/**
 * `npm run possible -- FILE`: checks whether a sketched Raft cluster state is reachable. The last
 * line of output is the verdict:
 * - `possible` (exit code 0), after a scenario that reaches the state and has been verified on the
 *   engine
 * - `impossible: RULE` (1), after the violation and the smallest part of the state that is
 *   impossible
 * - `not found` (2)
 *
 * An unreadable file produces an error and no verdict (2).
 */

import { readFileSync } from 'node:fs';

import { ENTRIES_MAX, MEMBERS_MAX, TERM_MAX } from '#analysis/reachability/state-sketch.ts';
import { STEPS_MAX } from '#analysis/reachability/check.ts';
import { RULES } from '#analysis/reachability/rules.ts';
import {
  REACHABILITY_EXIT_CODES,
  runReachabilityCommand,
} from '#analysis/reachability/play-command/run.ts';

const USAGE =
  'usage: npm run possible -- FILE      (use - for standard input; see --help for the format)';

const HELP = `${USAGE}

Checks whether a Raft cluster can reach a given state. Each line of FILE describes one member and lists
the terms of its log entries:

  # figure 8 (c) of the Raft paper
  S1 leader 4: 1 2 4
  S2: 1 2
  S3: 1 2
  S4: 1*
  S5: 1 3

  leader TERM   the member is the leader of this term (default: any role)
  term TERM     the member's current term (default: any term)
  dead          the member is stopped, with this log on its disk (default: running)
  *             marks the preceding entry as committed (other entries may or may not be)
  _             a missing entry
  ?             an unknown log, in place of the terms

Three or more lines describe a whole cluster. One or two lines describe part of a cluster of 3 or 5
members whose other logs are unknown.

The last line and the exit code give the result:
  possible           0   preceded by a scenario that reaches this state, for npm run scenario
  impossible: RULE   1   preceded by the violation and the smallest impossible part of the state
  not found          2   the search found neither a run nor a proof that none exists

Rules: ${RULES.join(', ')}.
Limits: ${MEMBERS_MAX} members, ${ENTRIES_MAX} entries each, terms up to ${TERM_MAX}, ${STEPS_MAX} search steps.
Membership changes and log compaction are not modeled.`;

function main(args: readonly string[]): number {
  if (args.includes('--help') || args.includes('-h')) {
    console.log(HELP);
    return 0;
  }
  const [file, ...more] = args;
  const flag = args.find((arg) => arg.startsWith('-') && arg !== '-');
  if (file === undefined || flag !== undefined || more.length > 0) {
    const problem =
      flag !== undefined
        ? `unknown flag ${flag}`
        : file === undefined
          ? 'missing FILE argument'
          : `unexpected argument ${more[0]}: pass only one file`;
    console.error(`${problem}\n${USAGE}`);
    return REACHABILITY_EXIT_CODES.unread;
  }
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    console.error(`cannot read ${file}: ${error instanceof Error ? error.message : String(error)}`);
    return REACHABILITY_EXIT_CODES.unread;
  }
  const { problem, lines, code } = runReachabilityCommand(bytes);
  if (problem !== undefined) console.error(`${file === '-' ? 'standard input' : file}: ${problem}`);
  else console.log(lines.join('\n'));
  return code;
}

process.exitCode = main(process.argv.slice(2));
