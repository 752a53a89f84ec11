/**
 * The commands and entry point of the v2 etcdctl (`ETCDCTL_API=2`). It shares its runner with the
 * v3 etcdctl.
 */

import type { ProgramStart } from '#terminal/program.ts';
import type { Phase } from '#terminal/etcdctl/command.ts';
import type { Launch } from '#terminal/etcdctl/connection/run-state.ts';
import { stop, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';
import { authCommands } from '#terminal/etcdctl-v2/auth.ts';
import {
  resolveV2,
  type V2App,
  type V2Command,
  type V2Invocation,
} from '#terminal/etcdctl-v2/cli.ts';
import type { V2Flag } from '#terminal/etcdctl-v2/cli-flags.ts';
import { keyCommands } from '#terminal/etcdctl-v2/keys.ts';
import { healthCommand, healthPhases, memberCommand } from '#terminal/etcdctl-v2/members.ts';
import { watchCommands, watchPhases } from '#terminal/etcdctl-v2/watch.ts';

const text = (names: readonly string[], usage: string, fallback = '', env?: string): V2Flag => ({
  names,
  type: 'string',
  fallback,
  usage,
  ...(env === undefined ? {} : { env }),
});
const on = (names: readonly string[], usage: string): V2Flag => ({
  names,
  type: 'bool',
  fallback: 'false',
  usage,
});

export const V2_GLOBALS: readonly V2Flag[] = [
  on(['debug'], 'show each request as a curl command'),
  on(['no-sync'], 'use only the given endpoints, not the advertised client URLs'),
  text(['output', 'o'], 'output format: simple, extended or json', 'simple'),
  text(
    ['discovery-srv', 'D'],
    'discover endpoints from SRV records (not available here)',
    '',
    'ETCDCTL_DISCOVERY_SRV',
  ),
  on(['insecure-discovery'], 'accepted but ignored'),
  text(['peers', 'C'], 'deprecated alias of --endpoints', '', 'ETCDCTL_PEERS'),
  text(['endpoint'], 'deprecated alias of --endpoints', '', 'ETCDCTL_ENDPOINT'),
  text(
    ['endpoints'],
    'URLs of members, separated by commas (default: "http://127.0.0.1:2379,http://127.0.0.1:4001")',
    '',
    'ETCDCTL_ENDPOINTS',
  ),
  text(['cert-file'], 'TLS client certificate file', '', 'ETCDCTL_CERT_FILE'),
  text(['key-file'], 'private key file for --cert-file', '', 'ETCDCTL_KEY_FILE'),
  text(['ca-file'], 'CA file for verifying server certificates', '', 'ETCDCTL_CA_FILE'),
  text(
    ['username', 'u'],
    'authenticate as name[:password]; prompts for a missing password',
    '',
    'ETCDCTL_USERNAME',
  ),
  {
    names: ['timeout'],
    type: 'duration',
    fallback: '2s',
    usage: 'time limit for a member to start responding',
  },
  {
    names: ['total-timeout'],
    type: 'duration',
    fallback: '5s',
    usage: 'time limit for any command except a watch',
  },
];

/**
 * Always fails. The real command copies a member's files, but member disks are not part of this
 * file system.
 */
function* backup(ctx: ScriptContext): Script {
  yield* [];
  const dir = ctx.flags['data-dir'];
  const path = typeof dir === 'string' && dir !== '' ? `${dir}/member` : 'member';
  return stop(
    1,
    `open ${path}/snap: no such file or directory\netcdctl backup copies a stopped member's files. Here, \`ETCDCTL_API=3 etcdctl snapshot save FILE\` does the same for the keys of v3.\n`,
  );
}

const backupCommand: V2Command = {
  name: 'backup',
  use: '',
  short: 'copies the files of a stopped member',
  flags: [
    text(['data-dir'], 'source data directory'),
    text(['wal-dir'], 'source WAL directory, if separate'),
    text(['backup-dir'], 'destination directory'),
    text(['backup-wal-dir'], 'destination WAL directory, if separate'),
    on(['with-v3'], 'include the v3 keys'),
  ],
  run: backup,
};

const COMMANDS: readonly V2Command[] = [
  backupCommand,
  healthCommand,
  ...keyCommands,
  ...watchCommands,
  memberCommand,
  ...authCommands,
];

function phases(
  commands: readonly V2Command[],
  prefix: string,
): readonly (readonly [string, Phase])[] {
  return commands.flatMap((c) => [
    ...(c.run === undefined ? [] : [[`${prefix} ${c.name}`, c.run] as const]),
    ...phases(c.children ?? [], `${prefix} ${c.name}`),
  ]);
}

/** All phases of the v2 etcdctl by name. Names start with `v2`. */
export const V2_PHASES: ReadonlyMap<string, Phase> = new Map<string, Phase>([
  ...phases(COMMANDS, 'v2'),
  ...Object.entries(watchPhases),
  ...Object.entries(healthPhases),
]);

/** The result of parsing a v2 command line: a command to launch or output to print. */
export type V2Start =
  | { readonly type: 'launch'; readonly launch: Launch }
  | {
      readonly type: 'say';
      readonly stdout: string;
      readonly stderr: string;
      readonly code: number;
    };

/** Parses the v2 etcdctl's arguments without running the command. */
export const resolveEtcdctlV2 = (args: readonly string[]): V2Invocation =>
  resolveV2({ commands: COMMANDS, globals: V2_GLOBALS, version: '' }, args, {});

/** @param version The release, such as 3.4.23. */
export function startV2(start: ProgramStart, version: string): V2Start {
  const app: V2App = { commands: COMMANDS, globals: V2_GLOBALS, version };
  const found = resolveV2(app, start.argv.slice(1), start.env);
  if (found.type === 'say') return found;
  const { path, args, flags, globals } = found;
  return {
    type: 'launch',
    launch: {
      start,
      phase: ['v2', ...path].join(' '),
      args,
      flags: { ...globals, ...flags },
      changed: [],
      dash: -1,
      endpoints: [],
      timeoutMicros: 0,
    },
  };
}
