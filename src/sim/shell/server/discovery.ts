/**
 * Cluster discovery for a member started from the shell, through either a discovery URL or DNS SRV
 * records.
 */

import { HOME, resolvePath } from '#terminal/file-request.ts';
import { lookUpService, ZONE_FILE, ZONE_HINT } from '#terminal/dns-zone.ts';
import type { LaunchFlags, LaunchMember } from '#terminal/launch.ts';
import { JOIN_SUBCOMMAND, type DiscoveryOutput } from '#terminal/discovery-program.ts';
import type { Discovery, Registry } from '#terminal/etcd-flags/discovery-flags.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { formatId, memberIdOf } from '#etcd/server/contract/ids.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { urlAt } from '#sim/state/endpoint.ts';
import type { Files } from '#sim/state/files.ts';

/**
 * The outcome of discovery. `lines` is the process log, and `notes` holds the playground's own
 * messages.
 */
export type DiscoveryOutcome =
  | { readonly type: 'found'; readonly lines: readonly ServerLine[]; readonly flags: LaunchFlags }
  | { readonly type: 'failed'; readonly lines: readonly ServerLine[]; readonly notes: string };

/** Returns the command line of the program that queries the discovery registry. */
export function discoveryCommandLine(
  flags: LaunchFlags,
  { token, endpoints }: Registry,
): readonly string[] {
  const peerUrls = flags.peerUrls ?? [];
  return [
    'etcd',
    JOIN_SUBCOMMAND,
    token,
    formatId(memberIdOf(peerUrls, token)),
    peerUrls.map((peer) => `${flags.name}=${peer}`).join(','),
    ...(endpoints === undefined ? [] : [endpoints]),
  ];
}

/** Parses `a=http://…,b=http://…`. A name may appear more than once. */
function clusterOf(text: string): readonly LaunchMember[] {
  const urls = new Map<string, string[]>();
  for (const pair of text.split(',')) {
    const [name = '', url = ''] = pair.split(/=(.*)/s);
    urls.set(name, [...(urls.get(name) ?? []), url]);
  }
  return Array.from(urls, ([name, peerUrls]) => ({ name, peerUrls }));
}

/** Returns `flags` with the initial cluster and token obtained from the registry. */
export const withDiscoveredCluster = (
  flags: LaunchFlags,
  token: string,
  cluster: string,
): LaunchFlags => ({
  ...flags,
  initialCluster: clusterOf(cluster),
  initialClusterToken: token,
});

const line = (
  level: ServerLine['level'],
  message: string,
  fields: Readonly<Record<string, Serializable>> = {},
): ServerLine => ({
  level,
  message,
  fields,
});

/** Builds the log lines that etcd writes when registry discovery fails. */
export function joinFailure(
  flags: LaunchFlags,
  { token: name, endpoints, fallback }: Registry,
  reason: string,
): DiscoveryOutcome {
  const error = `failed to join discovery cluster (${reason})`;
  if (reason === 'discovery: cluster is full' && fallback === 'proxy')
    return {
      type: 'failed',
      lines: [
        line('warn', 'discovery cluster is full, falling back to proxy', {
          'fallback-proxy': fallback,
          error,
        }),
      ],
      notes: '# there are no proxies here: clients reach every member directly\n',
    };
  const begun = line('warn', 'failed to start etcd', { error });
  const token = { 'discovery-token': endpoints === undefined ? name : '' };
  const lines =
    reason === 'discovery: found duplicate id'
      ? [
          begun,
          line('warn', 'member has been registered with discovery service', {
            name: flags.name,
            ...token,
            error: reason,
          }),
          line('warn', 'but could not find valid cluster configuration', {
            'data-dir': flags.dataDir ?? '',
          }),
          line('warn', 'check data dir if previous bootstrap succeeded'),
          line('warn', 'or use a new discovery token if previous bootstrap failed'),
        ]
      : [
          begun,
          line('warn', 'failed to bootstrap; discovery token was already used', {
            ...token,
            error,
          }),
          line('warn', 'do not reuse discovery token; generate a new one to bootstrap a cluster'),
        ];
  return { type: 'failed', lines, notes: '' };
}

