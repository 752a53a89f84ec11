/**
 * Decides which values may appear in the commands of a procedure. Whatever is missing here stays a
 * placeholder. Logs never prove which of two differing members or clusters has the right data.
 */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, hostOf } from '#analysis/diagnose/facts/find-member.ts';
import {
  emptyStartOf,
  isAfter,
  SERVING,
  signsOfData,
  startsOf,
} from '#analysis/diagnose/facts/starts.ts';
import type { Candidate } from '#analysis/diagnose/rank-findings.ts';
import { hasFormat, separateWalDir } from '#analysis/diagnose/repair/detect-setup.ts';
import { UNUSABLE_DATA, type Cause } from '#analysis/findings/cause.ts';
import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import type { ProvenTargets } from '#analysis/findings/procedures/targets.ts';
import type { Setup } from '#analysis/findings/setup.ts';

/** Causes with which a running member may have the wrong data. */
export const DIVERGED: readonly Cause[] = [
  'cluster-id-mismatch',
  'separate-clusters',
  'data-inconsistent',
];

/** Returns the member if its own log shows that its data is unusable, without contradiction. */
function provenFaulty(found: Candidate, facts: Facts): KnownMember | undefined {
  const { rule, errors = [], isCertain = true } = found;
  const member = findMember(facts.members, found.member);
  if (member === undefined || !isCertain || !UNUSABLE_DATA.includes(rule.cause)) return undefined;
  const own = errors.filter((one) => one.member === member.name && facts.isWriterCertain(one));
  const signsOfRepair = [
    ...facts.occurrences(SERVING).filter((one) => one.member === member.name),
    ...startsOf(facts, member.name).flatMap(({ kind, line }) => (kind === 'restart' ? [] : line)),
  ];
  const isLastWord = own.some((error) => signsOfRepair.every((sign) => isAfter(error, sign)));
  // Status output has no time, so it may be newer than the log.
  const responds = facts.status.statusRuns.flat().some(({ id }) => id === member.id);
  return isLastWord && !responds ? member : undefined;
}

/** Returns whether most of a member's peers started empty when it already had data. */
export function hasEmptiedPeers(
  { name }: KnownMember,
  { errors = [] }: Candidate,
  facts: Facts,
): boolean {
  const evidence = [...errors, ...signsOfData(facts, name)];
  const peers = facts.members.filter((one) => one.hasLog && one.name !== name);
  const emptied = peers
    .flatMap((peer) => emptyStartOf(facts, peer.name) ?? [])
    .filter(({ line }) => evidence.some((sign) => isAfter(line, sign)));
  return 2 * emptied.length > peers.length;
}

const isLocal = (url: string): boolean =>
  /^(?:127\.|localhost$|::1?$|0\.0\.0\.0$)/.test(hostOf(url));

/** Returns a client URL that reaches this member, and no other, from every member's machine. */
function endpointOf(member: KnownMember, members: readonly KnownMember[]): string | undefined {
  const isOneMachine = members.every(({ peerUrls }) => peerUrls.every(isLocal));
  return member.clientUrls.find(
    (url) =>
      (isOneMachine || !isLocal(url)) &&
      members.every((other) => other === member || !other.clientUrls.includes(url)),
  );
}

/** The data directories of Bitnami's image, and of the examples for etcd's own. */
const IMAGE_DIRECTORY = /^\/(?:bitnami|etcd-data)(?:\/|$)/;

