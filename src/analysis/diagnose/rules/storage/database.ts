/** Damage to the bbolt file, `member/snap/db`. */

import type { LogRecord } from '#analysis/logs/log-record.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { endOf, follows } from '#analysis/diagnose/endings.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  failure,
  firstThatApplies,
} from '#analysis/diagnose/rules/startup/failed-start.ts';

/** A stack whose first frame outside Go's standard library is in bbolt. */
const BBOLT_ON_TOP =
  /^(?:(?!.*(?:etcd\.io|github\.com)\/).*\n)*.*\/b?bolt(?:\/internal\/[a-z]+)?\.[(\w]/;

/** A bus error, or a memory fault whose stack trace is cut off. */
const BUS = /^(?:[^]*SIGBUS|(?![^]*\.(?:io|com)\/))/;

/** Once the file is open, a nil pointer suggests a bug, such as the use of a closed transaction. */
const mayBeDamage = ({ message, stack }: LogRecord): boolean =>
  !message.includes('nil pointer') ||
  /bolt\.Open|freepages|[nN]ewBackend|NewServer|[rR]estore/.test(stack);

const bboltPanic = (pattern: RegExp): LogMessage => ({ pattern, speakers });

const UNREADABLE: readonly Rule[] = [
  failure({
    id: 'db-header',
    cause: 'db-damaged',
    // mvcc/backend/backend.go with the errors of bbolt's db.go
    messages: [
      { pattern: /open database.*(?:invalid database|checksum error|version mismatch)/, speakers },
      { pattern: /open database.*file size too small/, speakers },
      bboltPanic(/bolt\.DB\.meta\(\): invalid meta pages/),
    ],
  }),
  failure({
    id: 'db-pages',
    cause: 'db-damaged',
    messages: [
      // bbolt's db.go and tx_check.go
      bboltPanic(/freepages: failed to get all/),
      bboltPanic(/page \d+: (?:multiple references|out of bounds|invalid type|reachable freed)/),
      // freelist.go
      bboltPanic(/page \d+:? already freed|invalid freelist page|cannot free page 0 or 1/),
      bboltPanic(/invalid page allocation: \d|leading element count \d+ overflows/),
      // cursor.go, bucket.go and node.go
      bboltPanic(/invalid page type: \d|pgid \(\d+\) above high water mark/),
      bboltPanic(/misplaced bucket header|unexpected bucket header flag|inline bucket non-zero/),
      bboltPanic(/(?:put|read|write|spill|dereference): zero-length (?:old|new|inode|node) key/),
      bboltPanic(/write: circular dependency occurred|invalid childAt\(\d+\) on a leaf/),
      bboltPanic(/assertion failed: (?:expected (?:branch|leaf) node|parent must have at least)/),
      // page.go, since bbolt 1.3.7
      bboltPanic(/Page expected to be: \d|page \d+: has unexpected type\/flags/),
    ],
  }),
];

const BEHIND_SNAPSHOT = failure({
  id: 'db-behind-snapshot',
  cause: 'db-damaged',
  // The WAL and the Raft snapshot are still there, so only the database file is at fault.
  messages: [
    // etcdserver/backend.go, which looks for this file only if the database is too old
    { pattern: /failed to find database snapshot file|snap: snapshot file doesn't/, speakers },
    {
      pattern: /^failed to find \[SNAPSHOT-INDEX\]/,
      fields: { index: 'snapshot-index', path: 'snapshot-file-path' },
    },
    { pattern: /^(?:panic: )?failed to recover v3 backend from snapshot$/, speakers },
    { pattern: /recovering backend from snapshot error: (?:database|failed to f)/, speakers },
    // etcdserver/server.go
    { pattern: /does not match with snapshot \(index (?<index>\d+)\)/, speakers },
    { pattern: /database file \([^()]+\) of the backend is missing/, speakers },
  ],
  rivals: { why: 'same-crash', causes: ['disk-full', 'file-permissions'] },
});

/** A start that finds the database too old has opened it, so an unreadable file is gone. */
const untilOpened = (rule: Rule): Rule => ({
  ...rule,
  detect: (facts) =>
    rule
      .detect(facts)
      .filter(
        (found) =>
          endOf(rule, found, facts) !== undefined ||
          !BEHIND_SNAPSHOT.detect(facts).some(
            ({ member, errors = [] }) => member === found.member && errors.some(follows(found)),
          ),
      ),
});

export const DATABASE_RULES: readonly Rule[] = firstThatApplies([
  ...UNREADABLE.map(untilOpened),
  BEHIND_SNAPSHOT,
  failure({
    id: 'db-fault',
    cause: 'db-damaged',
    // The file is memory-mapped, so a bad page number or a short file causes a memory fault.
    messages: [
      {
        pattern: /^unexpected fault address|^fatal error: fault|^\[signal SIGBUS/,
        stack: /\/b?bolt[./]|\/mvcc/,
        speakers,
      },
    ],
  }),
  failure({
    id: 'db-crash',
    cause: 'db-damaged',
    isCertain: false,
    messages: [
      {
        pattern: /^panic: runtime error|^fatal error: (?:unexpected|stack)/,
        stack: BBOLT_ON_TOP,
        when: mayBeDamage,
      },
      // A stack trace that was pasted without its panic
      { pattern: /^goroutine \d+ .{0,60}\[running\]/, stack: /bolt\.\(\*DB\)\.freepages/ },
      { pattern: /^unexpected fault address|^fatal error: fault|^\[signal SIGBUS/, stack: BUS },
    ],
    // mvcc/backend/backend.go can be left without a transaction when defragmentation fails.
    rivals: { why: 'same-crash', causes: ['disk-full'] },
  }),
  failure({
    id: 'db-contents',
    cause: 'db-damaged',
    isCertain: false,
    messages: [
      // mvcc/kvstore.go, kvstore_txn.go and key_index.go
      { pattern: /failed to unmarshal mvccpb\.KeyValue|^cannot unmarshal event: / },
      { pattern: /range failed to find revision pair|range cannot find rev/ },
      { pattern: /put'? with (?:an )?unexpected smaller revision/ },
      { pattern: /^panic: runtime error/, stack: /\/mvcc\.[bB]ytesTo(?:Rev|BucketKey)/ },
      // mvcc/backend/batch_tx.go and lease/lessor.go
      { pattern: /^failed to find a bucket|^bucket \w+ does not exist/ },
      { pattern: /failed to unmarshal lease proto item|lease ID must be 8-byte/ },
    ],
  }),
  failure({
    id: 'db-not-opened',
    cause: 'db-damaged',
    isCertain: false,
    // With zap, the reason is only in the line before the panic.
    messages: [{ pattern: /^(?:panic: )?failed to open database$/ }],
    rivals: {
      why: 'same-member',
      causes: ['disk-full', 'disk-failing', 'file-permissions', 'bad-config'],
    },
  }),
]);
