/** The messages about a member's exit, its removal, alarms and delays. */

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

/** etcdserver/apply.go. `from` is the member that the alarm is about. 3.6 does not log alarms. */
export const ALARM_RAISED: LogMessage = {
  pattern: /^alarm raised|alarm (?<alarm>\w+) raised by peer (?<from>[0-9a-f]+)/,
  fields: { alarm: 'alarm', from: 'from' },
};

/** The signs of an active alarm. Only `alarm` says whether it is NOSPACE or CORRUPT. */
export const ALARMS: readonly LogMessage[] = [
  ALARM_RAISED,
  // etcdserver/api/etcdhttp
  { pattern: /^serving \/health false due to an alarm/, fields: { alarm: 'alarm' } },
];

/** etcdserver/apply.go. capnslog prints the member's ID in decimal. */
export const ALARM_DISARMED: LogMessage = {
  pattern:
    /alarm disarmed(?: (?:action:\w+ memberID:(?<decimalId>\d{1,20}) |.{0,80})alarm:(?<alarm>\w+))?/,
  fields: { alarm: 'alarm' },
  unquotedFields: { from: 'from' },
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
