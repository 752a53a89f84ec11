/**
 * Generates the selections to explain at a given time, and verifies each explanation's question.
 */

import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { Prng } from '#base/prng.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { ExplainContext } from '#runtime/explain/context.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import {
  countUpTo,
  isCut,
  simMemberOf,
  upTo,
  type RecordedEvent,
  type Witness,
} from '#runtime/explain/testing/witness.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import type { WhyQuestion } from '#protocol/explain/why.ts';

/** Samples items before `end`, alternating between the whole list and its newest tenth. */
function draw<T>(random: Prng, list: readonly T[], count: number, end = list.length): readonly T[] {
  if (end === 0) return [];
  return Array.from({ length: count }, (_, n) => {
    const from = n % 2 === 0 ? 0 : Math.floor(end * 0.9);
    return list[from + random.nextBelow(end - from)] as T; // The index is in range.
  });
}

/**
 * Samples an event by picking its kind first, so that a vote is as likely as one of thousands of
 * saves.
 */
function ofAnyKind(random: Prng, items: readonly FeedItem[]): readonly FeedItem[] {
  const kinds = new Set<string>();
  for (const { fact } of items) kinds.add(fact.type);
  const [kind] = draw(random, [...kinds], 1);
  return draw(
    random,
    items.filter(({ id, fact }) => id !== 0 && fact.type === kind),
    1,
  );
}

/**
 * Returns selections of every kind, sampling the kinds that have many instances.
 * @param share fraction of selections to keep. The cluster as a whole is always included.
 */
export async function selectionsAt(
  { run: shown, now }: ExplainContext,
  items: readonly FeedItem[],
  witness: Witness,
  random: Prng,
  share: number,
): Promise<readonly (Selection | undefined)[]> {
  const { slots, clients } = shown.sim.core;
  const isKept = (): boolean => random.nextFloat() < share;
  const some = <T>(list: readonly T[], count: number, end = list.length): readonly T[] =>
    draw(random, list, count, end).filter(isKept);
  const past = <T extends { readonly at: number }>(
    list: readonly T[],
    count: number,
  ): readonly T[] => some(list, count, countUpTo(list, now));
  const eventOf = ({ id, at }: Pick<RecordedEvent, 'id' | 'at'>): Selection => ({
    type: 'event',
    id,
    at,
  });
  const links = some(slots, 3).flatMap(({ name: from }) =>
    draw(random, slots, 1).flatMap(({ name: to }): readonly Selection[] =>
      from === to ? [] : [{ type: 'link', from, to }],
    ),
  );
  const stored = (
    await Promise.all(some(slots, 2).map((slot) => storedIn(shown, slot, random)))
  ).flat();
  return [
    undefined,
    ...slots.filter(isKept).map(({ name }): Selection => ({ type: 'member', name })),
    ...links,
    ...past(items, 8)
      .filter(({ id }) => id !== 0)
      .map(eventOf),
    ...Array.from({ length: 6 })
      .filter(isKept)
      .flatMap(() => ofAnyKind(random, upTo(items, now)))
      .map(eventOf),
    ...stored,
    ...past(witness.trace('message-sent'), 5).map(({ id }): Selection => ({ type: 'message', id })),
    ...past(witness.trace('message-lost'), 2).map(eventOf),
    ...past(witness.trace('call-opened'), 5).map(({ id }): Selection => ({ type: 'request', id })),
    ...[
      ...past(witness.trace('call-opened'), 1),
      ...past(witness.trace('request-answered'), 1),
    ].map(({ id }): Selection => ({
      type: 'message',
      id,
    })),
    ...some([...clients.values()], 1).map(({ name }): Selection => ({ type: 'client', name })),
    ...past(witness.core('became-candidate'), 2).map(({ event }): Selection => ({
      type: 'term',
      term: event.term,
    })),
  ];
}

