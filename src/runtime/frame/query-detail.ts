/**
 * Queries a member for UI details that are not in its status. Queries are read-only and are not
 * traced.
 */

import { nodeId } from '#base/brand.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { CELLS_MAX, type MemberDetail } from '#runtime/frame/member-detail.ts';
import type { LogInspection, RaftInspection } from '#etcd/server/contract/inspection.ts';
import type { PeerProgress } from '#protocol/frame.ts';

const stateOf = (state: string): PeerProgress['state'] =>
  state === 'replicate' || state === 'snapshot' ? state : 'probe';

/** Returns undefined if the member is not running. */
export async function queryMemberDetail(
  run: ReadableRun,
  actor: number,
  actorNames: ActorNames,
): Promise<MemberDetail | undefined> {
  const status = run.sim.core.slots[actor - 1]?.status;
  if (status === undefined) return undefined;
  const from = Math.max(status.firstIndex, status.lastIndex - CELLS_MAX + 1);
  const [log, raft] = await Promise.all([
    run.ask(actor, { type: 'log', from, to: status.lastIndex }),
    run.ask(actor, { type: 'raft' }),
  ]);
  if (log === undefined || raft === undefined) return undefined;
  return detailOf(log, raft, actorNames);
}

function detailOf(log: LogInspection, raft: RaftInspection, actorNames: ActorNames): MemberDetail {
  const name = (id: bigint): string => actorNames.nodeName(nodeId(id));
  return {
    cells: log.cells,
    bootstrapTo: log.bootstrapTo,
    votes: raft.votes.map(({ id, granted }) => ({
      name: name(id),
      vote: granted === undefined ? 'pending' : granted ? 'granted' : 'refused',
    })),
    ...(raft.readAcks !== undefined && { readAcks: raft.readAcks }),
    progress: raft.progress
      .filter(({ id }) => id !== raft.id)
      .map(({ id, state, match, next, inflight, paused, active }) => ({
        name: name(id),
        state: stateOf(state),
        match,
        next,
        inflight,
        paused,
        active,
      })),
  };
}
