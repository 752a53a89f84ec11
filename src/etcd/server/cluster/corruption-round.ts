/** Code shared by the corruption checks: requesting hashes from all peers and raising the alarm. */

import { AlarmRequest, AlarmRequest_AlarmAction, AlarmType } from '#etcd/api/gen/rpc.ts';
import { sendCheck } from '#etcd/server/cluster/corruption-message.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { proposeInternal } from '#etcd/server/proposals/propose.ts';
import type { CheckRound } from '#etcd/server/state/corruption.ts';
import { requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import { simTime, type EventId, type NodeId } from '#base/brand.ts';

const peersOf = (server: ServerState): readonly NodeId[] =>
  server.machine.cluster.list().flatMap(({ id }) => (id === server.self ? [] : [id]));

/** Starts a round by requesting every peer's hash at this member's revision. */
export function requestPeerHashes(
  server: ServerState,
  kind: CheckRound['kind'],
  own: CheckRound['own'],
  cause: EventId,
): void {
  const peers = peersOf(server);
  const { now } = server.out;
  server.checks.round = {
    kind,
    since: now,
    deadline: simTime(now + requestTimeoutMicros(server)),
    own,
    waitsFor: peers,
    answers: [],
  };
  for (const to of peers)
    sendCheck(
      server,
      to,
      { type: 'question', from: server.self, since: now, revision: own.revision },
      cause,
    );
}

/**
 * Proposes a CORRUPT alarm. In versions whose alarm omits the member ID, only the log identifies
 * the divergent member.
 */
export function raiseCorrupt(server: ServerState, id: NodeId, cause: EventId): void {
  const memberID = versionRules(server.config).namesCorruptMember ? id : 0n;
  proposeInternal(
    server,
    {
      alarm: AlarmRequest.create({
        action: AlarmRequest_AlarmAction.ACTIVATE,
        memberID,
        alarm: AlarmType.CORRUPT,
      }),
    },
    cause,
  );
}
