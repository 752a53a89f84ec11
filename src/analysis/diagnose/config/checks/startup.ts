/** Settings with which a member does not start, whatever its peers do. */

import {
  advertisedUrls,
  clusterSize,
  clustersOf,
  isBootstrapping,
  isIp,
  isLocal,
  joinUrls,
  listedPeers,
  listenUrls,
  settingOf,
  usesDiscovery,
  type Url,
} from '#analysis/diagnose/config/addresses.ts';
import {
  eachMember,
  isSettled,
  quoteFlags,
  type Check,
} from '#analysis/diagnose/config/checks/problem.ts';
import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import { isBitnami } from '#analysis/diagnose/config/readers/container.ts';
import { removedSettingsOf, replacementValues } from '#analysis/diagnose/config/replacements.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { REMOVED_FLAGS } from '#terminal/etcd-flags/removed-flags.ts';
import { defaultClusterError } from '#terminal/etcd-flags/tolerated.ts';

const START_ERRORS = {
  conflict: /^conflicting environment variable/,
  timing: /should be at least as 5 times/,
  'host-name': /^expected IP in URL for binding/,
  'undefined-flag': /^flag provided but not defined/,
  'no-advertised-url': /^--advertise-client-urls is required/,
  'no-certificate': /^cannot listen on TLS|^TLS key\/cert/,
} as const;

/** etcd stops at the first unknown flag, so the advice also covers those that would follow. */
const undefinedFlagValues = (member: ConfiguredMember, flag = ''): Values =>
  REMOVED_FLAGS.has(flag) ? replacementValues(removedSettingsOf(member)) : {};

/** The mistakes behind Go's type errors. Each name is a placeholder that selects one fix. */
const WRONG_TYPES = {
  unquotedKey: /unmarshal (?:number|bool) .* of type (?:string|config\.\w+)$|up proxyFlag/,
  joinedKey: /unmarshal array .* of type string$/,
  listKey: / of type \[\]string$/,
  numberKey: /unmarshal string .* of type u?int\d*$/,
  booleanKey: / of type bool$/,
  durationKey: / of type time\.Duration$/,
};

function wrongTypeValues(message: string): Values {
  const [name] = Object.entries(WRONG_TYPES).find(([, pattern]) => pattern.test(message)) ?? [];
  const key = /\.([\w-]+) of type /.exec(message)?.[1] ?? 'proxy';
  return name === undefined ? {} : { [name]: key };
}

