/** Rules for members that belong to different clusters. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { DEFAULT_MEMBER_ID, MEMBER_START } from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  emptyStartOf,
  isAfter,
  loggedBy,
  SERVING,
  STARTED_ALONE,
  startsOf,
} from '#analysis/diagnose/facts/starts.ts';
import { activityOf } from '#analysis/diagnose/rules/peers/activity.ts';
import { lastFailureTime } from '#analysis/diagnose/rules/peers/broken-links.ts';
import { SHUTDOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import { groupBy } from '#base/group-by.ts';
import {
  bystanders,
  countOf,
  quote,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import type { KnownMember, Values } from '#analysis/findings/diagnosis.ts';
import { BECAME_LEADER } from '#analysis/logs/messages/raft.ts';

const MISMATCH_FIELDS = {
  peerId: ['remote-peer-id', 'remote-peer-server-name'],
  localCluster: 'local-member-cluster-id',
  remoteCluster: 'remote-peer-cluster-id',
};

/** rafthttp/stream.go and util.go, on the sender. */
const REQUEST_IGNORED: LogMessage = {
  pattern:
    /^request sent was ignored(?: \(cluster ID mismatch(?:: (?:peer|remote)\[(?<peerId>[0-9a-f]+)\]=(?<remoteCluster>[0-9a-f]+), local=(?<localCluster>[0-9a-f]+))?| by remote peer due to cluster)/,
  fields: MISMATCH_FIELDS,
};

/** rafthttp/http.go, on the receiver. */
const REQUEST_REJECTED: LogMessage = {
  pattern:
    /^(?:streaming )?request (?:ignored \()?cluster ID mismatch(?: \(?got (?<remoteCluster>[0-9a-f]+) want (?<localCluster>[0-9a-f]+))?/,
  fields: MISMATCH_FIELDS,
};

/** rafthttp/peer_status.go and http.go, which pass on the error from either side. */
const SEND_FAILED: LogMessage = {
  pattern:
    /^(?:peer became inactive|failed to (?:\w+ (?<peerId>[0-9a-f]+) on )?).{0,200}cluster ID mismatch/,
  fields: { peerId: 'peer-id' },
};

const MISMATCHES = [REQUEST_IGNORED, REQUEST_REJECTED, SEND_FAILED];

/** Returns the members of each cluster. The writer of a log may have no name. */
function membersByCluster(facts: Facts, all: readonly Occurrence[]) {
  const clusters = new Map<string | undefined, string>();
  for (const { member, values } of all) {
    const { peerId, localCluster, remoteCluster } = values;
    if (localCluster !== undefined) clusters.set(member, localCluster);
    if (peerId !== undefined && remoteCluster !== undefined)
      clusters.set(nameOfMember(facts.members, peerId), remoteCluster);
  }
  // A peer that the writer does not complain about is in the writer's cluster.
  const writers = new Set(all.flatMap(({ values }) => values.localCluster ?? []));
  const [local] = writers.size === 1 && clusters.size > 1 ? writers : [];
  for (const { name, clusterId = local } of facts.members)
    if (!clusters.has(name) && clusterId !== undefined) clusters.set(name, clusterId);
  return [...groupBy([...clusters], ([, cluster]) => cluster)]
    .map(([cluster, pairs]) => ({ cluster, members: pairs.map(([member]) => member) }))
    .toSorted((a, b) => b.members.length - a.members.length);
}

const listOf = (names: readonly (string | undefined)[]): string | undefined =>
  names.length === 0 || names.includes(undefined) ? undefined : names.join(', ');

/** Members that first start within this many milliseconds are taken to be equally old. */
const SAME_ROLLOUT = 30_000;

/** Tells which of two clusters was created while the other had data. It may be the larger one. */
function compareAges(facts: Facts, clusters: readonly (readonly (string | undefined)[])[]): Values {
  const [first, second, third] = clusters;
  if (first === undefined || second === undefined || third !== undefined) return {};
  const isOlder = (older: typeof first, newer: typeof first): boolean => {
    const births = newer.flatMap((name) => emptyStartOf(facts, name)?.line ?? []);
    const hadData = (name: string | undefined): boolean => {
      const starts = startsOf(facts, name);
      const birth = starts.findLast(({ kind }) => kind !== 'restart')?.line;
      if (birth === undefined) return starts.length > 0;
      return facts
        .occurrences(SERVING)
        .some(
          (one) =>
            one.member === name &&
            isAfter(one, birth) &&
            births.every((other) => (other.time ?? 0) - (one.time ?? Infinity) > SAME_ROLLOUT),
        );
    };
    const keptData = (name: string | undefined): boolean =>
      startsOf(facts, name).length > 0 && emptyStartOf(facts, name) === undefined;
    return births.length > 0 && !newer.some(keptData) && older.some(hadData);
  };
  if (isOlder(first, second)) return { olderMembers: listOf(first), newerMembers: listOf(second) };
  return isOlder(second, first)
    ? { olderMembers: listOf(second), newerMembers: listOf(first) }
    : {};
}

function detectMismatch(facts: Facts): Detection[] {
  const all = facts.occurrences(...MISMATCHES);
  if (all.length === 0) return [];
  const clusters = membersByCluster(facts, all);
  const [largest, ...rest] = clusters;
  const hasMajority =
    largest !== undefined && largest.members.length > (rest[0]?.members.length ?? Infinity);
  const odd = hasMajority ? rest.flatMap(({ members }) => members) : [];
  const member = odd.length === 1 ? odd[0] : undefined;
  const stated = all.find(({ values }) => values.localCluster !== undefined)?.values;
  const flagOf = (name: string | undefined, flag: string) =>
    findMember(facts.members, name)?.flags[flag];
  const [token, otherToken] = [member, largest?.members[0]].map((name) =>
    flagOf(name, 'initial-cluster-token'),
  );
  const sides = groupBy(all, (one) => one.member === member);
  return [
    {
      member,
      evidence: [...sides.values()].flatMap((side) => quote(side)),
      values: {
        count: countOf(all),
        ...(hasMajority
          ? {
              oddCluster: rest[0]?.cluster,
              mainCluster: largest.cluster,
              others: listOf(largest.members),
            }
          : { localCluster: stated?.localCluster, remoteCluster: stated?.remoteCluster }),
        ...compareAges(
          facts,
          clusters.map(({ members }) => members),
        ),
        ...(token === otherToken ? {} : { token, otherToken }),
      },
      signs: all,
      until: lastFailureTime(all),
    },
  ];
}

/**
 * Members that first start without cluster settings all get the same IDs, and keep them when they
 * are configured later. Only their hosts, containers or names tell them apart.
 */
function defaultClusters(facts: Facts, latestStart: number): Detection[] {
  // The incident may merge members that share an ID, so `wasDown` does not apply.
  const hasStopped = (member: string | undefined): boolean => {
    const last = activityOf(facts).entries.get(member)?.at(-1);
    return last?.message === SHUTDOWN && (last.at ?? Infinity) <= latestStart;
  };
  const isOneMember = facts.members.length === 1;
  const withDefaultId = facts
    .occurrences(MEMBER_START, BECAME_LEADER)
    .filter(({ origin }) => origin.writerId === DEFAULT_MEMBER_ID)
    .filter(({ member }) => isOneMember || !hasStopped(member));
  const clues = [...(isOneMember ? facts.occurrences(STARTED_ALONE) : []), ...withDefaultId];
  // Several names in one file without sources belong to a member that was renamed.
  const lastNames = new Map(clues.map(({ file, member }) => [file, isOneMember ? '' : member]));
  const sources = [
    ...groupBy(clues, ({ source, file }) => (source === '' ? (lastNames.get(file) ?? '') : source)),
  ];
  if (sources.length < 2 || sources.some(([source]) => source === '')) return [];
  const groups = sources.map(([source]) => `[${source}]`).join(' ');
  const evidence = sources.flatMap(([, all]) => quote(all));
  return [
    { member: undefined, evidence, values: { count: sources.length, groups }, isCertain: false },
  ];
}

/** Returns whether a member has served the cluster that it last started in, in any run. */
function hasServedCluster(facts: Facts, last: Occurrence): boolean {
  const first = loggedBy(facts, last.member, MEMBER_START).find(
    ({ values }) => values.clusterId === last.values.clusterId,
  );
  return loggedBy(facts, last.member, SERVING).some((one) => isAfter(one, first ?? last));
}

function detectSeparateClusters(facts: Facts): Detection[] {
  const activity = activityOf(facts);
  const starts = new Map(facts.occurrences(MEMBER_START).map((start) => [start.member, start]));
  const latest = Math.max(
    ...[...starts.values()].map(
      (start) =>
        activity.entries.get(start.member)?.findLast(({ message }) => message === MEMBER_START)
          ?.at ?? 0,
    ),
  );
  // A log that begins before a restore shows the member's old ID without its name.
  const isFormerId = ({ name, id }: KnownMember): boolean => {
    const last = activity.entries.get(name)?.at(-1);
    const isSuccessor = (start: Occurrence): boolean =>
      start.file === last?.file &&
      start.source === last.source &&
      start.line > last.line &&
      (start.time ?? NaN) > (last.time ?? NaN);
    return name === id && !starts.has(name) && [...starts.values()].some(isSuccessor);
  };
  // A restore gives the cluster a new ID, so only members that ran at the same time count.
  const running = facts.members
    .filter(({ hasLog, clusterId }) => hasLog && clusterId !== undefined)
    .filter((member) => !activity.wasDown(member.name, latest + 1) && !isFormerId(member));
  const clusters = [...groupBy(running, ({ clusterId }) => clusterId).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  if (clusters.length < 2) return defaultClusters(facts, latest);
  const [largest = [], second = [], third] = clusters;
  const tokens = new Set(running.flatMap(({ flags }) => flags['initial-cluster-token'] ?? []));
  const isOneOut = third === undefined && second.length === 1 && largest.length > 1;
  const evidence = clusters.flatMap(([first]) => {
    const name = first?.name;
    return quote([starts.get(name) ?? activity.entries.get(name)?.[0] ?? []].flat());
  });
  return [
    {
      member: isOneOut ? second[0]?.name : undefined,
      evidence,
      values: {
        count: clusters.length,
        ...compareAges(
          facts,
          clusters.map((members) => members.map(({ name }) => name)),
        ),
        groups: clusters
          .map((members) => `[${members.map(({ name }) => name).join(', ')}]`)
          .join(' '),
      },
      // Different tokens suggest clusters that are meant to be separate.
      isCertain: tokens.size === 1,
      until: Infinity,
      rivals: {
        why: 'same-period',
        causes: ['cluster-id-mismatch', 'data-lost', 'member-removed'],
        // These members were serving their own cluster before they failed.
        except: bystanders(
          [...starts].flatMap(([member, start]) =>
            hasServedCluster(facts, start) ? [member] : [],
          ),
        ),
      },
    },
  ];
}

export const CLUSTER_ID_RULES: readonly Rule[] = [
  {
    id: 'cluster-id-rejected',
    cause: 'cluster-id-mismatch',
    messages: MISMATCHES,
    detect: detectMismatch,
  },
  {
    id: 'clusters-running-apart',
    cause: 'separate-clusters',
    messages: [STARTED_ALONE, BECAME_LEADER],
    detect: detectSeparateClusters,
  },
];
