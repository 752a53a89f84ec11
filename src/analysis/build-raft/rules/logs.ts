/** The rules about the contents of logs. */

import { firstOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import {
  faultyChange,
  faultyOrigin,
  firstWrite,
} from '#analysis/build-raft/rules/causes/writes.ts';
import {
  contrastEntries,
  entryText,
  firstDifference,
  isSameEntry,
} from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { staysLeader, termAfter, type Observation } from '#analysis/build-raft/rules/run-so-far.ts';
import { elementAt } from '#base/assert.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

export function leaderAppendOnly(observation: Observation): Violation | undefined {
  const { run, call, changedFrom: index } = observation;
  const lost = call.before.persistent.log[index];
  if (lost === undefined || !staysLeader(call)) return undefined;
  const { member } = call;
  const values = { member, term: termAfter(call), index, entry: entryText(lost) };
  return {
    rule: 'leader-append-only',
    facts: [
      fact('leader-dropped-entry', call, values),
      ...firstOf(faultyChange(run, call, index), trigger(run, call)),
    ],
    members: [member],
    indexes: [index],
  };
}

/**
 * By induction, it is enough that two entries with the same index and term are equal and follow
 * entries with the same term. That already held for the entries that the call left alone.
 */
export function logMatching({ run, call, changedFrom }: Observation): Violation | undefined {
  const { member } = call;
  const { log } = call.after.persistent;
  for (const { id: other, state } of run.members) {
    if (other === member) continue;
    const theirs = state.persistent.log;
    for (let index = changedFrom; index < Math.min(log.length, theirs.length); index++) {
      const { term } = elementAt(log, index);
      if (term !== theirs[index]?.term) continue;
      const followsSameTerm = log[index - 1]?.term === theirs[index - 1]?.term;
      if (followsSameTerm && isSameEntry(log[index], theirs[index])) continue;
      const differing = firstDifference(log, theirs);
      const entries = contrastEntries(elementAt(log, differing), elementAt(theirs, differing));
      const values = { member, other, index, term, differing, ...entries };
      const causes = firstOf(
        ...[index, differing].flatMap((at) =>
          [member, other].map((id) => faultyOrigin(run, call, id, at)),
        ),
        [member, other].flatMap((id) => firstWrite(run, call, id, differing)),
      );
      const kind = differing === index ? 'entries-differ' : 'prefixes-differ';
      return {
        rule: 'log-matching',
        facts: [fact(kind, call, values), ...causes],
        members: [member, other],
        indexes: [...new Set([differing, index])],
      };
    }
  }
  return undefined;
}
