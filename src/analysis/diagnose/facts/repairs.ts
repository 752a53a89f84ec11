/** Finds the repairs that the logs show: members that joined or left, and rebuilt clusters. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import {
  additionsOf,
  earliest,
  firstAfter,
  isAfter,
  loggedBy,
  SERVING,
  startsOf,
} from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { CONFIGURATION_SWITCHED, hexIds } from '#analysis/logs/messages/raft.ts';
import { MEMBER_REMOVED } from '#analysis/logs/messages/server.ts';

/** A member that got its data from the cluster or from a snapshot, and then worked. */
export interface Renewal {
  readonly type: 'joined' | 'rebuilt';
  readonly member: string | undefined;
  readonly start: Occurrence;
  /** Whether it was rebuilt, or has joined a different cluster than before. */
  readonly isNewCluster: boolean;
  /** The line that shows it serving clients or, without its own log, connected to a peer. */
  readonly line: Occurrence;
}

export const connectionsTo = (facts: Facts, id: string | undefined): Occurrence[] =>
  facts.occurrences(PEER_ACTIVE).filter(({ values }) => id !== undefined && values.peerId === id);

function ownRenewals(facts: Facts, member: string | undefined): Renewal[] {
  const serving = loggedBy(facts, member, SERVING);
  const starts = startsOf(facts, member);
  const renewing = starts.filter(({ kind, isRebuilt }) => kind !== 'restart' || isRebuilt === true);
  return renewing.flatMap(({ kind, line: start }, at) => {
    if (kind === 'bootstrap' || kind === 'empty') return [];
    const [line, next] = [firstAfter(serving, start), renewing[at + 1]?.line];
    if (line === undefined || (next !== undefined && isAfter(line, next))) return [];
    const before = starts.findLast((one) => isAfter(start, one.line))?.line ?? start;
    const isNewCluster = kind !== 'join' || before.values.clusterId !== start.values.clusterId;
    return { type: kind === 'join' ? 'joined' : 'rebuilt', member, start, isNewCluster, line };
  });
}

export const renewalsOf = perFacts((facts): Renewal[] => {
  const writers = new Set(facts.occurrences(MEMBER_START).map(({ member }) => member));
  const seenByPeers = additionsOf(facts).flatMap((start): Renewal[] => {
    const { peerId = '' } = start.values;
    const line = firstAfter(connectionsTo(facts, peerId), start);
    if (line === undefined || findMember(facts.members, peerId)?.hasLog === true) return [];
    return [
      {
        type: 'joined',
        member: nameOfMember(facts.members, peerId),
        start,
        isNewCluster: false,
        line,
      },
    ];
  });
  return [...[...writers].flatMap((member) => ownRenewals(facts, member)), ...seenByPeers];
});

/** Returns the line that shows a member removed, or left out of a cluster that was rebuilt. */
export function departureOf(facts: Facts, id: string | undefined): Occurrence | undefined {
  if (id === undefined) return undefined;
  const listings = facts
    .occurrences(CONFIGURATION_SWITCHED)
    .filter(({ values }) => hexIds(`${values.voters} ${values.learners}`).includes(id));
  const added = additionsOf(facts).find(({ values }) => values.peerId === id);
  const rebuilds = renewalsOf(facts).filter(
    ({ type, member, start }) =>
      type === 'rebuilt' &&
      start.origin.writerId !== id &&
      (added === undefined || isAfter(start, added)) &&
      !listings.some((one) => one.member === member && isAfter(one, start)),
  );
  return earliest([
    ...facts.occurrences(MEMBER_REMOVED).filter(({ values }) => values.peerId === id),
    ...rebuilds.map(({ line }) => line),
  ]);
}
