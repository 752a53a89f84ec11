/** Fatal errors, panics and kills, whatever their message, and which program they concern. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { CLIENT_PROGRAM, callsEtcd } from '#analysis/diagnose/input/client-signs.ts';
import {
  aboutUnit,
  describedStates,
  either,
  IMAGE,
  withHost,
} from '#analysis/diagnose/rules/crashes/supervisors.ts';
import { ANY_PROGRAM as speakers } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { writerOfProgram } from '#analysis/logs/reader/speakers.ts';

/** Without the journal's prefix, a line of the kernel or systemd has no known speaker. */
export const ANY_SPEAKER = ['etcd', 'system', 'other'] as const;

const SERVER_FRAME =
  /(?:etcd\.io|coreos|-io)\/etcd(?:@[^/]{1,80})?\/(?:server|etcdserver|etcdmain|embed|mvcc|wal|lease|auth)\b/;
const FOREIGN_FRAME =
  /^(?:k8s\.io\/|github\.com\/(?!coreos\/|etcd-io\/|boltdb\/|grpc-|gogo\/|golang\/|google\/|soheilhy\/|prometheus\/client))|\/etcd[cu]tl\b/m;
/** Other programs, such as Rook, also use capnslog. */
const ETCD_LOGGER =
  /^(?:$|etcd|embed|raft|wal|snap|mvcc|backend|lease|auth|pkg\/|compactor|discovery|store|alarm|proxy|membership)/;

const CLIENT_PANIC = /etcdserver: |rpc error|context deadline|etcd client/;

/** Other programs also use bbolt and the Raft library, or have a package named etcd. */
function crashedProgram(record: LogRecord): 'etcd' | 'other' | 'unknown' {
  const { speaker, isGuess, stack, program, format, logger = '', message } = record;
  if (SERVER_FRAME.test(stack) && !/\/etcd[cu]tl\b/.test(stack)) return 'etcd';
  if (speaker !== 'etcd' || FOREIGN_FRAME.test(stack) || message.startsWith('FATA['))
    return 'other';
  if (format === 'Go panic' && writerOfProgram(program) === 'other') return 'other';
  if (format === 'capnslog' && !ETCD_LOGGER.test(logger)) return 'other';
  if (isGuess && CLIENT_PANIC.test(message)) return 'other';
  return isGuess ? 'unknown' : 'etcd';
}

