/** Explains a key's value, a lease's remaining time and a watch's state. */

import { fromUtf8, toHex, utf8 } from '#base/bytes.ts';
import {
  eventReason,
  feedReasons,
  leaderOf,
  nameOf,
  simMemberNamed,
  simMembers,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { commitOf, whyCommitted } from '#runtime/explain/replication.ts';
import { isStartingUp, memberTimeToSimTime, type SimMember } from '#sim/state/sim-member.ts';
import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';

interface Explanation {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: IndexedEvent | undefined;
}

/**
 * Returns the member whose store represents the cluster: the leader, or else the one with the
 * highest applied index.
 */
function authoritativeMember(context: ExplainContext): SimMember | undefined {
  const up = simMembers(context).filter(
    (slot) => slot.life === 'up' && !isStartingUp(slot) && slot.status !== undefined,
  );
  return (
    leaderOf(context) ?? up.sort((a, b) => (b.status?.applied ?? 0) - (a.status?.applied ?? 0))[0]
  );
}

/** Explains which request gave a key its value. */
export async function whyKey(context: ExplainContext, key: string): Promise<Explanation> {
  const question: WhyQuestion = { type: 'key', key };
  const slot = authoritativeMember(context);
  if (slot === undefined) return { question, reasons: [], root: undefined };
  const bytes = utf8(key);
  const answer = await context.run.ask(slot.actor, {
    type: 'keys',
    key: bytes,
    rangeEnd: new Uint8Array(0),
    revision: 0,
    limit: 1,
  });
  const found = answer?.keys[0];
  const value = found === undefined ? undefined : fromUtf8(found.value);
  const now = stateReason(context, {
    type: 'key-state',
    key,
    value,
    revision: found?.modRevision ?? 0,
    version: found?.version ?? 0,
    member: slot.name,
  });
  const hex = toHex(bytes);
  const applied = context.index.lastTrace(
    context.end,
    ['applied'],
    (event, known) =>
      known.actor === slot.actor &&
      (found === undefined ? toHex(event.key) === hex : event.revision === found.modRevision),
  );
  if (applied === undefined) return { question, reasons: [now], root: undefined };
  const commit = commitOf(context, applied.event.index);
  return {
    question,
    reasons: [
      now,
      ...feedReasons(context, applied.known),
      ...(commit === undefined ? [] : whyCommitted(context, commit, applied.event.index)),
    ],
    root: applied.known,
  };
}

/**
 * Explains a lease's remaining time and attached keys.
 * @param lease lease ID in hex
 */
export async function whyLease(context: ExplainContext, lease: string): Promise<Explanation> {
  const question: WhyQuestion = { type: 'lease', lease };
  const slot = authoritativeMember(context);
  if (slot === undefined) return { question, reasons: [], root: undefined };
  const answer = await context.run.ask(slot.actor, { type: 'leases' });
  const found = answer?.leases.find(({ id }) => id.toString(16) === lease.replace(/^0+/, ''));
  if (found === undefined)
    return {
      question,
      reasons: [stateReason(context, { type: 'lease-gone', lease, member: slot.name })],
      root: undefined,
    };
  const fact = {
    type: 'lease-state',
    lease,
    member: slot.name,
    ttlSeconds: Number(found.ttl),
    leftMicros:
      found.expiresAt === undefined
        ? undefined
        : Math.max(0, memberTimeToSimTime(slot, found.expiresAt) - context.now),
    keys: found.keys.map((key) => fromUtf8(key)),
  } as const;
  return { question, reasons: [stateReason(context, fact)], root: undefined };
}

/** Explains why a watch is open or was canceled. */
export function whyWatch(
  context: ExplainContext,
  member: string,
  client: string,
  call: number,
  watch: number,
): Explanation | undefined {
  const slot = simMemberNamed(context, member);
  const isIt = (event: {
    readonly client: number;
    readonly call: number;
    readonly watch: number;
  }): boolean =>
    nameOf(context, event.client) === client && event.call === call && event.watch === watch;
  const created = context.index.lastTrace(
    context.end,
    ['watch-created'],
    (event, known) => known.actor === slot?.actor && isIt(event),
  );
  const cancelled = context.index.lastTrace(
    context.end,
    ['watch-cancelled'],
    (event, known) => known.actor === slot?.actor && isIt(event),
  );
  const label = created === undefined ? '' : fromUtf8(created.event.key);
  const question: WhyQuestion = {
    type: 'watch',
    client,
    label,
    state: cancelled === undefined ? 'open' : 'cancelled',
  };
  if (cancelled !== undefined)
    return { question, reasons: whyWatchEnded(context, cancelled.known), root: cancelled.known };
  const delivery = context.index.lastTrace(
    context.end,
    ['watch-delivered'],
    (event, known) => known.actor === slot?.actor && isIt(event),
  );
  return {
    question,
    reasons: [...feedReasons(context, created?.known), ...feedReasons(context, delivery?.known)],
    root: delivery?.known ?? created?.known,
  };
}

/**
 * Explains why a member canceled a watch: at the client's request, because of compaction, or
 * because etcd rejected it.
 */
export function whyWatchEnded(context: ExplainContext, known: IndexedEvent): readonly WhyReason[] {
  if (!isTrace(known, ['watch-cancelled'])) return [];
  const { client, call, watch, reason } = known.trace;
  const created = context.index.lastTrace(
    known.place,
    ['watch-created'],
    (event, each) =>
      each.actor === known.actor &&
      event.client === client &&
      event.call === call &&
      event.watch === watch,
  );
  const member = nameOf(context, known.actor);
  const from =
    created === undefined
      ? []
      : [
          eventReason(
            {
              type: 'watch-from',
              member,
              key: fromUtf8(created.event.key),
              revision: created.event.startRevision,
            } as const,
            created.known,
          ),
        ];
  if (reason === 'compacted') {
    const compaction = context.index.lastTrace(
      known.place,
      ['applied'],
      (event, each) => each.actor === known.actor && /compact/.test(event.what),
    );
    const revision = simMembers(context)[known.actor - 1]?.status?.compactRevision ?? 0;
    return [
      ...from,
      eventReason({ type: 'compacted', member, revision }, compaction?.known),
      ...feedReasons(context, compaction?.known),
    ];
  }
  if (reason === '')
    return [
      ...from,
      eventReason({ type: 'closed-by-client', client: nameOf(context, client) }, known),
    ];
  return [...from, eventReason({ type: 'server-refused', text: reason }, known)];
}
