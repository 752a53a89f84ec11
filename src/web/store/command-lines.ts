/**
 * Builds the shell commands behind UI actions. The page changes the cluster only through shell
 * commands.
 */

import { endpointOf } from '#base/text/member-urls.ts';
import { quoteWord } from '#base/text/shell-quote.ts';

/** Builds the command that points a shell's etcdctl at these client URLs. */
export const endpointsLine = (clientUrls: readonly string[]): string =>
  `export ETCDCTL_ENDPOINTS=${clientUrls.map(endpointOf).join(',')}`;

/** Returns the `--endpoints` flag for a client URL, or nothing if it is etcdctl's default. */
function endpointFlag(clientUrl: string): readonly string[] {
  const host = endpointOf(clientUrl);
  return host === '127.0.0.1:2379' || host === 'localhost:2379' ? [] : [`--endpoints=${host}`];
}

/**
 * Input from the request form. `prefix` makes get, delete and watch apply to all keys that start
 * with `key`.
 */
export type RequestInput =
  | { readonly method: 'put'; readonly key: string; readonly value: string }
  | { readonly method: 'get' | 'del' | 'watch'; readonly key: string; readonly prefix: boolean };

/** Builds the etcdctl command that sends a request to `clientUrl`. */
export function requestLine(input: RequestInput, clientUrl: string): string {
  const head = ['etcdctl', ...endpointFlag(clientUrl), input.method];
  const dashed =
    input.key.startsWith('-') || (input.method === 'put' && input.value.startsWith('-'));
  const prefix = input.method !== 'put' && input.prefix ? ['--prefix'] : [];
  // `watch` runs the words after `--` as a command.
  if (dashed && input.method === 'watch')
    return [`ETCDCTL_WATCH_KEY=${quoteWord(input.key)}`, ...head, ...prefix].join(' ');
  const flags = [...prefix, ...(dashed ? ['--'] : [])];
  const words = input.method === 'put' ? [input.key, input.value] : [input.key];
  return [...head, ...flags, ...words.map((word) => (word === '' ? "''" : quoteWord(word)))].join(
    ' ',
  );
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
    'play new',
  );
}

/** Builds an etcdctl command for `clientUrl`. `words` are used verbatim, without quoting. */
export function etcdctlLine(clientUrl: string, words: readonly string[]): string {
  return ['etcdctl', ...endpointFlag(clientUrl), ...words].join(' ');
}
