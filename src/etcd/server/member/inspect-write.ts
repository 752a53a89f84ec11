/** Reports what a member knows about one client's write, which the trace does not say. */

import type { Entry } from '#etcd/raft/log/entry.ts';
import type { WriteInspection } from '#etcd/server/contract/inspection.ts';
import { raftMessageIn } from '#etcd/server/contract/envelope.ts';
import { carriesRequest, isEntryOf, requestIn } from '#etcd/server/contract/entry-request.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { isSameCall } from '#etcd/server/proposals/forwarded-calls.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

/** @param appended the entries of the query's range */
export function inspectWrite(
  server: ServerState,
  { call, request }: Extract<InspectQuery, { type: 'write' }>,
  appended: readonly Entry[],
): WriteInspection {
  const { held, proposals, out } = server;
  const proposal = proposals.ofCall(call);
  const isHeld = held.some((item) =>
    item.type === 'peer'
      ? carriesRequest(raftMessageIn(item.message), request)
      : 'id' in item && isSameCall(item.id, call),
  );
  // A follower's messages wait for its current disk write, and then for the one in their Ready.
  const unsent = [coreOf(server), ...server.loop.saves].flatMap(({ messages }) => messages);
  const entry = appended.find((each) => isEntryOf(each, request));
  return {
    isQueued:
      isHeld ||
      (proposal !== undefined && proposals.isQueued(proposal.id)) ||
      unsent.some((message) => carriesRequest(message, request)),
    isAlarm: proposal?.entry === 'EntryNormal' && requestIn(proposal.data).alarm !== undefined,
    entry: entry && { index: entry.index, term: entry.term },
    problem: out.applyProblems?.byRequest.get(request),
  };
}
