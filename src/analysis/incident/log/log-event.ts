/** Turns matched messages into the events from which an incident is reconstructed. */

import type { LogRecord } from '#analysis/logs/log-record.ts';
import {
  COMMAND_LINE,
  MEMBER_ADDED,
  MEMBER_START,
  NAME,
  PUBLISHED,
  REMOTE_PEER_ADDED,
  SERVER_CLOSING,
  SERVER_SETTINGS,
  SETTING,
  VERSION,
} from '#analysis/logs/messages/identity.ts';
import {
  CONNECTION_FAILED,
  PEER_ACTIVATED,
  PEER_DEACTIVATED,
  PEER_MARKED_INACTIVE,
  PEER_URL_FAILED,
  PROBE_FAILED,
  STREAM_LOST,
} from '#analysis/logs/messages/links.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { findNetworkError, type NetworkError } from '#analysis/logs/messages/network-error.ts';
import {
  BECAME_CANDIDATE,
  BECAME_FOLLOWER,
  BECAME_LEADER,
  CONFIGURATION_SWITCHED,
  ELECTION_STARTED,
  HIGHER_TERM,
  LEADER_CHANGED,
  LEADER_ELECTED,
  LEADER_LOST,
  STEPPED_DOWN,
  TRANSFER_RECEIVED,
  VOTE_ANSWERED,
  VOTE_CAST,
  VOTE_REFUSED,
  VOTE_REQUESTED,
  hexIds,
} from '#analysis/logs/messages/raft.ts';
import {
  ALARM_DISARMED,
  ALARM_RAISED,
  KILLED,
  LATE_HEARTBEAT,
  MEMBER_REMOVED,
  SELF_REMOVED,
  SIGNAL_RECEIVED,
  SLOW_SYNC,
  tookMillis,
} from '#analysis/logs/messages/server.ts';
import type { Match, MatchedRecord } from '#analysis/logs/occurrences/match-messages.ts';
import { goMillis } from '#analysis/logs/time.ts';

export type LoggedRole = 'leader' | 'follower' | 'candidate' | 'pre-candidate';

/**
 * An event in a log line. IDs are etcd member IDs in hex. `peer` is the member that the line refers
 * to, not its writer.
 */
export type LogEvent =
  | { readonly type: 'role'; readonly role: LoggedRole; readonly term: number }
  /** `former` is the leader that the member followed until this line. */
  | {
      readonly type: 'leader';
      readonly peer: string;
      readonly term: number;
      readonly former?: string | undefined;
    }
  | { readonly type: 'leader-lost'; readonly peer: string; readonly term: number }
  /** `term` is the term before the election. */
  | { readonly type: 'campaign'; readonly term: number }
  | { readonly type: 'vote-asked'; readonly peer: string; readonly term: number }
  | {
      readonly type: 'vote-given';
      readonly peer: string;
      readonly term: number;
      readonly isPre: boolean;
    }
  /**
   * `why` is `log` if the candidate's log is behind, `lease` if the voter is in contact with a
   * leader, or `taken` if it has already voted.
   */
  | {
      readonly type: 'vote-refused';
      readonly peer: string;
      readonly term: number;
      readonly why: 'log' | 'lease' | 'taken';
    }
  | {
      readonly type: 'vote-heard';
      readonly peer: string;
      readonly term: number;
      readonly isGranted: boolean;
      readonly isPre: boolean;
    }
  /** `left` is the member's previous term. */
  | {
      readonly type: 'higher-term';
      readonly peer: string;
      readonly term: number;
      readonly left: number;
      readonly message: string;
    }
  | { readonly type: 'handed-over'; readonly peer: string; readonly term: number }
  | { readonly type: 'no-quorum' }
  | {
      readonly type: 'configuration';
      readonly voters: readonly string[];
      readonly learners: readonly string[];
    }
  /** A process's first lines. */
  | { readonly type: 'boot'; readonly version?: string | undefined }
  | { readonly type: 'cluster' }
  | {
      readonly type: 'start';
      readonly isNamed: boolean;
      /** Whether it used `--force-new-cluster`. */
      readonly isForced?: boolean;
      readonly electionTimeout?: number | undefined;
      readonly version?: string | undefined;
    }
  | { readonly type: 'ready' }
  | {
      readonly type: 'member-url';
      readonly peer: string;
      readonly change: 'add' | undefined;
    }
  | { readonly type: 'member-removed'; readonly peer: string }
  | { readonly type: 'ending'; readonly how: 'signal' | 'closing' | 'removed' | 'panic' }
  | { readonly type: 'killed' }
  /** `isGone` is true if no connection remains. */
  | {
      readonly type: 'stream-lost';
      readonly peer: string;
      readonly loss: NetworkError['loss'];
      readonly isGone: boolean;
    }
  | { readonly type: 'stream-up'; readonly peer: string }
  | {
      readonly type: 'unreachable';
      readonly peer: string;
      readonly isUnanswered: boolean;
    }
  | { readonly type: 'heartbeat-late'; readonly peer: string; readonly over: number }
  | { readonly type: 'slow-sync'; readonly took: number }
  | {
      readonly type: 'alarm';
      readonly peer: string;
      readonly alarm: string;
      readonly state: 'raised' | 'disarmed';
    }
  /** Any other line. It shows that the process was still running. */
  | { readonly type: 'line'; readonly isFirst?: boolean };

