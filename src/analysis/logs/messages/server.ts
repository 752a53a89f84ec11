/** The messages about a member's exit, its removal, alarms and delays. */

import { partialField } from '#analysis/logs/fields.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { goMillis } from '#analysis/logs/time.ts';

/** pkg/osutil/interrupt_unix.go */
export const SIGNAL_RECEIVED: LogMessage = {
  pattern: /^received (?:(?<signal>\S+) )?signal[;,] shutting down/,
  unquotedFields: { signal: 'signal' },
};

/** Matches a line of systemd or the kernel that is about etcd's process. */
export const ABOUT_ETCD_PROCESS = /^etcd[\w.@-]*: |\(etcd\)/;

/** systemd, and the kernel when it runs out of memory. */
export const KILLED: LogMessage = {
  pattern: /status=9\/KILL|Kill(?:ed)? process/,
  when: ({ message }) => ABOUT_ETCD_PROCESS.test(message),
  speakers: ['system'],
};

/** membership/cluster.go, on every member that applies the removal. */
export const MEMBER_REMOVED: LogMessage = {
  pattern: /^removed member(?: (?<peerId>[0-9a-f]{16}|[0-9a-f]+(?= ))|$)/,
  fields: { peerId: 'removed-remote-peer-id' },
};

/** etcdserver/server.go. The writer exits, because a peer has reported its removal. */
export const SELF_REMOVED: LogMessage = {
  pattern: /^(?:server error: )?the member has been permanently removed/,
};

/** An alarm's type, or enough of its start to identify it. `NO` could also be `NONE`. */
const ALARM_TYPE =
  /\b(?:CORRUPT|NOSPACE|NONE)\b|(?<=\balarm[\\"]{0,4}[:= ][ \\"]{0,5})(?:C[ORUPT]{0,5}|NOS[PACE]{0,3})\b/;

/** The same at the start of the `alarm` field, whatever follows it. */
const ALARM_FIELD =
  /^ ?(?:(?:memberID:\d+ *)?alarm: ?)?(CORR[UPT]{0,3}|C[OR]{0,2}(?=[>….])|NOS[PACE]{0,4})(?![a-z])/;

function alarmFragment({ lines, format, message, fields }: LogRecord): string | undefined {
  const text = `${message} ${fields}`;
  if (lines === 1 || !format.startsWith('zap')) return ALARM_TYPE.exec(text)?.[0];
  // A cut line looks like a wrapped one, so the record may end in an unrelated line.
  const value = partialField(fields, 'alarm') ?? text.split(/\balarm="?/)[1];
  return ALARM_FIELD.exec(value ?? '')?.[1];
}

/** Returns the type of the alarm in a line, if enough of it is visible. */
export function alarmOf({ values }: Pick<Occurrence, 'values'>): string | undefined {
  const visible = ALARM_TYPE.exec(`alarm:${values['alarm'] ?? values['alarmFragment'] ?? ''}`)?.[0];
  return visible && ['CORRUPT', 'NOSPACE', 'NONE'].find((type) => type.startsWith(visible));
}

export const isAlarmFragment = ({ values }: Occurrence): boolean => 'alarmFragment' in values;

/** etcdserver/apply.go. `from` is the member that the alarm is about. 3.6 lacks this line. */
export const ALARM_RAISED: LogMessage = {
  pattern:
    /^alarm raised|alarm (?<alarm>\w+) raised by peer (?<from>[0-9a-f]+)|^alarm [CN][A-Z]{0,6}(?: (?:r[aised]{0,5}(?: [byper ]{0,8})?)?)?[>….]{0,3}$/,
  fields: { alarm: 'alarm', from: 'from' },
  fragments: { alarm: alarmFragment },
};

/** etcdhttp/health.go (metrics.go before 3.5). It also shows alarms that are older than the log. */
export const ALARM_ACTIVE: LogMessage = {
  pattern:
    /\/health (?:false|error) due to (?:.{0,80}alarm:(?<alarm>NOSPACE|(?<=error .{0,99})CORRUPT))?/,
  when: ({ message }) => !message.includes('key:'),
  fields: { alarm: 'alarm' },
  fragments: { alarm: alarmFragment },
};

/** The signs of an active alarm. Read its type with `alarmOf`. */
export const ALARMS: readonly LogMessage[] = [ALARM_RAISED, ALARM_ACTIVE];

/** etcdserver/apply.go. capnslog prints the member's ID in decimal. */
export const ALARM_DISARMED: LogMessage = {
  pattern:
    /alarm disarmed(?: (?:action:\w+ memberID:(?<decimalId>\d{1,20}) |.{0,80})alarm:(?<alarm>\w+))?/,
  fields: { alarm: 'alarm' },
  unquotedFields: { from: 'from' },
  fragments: { alarm: alarmFragment },
};

/** wal/wal.go, for every sync over a second. A duration that does not end in `s` is cut off. */
export const SLOW_SYNC: LogMessage = {
  pattern: /slow fdatasync|sync duration of (?:(?<took>[\d.hm]+s)|\d)/,
  fields: { took: 'took' },
};

/** etcdserver/raft.go, once for each follower. `took` excludes the two allowed intervals. */
export const LATE_HEARTBEAT: LogMessage = {
  pattern:
    /(?:leader )?failed to send out heartbeat on time(?: \((?:exceeded the \S+ timeout|deadline exceeded) for (?<took>[\d.hmµn]+s)(?:, to (?<peerId>[0-9a-f]+)\))?)?/,
  fields: { took: 'exceeded-duration' },
  unquotedFields: { peerId: 'to' },
};

/** The lines for one late heartbeat fall within this many milliseconds. */
export const HEARTBEAT_ROUND = 300;

/** Returns the milliseconds that a line reports in its `took` value, or 0 if that is cut off. */
export const tookMillis = ({ values }: Pick<Occurrence, 'values'>): number =>
  goMillis(values.took ?? '');

export const SERVER_MESSAGES: readonly LogMessage[] = [
  SIGNAL_RECEIVED,
  KILLED,
  MEMBER_REMOVED,
  SELF_REMOVED,
  ALARM_RAISED,
  ALARM_DISARMED,
  SLOW_SYNC,
  LATE_HEARTBEAT,
];
