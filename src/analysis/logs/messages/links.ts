/** The messages about connections between members. `network-error.ts` interprets their errors. */

import type { LogMessage } from '#analysis/logs/messages/log-message.ts';

/** A stream times out after this many milliseconds without a message. */
export const STREAM_TIMEOUT = 5000;

const PEER_ID = ['remote-peer-id', 'peer-id', 'remote-member-id'];
const aboutPeer = (pattern: RegExp): LogMessage => ({ pattern, fields: { peerId: PEER_ID } });

/** rafthttp/probing_status.go. It repeats every five seconds. */
export const PROBE_FAILED = aboutPeer(
  /^(?:prober detected unhealthy status|health check for peer (?<peerId>[0-9a-f]+) (?:could not connect|failed))/,
);

/** rafthttp/peer_status.go, with zap. It is logged once, when a working connection fails. */
export const PEER_DEACTIVATED = aboutPeer(/^peer became inactive/);

/** capnslog splits `PEER_DEACTIVATED` into two lines. This one has the error. */
export const CONNECTION_FAILED = aboutPeer(
  /^failed to (?<action>dial|read|write|heartbeat) (?<peerId>[0-9a-f]+) on /,
);

/** The line that follows `CONNECTION_FAILED`. */
export const PEER_MARKED_INACTIVE = aboutPeer(/^peer (?<peerId>[0-9a-f]+) became inactive/);

/** rafthttp/peer_status.go */
export const PEER_ACTIVATED = aboutPeer(/^peer (?:(?<peerId>[0-9a-f]+) )?became active/);

/** etcdserver/cluster_util.go. The leader polls the version of each member at each of its URLs. */
export const PEER_URL_FAILED = aboutPeer(
  /^failed to reach the peer(?: URL|URL\(\S+ of member (?<peerId>[0-9a-f]{16}|[0-9a-f]+(?= )))/,
);

/** It follows `PEER_URL_FAILED` if no URL is left to try. */
export const VERSION_UNAVAILABLE = aboutPeer(
  /^(?:failed to get version|cannot get the version of member (?<peerId>[0-9a-f]+))/,
);

/** rafthttp/stream.go */
export const STREAM_ESTABLISHED = aboutPeer(/^established TCP streaming connection/);

export const PEER_ACTIVE = [PEER_ACTIVATED, STREAM_ESTABLISHED];

/** rafthttp/stream.go. Only zap logs the error. */
export const STREAM_LOST = aboutPeer(
  /^lost (?:the )?TCP streaming connection with (?:remote peer|peer (?<peerId>[0-9a-f]+))/,
);

/** rafthttp/peer.go and stream.go */
export const BUFFER_FULL: LogMessage = {
  pattern:
    /^dropped (?:internal )?(?:[Rr]aft message|Msg\w+) (?:(?:to|from) (?<peerId>[0-9a-f]+) )?since [^(]{0,40}buffer is full/,
  fields: { peerId: PEER_ID, isPeerActive: 'remote-peer-active' },
};

/** rafthttp/transport.go. With zap, `REMOTE_PEER_ADDED` follows. */
export const PEER_STARTED = aboutPeer(
  /^(?:starting remote peer$|(?:starting|added) peer (?<peerId>[0-9a-f]+))/,
);

/** rafthttp/transport.go */
export const REMOTE_PEER_REMOVED: LogMessage = {
  pattern: /^removed (?:remote peer$|peer (?<peerId>[0-9a-f]+))/,
  fields: { peerId: 'removed-remote-peer-id' },
};

export const LINK_MESSAGES: readonly LogMessage[] = [
  PROBE_FAILED,
  PEER_DEACTIVATED,
  CONNECTION_FAILED,
  PEER_MARKED_INACTIVE,
  PEER_ACTIVATED,
  PEER_URL_FAILED,
  VERSION_UNAVAILABLE,
  STREAM_ESTABLISHED,
  STREAM_LOST,
  BUFFER_FULL,
  PEER_STARTED,
  REMOTE_PEER_REMOVED,
];

/** etcd's prober warns only if two clocks differ by more than this many milliseconds. */
export const SILENT_DRIFT = 1000;
