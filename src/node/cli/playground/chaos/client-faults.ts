/** Injects faults that are aimed at a client's requests, and undoes each one. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { groupNameOf } from '#sim/state/client-groups.ts';
import type { ClientRequest } from '#node/cli/playground/chaos/client-request.ts';
import type { FaultContext, Waiting } from '#node/cli/playground/chaos/fault-context.ts';
import type { FaultKind, FaultPlan, ReplyFault } from '#node/cli/playground/chaos/fault-plan.ts';
import { LeaseRenewals } from '#node/cli/playground/chaos/lease-renewals.ts';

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

/**
 * Pauses a lease's owner and every connection that renews the lease. The rest of their group keeps
 * running if possible, because it may include the rival that should take over a lock.
 */
function* pauseUntilExpiry(
  context: FaultContext,
  owner: string,
  renewals: LeaseRenewals,
  ttl: number,
): Waiting {
  const paused = new Set<string>();
  function* pause(names: readonly string[], text: string, kind?: FaultKind): Waiting<boolean> {
    const nodes = [...new Set(names)];
    for (const name of nodes) paused.add(name);
    return yield* context.run({ type: 'freeze', nodes }, nodes.join(', '), text, kind);
  }
  const running = (): readonly string[] =>
    [...renewals.clients].flatMap(({ name, frozen }) => (frozen ? [] : [name]));
  const text = `Client paused for longer than its ${ttl}s lease`;
  if (!(yield* pause([owner, ...running()], text, 'client pause'))) return;
  for (let escapes = 1; ; escapes++) {
    // A renewal is noticed only after it has been sent, so the wait starts over.
    yield* context.until(
      () => running().length > 0,
      (ttl + EXPIRY_MARGIN_SECONDS) * MICROS_PER_SECOND,
    );
    const names = running();
    if (names.length === 0) break;
    renewals.clients.clear();
    // A client with more connections than there are members may open one for every renewal.
    if (escapes > context.sim.core.slots.length)
      yield* pause(
        names.map((name) => groupNameOf(name) ?? name),
        'All connections paused, because new ones kept renewing the lease',
      );
    else yield* pause(names, 'Also paused, because it renewed the lease');
  }
  for (const name of paused)
    yield* context.run({ type: 'thaw', nodes: [name] }, name, 'Client resumed');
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
    const grant = yield* context.request(isGrant);
    const { client, leaseSeconds = 0 } = grant;
    const renewals = new LeaseRenewals(grant);
    context.renewals = renewals;
    const ttl = Math.max(leaseSeconds, LEASE_SECONDS_MIN);
    // Let the client use the lease first, for example to acquire a lock.
    const nextCall = client.nextCall + requests;
    yield* context.until(() => client.nextCall >= nextCall, (ttl * MICROS_PER_SECOND) / 2);
    yield* pauseUntilExpiry(context, client.name, renewals, ttl);
    context.renewals = undefined;
  }
}