function isFatal({ level, format, message, fields }: LogRecord): boolean {
  if (level === 'fatal') return true;
  // The last line of a Kubernetes component
  if (format === 'klog') return /^"(?:command failed|leaderelection lost)"/.test(message);
  // logrus, which k3s and RKE2 use
  return (
    format === 'plain text' &&
    (message.startsWith('FATA[') || (fields !== '' && /"level":"(?:fatal|panic)/.test(fields)))
  );
}

function concernsEtcd(record: LogRecord): boolean {
  const { program, source, message, fields, stack } = record;
  return (
    record.isLookalike === true ||
    CLIENT_PROGRAM.test(program || source) ||
    callsEtcd(record) ||
    /\betcd(?:server)?\b(?!\.io\/)|creating storage factory|create storage backend/i.test(
      message + fields,
    ) ||
    /\/etcd\/(?:client|etcd[cu]tl)|\/(?:k3s|rke2|k0s|milvus|kube-apiserver)\//.test(stack)
  );
}

const fatal = (when: (record: LogRecord) => boolean): LogMessage => ({
  // The value keeps different messages apart when a long log is sampled.
  pattern: /^(?<opening>\D{0,40})/,
  when: (record) => isFatal(record) && when(record),
  matchesLookalikes: true,
  speakers,
});

const OF_ETCD = fatal((record) => crashedProgram(record) === 'etcd');
const OF_UNKNOWN = fatal(
  (record) =>
    crashedProgram(record) === 'unknown' &&
    (record.format === 'Go panic' || record.fields.includes('"ts"')),
);
const OF_CLIENT = fatal((record) => crashedProgram(record) !== 'etcd' && concernsEtcd(record));
const OF_OTHER: LogMessage = {
  ...fatal(
    (record) => crashedProgram(record) !== 'etcd' && ['', 'unnamed'].includes(record.program),
  ),
  isGeneric: true,
};

/** Spares most lines a slow pattern. */
export const namesEtcd = ({ message }: LogRecord): boolean => message.includes('etcd');

/** etcd ends a clean shutdown by raising SIGTERM or SIGINT again, so those do not count. */
const ETCD_KILLED: LogMessage = {
  pattern: either([
    aboutUnit(/[Mm]ain process exited, code=(?:killed|dumped), status=(?!15\/|2\/)/),
    aboutUnit(/Main PID: \d+ \(code=(?:killed|dumped), signal=(?!TERM|INT)/),
    aboutUnit(/Killing process \d+ \(etcd\)|.{0,30} timed out\. Killing/),
    /ExecStart=\S{0,200}\/etcd .{0,2000}signal=(?:KILL|SEGV|ABRT|BUS)/,
    /Kill(?:ed)? process \d+ \(etcd\)|\(etcd\) of user \d+ dumped core/,
    /\betcd\[\d+\]: segfault|\btraps: etcd\[/,
    /etcd[\d_-]{0,9} exited with code 13[479]|\d Killed {2,}\S{0,100}\betcd\b/,
  ]),
  when: namesEtcd,
  speakers: ANY_SPEAKER,
};

const CONTAINER_KILLED: LogMessage = { pattern: /^Exit Code: +13[24579]$/, speakers };

export const killsOfEtcd = (facts: Facts): Occurrence[] =>
  withHost([...facts.occurrences(ETCD_KILLED), ...describedStates(facts, CONTAINER_KILLED)]);

const HOST_KILLED: LogMessage = {
  pattern:
    /Killed process \d+ \((?:k3s-server|k3s|rke2|kube-apiserver|milvus)\)|^(?:k3s|rke2-server)\.service: Main process exited, code=(?:killed|dumped), status=(?!15\/|2\/)/,
  speakers: ANY_SPEAKER,
};

/** etcd 2.0 used Go's standard logger, so only the wording shows whose log a panic is in. */
const ROUTINE_OF_ETCD_2: LogMessage = {
  pattern:
    /^etcdserver: (?:start to snapshot|compacted log|saved snapshot|recovered store)|^rafthttp: |^etcd: listening for/,
  when: ({ isGuess }) => isGuess,
};

export const FATAL_MESSAGES: readonly LogMessage[] = [
  ROUTINE_OF_ETCD_2,
  OF_ETCD,
  OF_UNKNOWN,
  OF_CLIENT,
  OF_OTHER,
  ETCD_KILLED,
  CONTAINER_KILLED,
  IMAGE,
  HOST_KILLED,
];

/** Without a stack trace, a panic is etcd's only if no program embeds etcd in that log. */
function isEtcdAlone(facts: Facts, line: Occurrence): boolean {
  const formats = facts.files[line.file]?.formats ?? [];
  const isShared = formats.some((format) => ['bracketed log', 'klog', 'logfmt'].includes(format));
  return facts.isInEtcdLog(line) && (!isShared || line.source.includes('etcd'));
}

export const fatalLinesOfEtcd = (facts: Facts): Occurrence[] => [
  ...facts.occurrences(OF_ETCD),
  ...facts.occurrences(OF_UNKNOWN).filter((one) => isEtcdAlone(facts, one)),
];

/** Leaves out programs that only share a journal or a Compose project with etcd. */
export function fatalLinesOfOthers(facts: Facts): Occurrence[] {
  const own = new Set(fatalLinesOfEtcd(facts).map(({ origin }) => origin));
  const inClientLog = facts
    .occurrences(OF_OTHER)
    .filter(
      ({ file, source }) => source === '' && facts.files[file]?.kinds.includes('log') === true,
    );
  const lines = [...facts.occurrences(OF_UNKNOWN, OF_CLIENT, HOST_KILLED), ...inClientLog];
  return lines.filter(({ origin }) => !own.has(origin));
}
