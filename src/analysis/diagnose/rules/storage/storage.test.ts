import { describe, expect, it } from 'vitest';

import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { capnslog, journal, zap } from '#analysis/diagnose/testing/timed-lines.ts';

const findingsOf = (...lines: string[]) => diagnoseText(lines.join('\n')).findings;
const rulesOf = (...lines: string[]) => findingsOf(...lines).map(({ rule }) => rule);
const old = (text: string) => capnslog(1, text);
const failed = (msg: string, error: string) => zap(1, msg, { error });
const startError = (error: string) => failed('discovery failed', error);
const crash = (first: string, ...frames: string[]) =>
  [first, '', 'goroutine 9 [running]:', ...frames.map((frame) => `${frame}(0x1)`)].join('\n');

const DB = '/srv/kv/member/snap/db';
const WAL = '/srv/kv/member/wal';
const FAULT = 'unexpected fault address 0x7f10\nfatal error: fault\n[signal SIGBUS: bus error]';
const BOUNDS = 'panic: runtime error: slice bounds out of range [:90] with capacity 12';
const PAGE = 'go.etcd.io/bbolt.(*Tx).page';
const CONTAINERD = 'github.com/containerd/containerd/metadata.(*DB).Init';
const tocommit = (last: number) => `tocommit(812) is out of range [lastIndex(${last})].`;

const INPUTS: Record<string, string[]> = {
  'disk-full': [
    failed('failed to save Raft hard state and entries', 'no space left on device'),
    failed('failed to read WAL, cannot be repaired', 'no space left on device'),
    old(`mvcc/backend: cannot commit tx (write ${DB}: no space left on device)`),
    startError('cannot access data directory: open /srv/kv/.touch: disk quota exceeded'),
    journal(1, 'k3s[7]', `level=fatal msg="write ${WAL}/0.tmp: no space left on device"`),
  ],
  'disk-io-error': [
    failed('failed to commit tx', 'input/output error'),
    old(
      `etcdserver: read wal error (read ${WAL}/0.wal: input/output error) and cannot be repaired`,
    ),
  ],
  'read-only-file-system': [
    startError('cannot access data directory: open /srv/kv/.touch: read-only file system'),
  ],
  'key-file-unreadable': [startError('open /etc/kv/peer.key: permission denied')],
  'config-file-unreadable': [
    failed('failed to verify flags', 'open /etc/kv.yml: permission denied'),
    old("etcdmain: error verifying flags, open /etc/kv.yml: permission denied. See 'etcd --help'."),
  ],
  'data-dir-mode': [
    old(
      'etcdmain: cannot access data directory: directory "/srv/kv","drwxr-xr-x" exist without ' +
        'desired file permission "-rwx------".',
    ),
  ],
  'data-dir-denied': [
    failed('failed to list data directory', 'open /srv/kv: permission denied'),
    `${failed('failed to open database', `open ${DB}: permission denied`)}
panic: failed to open database`,
    old(`etcdserver: create wal error: rename ${WAL}.tmp ${WAL}: permission denied`),
    "mkdir: cannot create directory '/opt/etcd/data': Permission denied",
  ],
  'data-dir-not-listed': [old('etcdmain: error listing data dir: /srv/kv')],
  'wal-checksum': [
    startError('walpb: crc mismatch'),
    old('etcdmain: walpb: crc mi'),
    failed('failed to read WAL, cannot be repaired', 'wal: crc mismatch'),
  ],
  'wal-record': [
    old('etcdmain: wal: max entry size limit exceeded'),
    journal(1, 'k3s[7]', 'level=fatal msg="starting etcd: wal: max entry size limit exceeded"'),
    startError('proto: Record: illegal tag 0 (wire type 7)'),
    old('etcdmain: proto: wrong wireType = 2 for field Crc'),
    startError('unexpected block type 0'),
    crash(BOUNDS, 'go.etcd.io/etcd/wal.(*WAL).ReadAll'),
  ],
  'snap-file': [
    'panic: failed to recover from snapshot',
    failed('failed to read a snap file', 'snap: crc mismatch'),
    `${old('snap: unexpected empty snapshot')}
${old('etcdserver: open wal error: wal: file not found')}`,
  ],
  'wal-incomplete': [
    failed('failed to open WAL', 'wal: file not found'),
    old('etcdserver: read wal error (wal: snapshot not found) and cannot be repaired'),
    startError('wal: slice bounds out of range'),
    'panic: 7c1e state.commit 950 is out of range [100, 420]',
    'panic: cannot use none as id',
  ],
  'wal-unreadable': [
    failed('failed to repair WAL', 'unexpected EOF'),
    old('etcdserver: WAL error (unexpected EOF) cannot be repaired'),
  ],
  'wal-truncated': [`${failed('repaired WAL', 'unexpected EOF')}\n${zap(2, tocommit(640))}`],
  'db-header': [
    `${failed('failed to open database', 'invalid database')}\npanic: failed to open database`,
    `panic: cannot open database at ${DB} (checksum error)`,
    old(`mvcc/backend: cannot open database at ${DB} (file size too small)`),
  ],
  'db-pages': [
    'panic: freepages: failed to get all reachable pages (page 0: invalid type: unknown<00>)',
    'panic: assertion failed: Page expected to be: 11, but self identifies as 0',
    'panic: invalid freelist page: 31, page type is leaf',
    'panic: page 77 already freed',
    crash('panic: invalid page type: 14: 10', 'github.com/coreos/bbolt.(*Cursor).search'),
  ],
  'db-fault': [crash(FAULT, 'runtime.throw', PAGE)],
  'db-crash': [FAULT, 'fatal error: fault', crash(BOUNDS, 'runtime.goPanicSliceAcap', PAGE)],
  'db-contents': [
    zap(1, 'range failed to find revision pair'),
    crash(BOUNDS, 'go.etcd.io/etcd/server/v3/mvcc.bytesToRev'),
    old('mvcc: store.keyindex: put with unexpected smaller revision [{5 0} / {9 0}]'),
  ],
  'db-not-opened': ['panic: failed to open database'],
  'data-dir-empty': [zap(1, tocommit(0)), old(`raft: ${tocommit(3)}`)],
  'data-dir-older': [
    `panic: ${tocommit(640)}`,
    [zap(1, 'repaired WAL'), zap(2, 'ready to serve client requests'), zap(90, tocommit(64))].join(
      '\n',
    ),
  ],
  'already-bootstrapped': [
    startError('member 7c1e has already been bootstrapped'),
    old('etcdmain: member "oak" has previously registered with discovery service token (t).'),
  ],
  'db-behind-snapshot': [
    'panic: failed to recover v3 backend from snapshot',
    'panic: recovering backend from snapshot error: database snapshot f',
    "panic: recovering backend from snapshot error: snap: snapshot file doesn't exist",
    startError(`database file (${DB}) of the backend is missing`),
    old(`etcdmain: database file (${DB} index 40) does not match with snapshot (index 90).`),
  ],
  'files-deleted': [failed('failed to purge wal file', `open ${WAL}: no such file or directory`)],
  'inconsistent-at-start': [startError('7c1e found data inconsistency with peers')],
  'hash-mismatch': [
    zap(1, 'alarm raised', { alarm: 'CORRUPT', from: '0' }),
    old('etcdserver: hash 41 at revision 90 from member 7c1e, expected hash 52'),
    'Error: etcdserver: corrupt cluster',
  ],
};

