/** Members that had data, and then created a new cluster. etcd logs no error for this. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { MEMBER_ADDED } from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  emptyStartOf,
  isAfter,
  latest,
  loggedBy,
  SERVING,
  signsOfData,
  STARTED_ALONE,
  startsOf,
  type Start,
} from '#analysis/diagnose/facts/starts.ts';
import { episodesBetween } from '#analysis/diagnose/recurrence.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { quote, type Detection, type Episode, type Rule } from '#analysis/diagnose/rules/rule.ts';

/** etcdserver/server.go and rafthttp/http.go: a member of the same cluster that this one lacks. */
const UNKNOWN_PEER: LogMessage = {
  pattern:
    /^rejected Raft message to mismatch member|^failed to find (?:remote peer|member [\da-f]+) in cluster/,
};

/** Returns the lines with which the writer of a start records other members. */
function peersOf(facts: Facts, start: Occurrence): Occurrence[] {
  const id = start.origin.writerId;
  return facts
    .occurrences(MEMBER_ADDED)
    .filter(({ member, values }) => member === start.member && (values.peerId ?? id) !== id);
}

/** Returns lines which show that a cluster of one has other members that it no longer knows. */
function signsOfPeers(facts: Facts, { line, isAlone }: Start): Occurrence[] {
  if (!isAlone) return [];
  const peers = peersOf(facts, line);
  if (peers.some((one) => isAfter(one, line))) return [];
  const contacts = facts
    .occurrences(UNKNOWN_PEER)
    .filter((one) => one.member === line.member && isAfter(one, line));
  return contacts.length > 0 ? contacts : peers;
}

function emptyStarts(facts: Facts): Start[] {
  const serving = facts.occurrences(SERVING);
  const writers = new Set(serving.map(({ member }) => member));
  return [...writers]
    .flatMap((member) => emptyStartOf(facts, member) ?? [])
    .filter(
      ({ kind, line }) =>
        kind === 'bootstrap' &&
        serving.some((one) => one.member === line.member && isAfter(one, line)),
    );
}

/** Returns the times that a member created a cluster although it had served one before. */
function lossesOf(facts: Facts, member: string | undefined): Episode[] {
  const serving = loggedBy(facts, member, SERVING);
  const empty = startsOf(facts, member).flatMap(({ kind, line }) =>
    kind === 'bootstrap' && serving.some((one) => isAfter(line, one)) ? line : [],
  );
  return episodesBetween(empty, serving);
}

const report = (facts: Facts, { line }: Start, clues: readonly Occurrence[]): Detection => ({
  member: line.member,
  evidence: [...quote([line]), ...quote(clues)],
  values: { emptyAt: clockTime(line) },
  episodes: lossesOf(facts, line.member),
  mayMissEpisodes: true,
  until: Infinity,
});

/** @param damageRules the rules that show that a member's data was damaged or lost */
export function restartedEmptyRules(damageRules: readonly Rule[]): Rule[] {
  function detectEmpty(facts: Facts): Detection[] {
    const starts = emptyStarts(facts).filter((start) => signsOfPeers(facts, start).length === 0);
    if (starts.length === 0) return [];
    const errors = damageRules
      .flatMap((rule) => rule.detect(facts))
      .flatMap((one) => one.errors ?? []);
    return starts.flatMap((start) => {
      const { line, isAlone } = start;
      // Data can also vanish without an error, such as on a volume that is not persistent.
      const lastWithData = latest(
        [...errors, ...signsOfData(facts, line.member)].filter(
          (one) => one.member === line.member && isAfter(line, one),
        ),
      );
      if (lastWithData === undefined) return [];
      // Among peers that kept their data, an empty member may have received a copy.
      const others = facts.members.filter(({ name, hasLog }) => hasLog && name !== line.member);
      const kept = others.filter(
        ({ name }) =>
          !starts.some((one) => one.line.member === name && isAfter(one.line, lastWithData)),
      );
      if (!isAlone && 2 * kept.length > others.length) return [];
      const isCertain = isAlone
        ? !peersOf(facts, line).some((one) => isAfter(one, line))
        : others.length > 0 && kept.length === 0;
      return [{ ...report(facts, start, []), isCertain }];
    });
  }
  return [
    {
      id: 'restarted-alone',
      cause: 'separate-clusters',
      messages: [UNKNOWN_PEER, SERVING, STARTED_ALONE],
      detect: (facts) =>
        emptyStarts(facts).flatMap((start) => {
          const clues = signsOfPeers(facts, start);
          return clues.length === 0 ? [] : [report(facts, start, clues)];
        }),
    },
    { id: 'restarted-empty', cause: 'data-lost', messages: [SERVING], detect: detectEmpty },
  ];
}
