/**
 * Damage to the write-ahead log and to the snapshot files that it refers to. A torn last record is
 * normal after a crash: etcd cuts it off and starts.
 */

import type { LogMessage, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { isAfter, SERVING } from '#analysis/diagnose/facts/starts.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  byMember,
  failure,
  firstThatApplies,
  reportErrors,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import { COMMIT_BEYOND_LOG } from '#analysis/diagnose/rules/storage/data-loss.ts';

/** etcdserver/storage.go, and bootstrap.go in 3.6. */
const REPAIRED: LogMessage = { pattern: /^repaired WAL/ };

const IN_WAL_PACKAGE = /\/wal\.(?:\(\*(?:WAL\)\.ReadAll|decoder\))|ValidSnapshotEntries)/;

/** wal/repair.go. etcd repairs a torn record automatically as soon as it can write a backup. */
export const REPAIR_BLOCKED: MessageKind = {
  pattern: /^(?:could not repair \S+, )?failed to (?:copy|create backup file|truncate)/,
};

export const WAL_RULES: readonly Rule[] = firstThatApplies([
  failure({
    id: 'wal-checksum',
    cause: 'wal-damaged',
    // wal/walpb/record.go and wal/wal.go
    messages: [{ pattern: /walpb: crc|wal: crc/, speakers }],
  }),
  failure({
    id: 'wal-record',
    cause: 'wal-damaged',
    messages: [
      // wal/decoder.go. Later versions write "[wal] max entry size…" and repair the file.
      { pattern: /wal: max entry size/, speakers },
      // wal/wal.go, whose errors reach etcdmain/etcd.go without context
      { pattern: /(?:^|discovery failed: |etcd: )unexpected block type \d/, speakers },
      { pattern: /(?:^|discovery failed: |etcd: )proto: \w+: (?:illegal tag|wiretype)/, speakers },
      { pattern: /(?:^|discovery failed: |etcd: )proto: (?:illegal|wrong) wireType/, speakers },
      { pattern: /^(?:discovery failed: )?proto: (?:integer overflow|negative length)/ },
      { pattern: /^(?:discovery failed|failed to start etcd): unexpected EOF/ },
      { pattern: /^panic: (?:runtime error|unmarshal should never)/, stack: IN_WAL_PACKAGE },
    ],
  }),
  failure({
    id: 'snap-file',
    cause: 'wal-damaged',
    // snap/snapshotter.go
    messages: [
      { pattern: /^(?:snap file is corrupt|failed to read empty snap)/, fields: { path: 'path' } },
      { pattern: /^failed to unmarshal (?:snap|raft)pb\.Snapshot/, fields: { path: 'path' } },
      { pattern: /^corrupted snapshot file (?<path>[^\s:]+)|^unexpected empty snapshot/ },
      { pattern: /snap: (?:crc mismatch|empty snapshot)/, fields: { path: 'path' }, speakers },
      // etcdserver/server.go
      { pattern: /^failed to recover from snapshot|^recovered store from snapshot error/ },
    ],
  }),
  failure({
    id: 'wal-incomplete',
    cause: 'wal-damaged',
    messages: [
      // wal/wal.go
      { pattern: /wal: (?:file not found|snapshot not found|snapshot mismatch)/, speakers },
      {
        pattern: /wal: (?:slice bounds out of range|conflicting metadata|file sequence)/,
        speakers,
      },
      // The Raft library, when it is started with the contents of the WAL
      { pattern: /state\.commit \d+ is out of range|missing log entry \[last: \d/, speakers },
      { pattern: /^(?:panic: )?cannot use none as id/, speakers },
    ],
  }),
  failure({
    id: 'wal-unreadable',
    cause: 'wal-damaged',
    // etcdserver/storage.go, which also reports the operating system's errors this way
    messages: [
      { pattern: /^failed to (?:read WAL, cannot be repaired|repair WAL)/ },
      { pattern: /^(?:read wal|WAL) error \(/ },
    ],
    rivals: { why: 'same-crash', causes: ['disk-full', 'disk-failing', 'file-permissions'] },
  }),
  {
    id: 'wal-truncated',
    cause: 'wal-damaged',
    messages: [REPAIRED, REPAIR_BLOCKED, COMMIT_BEYOND_LOG, SERVING],
    detect: (facts) =>
      byMember(facts, COMMIT_BEYOND_LOG).flatMap((panics) => {
        const [panic] = panics;
        if (panic === undefined) return [];
        const before = (message: MessageKind) =>
          facts
            .occurrences(message)
            .findLast((one) => one.member === panic.member && isAfter(panic, one));
        const [repair, serving] = [before(REPAIRED), before(SERVING)];
        // A member that served clients after the repair lost its entries in some other way.
        if (repair === undefined || (serving !== undefined && isAfter(serving, repair))) return [];
        return [reportErrors(facts, [repair, ...panics], 'wal-damaged')];
      }),
  },
]);
