/** Works out how the cluster is run. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { latest } from '#analysis/diagnose/facts/starts.ts';
import type { Candidate } from '#analysis/diagnose/rank-findings.ts';
import { UNUSABLE_DATA } from '#analysis/findings/cause.ts';
import type { KnownMember, Values } from '#analysis/findings/diagnosis.ts';
import { isManaged, releaseOrder, type Platform, type Setup } from '#analysis/findings/setup.ts';
import { parseInitialCluster } from '#analysis/logs/messages/identity.ts';
import { CONFIGURATION_SWITCHED, hexIds } from '#analysis/logs/messages/raft.ts';

/** The address of a pod behind a headless Service. */
const POD_ADDRESS = /\.svc[.:]|-headless[.:]/;

export const hasFormat = ({ files }: Facts, ...names: readonly string[]): boolean =>
  files.some(({ formats }) => formats.some((format) => names.includes(format)));

function detectPlatform(facts: Facts): Platform {
  const { platformSigns, configured, members } = facts;
  const managed = platformSigns.platforms.find(isManaged);
  if (managed !== undefined) return managed;
  const isStatefulSet =
    configured.some(({ process }) => process.statefulSet !== undefined) ||
    members.some(({ peerUrls }) => peerUrls.some((url) => POD_ADDRESS.test(url)));
  if (isStatefulSet) return 'controller';
  const compose = hasFormat(facts, 'Compose', 'Docker Compose') ? (['compose'] as const) : [];
  // Other tools also put an address before each line, so any other sign comes first.
  const fallback = hasFormat(facts, 'talosctl') ? 'talos' : 'unknown';
  // With conflicting signs, such as a systemd unit that uses kubeadm's certificates, do not guess.
  const [only = fallback, other] = [...platformSigns.platforms, ...compose];
  return other === undefined ? only : 'unknown';
}

function detectTls({ members }: Facts, platform: Platform): Setup['tls'] {
  const urls = members.flatMap(({ clientUrls }) => clientUrls.slice(0, 1));
  const hasCertificate = members.some(({ flags }) => flags['cert-file'] !== undefined);
  const isAlwaysSecure = ['kubeadm', 'k3s', 'rke2', 'talos'].includes(platform);
  const isSecure =
    urls.length > 0
      ? urls.some((url) => url.startsWith('https:'))
      : hasCertificate || isAlwaysSecure;
  if (!isSecure) return 'none';
  // etcd asks for a client certificate whenever it has a CA.
  const hasCa = members.some(({ flags }) => flags['trusted-ca-file'] !== undefined);
  return hasCertificate && !hasCa ? 'server' : 'mutual';
}

/** Returns the WAL directory of a member, unless it moves with the `member` directory. */
export function separateWalDir({ flags }: KnownMember): string | undefined {
  const path = flags['wal-dir']?.replace(/\/$/, '');
  return path === '' || path?.endsWith('/member/wal') === true ? undefined : path;
}

interface Membership {
  readonly voters: readonly string[];
  readonly hasLearner: boolean;
}

/** Returns the membership in the last member list, or else in the last Raft configuration. */
export function lastMembership(facts: Facts): Membership | undefined {
  const listed = facts.status.memberLists.at(-1);
  if (listed !== undefined) {
    const voters = listed.filter(({ isLearner }) => isLearner !== true).map(({ id }) => id);
    return { voters, hasLearner: voters.length < listed.length };
  }
  // A member that replays its log starts from an empty configuration, and may crash right there.
  const logged = facts
    .occurrences(CONFIGURATION_SWITCHED)
    .filter(({ values }) => hexIds(values['voters'] ?? '').length > 0);
  const { voters, learners } = latest(logged)?.values ?? {};
  if (voters === undefined) return undefined;
  return { voters: hexIds(voters), hasLearner: learners !== undefined };
}

