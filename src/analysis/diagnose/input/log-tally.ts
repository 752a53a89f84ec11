/** Counts how much of a file was understood, and notes its formats. */

import { isClientLine } from '#analysis/diagnose/input/client-signs.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { IDENTIFYING_MESSAGES } from '#analysis/logs/messages/identity.ts';
import type { Match, MatchedRecord } from '#analysis/logs/occurrences/match-messages.ts';

/** Lines of clients, systemd and the kernel that show that a log is about etcd. */
const ABOUT_ETCD =
  /^etcd[\w@-]{0,60}\.service:? |\btask etcd:\d|\btask=etcd,|\betcd invoked oom-killer|\((?:etcd|k3s-server|rke2|kube-apiserver|milvus)\)|^(?:k3s|rke2-server)\.service: |etcdserver: |^rejected connection from "|^retrying of unary invoker failed|service\[etcd\]/;

/** Bitnami's other images log in the same format. */
const isEtcdScript = ({ format, message }: LogRecord): boolean =>
  format === 'Bitnami script' && /(?<![a-z])etcd|data from previous deployments/i.test(message);

export class LogTally {
  /** Whether the file has a line from etcd or about it. */
  isLog = false;
  version: string | undefined;
  entries = 0;
  notUnderstood = 0;
  otherPrograms = 0;
  private readonly wrappers = new Set<string>();
  private readonly entryFormats = new Set<string>();

  /** The formats of the lines that matter, from the outside in. */
  get formats(): string[] {
    const hasOthers = this.entryFormats.size > 1;
    const formats = [...this.entryFormats].filter((one) => !hasOthers || one !== 'plain text');
    return [...this.wrappers, ...formats];
  }

  add({ record, matches }: MatchedRecord): void {
    const isMatched = matches.some((one) => one.message.isGeneric !== true);
    const { speaker, isGuess, format, message, lines } = record;
    this.entries++;
    const isEtcd = speaker === 'etcd' && (isMatched || !isGuess);
    if (isEtcd) this.version ??= versionOf(matches);
    else if (!isGuess || format === 'bracketed log') this.otherPrograms += lines;
    else this.notUnderstood += lines;
    // The kernel's complaints about a disk do not make a file an etcd log.
    const isProof = isEtcd || (isMatched && speaker === 'other') || isEtcdScript(record);
    if (!isProof && (this.isLog || !(ABOUT_ETCD.test(message) || isClientLine(record)))) return;
    this.isLog = true;
    for (const name of record.wrappers) this.wrappers.add(name);
    this.entryFormats.add(format);
  }
}

const versionOf = (matches: readonly Match[]): string | undefined =>
  matches.find(({ message }) => IDENTIFYING_MESSAGES.includes(message))?.values.version;