type Values = Match['values'];
type Reader = (match: Match, record: LogRecord) => LogEvent | undefined;

/** Reads a Raft message that ends in a term, unless it is cut off and may have lost digits. */
const withTerm =
  (read: (term: number, values: Values) => LogEvent | undefined): Reader =>
  ({ values }, { isCut }) =>
    isCut || values.term === undefined ? undefined : read(Number(values.term), values);

const hexId = (decimal: string): string => BigInt(decimal).toString(16);

/** Returns an empty string if the line is cut off before the ID. */
const peerOf = ({ peerId = '' }: Values): string => peerId;

const leader = withTerm((term, { leaderId = '', formerId }) => ({
  type: 'leader',
  peer: leaderId,
  term,
  former: formerId,
}));

const voteRefused = withTerm((term, values) => {
  const { action, logTerm, ownLogTerm, index, ownIndex } = values;
  const isBehind = (Number(logTerm) - Number(ownLogTerm) || Number(index) - Number(ownIndex)) < 0;
  const why = action === 'ignored' ? 'lease' : isBehind ? 'log' : 'taken';
  return { type: 'vote-refused', peer: peerOf(values), term, why };
});

const voteHeard = withTerm((term, { selfId, voterId = '', rejection, pre }) =>
  voterId === selfId
    ? undefined
    : {
        type: 'vote-heard',
        peer: voterId,
        term,
        isGranted: rejection === undefined,
        isPre: pre !== undefined,
      },
);

const serverSettings: Reader = ({ values }) => {
  const { selfName, version, 'election-timeout': timeout } = values;
  if (selfName === undefined) return { type: 'boot' };
  const electionTimeout = timeout === undefined ? undefined : goMillis(timeout);
  return { type: 'start', isNamed: true, electionTimeout, version };
};

const setting: Reader = ({ values: { label, value } }) => {
  if (label === 'initial cluster') return { type: 'cluster' };
  if (label !== 'election' || value?.endsWith('ms') !== true) return undefined;
  return { type: 'start', isNamed: false, electionTimeout: goMillis(value) };
};

const memberUrl =
  (change?: 'add'): Reader =>
  ({ values: { peerId, recovered } }) =>
    peerId === undefined || recovered !== undefined
      ? undefined
      : { type: 'member-url', peer: peerId, change };

const streamLost = ({ values, text }: Match, isGone: boolean): LogEvent => ({
  type: 'stream-lost',
  peer: peerOf(values),
  loss: findNetworkError(text)?.loss,
  isGone,
});

const unreachable: Reader = ({ values, text }) => ({
  type: 'unreachable',
  peer: peerOf(values),
  isUnanswered: findNetworkError(text)?.isUnanswered === true,
});

const alarm =
  (state: 'raised' | 'disarmed'): Reader =>
  ({ values: { alarm: name, from = '', decimalId } }) => {
    const peer = decimalId === undefined ? from : hexId(decimalId);
    return name === undefined ? undefined : { type: 'alarm', peer, alarm: name, state };
  };

