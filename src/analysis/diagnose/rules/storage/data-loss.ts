/** Members that came back with less data than they had, or with another member's. */

import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import {
  earliest,
  firstAfter,
  isAfter,
  latest,
  loggedBy,
  SERVING,
} from '#analysis/diagnose/facts/starts.ts';
import { borrowedAt } from '#analysis/logs/members/borrowed-ids.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { episodesBetween } from '#analysis/diagnose/recurrence.ts';
import { groupBy } from '#base/group-by.ts';
import { quote, quoteKinds, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  failure,
  firstThatApplies,
} from '#analysis/diagnose/rules/startup/failed-start.ts';

/** log.go in the Raft library. The leader remembers that the member acknowledged the entries. */
export const COMMIT_BEYOND_LOG: LogMessage = {
  pattern: /tocommit\((?<commit>\d+)\) is out of range(?: \[lastIndex\((?<lastIndex>\d+)\))?/,
  speakers,
};

function detectCopies(facts: Facts): Detection[] {
  return [...groupBy(facts.borrowedIds, ({ name }) => name)].flatMap(([member, runs]) => {
    const starts = runs.map(({ start }) => ({ ...start, member }));
    const [first, borrowedId] = [earliest(starts), runs.at(-1)?.id];
    if (first === undefined) return [];
    const panics = loggedBy(facts, member, COMMIT_BEYOND_LOG).filter((one) => isAfter(one, first));
    const owner = findMember(facts.members, borrowedId);
    // The copy may well serve clients, under the wrong ID.
    const ownRuns = loggedBy(facts, member, MEMBER_START).filter(
      ({ origin }) => borrowedAt(runs, origin) === undefined,
    );
    const ownRun = firstAfter(ownRuns, latest([...starts, ...panics]) ?? first);
    const hasOwnId = ownRuns.some(
      (one) => isAfter(first, one) && one.origin.writerId !== borrowedId,
    );
    return {
      member,
      errors: [...starts, ...panics],
      evidence: [...quote(starts), ...quoteKinds(panics, 1)],
      values: { borrowedId, owner: owner?.name === borrowedId ? undefined : owner?.name },
      isCertain: hasOwnId || owner?.hasLog === true,
      episodes: episodesBetween(starts, ownRuns),
      end: ownRun && firstAfter(loggedBy(facts, member, SERVING), ownRun),
    };
  });
}

export const DATA_LOSS_RULES: readonly Rule[] = firstThatApplies([
  {
    id: 'data-dir-copied',
    cause: 'data-lost',
    messages: [COMMIT_BEYOND_LOG, SERVING],
    detect: detectCopies,
    proof: noProof,
  },
  failure({
    id: 'data-dir-empty',
    cause: 'data-lost',
    rivals: { why: 'same-member', causes: ['wal-damaged'] },
    // A new log holds at most one entry for each initial member.
    messages: [
      { pattern: /tocommit\((?<commit>\d+)\) is out of range \[lastIndex\(\d\)/, speakers },
    ],
  }),
  failure({
    id: 'data-dir-older',
    cause: 'data-lost',
    rivals: { why: 'same-member', causes: ['wal-damaged'] },
    messages: [
      COMMIT_BEYOND_LOG,
      { pattern: /Was the raft log corrupted, truncated, or lost/, speakers },
    ],
  }),
  failure({
    id: 'already-bootstrapped',
    cause: 'data-lost',
    messages: [
      // etcdserver/server.go, and bootstrap.go in 3.6
      { pattern: /member (?:(?<memberId>[0-9a-f]+)|\S+) has already been boot/, speakers },
      // etcdmain/etcd.go
      { pattern: /has (?:previously|been) registered with discovery service/ },
    ],
  }),
  failure({
    id: 'files-deleted',
    cause: 'data-lost',
    messages: [
      // etcdserver/server.go and raft.go, while the member runs
      {
        pattern:
          /^failed to (?:purge (?:snap|wal)|save (?:Raft )?snap)[^/]*\/.*: no such file or dir/,
      },
    ],
  }),
]);
