/** The definition of a log message, and of its occurrences in the input. */

import type { LineRef } from '#analysis/logs/log-file.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';

type FieldNames = Readonly<Record<string, string | readonly string[]>>;

/** A message that etcd logs, in the wording of each version. It is referred to by identity. */
export interface LogMessage {
  /**
   * Matched against the message followed by `: ` and its `error` field, if it has one. This is how
   * etcd 3.3 words most messages, so one pattern often covers all versions. Named groups become
   * values. `selfId` and `selfName` identify the writer, and `peerId` the member that it is about.
   */
  readonly pattern: RegExp;
  /** Also required of the stack trace, for panics that only their origin identifies. */
  readonly stack?: RegExp;
  /** Also required of the record, for messages that their text does not identify. */
  readonly when?: (record: LogRecord) => boolean;
  /** zap fields to keep, by value name: `{ peerId: 'remote-peer-id' }`. The first present wins. */
  readonly fields?: FieldNames;
  /** Like `fields`, but left out when the line is quoted. */
  readonly unquotedFields?: FieldNames;
  /**
   * Readers for values that `fields` cannot read, because a field is cut off or is not JSON. What
   * they find may be incomplete, so `alarm`, for example, is stored as `alarmFragment`.
   */
  readonly fragments?: Readonly<Record<string, (record: LogRecord) => string | undefined>>;
  /** Whose lines count. The default is etcd's own. */
  readonly speakers?: readonly LogRecord['speaker'][];
  /** Whether any program may log it, so that it does not make a file a log about etcd. */
  readonly isGeneric?: boolean;
  /** Whether it also matches records with `isLookalike`, which say nothing about etcd. */
  readonly matchesLookalikes?: boolean;
}

/** A message, or several that a rule treats as one. No line may match two of them. */
export type MessageKind = LogMessage | readonly LogMessage[];

/** The clues that a line gives about its writer. All occurrences in the line share this object. */
export interface LineOrigin extends LineRef {
  readonly source: string;
  readonly writerId?: string | undefined;
  readonly writerName?: string | undefined;
  /** A member that the line refers to as a peer, which therefore did not write it. */
  readonly peerId?: string | undefined;
  /** Whether a starting process logs the line before its name. */
  readonly isBeforeName?: boolean;
}

/** An occurrence of a message. In very long logs, one may stand for `count` similar neighbors. */
export interface Occurrence extends LineRef {
  /** Unix milliseconds. */
  readonly time: number | undefined;
  /** Whether the log shows no zone, so that `time` is the written time, read as UTC. */
  readonly isZoneUnknown?: boolean;
  /** The message and its relevant fields, without wrappers. */
  readonly text: string;
  readonly count: number;
  /** Whether another program worded the line, so that it may contain anything. */
  readonly isFreeForm?: boolean;
  readonly origin: LineOrigin;
  /** The member that logged it. It is set after attribution, if the input reveals it. */
  readonly member: string | undefined;
  readonly source: string;
  readonly level: LogRecord['level'];
  readonly values: Readonly<Record<string, string | undefined>>;
  /** Milliseconds for which this etcd logged nothing before the burst that includes the line. */
  readonly silenceBefore: number | undefined;
  /** In a very long log, the bursts of the lines that this one is a sample of. */
  readonly bursts?: Bursts;
}

/** Samples are sampled again, and copying their periods each time would take quadratic time. */
export interface Bursts {
  readonly periods: readonly Period[];
  readonly inherited: readonly Bursts[];
}

/** In Unix milliseconds. */
export interface Period {
  readonly from: number;
  readonly to: number;
}