/** Returns selections for a member's entries, a key, a lease and a watch. */
async function storedIn(
  shown: ReadableRun,
  { name: member, actor, status }: SimMember,
  random: Prng,
): Promise<readonly Selection[]> {
  const last = status?.lastIndex ?? 0;
  // The caller names the result type that matches its query.
  // The result type matches the query.
  const ask = <Query extends InspectQuery>(question: Query): Promise<InspectResult<Query>> =>
    shown.ask(actor, question);
  const all = new Uint8Array([0]);
  const log = await ask({ type: 'log', from: Math.max(1, last - 30), to: last });
  const keys = await ask({
    type: 'keys',
    key: all,
    rangeEnd: all,
    revision: 0,
    limit: 20,
  });
  const leases = await ask({ type: 'leases' });
  const watchers = await ask({ type: 'watchers' });
  return [
    ...draw(random, log?.cells ?? [], 3).map(({ index, term }): Selection => ({
      type: 'entry',
      member,
      index,
      term,
    })),
    ...draw(random, log?.cells.slice(-1) ?? [], 1).map(({ index, term }): Selection => ({
      type: 'entry',
      member,
      index,
      term,
    })),
    ...draw(random, keys?.keys ?? [], 1).map(({ key }): Selection => ({
      type: 'key',
      key: fromUtf8(key),
    })),
    ...draw(random, leases?.leases ?? [], 1).map(({ id }): Selection => ({
      type: 'lease',
      id: id.toString(16),
    })),
    // A lease that was never granted.
    ...(random.nextBelow(8) === 0 ? [{ type: 'lease', id: 'abc' } as const] : []),
    ...draw(random, watchers?.watchers ?? [], 1).map(({ client, call, watch }): Selection => ({
      type: 'watch',
      member,
      client: shown.actorNames.actorName(client),
      call,
      watch,
    })),
  ];
}

/**
 * Returns whether the selection or its cause is no newer than the oldest retained event (`since`,
 * in virtual µs).
 */
export function isForgotten(
  selection: Selection | undefined,
  witness: Witness,
  since: number,
): boolean {
  const recorded =
    selection !== undefined && 'id' in selection && selection.type !== 'lease'
      ? witness.get(selection.id)
      : undefined;
  return (
    recorded !== undefined && since > 0 && (witness.get(recorded.cause) ?? recorded).at <= since
  );
}

/** Returns whether a question's premise is true. */
export function isTrueQuestion(question: WhyQuestion, m: Moment): boolean {
  switch (question.type) {
    case 'no-leader':
    case 'booting':
      return m.was((still) =>
        still.slots.every(({ life, status }) => life !== 'up' || status?.role !== 'leader'),
      );
    case 'leads':
      return m.memberWas(
        question.leader,
        ({ life, status }) =>
          life === 'up' && status?.role === 'leader' && status.term === question.term,
      );
    case 'member':
      return m.memberWas(question.member, (slot, still) => {
        const { life, status } = slot;
        const { state } = question;
        if (state === 'dead' || state === 'crashed' || state === 'frozen') return life === state;
        if (life !== 'up') return false;
        if (state === 'leader' || state === 'stale-leader') {
          const near = still.slots.filter(
            ({ name, status: other }) =>
              other !== undefined &&
              status?.voters.includes(other.id) &&
              (name === slot.name || m.inTouch(still, name, slot.name)),
          );
          return (
            status?.role === 'leader' &&
            near.length * 2 > status.voters.length === (state === 'leader')
          );
        }
        if (state === 'leaderless') return (status?.lead ?? 0n) === 0n;
        return (
          (status?.role ?? 'follower') ===
          (state === 'behind' || state === 'unacknowledged' ? 'follower' : state)
        );
      });
    case 'entry': {
      const { member, index, state } = question;
      return m.memberWas(
        member,
        ({ status }) => (status?.commit ?? 0) >= index === (state === 'committed'),
      );
    }
    case 'link':
      return m.was(
        (still) =>
          isCut(
            still,
            simMemberOf(still, question.from)?.actor ?? 0,
            simMemberOf(still, question.to)?.actor ?? 0,
          ) ===
          (question.state === 'cut'),
      );
    default:
      return true;
  }
}
