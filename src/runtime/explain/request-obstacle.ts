/** States what is in a request's way, as found by the function that fills the user's records. */

import { endpointOf } from '#base/text/member-urls.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import type { Obstacle } from '#protocol/request-record.ts';
import { callKind } from '#runtime/requests/call-kind.ts';
import { obstacleOf } from '#runtime/requests/obstacle.ts';
import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  feedReasons,
  simMemberAt,
  simMemberNamed,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { RequestTrace } from '#runtime/explain/request-trace.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

/** Returns the member at the endpoint that the client used. */
export function targetMember(context: ExplainContext, trace: RequestTrace): SimMember | undefined {
  const open = context.run.sim.core.clients.get(trace.client)?.calls.get(trace.opened.event.call);
  if (open !== undefined) return simMemberAt(context, open.member);
  const { endpoint } = trace.opened.event;
  return context.run.sim.core.slots.find((slot) =>
    [...slot.config.clientUrls, ...slot.config.listenClientUrls].some((url) =>
      url.endsWith(endpointOf(endpoint)),
    ),
  );
}

export function obstacleNow(context: ExplainContext, trace: RequestTrace): Obstacle | undefined {
  const { client, opened, delivered, received, forward } = trace;
  const member =
    delivered === undefined
      ? targetMember(context, trace)
      : simMemberAt(context, delivered.event.member);
  return (
    member &&
    obstacleOf(context.run, {
      client,
      member,
      needsQuorum:
        (trace.proposed ?? trace.readWaiting) !== undefined ||
        callKind(opened.event.method, opened.event.body).needsQuorum,
      isHeld: delivered !== undefined && received === undefined,
      term: undefined,
      forwardedTo: forward?.end?.event.type === 'message-lost' ? forward.to : undefined,
    })
  );
}

/** States an obstacle, with the event that had stopped a member by a trace position. */
export function obstacleReasons(
  context: ExplainContext,
  call: number,
  obstacle: Obstacle | undefined,
  hasEnded: boolean,
  place = context.end,
): readonly WhyReason[] {
  if (obstacle === undefined || obstacle.type === 'error') return [];
  const member =
    ['down', 'frozen'].includes(obstacle.type) && 'member' in obstacle
      ? simMemberNamed(context, obstacle.member)
      : undefined;
  const status = member && processStatusAt(context, member.actor, place);
  const known = status?.life === 'up' ? undefined : status?.known;
  const fact = { type: 'obstacle', obstacle, call, hasEnded } as const;
  return [
    hasEnded ? eventReason(fact, known) : stateReason(context, fact, known),
    ...feedReasons(context, known),
  ];
}
