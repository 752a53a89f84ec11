/** The messages about connections and elections that the network and quorum rules share. */

import { PUBLISHED, REMOTE_PEER_ADDED, SERVER_CLOSING } from '#analysis/logs/messages/identity.ts';
import {
  BUFFER_FULL,
  CONNECTION_FAILED,
  PEER_ACTIVE,
  PEER_DEACTIVATED,
  PEER_STARTED,
  PEER_URL_FAILED,
  PROBE_FAILED,
  REMOTE_PEER_REMOVED,
  STREAM_LOST,
  VERSION_UNAVAILABLE,
} from '#analysis/logs/messages/links.ts';
import type { LogMessage, MessageKind } from '#analysis/logs/messages/log-message.ts';
import {
  BECAME_CANDIDATE,
  BECAME_LEADER,
  ELECTION_STARTED,
  LEADER_CHANGED,
  LEADER_ELECTED,
  STEPPED_DOWN,
  VOTE_ANSWERED,
  VOTE_REQUESTED,
} from '#analysis/logs/messages/raft.ts';
import { MEMBER_REMOVED, SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';

/** A working connection has failed. */
export const PEER_INACTIVE = [PEER_DEACTIVATED, CONNECTION_FAILED];
export const VERSION_REQUEST_FAILED = [PEER_URL_FAILED, VERSION_UNAVAILABLE];
export const PEER_REMOVED = [MEMBER_REMOVED, REMOTE_PEER_REMOVED];
/** A process has started, or a member was added. */
export const PEER_ADDED = [PEER_STARTED, REMOTE_PEER_ADDED];
export const SHUTDOWN = [SIGNAL_RECEIVED, SERVER_CLOSING];
export const LEADER_KNOWN = [LEADER_ELECTED, LEADER_CHANGED, BECAME_LEADER, PUBLISHED];

/** raft.go in the Raft library, and etcdhttp/health.go (metrics.go before 3.5.12). */
export const NO_LEADER: LogMessage = {
  pattern:
    /no leader at term \d|^(?:serving \/health false|\/health error); no leader|etcdserver: no leader/,
};

/** etcdserver/server.go. A starting member's first proposal was not committed. */
export const PUBLISH_FAILED: LogMessage = {
  pattern:
    /^(?:publish error|failed to publish local member to cluster)(?!.*(?:stopped|cancelled))/,
};

export const LINK_FAILURES: readonly MessageKind[] = [
  PROBE_FAILED,
  PEER_INACTIVE,
  VERSION_REQUEST_FAILED,
  STREAM_LOST,
  BUFFER_FULL,
];

export const PEER_MESSAGES: readonly MessageKind[] = [
  ...LINK_FAILURES,
  PEER_ACTIVE,
  PEER_REMOVED,
  PEER_ADDED,
  SHUTDOWN,
  ELECTION_STARTED,
  BECAME_CANDIDATE,
  VOTE_REQUESTED,
  VOTE_ANSWERED,
  STEPPED_DOWN,
  LEADER_KNOWN,
  NO_LEADER,
  PUBLISH_FAILED,
];