/** Returns a directory's path on the member's machine, which may differ in a container. */
function onHost(
  path: string | undefined,
  member: KnownMember,
  facts: Facts,
  setup: Setup,
): string | undefined {
  if (path === undefined || !/^\/[^/]/.test(path)) return undefined;
  const container = facts.configured.find(({ name }) => name === member.name)?.process.container;
  // A plain log looks the same from inside a container, so only systemd shows a path on the host.
  const mayBeContained =
    container !== undefined ||
    IMAGE_DIRECTORY.test(path) ||
    setup.platform !== 'systemd' ||
    hasFormat(facts, 'CRI', 'kubectl', 'Docker json-file', 'Docker Compose', 'Bitnami script');
  const directory = path.replace(/\/$/, '');
  if (!mayBeContained) return directory;
  const [mount] = [...(container?.mounts ?? [])]
    .filter(([target]) => `${directory}/`.startsWith(`${target}/`))
    .toSorted(([a], [b]) => b.length - a.length);
  if (mount === undefined) return undefined;
  const [target, source] = mount;
  // A named volume has no path here.
  return /^\.?\//.test(source)
    ? source.replace(/\/$/, '') + directory.slice(target.length)
    : undefined;
}

function describeMember(member: KnownMember, facts: Facts, setup: Setup): ProvenTargets {
  const { name, id, flags, peerUrls, aliases = [] } = member;
  const process = facts.configured.find((one) => one.name === name)?.process;
  // Other names come from files and hosts. Several IDs mean that it has been replaced before.
  const isNamed = flags['name'] === name || facts.status.members.some((one) => one.name === name);
  const hasOneId = !aliases.some((alias) => alias !== id && /^[\da-f]{12,16}$/.test(alias));
  // A member that restarts with data ignores its own peer URL flag, which then shows the default.
  const isReachable = (url: string): boolean =>
    !/^http:\/\/localhost:2380$|\/\/0\.0\.0\.0:/.test(url) &&
    facts.members.every((other) => other === member || !other.peerUrls.includes(url));
  return {
    memberName: isNamed ? name : undefined,
    memberId: hasOneId ? id : undefined,
    peerUrls: peerUrls.length > 0 && peerUrls.every(isReachable) ? peerUrls.join(',') : undefined,
    memberDataDir: onHost(flags['data-dir'], member, facts, setup),
    memberWalDir: onHost(separateWalDir(member), member, facts, setup),
    service: process?.container?.runner === 'compose' ? process.label : undefined,
  };
}

/** @param all every finding, because each one rules out its member as a source of data */
export function proveTargets(
  found: Candidate,
  all: readonly Candidate[],
  facts: Facts,
  setup: Setup,
): ProvenTargets {
  const { members, platformSigns } = facts;
  const endpoints = members.flatMap((member) => endpointOf(member, members) ?? []);
  // One address among unknown members is probably that of the member that has failed.
  const isEnough = endpoints.length > (setup.isOnlyMember ? 0 : 1);
  const shared = {
    allEndpoints: isEnough ? endpoints.join(',') : undefined,
    unit: platformSigns.units.length === 1 ? platformSigns.units[0] : undefined,
  };
  const clusterIds = new Set(members.flatMap(({ clusterId }) => clusterId ?? []));
  if (clusterIds.size > 1 || all.some(({ rule }) => DIVERGED.includes(rule.cause))) return shared;
  const troubled = all.flatMap(({ rule, member }) =>
    rule.cause === 'quota-full' ? [] : (findMember(members, member) ?? []),
  );
  const [healthyEndpoint] = members.flatMap((one) =>
    troubled.includes(one) ? [] : (endpointOf(one, members) ?? []),
  );
  if (found.rule.cause === 'quota-full') return { ...shared, healthyEndpoint };
  const faulty = provenFaulty(found, facts);
  if (faulty === undefined || hasEmptiedPeers(faulty, found, facts)) return shared;
  // If half of the members have failed, a failed one may hold the only copy of some writes.
  if (setup.hasLostMajority) return shared;
  const own = describeMember(faulty, facts, setup);
  const isSole = setup.isOnlyMember && own.memberName !== undefined && own.peerUrls !== undefined;
  return {
    ...shared,
    ...own,
    healthyEndpoint,
    initialCluster: isSole
      ? faulty.peerUrls.map((url) => `${faulty.name}=${url}`).join(',')
      : undefined,
  };
}
