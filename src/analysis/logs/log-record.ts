import type { LogTimestamp } from '#analysis/logs/time.ts';

export type LogFormat =
  | 'zap JSON'
  | 'zap console'
  | 'capnslog'
  | 'Raft log'
  | 'gRPC log'
  | 'klog'
  | 'bracketed log'
  | 'Bitnami script'
  | 'Python log'
  | 'nginx log'
  | 'Go panic'
  | 'plain text';

/** One log entry, with its wrappers removed and its continuation lines joined. */
export interface LogRecord {
  /** Index of the input file. */
  readonly file: number;
  /** The 1-based line on which it starts. */
  readonly line: number;
  /** The number of lines that it occupies, without its stack trace. */
  readonly lines: number;
  /** The container, pod or host named by its wrappers, or empty if there is none. */
  readonly source: string;
  /** The program that its wrappers name, or empty. */
  readonly program: string;
  /** The names of its wrappers, from the outside in. */
  readonly wrappers: readonly string[];
  readonly format: LogFormat;
  /** The timestamp as written, which may lack a year or a zone. */
  readonly stamp: LogTimestamp | undefined;
  /** Unix milliseconds, with the year and zone taken from neighboring lines where necessary. */
  readonly time: number | undefined;
  /** Whether nothing shows the zone, so that `time` is the written time, read as UTC. */
  readonly isZoneUnknown: boolean;
  /** `system` is systemd or the kernel, and `other` any other program, such as k3s or etcdctl. */
  readonly speaker: 'etcd' | 'system' | 'other';
  /** Whether the speaker is `etcd` only because nothing shows who wrote the line. */
  readonly isGuess: boolean;
  /** Whether it is another program's crash in a library that etcd also uses. */
  readonly isLookalike?: boolean;
  readonly level: 'debug' | 'info' | 'warn' | 'error' | 'fatal' | undefined;
  /** The package that capnslog names before the message. */
  readonly logger?: string | undefined;
  /** zap's `msg`, the text after capnslog's package name, or a Go panic's first line. */
  readonly message: string;
  /** Whether the end of the message is missing. */
  readonly isCut: boolean;
  /** Whether the file ends in this entry without a line break, so that it may be incomplete. */
  readonly isUnterminated: boolean;
  /** The text of zap's fields. Read them with `field`. */
  readonly fields: string;
  /**
   * A wrapped line does not always show whether its breaks replaced spaces or split words. This is
   * the less likely reading, for messages that the first one does not match.
   */
  readonly otherReading: Pick<LogRecord, 'message' | 'fields'> | undefined;
  /** The stack trace that follows a panic or fatal error, or empty. */
  readonly stack: string;
}
