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
  'usage: npm run possible -- FILE      (- reads standard input, --help explains the file)';

const HELP = `${USAGE}

Can this state of a Raft cluster happen? The file has a member a line, with the terms of the entries of its log:

  # figure 8 (c) of the Raft paper
  S1 leader 4: 1 2 4
  S2: 1 2
  S3: 1 2
  S4: 1*
  S5: 1 3

  leader TERM   it leads in this term now; without it, it may lead or not
  term TERM     it has come to this term and no further; without it, to any
  dead          it does not run, and its disk has this log; without it, it runs
  *             after an entry that is committed; without it, it may be or not
  _             an entry that is missing
  ?             instead of the terms: the log may be any

Three lines or more are a whole cluster. One or two are members of a larger one (of 3 and 5), whose other logs may be any.

The last line is the answer, the exit code says the same:
  possible           0   before it: a scenario that ends in this state, for npm run scenario
  impossible: RULE   1   before it: what breaks the rule, and the smallest part that is already impossible
  not found          2   neither a run nor a proof that there is none

Rules: ${RULES.join(', ')}.
Limits: ${MEMBERS_MAX} members, ${ENTRIES_MAX} entries each, terms to ${TERM_MAX}, ${STEPS_MAX} steps of the search. The membership does not change, and no log is compacted.`;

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
          ? 'a file is missing'
          : `one file at a time, not ${more[0]} too`;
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
