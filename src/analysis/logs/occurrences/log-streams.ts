/** Groups lines by file and source, and keeps those that help to identify their writers. */

import type { LogRecord } from '#analysis/logs/log-record.ts';
import { MEMBER_START, NAME, SERVER_SETTINGS } from '#analysis/logs/messages/identity.ts';
import type { LineOrigin, LogMessage } from '#analysis/logs/messages/log-message.ts';
import { BECAME_LEADER, LEADER_CHANGED, LEADER_ELECTED } from '#analysis/logs/messages/raft.ts';
import {
  LATE_HEARTBEAT,
  MEMBER_REMOVED,
  SELF_REMOVED,
  SLOW_SYNC,
} from '#analysis/logs/messages/server.ts';
import {
  isFreeForm,
  type Match,
  type MatchedRecord,
} from '#analysis/logs/occurrences/match-messages.ts';
import { elementAt } from '#base/assert.ts';

/** A timestamp that jumps back by more than this many milliseconds starts another log. */
export const JUMP_BACK = 1000;
/** A process that resumes writes many lines at once. Some formats only have whole seconds. */
const BURST_MILLIS = 1000;

/** The messages from which `name-ids.ts` and `stream-writers.ts` draw conclusions. */
const CLUE_MESSAGES: ReadonlySet<LogMessage> = new Set([
  SERVER_SETTINGS,
  NAME,
  MEMBER_START,
  BECAME_LEADER,
  LEADER_ELECTED,
  LEADER_CHANGED,
  MEMBER_REMOVED,
  SELF_REMOVED,
  LATE_HEARTBEAT,
  SLOW_SYNC,
]);

/** A line that states its writer, or that has one of those messages. */
export interface Clue {
  readonly origin: LineOrigin;
  readonly time: number | undefined;
  readonly message: LogMessage | undefined;
  readonly leaderId: string | undefined;
}

/** A part of a stream without a jump back in time, such as one of several concatenated logs. */
interface Segment {
  /** The position at which it starts. */
  readonly position: number;
  /** Oldest first. */
  readonly clues: Clue[];
}

const isSigned = ({ writerId, writerName }: LineOrigin): boolean =>
  writerId !== undefined || writerName !== undefined;

const RUNS_ETCD = /etcd(?!ctl)|k3s|rke2|k0s|kubelet|milvus/;

/** Returns whether a line suggests that its file or source is named after a member. */
function suggestsMember({ record, matches, origin }: MatchedRecord): boolean {
  const { speaker, isGuess, source, program, format } = record;
  if (isSigned(origin) || (speaker === 'etcd' && !isGuess) || format === 'Bitnami script')
    return true;
  if (RUNS_ETCD.test(`${source} ${program}`)) return true;
  if (speaker === 'system') return source !== '';
  return matches.some(
    (one) => one.message.isGeneric !== true && !isFreeForm(record, one.isAtStart),
  );
}

/** The lines of one file that have the same source. They may still come from several members. */
export class LogStream {
  readonly file: number;
  readonly source: string;
  /** Whether any line is clearly etcd's, or has a known message. */
  isLog = false;
  /** False if all its matched lines may be another program's. */
  isEtcd = false;
  /** Whether the format or the wrapper of any line shows that etcd wrote it. */
  hasEtcdLine = false;
  /** Whether etcd wrote any line at the info level. */
  hasInfo = false;
  /** False for the log of a client, whose file or host is not a member. */
  mayBeMember = false;
  /** The earliest and latest times of etcd's lines. */
  period: { from: number; to: number } | undefined;
  /** In line order. Unlike occurrences, they are never sampled. */
  readonly clues: Clue[] = [];
  /** The later line of each jump back in time, when reading downward and upward. */
  private readonly jumps: { down: number[]; up: number[] } = { down: [], up: [] };
  /** The number of lines later than their predecessor, minus the number that are earlier. */
  private forward = 0;
  private previous: { line: number; from: number; to: number } | undefined;
  /** The number of consecutive clues, up to the latest, that only repeat their predecessor's ID. */
  private repeats = 0;
  private burst: { from: number; to: number; silenceBefore: number | undefined } | undefined;