const READERS: ReadonlyMap<LogMessage, Reader> = new Map<LogMessage, Reader>([
  [BECAME_FOLLOWER, withTerm((term) => ({ type: 'role', role: 'follower', term }))],
  [
    BECAME_CANDIDATE,
    withTerm((term, { pre }) => ({
      type: 'role',
      role: pre === undefined ? 'candidate' : 'pre-candidate',
      term,
    })),
  ],
  [BECAME_LEADER, withTerm((term) => ({ type: 'role', role: 'leader', term }))],
  [LEADER_ELECTED, leader],
  [LEADER_CHANGED, leader],
  [
    LEADER_LOST,
    withTerm((term, { formerId = '' }) => ({ type: 'leader-lost', peer: formerId, term })),
  ],
  [ELECTION_STARTED, withTerm((term) => ({ type: 'campaign', term }))],
  [
    VOTE_REQUESTED,
    withTerm((term, values) =>
      values.pre === undefined ? { type: 'vote-asked', peer: peerOf(values), term } : undefined,
    ),
  ],
  [
    VOTE_CAST,
    withTerm((term, values) => ({
      type: 'vote-given',
      peer: peerOf(values),
      term,
      isPre: values.pre !== undefined,
    })),
  ],
  [VOTE_REFUSED, voteRefused],
  [VOTE_ANSWERED, voteHeard],
  [
    HIGHER_TERM,
    withTerm((term, { peerId = '', ownTerm, messageType = '' }) => ({
      type: 'higher-term',
      peer: peerId,
      term,
      left: Number(ownTerm),
      message: messageType,
    })),
  ],
  [
    TRANSFER_RECEIVED,
    withTerm((term, values) => ({ type: 'handed-over', peer: peerOf(values), term })),
  ],
  [STEPPED_DOWN, () => ({ type: 'no-quorum' })],
  [
    CONFIGURATION_SWITCHED,
    ({ values: { voters, learners } }, { isCut }) =>
      isCut
        ? undefined
        : { type: 'configuration', voters: hexIds(voters), learners: hexIds(learners) },
  ],

  [COMMAND_LINE, () => ({ type: 'boot' })],
  [VERSION, ({ values }) => ({ type: 'boot', version: values.version })],
  [SERVER_SETTINGS, serverSettings],
  [SETTING, setting],
  [NAME, () => ({ type: 'start', isNamed: true })],
  [
    MEMBER_START,
    ({ values }) => ({ type: 'start', isNamed: false, isForced: values.forced !== undefined }),
  ],
  [PUBLISHED, () => ({ type: 'ready' })],
  [MEMBER_ADDED, memberUrl('add')],
  [REMOTE_PEER_ADDED, memberUrl()],
  [
    MEMBER_REMOVED,
    ({ values: { peerId } }) =>
      peerId === undefined ? undefined : { type: 'member-removed', peer: peerId },
  ],
  [SIGNAL_RECEIVED, () => ({ type: 'ending', how: 'signal' })],
  [SERVER_CLOSING, () => ({ type: 'ending', how: 'closing' })],
  [SELF_REMOVED, () => ({ type: 'ending', how: 'removed' })],
  [KILLED, () => ({ type: 'killed' })],

  // With capnslog, only the failed read shows how a stream was lost.
  [STREAM_LOST, (match, { fields }) => (fields === '' ? undefined : streamLost(match, false))],
  [
    CONNECTION_FAILED,
    (match) => (match.values.action === 'read' ? streamLost(match, false) : undefined),
  ],
  [PEER_DEACTIVATED, (match) => streamLost(match, true)],
  [PEER_MARKED_INACTIVE, (match) => streamLost(match, true)],
  [PEER_ACTIVATED, ({ values }) => ({ type: 'stream-up', peer: peerOf(values) })],
  [PEER_URL_FAILED, unreachable],
  [PROBE_FAILED, unreachable],

  [
    LATE_HEARTBEAT,
    (match) => ({ type: 'heartbeat-late', peer: peerOf(match.values), over: tookMillis(match) }),
  ],
  [SLOW_SYNC, (match) => ({ type: 'slow-sync', took: tookMillis(match) })],
  [ALARM_RAISED, alarm('raised')],
  [ALARM_DISARMED, alarm('disarmed')],
]);

/** Returns a line's event, or undefined if it is irrelevant. */
export function logEventOf({ record, matches }: MatchedRecord): LogEvent | undefined {
  const isSystem = record.speaker === 'system';
  if (!isSystem && (record.level === 'fatal' || /^(?:panic|fatal error): /.test(record.message)))
    return { type: 'ending', how: 'panic' };
  for (const match of matches) {
    // A message that is quoted in other text has no reliable time.
    const event =
      match.isAtStart || isSystem ? READERS.get(match.message)?.(match, record) : undefined;
    if (event !== undefined) return event;
  }
  return undefined;
}