describe.each(Object.entries(INPUTS))('%s', (rule, inputs) => {
  it.each(inputs)('is the only finding for %s', (input) => {
    expect(rulesOf(input)).toEqual([rule]);
  });
});

it.each([
  failed('repaired WAL', 'unexpected EOF: [wal] max entry size limit exceeded when decoding'),
  old('etcdserver: repaired WAL error (unexpected EOF)'),
  old('wal: ignored file 0-0.wal.broken in wal'),
  failed('check file permission', 'directory "/srv/kv" exist, but the permission is "drwxr-xr-x"'),
  failed('failed to get file descriptor usage', 'open /proc/self/fd: permission denied'),
  failed('failed to apply request', 'auth: permission denied'),
  failed('failed to apply request', 'etcdserver: no space'),
  failed('lost TCP streaming connection with remote peer', 'unexpected EOF'),
  zap(1, 'alarm raised', { alarm: 'NOSPACE', from: '7c1e' }),
  zap(1, 'initial corruption checking passed; no corruption'),
  zap(1, 'found different compact revision values from remote peer'),
  crash('panic: assertion failed: tx closed', 'go.etcd.io/bbolt._assert'),
  crash(BOUNDS, 'go.etcd.io/etcd/server/v3/mvcc.decode', 'go.etcd.io/bbolt.(*Bucket).ForEach'),
  crash('panic: invalid page type: 14: 10', PAGE, CONTAINERD),
  crash(BOUNDS, PAGE, CONTAINERD),
  crash(FAULT, PAGE, CONTAINERD),
  crash('fatal error: fault', 'go.etcd.io/etcd/server/v3/lease.expire'),
  journal(1, 'kubelet[7]', 'write /var/log/pods/a.log: no space left on device'),
  'The disk is fine, and I never saw no space left on device.',
])('reports no storage problem for %s', (input) => {
  const rules = rulesOf(zap(0, 'compact tree index'), input);
  expect(rules.filter((rule) => rule in INPUTS)).toEqual([]);
});

it('blames the follower for a hash mismatch that the leader logs', () => {
  const lines = [
    zap(1, 'failed compaction hash check', { 'follower-peer-id': '7c1e' }),
    zap(1, 'alarm raised', { alarm: 'CORRUPT', from: '7c1e' }),
    zap(2, 'failed to apply request', { error: 'etcdserver: corrupt cluster' }),
  ];
  expect(causesOf({ 'elm.log': lines.join('\n') })).toEqual(['data-inconsistent 7c1e']);
});

it('says when a member started after its last error', () => {
  const full = (seconds: number) => zap(seconds, 'failed to commit tx: no space left on device');
  const ready = zap(5, 'ready to serve client requests');
  const overAt = (...lines: string[]) => findingsOf(...lines)[0]?.values.overAt;
  expect(overAt(full(1), ready)).toBe('10:00:05 UTC');
  expect(overAt(full(1), ready, full(9))).toBeUndefined();
  expect(overAt(full(9), ready)).toBeUndefined();
});

it('reports damage after an I/O error as its consequence', () => {
  const lines = [
    failed('failed to commit tx', 'input/output error'),
    zap(9, 'discovery failed', { error: 'walpb: crc mismatch' }),
  ];
  expect(findingsOf(...lines).map(({ cause, role }) => `${cause} ${role}`)).toEqual([
    'disk-failing cause',
    'wal-damaged consequence',
  ]);
});

it.each([
  ['+08:00', '02:00:05 UTC'],
  ['', '10:00:05'],
])('labels the time in an explanation only if the zone is known: "%s"', (zone, expected) => {
  const line = (second: number, level: string, msg: string, error?: string) =>
    JSON.stringify({
      level,
      ts: `2025-05-06T10:00:0${second}.000${zone}`,
      caller: 'etcdserver/raft.go:1',
      msg,
      error,
    });
  expect(
    findingsOf(
      line(1, 'fatal', 'failed to save Raft hard state and entries', 'no space left on device'),
      line(5, 'info', 'ready to serve client requests'),
    ),
  ).toMatchObject([{ values: { overAt: expected } }]);
});