/** Returns how many members the cluster has, if they are all voters and include every known one. */
function sizeOf(members: readonly KnownMember[], last: Membership | undefined): number | undefined {
  if (last === undefined) {
    // Both must agree, because the second member to join a larger cluster also lists two.
    const listsTwo = ({ flags }: KnownMember): boolean =>
      parseInitialCluster(flags['initial-cluster']).length === 2;
    return members.length === 2 && members.every(listsTwo) ? 2 : undefined;
  }
  const { voters, hasLearner } = last;
  // If the damaged member has been removed already, those that remain have a quorum.
  const areAll = members.every(({ id }) => id === undefined || voters.includes(id));
  return areAll && !hasLearner && members.length <= voters.length ? voters.length : undefined;
}

function hasLostMajority(
  members: readonly KnownMember[],
  last: Membership | undefined,
  found: readonly Candidate[],
): boolean {
  // Members that started a new cluster have a quorum, and may have acknowledged writes.
  const failed = new Set(
    found.flatMap(({ rule, member }) =>
      UNUSABLE_DATA.includes(rule.cause) && rule.id !== 'restarted-empty' ? [member] : [],
    ),
  );
  return failed.size > 1 && 2 * failed.size >= Math.max(members.length, last?.voters.length ?? 0);
}

export function detectSetup(facts: Facts, found: readonly Candidate[]): Setup {
  const { members, files, configured } = facts;
  const last = lastMembership(facts);
  const size = sizeOf(members, last);
  const platform = detectPlatform(facts);
  const [version] = [...members, ...files, ...configured]
    .flatMap((one) => (Number.isNaN(releaseOrder(one.version)) ? [] : (one.version ?? [])))
    .toSorted((a, b) => releaseOrder(a) - releaseOrder(b));
  return {
    platform,
    version,
    tls: detectTls(facts, platform),
    hasWalDir: members.some((member) => separateWalDir(member) !== undefined),
    isOnlyMember: size === 1,
    isPair: size === 2,
    hasLostMajority: hasLostMajority(members, last, found),
    history: 'unknown',
  };
}

const rancherFiles = (program: string): string[] =>
  ['server-ca.crt', 'client.crt', 'client.key'].map(
    (file) => `/var/lib/rancher/${program}/server/tls/etcd/${file}`,
  );

const CLIENT_FILES: Partial<Record<Platform, readonly string[]>> = {
  k3s: rancherFiles('k3s'),
  rke2: rancherFiles('rke2'),
  kubeadm: ['ca.crt', 'server.crt', 'server.key'].map((file) => `/etc/kubernetes/pki/etcd/${file}`),
};

/** Returns the files with which etcdctl can connect from a member's machine. */
export function clientFiles(members: readonly KnownMember[], { platform }: Setup): Values {
  const flags = members.find((one) => one.flags['cert-file'] !== undefined)?.flags;
  const [clientCaFile, clientCertFile, clientKeyFile] =
    flags === undefined
      ? (CLIENT_FILES[platform] ?? [])
      : [flags['trusted-ca-file'], flags['cert-file'], flags['key-file']];
  return { clientCaFile, clientCertFile, clientKeyFile };
}

const LOG_SOURCES: Readonly<Record<Platform, Values>> = {
  systemd: { logUnit: 'etcd' },
  k3s: { logUnit: 'k3s' },
  rke2: { logUnit: 'rke2-server', logPod: 'etcd' },
  kubeadm: { logPod: 'etcd' },
  openshift: { logPod: 'etcd' },
  talos: { logService: 'etcd' },
  compose: {},
  controller: {},
  unknown: { logUnit: 'etcd', logPod: 'etcd' },
};

/** Returns where etcd's log may be. The steps for other places are left out. */
export function logSources({ platform }: Setup, units: readonly string[]): Values {
  // Units with other names may run a tool, such as a backup.
  const [logUnit, other] = units.filter((unit) => /^etcd(?:\d|-member|-events)?$/.test(unit));
  const isKnown = platform === 'systemd' && logUnit !== undefined && other === undefined;
  return { ...LOG_SOURCES[platform], ...(isKnown && { logUnit }) };
}
