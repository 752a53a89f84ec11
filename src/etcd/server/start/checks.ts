/**
 * etcd's checks before a member with no data starts (server/config,
 * server/etcdserver/bootstrap.go). They validate its `--initial-cluster` entry and compare it with
 * the running cluster, if one responds. Failures throw {@link StartError} with etcd's message.
 */

import { hasCorrection } from '#base/compatibility-level.ts';
import { nodeId, type NodeId } from '#base/brand.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import type {
  InitialMember,
  MemberConfig,
  RemoteCluster,
  RemoteMember,
} from '#etcd/server/contract/step.ts';
import {
  bootstrapMembers,
  clusterIdOf,
  formatId,
  memberIdOf,
  type ClusterId,
} from '#etcd/server/contract/ids.ts';

/** A startup failure. `message` matches etcd's error text. */
export class StartError extends Error {
  override readonly name = 'StartError';
  /** The playground's advice. It follows the message in the member's status, but not in its log. */
  readonly hint: string | undefined;
  constructor(message: string, hint?: string) {
    super(message);
    this.hint = hint;
  }
}

/**
 * Rejects a command line that was written for an earlier release.
 * @throws StartError
 */
export function checkCommandLine({ name, profile, settings }: MemberConfig): void {
  const flag = settings?.experimentalFlag;
  if (flag !== undefined && !processRules(profile).hasExperimentalFlags)
    throw new StartError(
      `flag provided but not defined: -${flag}`,
      `replace the experimental flags with: play restart ${name} --stable-flags`,
    );
}

/** Member and cluster IDs, fixed when the data directory is created. */
export interface MemberIdentity {
  readonly self: NodeId;
  readonly clusterId: ClusterId;
}

/** Formats `--initial-cluster` as etcd does: sorted by name, with one entry per URL. */
const formatInitialCluster = (cluster: readonly InitialMember[]): string =>
  cluster
    .toSorted((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
    .flatMap(({ name, peerUrls }) => peerUrls.toSorted().map((url) => `${name}=${url}`))
    .join(',');

const sameUrls = (a: readonly string[], b: readonly string[]): boolean => {
  const sorted = b.toSorted();
  return a.length === b.length && a.toSorted().every((url, i) => url === sorted[i]);
};

/** @throws StartError */
function ownEntry(config: MemberConfig): InitialMember {
  const own = config.initialCluster.find(({ name }) => name === config.name);
  if (own === undefined)
    throw new StartError(
      `couldn't find local name "${config.name}" in the initial cluster configuration`,
    );
  return own;
}

/** @throws StartError */
function assertNoDuplicateUrls({ initialCluster }: MemberConfig): void {
  const urls = initialCluster.flatMap(({ peerUrls }) => peerUrls);
  if (new Set(urls).size < urls.length)
    throw new StartError(
      `initial cluster ${formatInitialCluster(initialCluster)} has duplicate url`,
    );
}

/**
 * Derives the identity of a member of a new cluster from `--initial-cluster`.
 * @throws StartError
 */
export function identityOfNew(
  config: MemberConfig,
  remote: RemoteCluster | undefined,
): MemberIdentity {
  const own = ownEntry(config);
  assertNoDuplicateUrls(config);
  if (!sameUrls(own.peerUrls, config.peerUrls))
    throw new StartError(formatUrlMismatch(config, own));
  const { initialClusterToken: token } = config;
  const ids = bootstrapMembers(config.initialCluster, token).map(({ id }) => id);
  const duplicate = ids.find((id, i) => ids.indexOf(id) !== i);
  if (duplicate !== undefined)
    throw new StartError(`member exists with identical ID ${formatId(duplicate)}`);
  const self = memberIdOf(own.peerUrls, token);
  // A member with published client URLs has run before. Starting it on an empty disk would lose its
  // votes (isMemberBootstrapped).
  const known = remote?.members.find(({ id }) => id === formatId(self));
  if (known !== undefined && known.clientUrls.length > 0)
    throw new StartError(`member ${formatId(self)} has already been bootstrapped`);
  return { self, clusterId: clusterIdOf(ids) };
}

function formatUrlMismatch(config: MemberConfig, own: InitialMember): string {
  const { name, peerUrls } = config;
  const advertised = peerUrls.toSorted();
  const missing = own.peerUrls
    .filter((url) => !advertised.includes(url))
    .map((url) => `${name}=${url}`);
  const unlisted = advertised.filter((url) => !own.peerUrls.includes(url));
  // etcd prints the advertised URLs in place of `--initial-cluster`.
  if (missing.length === 0 && hasCorrection(config, 'unlistedPeerUrl'))
    return `--initial-advertise-peer-urls has ${unlisted.join(',')} but missing from --initial-cluster=${formatInitialCluster([{ ...own, peerUrls }])}`;
  const extra = unlisted.map((url) => `${name}=${url}`);
  const resolved = `(resolved urls: "${advertised.join(',')}" != "${own.peerUrls.join(',')}")`;
  return missing.length > 0
    ? `--initial-cluster has ${missing.join(',')} but missing from --initial-advertise-peer-urls=${advertised.join(',')} ${resolved}`
    : `--initial-advertise-peer-urls has ${extra.join(',')} but missing from --initial-cluster=${own.peerUrls.map((url) => `${name}=${url}`).join(',')} ${resolved}`;
}

/**
 * Looks up a joining member's identity in the running cluster by its peer URLs.
 * @throws StartError
 */
export function identityOfJoining(
  config: MemberConfig,
  remote: RemoteCluster | undefined,
): MemberIdentity {
  const own = ownEntry(config);
  assertNoDuplicateUrls(config);
  if (remote === undefined)
    throw new StartError(
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
    );
  const refuse = (why: string): never => {
    throw new StartError(`error validating peerURLs ${formatRemoteCluster(remote)}: ${why}`);
  };
  if (remote.members.length !== config.initialCluster.length)
    return refuse('member count is unequal');
  const known = bootstrapMembers(config.initialCluster, config.initialClusterToken).map(
    ({ member }) => member.peerUrls,
  );
  for (const { id, peerUrls } of remote.members) {
    if (known.some((urls) => sameUrls(urls, peerUrls))) continue;
    const resolved = `(resolved urls: "${peerUrls.join(',')}" != "${known.at(-1)?.join(',') ?? ''}")`;
    return refuse(
      `PeerURLs: no match found for existing member (${id}, [${peerUrls.join(' ')}]), last resolver error ${resolved}`,
    );
  }
  const self = remote.members.find(({ peerUrls }) => sameUrls(peerUrls, own.peerUrls));
  return { self: nodeId(BigInt(`0x${self?.id ?? '0'}`)), clusterId: BigInt(`0x${remote.id}`) };
}

/** Formats a cluster like Go's %s. */
const formatRemoteCluster = ({ id, members }: RemoteCluster): string =>
  `{ClusterID:${id} Members:[${members.map(formatRemoteMember).join(' ')}] RemovedMemberIDs:[]}`;
const formatRemoteMember = ({ id, name, peerUrls, clientUrls, isLearner }: RemoteMember): string =>
  `&{ID:${id} RaftAttributes:{PeerURLs:[${peerUrls.join(' ')}] IsLearner:${isLearner}} Attributes:{Name:${name} ClientURLs:[${clientUrls.join(' ')}]}}`;
