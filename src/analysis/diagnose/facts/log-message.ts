/** How the rules recognize a message of etcd, and what they learn when it occurs. */

import type { Evidence } from '#analysis/findings/diagnosis.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';

/** A message that etcd logs, in the wording of each version. Rules refer to it by identity. */
export interface LogMessage {
  /**
   * Matched against the message followed by `: ` and its `error` field, if it has one. This is how
   * etcd 3.3 words most messages, so one pattern often covers all versions. Named groups become
   * values.
   */
  readonly pattern: RegExp;
  /** Also required of the stack trace, for panics that only their origin identifies. */
  readonly stack?: RegExp;
  /** Also required of the record, for messages that their text does not identify. */
  readonly when?: (record: LogRecord) => boolean;
  /** zap fields to keep, by value name: `{ peerId: 'remote-peer-id' }`. The first present wins. */
  readonly fields?: Readonly<Record<string, string | readonly string[]>>;
  /** Whose lines count. The default is etcd's own. */
  readonly speakers?: readonly LogRecord['speaker'][];
}

/** An occurrence of a message. In very long logs, one may stand for `count` similar neighbors. */
export interface Occurrence extends Evidence {
  /** The member that logged it, by its name in `Facts.members`, if the input reveals it. */
  readonly member: string | undefined;
  /** Its `local-member-id` field, which identifies the writer in a file with several members. */
  readonly writerId: string | undefined;
  readonly source: string;
  readonly level: LogRecord['level'];
  readonly values: Readonly<Record<string, string | undefined>>;
  /** Milliseconds for which this etcd logged nothing before the burst that includes the line. */
  readonly silenceBefore: number | undefined;
}
