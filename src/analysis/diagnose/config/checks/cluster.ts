/** Members that start, but do not form the cluster that was intended. */

import {
  advertisedUrls,
  clusterSize,
  clustersOf,
  isBootstrapping,
  isLocal,
  listedPeers,
  settingOf,
  usesDiscovery,
} from '#analysis/diagnose/config/addresses.ts';
import { quoteFlags, type Check, type Problem } from '#analysis/diagnose/config/checks/problem.ts';
import {
  duplicatePeerUrl,
  nameNotListed,
  peerUrlNotListed,
} from '#analysis/diagnose/config/checks/startup.ts';
import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import { majorityOf } from '#base/majority.ts';

const tokenOf = (member: ConfiguredMember): string | undefined =>
  settingOf(member, 'initial-cluster-token', 'etcd-cluster');

/** The members that compute a cluster ID from their own flags. */
function founders(members: readonly ConfiguredMember[]): ConfiguredMember[] {
  const failing = [nameNotListed, peerUrlNotListed, duplicatePeerUrl].flatMap((check) =>
    check(members),
  );
  return members.filter(
    (member) =>
      member.startError === undefined &&
      isBootstrapping(member) === true &&
      !usesDiscovery(member) &&
      !failing.some((one) => one.member === member),
  );
}

/** Reports the members whose value differs from the most common one in their cluster. */
const disagreeing =
  (flag: string, valueOf: (member: ConfiguredMember) => string | undefined): Check =>
  (members) =>
    clustersOf(founders(members)).flatMap((cluster) => {
      const known = cluster.filter((member) => valueOf(member) !== undefined);
      const support = (member: ConfiguredMember): number =>
        known.filter((other) => valueOf(other) === valueOf(member)).length;
      const [reference] = known.toSorted((a, b) => support(b) - support(a));
      if (reference === undefined) return [];
      return known
        .filter((member) => valueOf(member) !== valueOf(reference))
        .map((member): Problem => ({
          member,
          evidence: [...quoteFlags(member, flag), ...quoteFlags(reference, flag)],
          values: { peer: reference.name, own: valueOf(member), other: valueOf(reference) },
        }));
    });

/** The cluster ID is a hash of the member IDs, which are hashes of the peer URLs and the token. */
export const differentTokens = disagreeing('initial-cluster-token', tokenOf);

/** Names and order do not affect the ID. Different schemes are reported as a TLS problem. */
export const differentPeers = disagreeing('initial-cluster', (member) => {
  const urls =
    settingOf(member, 'initial-cluster', '') === ''
      ? advertisedUrls(member, 'peer')
      : listedPeers(member)?.map(({ url }) => url);
  return urls?.every((url) => url !== undefined) === true
    ? urls
        .map(({ host, port }) => `${host}:${port}`)
        .toSorted()
        .join(', ')
    : undefined;
});

const isAlone = (member: ConfiguredMember): boolean =>
  clusterSize(member) === 1 || settingOf(member, 'initial-cluster', '') === '';

/** Returns whether one list in the file, such as a client's endpoints, names both members. */
function areListedTogether(a: ConfiguredMember, b: ConfiguredMember): boolean {
  const [first = [], second = []] = [a, b].map((member) => [
    ...(advertisedUrls(member, 'client') ?? []).map(({ host, port }) => `${host}:${port}`),
    ...(member.process.container?.names ?? []).map((name) => `${name}:2379`),
  ]);
  return a.process.place.source.lines.some((line) => {
    if (!line.includes(',')) return false;
    const words = line.split(/[\s,='"/[\]]/);
    const has = (own: string[], other: string[]): boolean =>
      own.some((one) => !other.includes(one) && words.includes(one));
    return has(first, second) && has(second, first);
  });
}

/** Returns how strongly the files suggest that two members belong to one cluster. */
function kinship(
  a: ConfiguredMember,
  b: ConfiguredMember,
  all: readonly ConfiguredMember[],
): 'certain' | 'likely' | undefined {
  const { statefulSet } = a.process;
  if (
    (statefulSet !== undefined && statefulSet === b.process.statefulSet) ||
    areListedTogether(a, b)
  )
    return 'certain';
  if (tokenOf(a) !== tokenOf(b) || a.name === b.name) return undefined;
  const hasPeerAddress = (member: ConfiguredMember): boolean =>
    'initial-advertise-peer-urls' in member.flags &&
    (a.process.host !== undefined ||
      advertisedUrls(member, 'peer')?.every(({ host }) => !isLocal(host)) === true);
  const stemOf = ({ name }: ConfiguredMember): string => name.replace(/\d{1,3}$|[-_][a-e]$/, '');
  const hasToken = (a.flags['initial-cluster-token'] ?? 'etcd-cluster') !== 'etcd-cluster';
  const hasStem = stemOf(a) === stemOf(b);
  const isSeries = hasStem && all.filter((one) => stemOf(one) === stemOf(a)).length >= 3;
  const similarities = [hasToken, hasStem, isSeries, hasPeerAddress(a) && hasPeerAddress(b)];
  return similarities.filter(Boolean).length >= 2 ? 'likely' : undefined;
}

export const separateClusters: Check = (members) => {
  const clusters = clustersOf(members);
  const starting = founders(members);
  const loners = clusters
    .flatMap((cluster) => (cluster.length === 1 ? cluster : []))
    .filter((member) => starting.includes(member) && isAlone(member));
  const pairs = loners
    .flatMap((member) =>
      starting
        .filter((other) => other !== member)
        .map((other) => ({ member, other, strength: kinship(member, other, starting) })),
    )
    .filter(({ strength }) => strength !== undefined);
  if (pairs.length === 0) return [];
  const involved = members.filter((one) =>
    pairs.some(({ member, other }) => one === member || one === other),
  );
  return [
    {
      member: undefined,
      evidence: involved.flatMap((member) => quoteFlags(member, 'initial-cluster')),
      values: {
        names: involved.map(({ name }) => name).join(', '),
        count: clusters.filter((cluster) => cluster.some((member) => involved.includes(member)))
          .length,
        initialCluster: involved.every((member) => 'initial-advertise-peer-urls' in member.flags)
          ? involved
              .flatMap((member) =>
                (advertisedUrls(member, 'peer') ?? []).map(({ text }) => `${member.name}=${text}`),
              )
              .join(',')
          : undefined,
      },
      isCertain: pairs.some(({ strength }) => strength === 'certain'),
    },
  ];
};

/** With the flag, each restart removes the other members from this member's configuration. */
export const forcedNewCluster: Check = (members) =>
  clustersOf(members).flatMap((cluster) =>
    cluster
      .filter(({ flags }) => cluster.length > 1 && flags['force-new-cluster'] === 'true')
      .map((member) => ({ member, evidence: quoteFlags(member, 'force-new-cluster'), values: {} })),
  );

export const tooFewReplicas: Check = (members) =>
  [...new Set(members.map(({ process }) => process.statefulSet))].flatMap((name) => {
    const replicas = members.filter(({ process }) => process.statefulSet === name);
    const [first] = replicas;
    if (name === undefined || first === undefined) return [];
    const size = clusterSize(first);
    const listsOnlyReplicas =
      listedPeers(first)?.every((peer) => peer.name.startsWith(`${name}-`)) === true;
    const quorum = majorityOf(size);
    return listsOnlyReplicas && replicas.length < quorum
      ? [
          {
            member: undefined,
            evidence: quoteFlags(first, 'initial-cluster'),
            values: { name, size, quorum, count: replicas.length },
          },
        ]
      : [];
  });
