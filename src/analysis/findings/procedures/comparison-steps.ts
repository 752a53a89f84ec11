/**
 * The steps that show whether the data being kept has everything that a stopped member applied.
 *
 * Both sides list every key, with its revisions and value, as of the member's last revision.
 * Unlike `hashkv`, this works between sides that were compacted at different revisions, and names
 * the keys that differ. A listing holds every value in memory, so it only ever reads a copy.
 */

import type { StepDefinition } from '#analysis/findings/procedures/step-definition.ts';
import { isBefore, type Setup } from '#analysis/findings/setup.ts';

type Side = 'own' | 'kept';

export const SCRATCH = 'etcd-compare';
const SOCKET = 'unix://copy:0';
const GET_ALL = "--command-timeout=1m get '' --prefix -w fields";

export const snapshotTool = (setup: Setup): string =>
  isBefore(setup, '3.5') ? 'etcdctl' : 'etcdutl';

/** Also searches the WAL, which has the writes that the database has lost or not yet saved. */
export const findLastKey = ({ hasWalDir }: Setup): string =>
  `grep -rlF -e {lastKey} {memberDataDir}/member${hasWalDir ? ' {memberWalDir}' : ''}`;

/**
 * A restore drops the member list, so the copy never dials the real peers. A damaged database
 * makes it print a long stack trace, which goes to the log.
 */
const unpack = (file: string, side: Side) => (setup: Setup) =>
  `${snapshotTool(setup)} snapshot restore ${file} --skip-hash-check --data-dir=${SCRATCH}/${side} ` +
  `>${SCRATCH}/${side}.log 2>&1 && echo Unpacked`;

const ownRevision = (folder: string): string =>
  `$(grep -m 1 Revision ${folder}own.txt | tr -dc 0-9)`;

/**
 * Lists the current keys, and the kept side's keys at the member's revision if it has that one.
 * The shell asks for the password, because etcdctl would write its prompt into the list.
 */
export function requestKeys(setup: Setup, side: Side, flags = ''): string {
  const get =
    `${isBefore(setup, '3.4') ? 'ETCDCTL_API=3 ' : ''}etcdctl --endpoints=${SOCKET} ` +
    `--dial-timeout=1m ${GET_ALL}${flags}`;
  const current =
    `while ${get} 2>&1 >../${side}.txt | tee -a ../${side}.log | ` +
    "grep -qE 'name is empty|authentication failed' && read -rsp 'Password for root: '; " +
    'do echo; export ETCDCTL_USER="root:$REPLY"; done';
  if (side === 'own') return current;
  return (
    `${current}; ${get} --rev=${ownRevision('../')} >../past.txt 2>../kept.err || ` +
    'cp ../kept.txt ../past.txt'
  );
}

/**
 * After a failed restore, etcd must not start, because an empty listing would match any cluster's
 * first revision. The shell's `ETCD*` variables could point both programs at the real member.
 */
export const enterCopy = (side: Side): string =>
  `unset \${!ETCD@}; cd ${SCRATCH}/${side} && test -d member/wal || exit`;

export const serveCopy = (side: Side): string =>
  'etcd --data-dir=. --listen-peer-urls=unix://peer:0 ' +
  `--listen-client-urls=${SOCKET} --advertise-client-urls=${SOCKET} 2>>../${side}.log &`;

/** Serves a copy only while it is listed, which leaves its leases little time to expire. */
const listCopy = (side: Side) => (setup: Setup) =>
  `(${enterCopy(side)}; ${serveCopy(side)} ` +
  `${requestKeys(setup, side)}; kill $!; wait; grep '^.Count' ../${side}.txt)`;

const linePerKey = (list: string): string => `<(grep -A5 '^.Key' ${list}.txt | paste - - - - - -)`;

const valuesIn = (list: string): string => `<(grep -E '^.(Key|Value)' ${list}.txt | paste - -)`;

/** Ignores revisions, because a member that rejoins applies the same writes at different ones. */
const diffValues = (list: string, other: string): string =>
  `diff ${valuesIn(list)} ${valuesIn(other)}`;