/** Parses one line of the discovery program's output. */
export const parseDiscoveryLine = (text: string): DiscoveryOutput | undefined => {
  try {
    return JSON.parse(text) as DiscoveryOutput; // The program writes only this type.
  } catch {
    return undefined; // A program that failed to start prints plain text.
  }
};

interface Records {
  readonly found: readonly string[];
  readonly error: string | undefined;
}

/**
 * Lists the members in one service's SRV records. A record that matches a local address gets this
 * member's name, and the others are numbered.
 */
function records(
  flags: LaunchFlags,
  zone: string,
  domain: string,
  { scheme, service }: Readonly<Record<'scheme' | 'service', string>>,
): Records {
  const all = lookUpService(zone, service, domain);
  if (typeof all === 'string')
    return { found: [], error: `error querying DNS SRV records for _${service} ${all}` };
  const { listenPeerUrls = [], peerUrls = [] } = flags;
  const places = { listenClientUrls: [], clientUrls: [], listenPeerUrls, peerUrls };
  let others = 0;
  const found = all.map(({ target, port }) => {
    const host = `${target.replace(/\.$/, '')}:${port}`;
    const isSelf =
      urlAt(places, host) !== undefined || urlAt(places, `127.0.0.1:${port}`) !== undefined;
    return `${isSelf ? flags.name : others++}=${scheme}://${host}`;
  });
  return { found, error: undefined };
}

/** Discovers the cluster from DNS SRV records. */
export function discoverFromSrv(
  flags: LaunchFlags,
  { domain, service }: Extract<Discovery, { readonly type: 'srv' }>,
  files: Files,
): DiscoveryOutcome {
  const file = files.do({ type: 'read', path: resolvePath(ZONE_FILE, HOME) });
  const zone = file.type === 'data' ? fromUtf8(file.data) : '';
  const suffix = service === '' ? '' : `-${service}`;
  const lines: ServerLine[] = [];
  const found: string[] = [];
  const errors: string[] = [];
  for (const [scheme, name] of [
    ['https', 'etcd-server-ssl'],
    ['http', 'etcd-server'],
  ] as const) {
    const result = records(flags, zone, domain, { scheme, service: `${name}${suffix}` });
    found.push(...result.found);
    if (result.error !== undefined) errors.push(result.error);
    lines.push(
      line('info', `get cluster for ${name} SRV`, {
        'service-scheme': scheme,
        'service-name': `${name}${suffix}`,
        'server-name': flags.name,
        'discovery-srv': domain,
        'advertise-peer-urls': flags.peerUrls ?? [],
        'found-cluster': result.found,
        ...(result.error === undefined ? {} : { error: result.error }),
      }),
    );
  }
  const error = errors.join('; ');
  if (error !== '') lines.push(line('warn', 'failed to resolve during SRV discovery', { error }));
  const refuse = (why: string): DiscoveryOutcome => {
    const fields = { error: `error setting up initial cluster: ${why}` };
    const ends = [
      line('warn', 'failed to start etcd', fields),
      line('fatal', 'discovery failed', fields),
    ];
    return {
      type: 'failed',
      lines: [...lines, ...ends],
      notes: file.type === 'data' ? '' : ZONE_HINT,
    };
  };
  if (found.length === 0) return refuse(error);
  for (const node of found)
    lines.push(line('info', 'got bootstrap from DNS for etcd-server', { node }));
  const initialCluster = clusterOf(found.join(','));
  if (!initialCluster.some(({ name }) => name === flags.name))
    return refuse(`cannot find local etcd member "${flags.name}" in SRV records`);
  return { type: 'found', lines, flags: { ...flags, initialCluster } };
}
