/** Merges the reasons of an explanation that differ only in the members' names. */

import { groupBy } from '#base/group-by.ts';
import { sortedNames } from '#base/sorted-names.ts';
import { diskDamageOf } from '#protocol/disk-damage.ts';
import type { WhyFact, WhyReason } from '#protocol/explain/why.ts';
import type { FeedEvent } from '#protocol/feed.ts';

export interface MergedFact {
  /** The first of the facts. */
  readonly fact: WhyFact;
  /** Empty if the candidates are waiting for different voters. */
  readonly members: readonly string[];
  /** For `no-ballot`. */
  readonly candidates: readonly string[];
}

/** A merged bullet links to the event of its first reason. */
export interface Bullet extends WhyReason {
  readonly merged?: MergedFact;
}

/** A crash on a damaged disk comes with advice for that one member. */
const isPlainExit = (event: FeedEvent): boolean =>
  event.type === 'crashed'
    ? !diskDamageOf(event.reason)
    : ['killed', 'crash-point', 'wiped'].includes(event.type);

/** Returns the member that a fact is about, if its sentence can name several. */
function memberOf(fact: WhyFact): string | undefined {
  switch (fact.type) {
    case 'ballot':
    case 'no-ballot':
    case 'missing-ack':
    case 'voted-for':
      return fact.voter;
    case 'silent':
      return fact.member;
    case 'happened':
      return isPlainExit(fact.item.fact) ? fact.item.member : undefined;
    default:
      return undefined;
  }
}

/** Replaces the names that merged facts differ in. */
export function withNames(fact: WhyFact, member: string, candidate: string): WhyFact {
  switch (fact.type) {
    case 'no-ballot':
      return { ...fact, voter: member, candidate };
    case 'voted-for':
      return {
        ...fact,
        voter: member,
        votedFor: fact.votedFor === fact.voter ? member : fact.votedFor,
      };
    case 'ballot':
    case 'missing-ack':
      return { ...fact, voter: member };
    case 'silent':
      return { ...fact, member };
    case 'happened':
      return { ...fact, item: { ...fact.item, member } };
    default:
      return fact;
  }
}

function keyOf(reason: WhyReason, next: WhyReason | undefined): unknown {
  const { fact, of, isPast } = reason;
  // `older-term` relies on the ballot before it to name the voter.
  if (memberOf(fact) === undefined || next?.fact.type === 'older-term') return reason;
  return fact.type === 'happened'
    ? JSON.stringify(fact.item.fact)
    : JSON.stringify([withNames(fact, '', ''), of, isPast]);
}

/** @param isOrdered whether the order is part of the answer, so that only neighbors may merge */
export function mergeReasons(reasons: readonly WhyReason[], isOrdered = false): readonly Bullet[] {
  const keys = reasons.map((each, at) => keyOf(each, reasons[at + 1]));
  const runAt = (at: number): number => keys.findLastIndex((key, i) => i < at && key !== keys[at]);
  const groups = groupBy(reasons, (each) => {
    const at = reasons.indexOf(each);
    return isOrdered ? runAt(at) : keys[at];
  });
  return [...groups.values()].flatMap((group): Bullet | Bullet[] => {
    const [first] = group;
    if (group.length === 1) return first;
    const members = sortedNames(group.flatMap(({ fact }) => memberOf(fact) ?? []));
    const candidates = sortedNames(
      group.flatMap(({ fact }) => (fact.type === 'no-ballot' ? fact.candidate : [])),
    );
    const hasEveryPair = members.length * candidates.length <= group.length;
    // Saving one bullet is not worth dropping the voters' names.
    if (!hasEveryPair && group.length === 2) return group;
    return {
      ...first,
      merged: { fact: first.fact, members: hasEveryPair ? members : [], candidates },
    };
  });
}
