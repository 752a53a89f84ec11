/** `etcd-playground possible`: checks whether a sketched Raft cluster state is reachable. */

import { readFileSync } from 'node:fs';

import { ENTRIES_MAX, MEMBERS_MAX, TERM_MAX } from '#analysis/reachability/state-sketch.ts';
import { STEPS_MAX } from '#analysis/reachability/check.ts';
import { RULES } from '#analysis/reachability/rules.ts';
import {
  REACHABILITY_EXIT_CODES,
  runReachabilityCommand,
} from '#analysis/reachability/play-command/run.ts';
import { errorMessage } from '#base/error-message.ts';
import { defineSubcommand, readFileArgument } from '#node/cli/subcommand.ts';

const HELP = `Usage: etcd-playground possible FILE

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
members whose other logs are unknown. Use - as FILE for standard input.

The last line and the exit code give the result:
  possible           0   preceded by a scenario that reaches this state, for etcd-playground scenario
  impossible: RULE   1   preceded by the violation and the smallest impossible part of the state
  not found          2   the search found neither a run nor a proof that none exists

Rules: ${RULES.join(', ')}.
Limits: ${MEMBERS_MAX} members, ${ENTRIES_MAX} entries each, terms up to ${TERM_MAX}, ${STEPS_MAX} search steps.
Membership changes and log compaction are not modeled.`;

function checkFile(file: string): number {
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    console.error(`cannot read ${file}: ${errorMessage(error)}`);
    return REACHABILITY_EXIT_CODES.unread;
  }
  const { problem, lines, code } = runReachabilityCommand(bytes);
  if (problem !== undefined) console.error(`${file === '-' ? 'standard input' : file}: ${problem}`);
  else console.log(lines.join('\n'));
  return code;
}

export const runPossible = defineSubcommand({
  name: 'possible',
  options: {},
  help: HELP,
  run: ({ positionals }) => checkFile(readFileArgument(positionals)),
});