/**
 * Sorts the lines that differ, without printing values, which may be secrets. After a compaction
 * (`old`), a key that was written after the member's revision or had a lease is a later change. A
 * key that is just missing may have been deleted or lost. Any other difference is a second history.
 *
 * Lines with two fields come from `diffValues`. A member's key is listed and counted only if its
 * value is `absent` from both of the kept side's lists. `newer` includes the later writes.
 */
const CLASSIFY =
  '{ k = substr($1, 11) } NF == 2 { if ($1 ~ "^<") absent[k]++; next } ' +
  '$1 ~ "^<" { own[k] = $6 } $1 ~ "^>" { kept[k] = substr($3, 17) + 0 } ' +
  'END { for (k in kept) if (old && kept[k] > rev) later++; else { forks++; ' +
  'if (!(k in own)) print "extra", k; else if (absent[k] == 2) { print "differs", k; lost++ } } ' +
  'for (k in own) if (!(k in kept)) { if (old && own[k] !~ " 0$") later++; ' +
  'else { gone++; if (absent[k] == 2) { print "missing", k; lost++ } } } ' +
  'print "Only in the member:", lost + 0; ' +
  'print "Only in the kept data:", newer; ' +
  'print "Result:", (forks || gone && !old ? "diverged" : gone ? "missing keys" : ' +
  'later ? "later changes" : "identical") }';

export const COMPARISON_STEPS = {
  askHistory: { effect: 'checks' },
  makeScratch: { effect: 'changes', command: `rm -rf ${SCRATCH} && mkdir -m 700 ${SCRATCH}` },
  unpackOwn: { effect: 'checks', command: unpack('{memberDataDir}/member/snap/db', 'own') },
  unpackDatabase: { effect: 'checks', command: unpack('{databaseCopy}', 'kept') },
  unpackSnapshot: { effect: 'checks', command: unpack('{snapshotFile}', 'kept') },
  unpackSaved: {
    effect: 'checks',
    command: unpack('{savedSnapshot}', 'kept'),
    reveals: ['savedSnapshot'],
  },
  listOwn: { effect: 'checks', command: listCopy('own') },
  listChosen: { effect: 'checks', command: listCopy('kept') },
  compareKeys: {
    effect: 'checks',
    command:
      `(cd ${SCRATCH} && grep -q '^.Count' own.txt && grep -q '^.Count' kept.txt && ` +
      `(diff ${linePerKey('own')} ${linePerKey('past')}; ${diffValues('own', 'past')}; ` +
      `${diffValues('own', 'kept')}) | awk -F '\\t' ` +
      `-v newer=$(${diffValues('kept', 'own')} | grep -c '^<') ` +
      `-v old=$(grep -c compacted kept.err) -v rev=${ownRevision('')} '${CLASSIFY}' | ` +
      'tee result.txt | tail -n 20)',
  },
  findLastInSaved: {
    effect: 'checks',
    command: (setup) => `${findLastKey(setup)} {savedSnapshot}`,
    reveals: ['lastKey'],
  },
  findLastInSnapshot: {
    effect: 'checks',
    command: (setup) => `${findLastKey(setup)} {snapshotFile}`,
  },
  acceptCluster: { effect: 'confirms' },
  acceptChosen: { effect: 'confirms' },
} as const satisfies Record<string, StepDefinition>;

type ComparisonStep = keyof typeof COMPARISON_STEPS;

export const compareWith = (unpackKept: ComparisonStep): ComparisonStep[] => [
  'unpackOwn',
  'listOwn',
  unpackKept,
  'listChosen',
  'compareKeys',
];

/** The comparison with each kind of kept data. A database has been chosen by its last key. */
export const COMPARISONS = {
  cluster: ['makeScratch', ...compareWith('unpackSaved'), 'findLastInSaved', 'acceptCluster'],
  database: ['makeScratch', ...compareWith('unpackDatabase'), 'acceptChosen'],
  snapshot: ['makeScratch', ...compareWith('unpackSnapshot'), 'findLastInSnapshot', 'acceptChosen'],
} as const;
