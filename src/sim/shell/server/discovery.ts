/**
 * How a member that is started in a shell finds the others of its cluster: by a URL where they write themselves down,
 * or by records of the name service.
 */

import { HOME, resolvePath } from '#terminal/file-request.ts';
import { lookUpService, ZONE_FILE, ZONE_HINT } from '#terminal/dns-zone.ts';
import type { LaunchFlags, LaunchMember } from '#terminal/launch.ts';
import { JOIN, type DiscoveryWord } from '#terminal/discovery-program.ts';
import type { Discovery, Registry } from '#terminal/etcd-flags/discovery-flags.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { formatId, memberIdOf } from '#etcd/server/contract/ids.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { urlAt } from '#sim/state/endpoint.ts';
import type { Files } from '#sim/state/files.ts';

/** What a search comes to. `lines` are the process's log, `notes` the playground's own words. */
export type Search =
  | { readonly type: 'found'; readonly lines: readonly ServerLine[]; readonly flags: LaunchFlags }
  | { readonly type: 'failed'; readonly lines: readonly ServerLine[]; readonly notes: string };

/** Words of the program that asks a registry. */
export function joinWords(flags: LaunchFlags, { token, endpoints }: Registry): readonly string[] {
  const peerUrls = flags.peerUrls ?? [];
  return [
    'etcd',
    JOIN,
    token,
    formatId(memberIdOf(peerUrls, token)),
    peerUrls.map((peer) => `${flags.name}=${peer}`).join(','),
    ...(endpoints === undefined ? [] : [endpoints]),
  ];
}

/** `a=http://…,b=http://…`; a name may come more than once. */
function clusterOf(text: string): readonly LaunchMember[] {
  const urls = new Map<string, string[]>();
  for (const pair of text.split(',')) {
    const [name = '', url = ''] = pair.split(/=(.*)/s);
    urls.set(name, [...(urls.get(name) ?? []), url]);
  }
  return Array.from(urls, ([name, peerUrls]) => ({ name, peerUrls }));
}

/** A cluster of whom a registry told, with the token under which it stands there. */
export const joined = (flags: LaunchFlags, token: string, cluster: string): LaunchFlags => ({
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

/** What etcd says of a registry that did not lead to a cluster. */
export function joinFailure(
  flags: LaunchFlags,
  { token: name, endpoints, fallback }: Registry,
  reason: string,
): Search {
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

/** One line of what the program says. */
export const wordOf = (text: string): DiscoveryWord | undefined => {
  try {
    return JSON.parse(text) as DiscoveryWord; // the program writes nothing else
  } catch {
    return undefined; // what a program says that could not be started
  }
};

interface Records {
  readonly found: readonly string[];
  readonly error: string | undefined;
}

/** Members by the records of one service. Who listens at an address of one's own is oneself, others are numbered. */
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

/** Looks into the name service. */
export function searchRecords(
  flags: LaunchFlags,
  { domain, service }: Extract<Discovery, { readonly type: 'srv' }>,
  files: Files,
): Search {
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
  const refuse = (why: string): Search => {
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
