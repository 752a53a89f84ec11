/** Injects faults that are aimed at a client's requests, and undoes each one. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { ClientRequest } from '#node/cli/playground/chaos/client-request.ts';
import type { FaultContext, Waiting } from '#node/cli/playground/chaos/fault-context.ts';
import type { FaultPlan, ReplyFault } from '#node/cli/playground/chaos/fault-plan.ts';

/** Longer leases are left alone, because the pause takes real time. */
const LEASE_SECONDS_MAX = 15;
/** etcd raises shorter TTLs to this, with the default election timeout. */
const LEASE_SECONDS_MIN = 2;
/** etcd looks for expired leases twice a second. Another client then needs time to take over. */
const EXPIRY_MARGIN_SECONDS = 2;

function* holdReply(
  context: FaultContext,
  { kind, micros }: ReplyFault,
  { client, call, member, name }: ClientRequest,
): Waiting {
  const cut = (isCut: boolean): SimCommand => ({
    type: 'link',
    from: member.name,
    to: client.name,
    both: false,
    settings: { cut: isCut },
  });
  const text = `Reply to ${name} from ${member.name} ${kind === 'lost reply' ? 'lost' : 'delayed'}`;
  if (!(yield* context.run(cut(true), client.name, text, kind))) return;
  if (kind === 'lost reply') {
    // Once the reply is waiting on the link, a successful write has been committed.
    const link = context.sim.core.links.get(member.actor, client.actor);
    const hasReplied = (): boolean =>
      link.held.some((item) => item.type === 'reply' && item.reply.id.call === call);
    yield* context.until(hasReplied, micros);
    if (client.calls.has(call))
      yield* context.run(
        { type: 'kill', nodes: [client.name], powerLoss: false },
        client.name,
        `Connection closed ${hasReplied() ? 'after' : 'before'} ${member.name} replied`,
      );
  } else yield* context.sleep(micros);
  yield* context.run(cut(false), client.name, 'Link restored');
}

/** Loses or delays one reply at a time. */
export function* injectReplyFaults(context: FaultContext, plan: FaultPlan): Waiting<never> {
  // The yield gives a `play heal` that has been waiting for the reply its turn.
  for (; ; yield) {
    const fault = plan.replies.next().value;
    yield* context.trigger(fault.trigger);
    const request = yield* context.write();
    context.isHoldingReply = true;
    yield* holdReply(context, fault, request);
    context.isHoldingReply = false;
  }
}

/** Pauses a client that has asked for a lease, for longer than the lease's TTL. */
export function* injectClientPauses(context: FaultContext, plan: FaultPlan): Waiting<never> {
  const isGrant = ({ leaseSeconds }: ClientRequest): boolean =>
    leaseSeconds !== undefined && leaseSeconds <= LEASE_SECONDS_MAX;
  for (; ; yield) {
    const { skippedGrants, requests } = plan.pauses.next().value;
    for (let skipped = 0; skipped < skippedGrants; skipped++) {
      yield* context.request(isGrant);
      yield;
    }
    const { client, leaseSeconds = 0 } = yield* context.request(isGrant);
    const ttl = Math.max(leaseSeconds, LEASE_SECONDS_MIN);
    // Let the client use the lease first, for example to acquire a lock.
    const nextCall = client.nextCall + requests;
    yield* context.until(() => client.nextCall >= nextCall, (ttl * MICROS_PER_SECOND) / 2);
    const nodes = [client.name];
    const text = `Client paused for longer than its ${ttl}s lease`;
    if (!(yield* context.run({ type: 'freeze', nodes }, client.name, text, 'client pause')))
      continue;
    yield* context.sleep((ttl + EXPIRY_MARGIN_SECONDS) * MICROS_PER_SECOND);
    yield* context.run({ type: 'thaw', nodes }, client.name, 'Client resumed');
  }
}
