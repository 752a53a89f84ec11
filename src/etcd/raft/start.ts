/** Starts a node from its storage. */

import { assert } from '#base/assert.ts';
import { logIndex, NO_NODE } from '#base/brand.ts';
import type { Prng } from '#base/prng.ts';
import {
  EMPTY_CONFIGURATION,
  isSameConfState,
  voterIds,
} from '#etcd/raft/membership/configuration.ts';
import { restoreConfiguration } from '#etcd/raft/membership/conf-changer.ts';
import { createRaftState, type RaftState, type RaftSettings } from '#etcd/raft/raft-state.ts';
import { NO_LIMIT } from '#etcd/raft/log/entry.ts';
import { isStorageThread } from '#etcd/raft/message.ts';
import { RaftLog } from '#etcd/raft/log/raft-log.ts';
import { switchConfiguration } from '#etcd/raft/reconfigure.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { isEmptyHardState } from '#etcd/raft/state.ts';
import type { Storage } from '#etcd/raft/log/storage.ts';

/** Settings supplied by the application. {@link settingsOf} fills in the defaults. */
export type RaftConfig = Pick<RaftSettings, 'id' | 'electionTicks' | 'heartbeatTicks'> &
  Partial<RaftSettings> & { readonly storage: Storage; readonly prng: Prng };

/**
 * Applies defaults and validates the settings. The defaults are safe reads, no CheckQuorum, no
 * PreVote, and no limits except 2^31-1 in-flight messages.
 * @throws AssertionError if the settings are inconsistent
 */
export function settingsOf(config: RaftConfig): RaftSettings {
  const settings: RaftSettings = {
    applied: logIndex(0),
    asyncStorageWrites: false,
    maxSizePerMessage: NO_LIMIT,
    maxEntriesPerMessage: NO_LIMIT,
    maxCommittedSizePerReady: config.maxSizePerMessage ?? NO_LIMIT,
    maxUncommittedSize: NO_LIMIT,
    maxInflightMessages: 2 ** 31 - 1,
    maxInflightBytes: NO_LIMIT,
    checkQuorum: false,
    preVote: false,
    rejectStaleTerms: false,
    paperElections: false,
    readOnly: 'safe',
    disableProposalForwarding: false,
    disableConfChangeValidation: false,
    stepDownOnRemoval: false,
    onEvent: () => {},
    broken: {},
    ...config,
  };
  assert(
    settings.id !== NO_NODE && !isStorageThread(settings.id),
    () => `${settings.id} cannot be a node's id`,
  );
  assert(
    settings.heartbeatTicks > 0,
    () => `heartbeat ticks must be above 0, are ${settings.heartbeatTicks}`,
  );
  assert(
    settings.electionTicks > settings.heartbeatTicks,
    () =>
      `election ticks ${settings.electionTicks} must be above heartbeat ticks ${settings.heartbeatTicks}`,
  );
  assert(
    settings.maxInflightMessages > 0,
    () => `inflight messages must be above 0, are ${settings.maxInflightMessages}`,
  );
  assert(
    settings.maxInflightBytes >= settings.maxSizePerMessage ||
      settings.maxInflightBytes === NO_LIMIT,
    () => {
      return `inflight bytes ${settings.maxInflightBytes} must not be below the message size ${settings.maxSizePerMessage}`;
    },
  );
  assert(
    settings.readOnly !== 'lease-based' || settings.checkQuorum,
    'lease-based reads need CheckQuorum',
  );
  return settings;
}

/** Creates a node's startup state: a follower with no known leader. */
export function startCore(settings: RaftSettings): RaftState {
  const { storage, onEvent: emit, id } = settings;
  const { hardState, confState } = storage.initialState();
  const log = new RaftLog(storage, emit, settings.maxCommittedSizePerReady);
  const raft = createRaftState({
    settings,
    id,
    emit,
    inflightLimits: {
      messagesMax: settings.maxInflightMessages,
      bytesMax: settings.maxInflightBytes,
    },
    term: hardState.term,
    vote: settings.broken.forgetVoteOnRestart === true ? NO_NODE : hardState.vote,
    lead: NO_NODE,
    role: { type: 'follower' },
    config: EMPTY_CONFIGURATION,
    log,
    electionElapsed: 0,
    randomizedElectionTimeout: 0,
    readStates: [],
    postponedReads: [],
    messages: [],
    messagesAfterAppend: [],
  });
  const restored = switchConfiguration(raft, restoreConfiguration(confState), new Set());
  assert(
    isSameConfState(restored, confState),
    'a restored configuration must match the stored configuration',
  );
  if (!isEmptyHardState(hardState)) {
    const { commit } = hardState;
    assert(
      commit >= log.committed && commit <= log.lastIndex(),
      () =>
        `${id.toString(16)} state.commit ${commit} is out of range [${log.committed}, ${log.lastIndex()}]`,
    );
    log.committed = commit;
  }
  if (settings.applied > 0) log.appliedTo(settings.applied, 0);
  becomeFollower(raft, raft.term, NO_NODE, 'started');
  const last = log.lastId();
  emit({
    type: 'raft-started',
    peers: voterIds(raft.config),
    term: raft.term,
    commit: log.committed,
    applied: log.applied,
    lastIndex: last.index,
    lastTerm: last.term,
  });
  return raft;
}
