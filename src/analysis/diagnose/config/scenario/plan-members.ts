/** Decides which members the simulator starts, and which cluster each of them joins. */

import {
  advertisedUrls,
  clustersOf,
  isBootstrapping,
  listedPeers,
  listenUrls,
  settingOf,
  type Url,
} from '#analysis/diagnose/config/addresses.ts';
import type { FoundProblem } from '#analysis/diagnose/config/checks/table.ts';
import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';

export interface PlannedPeer {
  readonly name: string;
  readonly url: Url;
}

export interface PlannedMember {
  readonly name: string;
  /** The member whose settings it uses. */
  readonly model: ConfiguredMember;
  /** Whether its own configuration is missing from the input. */
  readonly isAssumed: boolean;
  readonly problem: FoundProblem | undefined;
  /** `--initial-cluster`. Undefined for a member that is alone. */
  readonly peers: readonly PlannedPeer[] | undefined;
  readonly peerUrls: readonly Url[];
  readonly token: string | undefined;
}

export const urlOf = (scheme: string, host: string, port: string): Url => ({
  scheme,
  host,
  port,
  text: `${scheme}://${host}:${port}`,
});

/** Returns a name that the simulator accepts, which reserves numbers, roles and clients. */
export function simulatedName(name: string): string {
  const plain = name.replaceAll(/[^\w.-]/g, '_').slice(0, 56);
  return /^(?:\d+|all|leader|followers|client|you|load|)$|^[._-]/.test(plain)
    ? `member-${plain}`
    : plain;
}

/** Returns the scheme of a flag's first URL, which may be known even if its host is not. */
export const schemeOf = ({ flags, unresolved }: ConfiguredMember, flag: string): string =>
  (flags[flag] ?? unresolved[flag])?.startsWith('https') === true ? 'https' : 'http';

const inventedUrl = (member: ConfiguredMember, name: string): Url =>
  urlOf(
    schemeOf(member, 'listen-peer-urls'),
    simulatedName(name),
    listenUrls(member, 'peer')?.[0]?.port ?? '2380',
  );

/** Returns the member's list or, if that is unknown, the members that are configured alike. */
function peersOf(
  member: ConfiguredMember,
  all: readonly ConfiguredMember[],
): PlannedPeer[] | undefined {
  const listed = listedPeers(member);
  if (listed !== undefined)
    return listed.map(({ name, url }) => ({ name, url: url ?? inventedUrl(member, name) }));
  const keyOf = ({ flags, unresolved }: ConfiguredMember): string | undefined =>
    ['initial-cluster', 'discovery', 'discovery-srv', 'discovery-token']
      .map((name) => unresolved[name] ?? flags[name])
      .find(Boolean);
  const key = keyOf(member);
  if (key === undefined) return undefined;
  return all
    .filter((other) => keyOf(other) === key && listedPeers(other) === undefined)
    .map((other) => ({
      name: other.name,
      url: advertisedUrls(other, 'peer')?.[0] ?? inventedUrl(other, other.name),
    }));
}

function planMember(
  member: ConfiguredMember,
  all: readonly ConfiguredMember[],
  problems: readonly FoundProblem[],
): PlannedMember {
  const problem = problems.find((one) => one.member === member);
  // Members that joined later start together with the others, from the longest list.
  const cluster = clustersOf(all).find((one) => one.includes(member)) ?? [member];
  const hasGrown = cluster.some((one) => isBootstrapping(one) !== true);
  const [longest = member] = cluster.toSorted(
    (a, b) => (listedPeers(b)?.length ?? 0) - (listedPeers(a)?.length ?? 0),
  );
  const peers = peersOf(hasGrown && problem === undefined ? longest : member, all);
  const advertised = advertisedUrls(member, 'peer');
  // If the name is unknown, the member takes the entry with its URL or else a free one.
  const isNamed =
    settingOf(member, 'name', 'default') !== undefined ||
    peers?.some(({ name }) => name === member.name) === true;
  const entry =
    peers?.find(({ url }) => url.text === advertised?.[0]?.text) ??
    peers?.[cluster.length === 1 ? all.indexOf(member) : cluster.indexOf(member)];
  // Unnamed members go by their services' names, except where the name `default` matters.
  const isLiteral = all.length === 1 || problem?.id === 'config-name-not-listed';
  const given = isLiteral ? settingOf(member, 'name', 'default') : undefined;
  const name = given ?? (isNamed ? member.name : (entry?.name ?? member.name));
  const own = peers?.filter((peer) => peer.name === name).map(({ url }) => url) ?? [];
  const keepsUrls = own.length === 0 || problem?.id === 'config-url-not-listed';
  const reference =
    hasGrown || member.isPartial
      ? (cluster.find(({ flags }) => 'initial-cluster-token' in flags) ?? member)
      : member;
  return {
    name,
    model: member,
    isAssumed: false,
    problem,
    peers,
    peerUrls: keepsUrls ? (advertised ?? [inventedUrl(member, name)]) : own,
    token: reference.flags['initial-cluster-token'],
  };
}

/** Returns the members that a list names, but that no file describes. */
function assumedMembers(planned: readonly PlannedMember[]): PlannedMember[] {
  const assumed: PlannedMember[] = [];
  const byHealth = planned.toSorted(
    (a, b) => Number(a.problem !== undefined) - Number(b.problem !== undefined),
  );
  for (const member of byHealth) {
    // A second list with other members is a mistake, or a different cluster.
    if (member.problem !== undefined && planned.length > 1) continue;
    for (const { name, url } of member.peers ?? []) {
      const isKnown = [...planned, ...assumed].some(
        (one) => one.name === name.trim() || one.peerUrls.some(({ text }) => text === url.text),
      );
      if (!isKnown)
        assumed.push({ ...member, name, isAssumed: true, problem: undefined, peerUrls: [url] });
    }
  }
  return assumed;
}

export function planMembers(
  members: readonly ConfiguredMember[],
  problems: readonly FoundProblem[],
): PlannedMember[] {
  const planned = members
    .map((member) => planMember(member, members, problems))
    // A member may be described twice, as by its unit and by `ps`.
    .filter(
      ({ name, problem }, index, all) =>
        problem !== undefined || all.findIndex((one) => one.name === name) === index,
    );
  const isComplete = problems.some(({ id }) => id === 'config-too-few-replicas');
  return isComplete ? planned : [...planned, ...assumedMembers(planned)];
}
