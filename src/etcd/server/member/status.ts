/** The summary that a member reports after every step. */

import { NO_NODE, simTime } from '#base/brand.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

export function statusOf(server: ServerState): MemberStatus {
  const core = coreOf(server);
  const { kv, cluster, appliedIndex } = server.machine;
  const last = core.log.lastId();
  return {
    id: server.self,
    role: core.role.type,
    learner: cluster.get(server.self)?.isLearner ?? false,
    term: core.term,
    vote: core.vote,
    lead: core.lead,
    commit: core.log.committed,
    applied: appliedIndex,
    firstIndex: core.log.firstIndex(),
    lastIndex: last.index,
    lastTerm: last.term,
    revision: kv.currentRevision,
    compactRevision: kv.compactRevision,
    electionElapsed: core.electionElapsed,
    electionTimeout: core.randomizedElectionTimeout,
    nextTickAt: server.loop.nextTickAt,
    saving: server.loop.saves.find((save) => !save.isDone)?.op ?? 0,
    voters: core.config.voters,
  };
}

/** Status of a member that has not loaded its data. */
export const NO_STATUS: MemberStatus = {
  id: NO_NODE,
  role: 'follower',
  learner: false,
  term: 0,
  vote: NO_NODE,
  lead: NO_NODE,
  commit: 0,
  applied: 0,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  revision: 0,
  compactRevision: -1,
  electionElapsed: 0,
  electionTimeout: 0,
  nextTickAt: simTime(0),
  saving: 0,
  voters: [],
};
