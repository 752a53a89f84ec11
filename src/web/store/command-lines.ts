/**
 * Builds the shell commands behind UI actions. The page changes the cluster only through shell
 * commands.
 */

import { endpointOf } from '#base/text/member-urls.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import type { RequestInput } from '#protocol/panel-request.ts';

/** Builds the command that points a shell's etcdctl at these client URLs. */
export const endpointsLine = (clientUrls: readonly string[]): string =>
  `export ETCDCTL_ENDPOINTS=${clientUrls.map(endpointOf).join(',')}`;

/** Returns the `--endpoints` flag for client URLs, or nothing if they are etcdctl's default. */
function endpointFlag(...clientUrls: readonly string[]): readonly string[] {
  const hosts = clientUrls.map(endpointOf).join(',');
  return ['', '127.0.0.1:2379', 'localhost:2379'].includes(hosts) ? [] : [`--endpoints=${hosts}`];
}

/** Returns whether a command's `--endpoints` flag names an endpoint other than `clientUrl`. */
export function hasOtherEndpoint(line: string, clientUrl: string): boolean {
  const endpoints = /--endpoints[= ]['"]?([^\s'"]+)/.exec(line)?.[1]?.split(',') ?? [];
  return endpoints.some((one) => endpointOf(one) !== endpointOf(clientUrl));
}

/** Starts every etcdctl command. `login` is `NAME:PASSWORD`, or empty for no user. */
const etcdctlHead = (clientUrls: readonly string[], login: string): readonly string[] => [
  'etcdctl',
  ...endpointFlag(...clientUrls),
  ...(login === '' ? [] : [`--user=${quoteWord(login)}`]),
];

export type LoginRequest = RequestInput & { readonly login?: string };

/** Returns the flags for the options of the request form. */
export const optionFlags = (input: RequestInput): readonly string[] => [
  ...(input.method !== 'put' && input.prefix ? ['--prefix'] : []),
  ...(input.method === 'get' && input.serializable === true ? ['--consistency=s'] : []),
];

/** Builds the etcdctl command that sends a request to the first of `clientUrls` that is up. */
export function requestLine(input: LoginRequest, ...clientUrls: readonly string[]): string {
  const head = [...etcdctlHead(clientUrls, input.login ?? ''), input.method];
  const words = input.method === 'put' ? [input.key, input.value] : [input.key];
  const quoted = words.map((word) => (word === '' ? "''" : quoteWord(word)));
  const flags = [
    ...optionFlags(input),
    // The default output format omits the revisions of events.
    ...(input.method === 'watch' ? ['-w', 'json'] : []),
  ];
  if (!words.some((word) => word.startsWith('-'))) return [...head, ...quoted, ...flags].join(' ');
  // `watch` runs the words after `--` as a command.
  if (input.method === 'watch')
    return [`ETCDCTL_WATCH_KEY=${quoteWord(input.key)}`, ...head, ...flags].join(' ');
  return [...head, ...flags, '--', ...quoted].join(' ');
}

/** Builds `play VERB MEMBER`. */
export function memberLine(
  verb: 'kill' | 'restart' | 'freeze' | 'thaw' | 'isolate' | 'timeout' | 'wipe',
  member: string,
): string {
  return `play ${verb} ${member}`;
}

/** Builds a command such as `play link A > B --cut`, using `<>` for both directions. */
export function linkLine(from: string, to: string, way: 'one' | 'both', setting: string): string {
  return `play link ${from} ${way === 'one' ? '>' : '<>'} ${to} ${setting}`;
}

/** Builds `play partition a,b / c`, separating the chosen members from the rest. */
export function partitionLine(chosen: readonly string[], all: readonly string[]): string {
  const rest = all.filter((name) => !chosen.includes(name));
  return `play partition ${all.filter((name) => chosen.includes(name)).join(',')} / ${rest.join(',')}`;
}

/** Options for a new cluster. Undefined values keep etcd's defaults. */
export interface NewClusterInput {
  readonly nodes: number;
  readonly seed: number | undefined;
  /** Stands for all of `PAPER_CLUSTER`. */
  readonly preset?: 'paper' | undefined;
  readonly profile?: string | undefined;
  readonly preVote?: boolean | undefined;
  readonly checkQuorum?: boolean | undefined;
  readonly enableV2?: boolean | undefined;
  readonly storage?: 'sync' | 'async' | undefined;
  readonly snapshotCount?: number | undefined;
  /** Raw user input, such as `20ms..80ms`. */
  readonly latency?: string | undefined;
}

/** Builds `play new --nodes N …`, including only the options that are set. */
export function newClusterLine(input: NewClusterInput): string {
  const flags: readonly (readonly [string, string | number | boolean | undefined])[] = [
    ['nodes', input.nodes],
    ['seed', input.seed],
    ['profile', input.profile],
    ['prevote', input.preVote],
    ['check-quorum', input.checkQuorum],
    ['enable-v2', input.enableV2],
    ['storage', input.storage],
    ['snapshot-count', input.snapshotCount],
    ['latency', input.latency === undefined ? undefined : quoteWord(input.latency)],
  ];
  return flags.reduce(
    (line, [name, value]) =>
      value === undefined
        ? line
        : `${line} --${name}${typeof value === 'boolean' ? `=${value}` : ` ${value}`}`,
    input.preset === undefined ? 'play new' : 'play new --paper',
  );
}

/** Builds an etcdctl command for `clientUrls`. `words` are used verbatim, without quoting. */
export function etcdctlLine(
  clientUrls: readonly string[],
  words: readonly string[],
  login: string,
): string {
  return [...etcdctlHead(clientUrls, login), ...words].join(' ');
}
