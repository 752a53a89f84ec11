/** Members that came back with less data than they had. */

import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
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

export const DATA_LOSS_RULES: readonly Rule[] = firstThatApplies([
  failure({
    id: 'data-dir-empty',
    cause: 'data-lost',
    unless: ['wal-damaged'],
    // A new log holds at most one entry for each initial member.
    messages: [
      { pattern: /tocommit\((?<commit>\d+)\) is out of range \[lastIndex\(\d\)/, speakers },
    ],
  }),
  failure({
    id: 'data-dir-older',
    cause: 'data-lost',
    unless: ['wal-damaged'],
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
