/** Finds the entries that show a learner why a set of logs is impossible. */

import { findRuleViolation } from '#analysis/reachability/rules.ts';
import { sketchOfLogs, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import {
  lastEntry,
  sharedLength,
  type Flaw,
  type MemberLog,
  type TermLog,
} from '#protocol/practice.ts';
import { memberName } from '#runtime/manual/names.ts';

type Logs = readonly TermLog[];

export const named = (logs: Logs): readonly MemberLog[] =>
  logs.map((log, row) => ({ name: memberName(BigInt(row + 1)), log }));

export const sketchOf = (logs: Logs): StateSketch => sketchOfLogs(named(logs));

/** Returns the rows of the distinct logs that no other log extends. Any two of them conflict. */
export function branchesOf(logs: Logs): readonly number[] {
  const isCovered = (log: TermLog, row: number): boolean =>
    logs.some(
      (other, at) =>
        sharedLength(log, other) === log.length && (other.length > log.length || at < row),
    );
  return logs.flatMap((log, row) => (isCovered(log, row) ? [] : [row]));
}

export function isAhead(log: TermLog, other: TermLog): boolean {
  const [one, two] = [lastEntry(log), lastEntry(other)];
  return (one.term - two.term || one.index - two.index) > 0;
}

/**
 * Finds an election that is lost by an argument short enough to make by hand. An entry from an
 * earlier term that still exists was on some member throughout the election's term. If it is ahead
 * of the candidate's log, that member did not vote for it. Conflicting entries need a member each.
 */
function lostElection(logs: Logs): Flaw | undefined {
  for (const [member, log] of logs.entries())
    for (const term of new Set(log)) {
      const base = log.slice(0, log.indexOf(term));
      const earlier = logs.map((each) => each.filter((one) => one < term));
      const others = branchesOf(earlier)
        .filter((row) => isAhead(elementAt(earlier, row), base))
        .map((row) => ({ member: row, entry: elementAt(earlier, row).length }));
      if (logs.length - others.length < majorityOf(logs.length))
        return { rule: 'majority-elects', member, entry: base.length + 1, term, others };
    }
  return undefined;
}

/** Checks Log Matching as the paper states it. The rule `one-past` also covers subtler cases. */
const breaksLogMatching = (logs: Logs): boolean =>
  logs.some((log) =>
    logs.some(
      (other) => log.findLastIndex((term, at) => term === other[at]) >= sharedLength(log, other),
    ),
  );

/** Returns the logs' flaw, unless they have none or a learner could defend a different rule. */
export function onlyFlaw(logs: Logs): Flaw | undefined {
  const violation = findRuleViolation(sketchOf(logs));
  if (violation === undefined) return lostElection(logs);
  const { rule, member, entry, term, other } = violation;
  if (other === undefined || lostElection(logs)) return undefined;
  const pair = [elementAt(logs, member), elementAt(logs, other.member)];
  const isClear =
    (rule === 'terms-never-fall' && !breaksLogMatching(logs)) ||
    (rule === 'one-past' && breaksLogMatching(pair));
  return isClear ? { rule, member, entry, term, others: [other] } : undefined;
}