/** Reports one kind of error from etcd's validation, or all others. */
export const rejectedBy =
  (kind: keyof typeof START_ERRORS | 'other'): Check =>
  (members) =>
    members.flatMap((member) => {
      const error = member.startError ?? member.errorBefore36;
      if (error === undefined) return [];
      const { message, flags, evidence, variable } = error;
      const found = Object.entries(START_ERRORS).find(([, pattern]) => pattern.test(message));
      if ((found?.[0] ?? 'other') !== kind) return [];
      const [, election, heartbeat] = /\[(\d+)ms\] should be [^[]*\[(\d+)ms/.exec(message) ?? [];
      const isPeer = message.startsWith('cannot listen');
      const values = {
        error: message,
        flag: flags[0],
        variable,
        election,
        heartbeat,
        minimum: heartbeat === undefined ? undefined : 5 * Number(heartbeat),
        recommended: heartbeat === undefined ? undefined : Math.min(10 * Number(heartbeat), 50_000),
        certFlag: isPeer ? 'peer-cert-file' : 'cert-file',
        keyFlag: isPeer ? 'peer-key-file' : 'key-file',
        imageVersion: member.version,
        ...wrongTypeValues(message),
        ...(kind === 'undefined-flag' && undefinedFlagValues(member, flags[0])),
      };
      const isMissing = kind === 'no-certificate' || kind === 'no-advertised-url';
      const isCertain =
        error === member.startError && (!isMissing || member.process.hiddenSettings === 'none');
      return [{ member, evidence, values, isCertain }];
    });

/** A member that has started has data, and then etcd ignores `--initial-cluster`. */
const readsInitialCluster = (member: ConfiguredMember): boolean =>
  member.process.isRunning !== true && !usesDiscovery(member);

/** etcdserver/config.go, VerifyBootstrap. */
export const nameNotListed = eachMember((member) => {
  const name = settingOf(member, 'name', 'default');
  const peers = listedPeers(member);
  if (name === undefined || peers === undefined || !readsInitialCluster(member)) return undefined;
  if (peers.some((peer) => peer.name === name)) return undefined;
  const own = advertisedUrls(member, 'peer')?.[0]?.text;
  const listed = peers.find(({ url }) => own !== undefined && url?.text === own)?.name;
  const isSpaced = peers.some((peer) => peer.name.trim() === name);
  return {
    evidence: quoteFlags(member, 'name', 'initial-cluster'),
    values: {
      error: `couldn't find local name ${goQuote(name)} in the initial cluster configuration`,
      name,
      names: [...new Set(peers.map((peer) => peer.name.trim()))].join(', '),
      listedName: isSpaced ? undefined : listed,
      spacedName: isSpaced ? name : undefined,
    },
    isCertain: isSettled(member, 'name'),
  };
});

/** etcd compares the URLs after resolving host names, but it does not resolve `localhost`. */
function mayBeSame(member: ConfiguredMember, a: Url, b: Url): boolean {
  if (a.scheme !== b.scheme || a.port !== b.port) return false;
  if (a.host === b.host) return true;
  const hosts = [a.host, b.host];
  if (hosts.every(isIp) || hosts.some((host) => host === 'localhost' || host === '0.0.0.0'))
    return false;
  const { container } = member.process;
  const isForeign = (host: string): boolean =>
    listedPeers(member)?.some(
      ({ name, url }) => name !== member.name && url?.host === host && url.port === a.port,
    ) === true ||
    (container?.networkNames !== undefined &&
      !host.includes('.') &&
      !container.names.includes(host));
  return !hosts.some(isForeign);
}

/** etcdserver/config.go, advertiseMatchesCluster. A member that joins skips this check. */
export const peerUrlNotListed = eachMember((member) => {
  const advertised = advertisedUrls(member, 'peer');
  const name = settingOf(member, 'name', 'default');
  if (
    advertised === undefined ||
    name === undefined ||
    !readsInitialCluster(member) ||
    isBootstrapping(member) !== true
  )
    return undefined;
  const evidence = quoteFlags(member, 'initial-advertise-peer-urls', 'initial-cluster');
  const isCertain = isSettled(member, 'name', 'initial-advertise-peer-urls', 'initial-cluster');
  const values = { name, advertised: joinUrls(advertised) };
  if (settingOf(member, 'initial-cluster', '') === '') {
    const error = defaultClusterError({ name, peerUrls: advertised.map(({ text }) => text) });
    return error === undefined
      ? undefined
      : { evidence, isCertain, values: { ...values, error, listed: 'http://localhost:2380' } };
  }
  const listed =
    listedPeers(member)
      ?.filter((peer) => peer.name === name)
      .map(({ url }) => url) ?? [];
  if (listed.length === 0 || !listed.every((url) => url !== undefined)) return undefined;
  const missing = listed.filter((url) => !advertised.some((own) => mayBeSame(member, own, url)));
  if (missing.length === 0 && listed.length === advertised.length) return undefined;
  const unlisted = advertised.filter((own) => !listed.some(({ text }) => text === own.text));
  const error =
    missing.length === 0
      ? `--initial-advertise-peer-urls has ${joinUrls(unlisted)} but missing from --initial-cluster=${advertised
          .map(({ text }) => `${name}=${text}`)
          .toSorted()
          .join(',')}`
      : `--initial-cluster has ${missing.map(({ text }) => `${name}=${text}`).join(',')} but missing from --initial-advertise-peer-urls=${values.advertised}`;
  return { evidence, isCertain, values: { ...values, error, listed: joinUrls(listed) } };
});

/** etcdserver/config.go, CheckDuplicateURL. */
export const duplicatePeerUrl = eachMember((member) => {
  const urls = listedPeers(member)?.flatMap(({ url }) => url?.text ?? []) ?? [];
  const url = urls.find((one, index) => urls.indexOf(one) < index);
  if (url === undefined || !readsInitialCluster(member)) return undefined;
  const error = `initial cluster ${member.flags['initial-cluster'] ?? url} has duplicate url`;
  return { evidence: quoteFlags(member, 'initial-cluster'), values: { url, error } };
});

/** A listener on a peer's address is left over from copying that peer's file. */
export const foreignListener = eachMember((member) => {
  const peers = listedPeers(member) ?? [];
  const own = peers.filter(({ name }) => name === member.name).map(({ url }) => url?.host);
  if (own.length === 0 || !own.every((host) => host !== undefined && isIp(host) && !isLocal(host)))
    return undefined;
  for (const side of ['peer', 'client'] as const)
    for (const { host, port } of listenUrls(member, side) ?? []) {
      const peer = peers.find(({ url }) => url?.host === host)?.name;
      if (peer === undefined || isLocal(host) || own.includes(host)) continue;
      const error = `listen tcp ${host}:${port}: bind: cannot assign requested address`;
      const flag = `listen-${side}-urls`;
      return {
        evidence: quoteFlags(member, flag, 'initial-cluster'),
        values: { error, flag, peer, host, ownHost: own[0] },
      };
    }
  return undefined;
});

/** The start script of Bitnami's image exits unless one of these variables is set. */
export const bitnamiPassword = eachMember((member) => {
  const { container, env, args, configFile } = member.process;
  const isSet = ['ALLOW_NONE_AUTHENTICATION', 'ETCD_ROOT_PASSWORD', 'ETCD_ROOT_PASSWORD_FILE'].some(
    (name) => env.has(name),
  );
  if (
    !isBitnami(container) ||
    isSet ||
    member.isPartial ||
    args.length > 0 ||
    configFile !== undefined
  )
    return undefined;
  return {
    evidence: quoteFlags(member),
    values: { error: 'The ETCD_ROOT_PASSWORD environment variable is empty or not set' },
  };
});

/** Files of a running cluster often say `existing`, so only files that create one count. */
export const nothingToJoin: Check = (members) =>
  clustersOf(members).flatMap((cluster) => {
    const isStuck = cluster.every(
      (member) =>
        isBootstrapping(member) === false &&
        member.process.isFresh === true &&
        clusterSize(member) === cluster.length,
    );
    const evidence = cluster.flatMap((member) => quoteFlags(member, 'initial-cluster-state'));
    const error =
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
    return isStuck ? [{ member: undefined, evidence, values: { error }, isCertain: false }] : [];
  });