  constructor(file: number, source: string) {
    this.file = file;
    this.source = source;
  }

  add(matched: MatchedRecord): void {
    const { record, matches, origin } = matched;
    this.mayBeMember ||= suggestsMember(matched);
    this.isLog ||= !record.isGuess || matches.length > 0;
    this.hasEtcdLine ||= record.speaker === 'etcd' && !record.isGuess;
    this.hasInfo ||= record.speaker === 'etcd' && record.level === 'info';
    this.trackTime(record);
    let match: Match | undefined;
    for (const one of matches) {
      this.isEtcd ||= one.message.speakers?.includes('other') !== true;
      if (CLUE_MESSAGES.has(one.message)) match = one;
    }
    if (match === undefined && !isSigned(origin)) return;
    const isRepeat =
      match === undefined &&
      origin.writerName === undefined &&
      origin.writerId === this.clues.at(-1)?.origin.writerId;
    this.repeats = isRepeat ? this.repeats + 1 : 0;
    // The first and last repeats are enough, which saves memory in long logs.
    if (this.repeats > 2) this.clues.pop();
    this.clues.push({
      origin,
      time: record.time,
      message: match?.message,
      leaderId: match?.values.leaderId,
    });
  }

  private trackTime({ line, time, stamp, speaker, format }: LogRecord): void {
    // A panic has only its wrapper's time, which may be in another zone than etcd's own.
    if (time === undefined || stamp === undefined || speaker !== 'etcd' || format === 'Go panic')
      return;
    const period = (this.period ??= { from: time, to: time });
    period.from = Math.min(period.from, time);
    period.to = Math.max(period.to, time);
    const { previous } = this;
    const to = time + stamp.open;
    this.previous = { line, from: time, to };
    if (previous === undefined) return;
    this.forward += Number(time >= previous.to) - Number(to <= previous.from);
    if (to < previous.from - JUMP_BACK) this.jumps.down.push(line);
    else if (previous.to < time - JUMP_BACK) this.jumps.up.push(previous.line);
    else return;
    this.repeats = 0;
  }

  /** Returns `Occurrence.silenceBefore`. Call it for every record, in order. */
  measureSilence({ speaker, time }: LogRecord): number | undefined {
    if (speaker !== 'etcd' || time === undefined) return undefined;
    const { burst } = this;
    if (burst !== undefined && Math.abs(time - burst.from) <= BURST_MILLIS) {
      burst.to = Math.max(burst.to, time);
      return burst.silenceBefore;
    }
    const silenceBefore = burst === undefined || time < burst.to ? undefined : time - burst.to;
    this.burst = { from: time, to: time, silenceBefore };
    return silenceBefore;
  }

  /** Numbers lines in the order in which they were logged, even if the newest comes first. */
  positionOf(line: number): number {
    return this.forward < 0 ? -line : line;
  }

  /** Returns the segments in order of position. */
  segments(): Segment[] {
    const isNewestFirst = this.forward < 0;
    const jumps = isNewestFirst ? this.jumps.up.toReversed() : this.jumps.down;
    const starts = [-Infinity, ...jumps.map((line) => this.positionOf(line))];
    const segments = starts.map((position): Segment => ({ position, clues: [] }));
    let at = 0;
    for (const clue of isNewestFirst ? this.clues.toReversed() : this.clues) {
      while ((starts[at + 1] ?? Infinity) <= this.positionOf(clue.origin.line)) at++;
      elementAt(segments, at).clues.push(clue);
    }
    return segments;
  }
}

export class LogStreams {
  readonly all: LogStream[] = [];
  private readonly byFile: Map<string, LogStream>[] = [];

  /** Returns a line's stream, which is empty if it is new. */
  of({ file, source }: LineOrigin): LogStream {
    const bySource = (this.byFile[file] ??= new Map<string, LogStream>());
    let stream = bySource.get(source);
    if (stream === undefined) {
      stream = new LogStream(file, source);
      bySource.set(source, stream);
      this.all.push(stream);
    }
    return stream;
  }
}
