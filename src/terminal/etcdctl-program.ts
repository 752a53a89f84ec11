/** etcdctl as a simulated program, which starts a command from its arguments and environment. */

import {
  byProfile,
  DEFAULT_PROFILE,
  forProfile,
  profileOf,
  releaseOf,
  type EtcdVersion,
} from '#base/etcd-version.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { checkCommand } from '#terminal/etcdctl/commands/check-command.ts';
import { completionCommand } from '#terminal/etcdctl/commands/completion.ts';
import { makeMirrorCommand } from '#terminal/etcdctl/commands/make-mirror.ts';
import type { ConnectionStates, Program, ProgramStart, ProgramStep } from '#terminal/program.ts';
import { endpointCommand } from '#terminal/etcdctl/commands/endpoint.ts';
import { alarmCommand, defragCommand } from '#terminal/etcdctl/commands/maintenance.ts';
import { authCommands } from '#terminal/etcdctl/commands/auth.ts';
import { memberCommand, moveLeaderCommand } from '#terminal/etcdctl/commands/cluster.ts';
import {
  collectPhases,
  commandAt,
  resolve,
  unknownIn,
  type Command,
  type Invocation,
  type Phase,
} from '#terminal/etcdctl/command.ts';
import { downgradeCommand } from '#terminal/etcdctl/commands/downgrade.ts';
import { flagValue, isList, variableOf, type FlagSpec } from '#terminal/etcdctl/flags.ts';
import { flagUsages } from '#terminal/etcdctl/cobra-help.ts';
import { globalFlags } from '#terminal/etcdctl/global-flags.ts';
import { usageOutput } from '#terminal/etcdctl/usage.ts';
import { kvCommands } from '#terminal/etcdctl/commands/kv.ts';
import { leaseCommand } from '#terminal/etcdctl/commands/lease.ts';
import { lockCommands } from '#terminal/etcdctl/commands/lock.ts';
import {
  missingCommandNote,
  missingFlagNote,
  profileOfState,
} from '#terminal/etcdctl/commands/other-versions.ts';
import { hidesInput, launch, resume, readsInput } from '#terminal/etcdctl/runner.ts';
import { exit, Exit, fail, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';
import { snapshotCommand } from '#terminal/etcdctl/commands/snapshot.ts';
import { txnCommand } from '#terminal/etcdctl/commands/txn.ts';
import { watchCommand } from '#terminal/etcdctl/commands/watch.ts';
import { resolveEtcdctlV2, startV2, V2_PHASES } from '#terminal/etcdctl-v2/program.ts';
import { helpAndExit } from '#terminal/help/help-effects.ts';

function* options(ctx: ScriptContext): Script {
  const flags = flagUsages(globalFlags(ctx.start.profile));
  ctx.help('stdout', `The following options can be passed to any command:\n\n${flags}`);
  return exit();
}

function* version(ctx: ScriptContext): Script {
  const { version: number, api } = releaseOf(ctx.start.profile);
  ctx.stdout(`etcdctl version: ${number}\nAPI version: ${api}\n`);
  return exit();
}

function* migrate(ctx: ScriptContext): Script {
  yield* [];
  ctx.stdout('using default transformer\n');
  return fail(Exit.Error, 'open member/snap: no such file or directory');
}

/** etcdctl commands that belong to no group. */
const otherCommands = (profile: string): readonly Command[] => [
  makeMirrorCommand(profile),
  ...(clientRules(profile).hasMigrate
    ? [
        {
          name: 'migrate',
          use: '',
          short: 'Migrates v2 keys to the v3 store',
          flags: [],
          run: migrate,
        },
      ]
    : []),
  checkCommand,
  completionCommand(profile),
];

/** Builds the command tree in etcdctl's order, which determines the order of suggestions. */
function buildTree(profile: EtcdVersion): Command {
  const children: readonly Command[] = [
    ...kvCommands(profile).filter((c) => c.name !== 'compaction'),
    txnCommand,
    ...kvCommands(profile).filter((c) => c.name === 'compaction'),
    alarmCommand,
    defragCommand(profile),
    endpointCommand,
    moveLeaderCommand,
    watchCommand(profile),
    { name: 'version', use: '', short: 'Prints the version of etcdctl', flags: [], run: version },
    leaseCommand,
    memberCommand(profile),
    snapshotCommand(profile),
    ...otherCommands(profile),
    ...lockCommands,
    ...authCommands(profile),
    ...(clientRules(profile).hasDowngrade ? [downgradeCommand] : []),
    ...(clientRules(profile).hasOptionsCommand
      ? [{ name: 'options', use: '', short: 'Lists the global flags', flags: [], run: options }]
      : []),
  ];
  return {
    name: 'etcdctl',
    use: '',
    short: 'A command line client for etcd3.',
    flags: [],
    children,
  };
}

const TREES = byProfile(buildTree);
const PHASES = byProfile((profile): ReadonlyMap<string, Phase> => {
  const phases = collectPhases(TREES[profile]);
  return releaseOf(profile).hasV2 ? new Map([...phases, ...V2_PHASES]) : phases;
});

/** Commands that moved to etcdutl in 3.6. */
const MOVED = {
  'snapshot status': 'etcdutl snapshot status',
  'snapshot restore': 'etcdutl snapshot restore',
};

const finished = (
  start: ProgramStart,
  stdout: string,
  stderr: string,
  code: number,
): ProgramStep => ({
  state: { start: { profile: start.profile } },
  effects: helpAndExit(stdout, stderr, code),
});

/**
 * Returns the global flags with defaults from the environment, such as ETCDCTL_COMMAND_TIMEOUT for
 * --command-timeout. Also passing the flag is an error (see connect.ts).
 */
function globalsFromEnv({ env, profile }: ProgramStart): readonly FlagSpec[] {
  return globalFlags(profile).map((spec) => {
    const value = env[variableOf(spec.name)];
    return value === undefined || value === '' || flagValue(spec.type, value).type === 'error'
      ? spec
      : { ...spec, defaultValue: value };
  });
}

function startEtcdctl(start: ProgramStart, connections?: ConnectionStates): ProgramStep {
  // A release without the v2 API ignores the variable.
  const api = releaseOf(start.profile).hasV2 ? (start.env['ETCDCTL_API'] ?? '3') : '3';
  if (api === '2') {
    const v2 = startV2(start, releaseOf(start.profile).version);
    return v2.type === 'say'
      ? finished(start, v2.stdout, v2.stderr, v2.code)
      : launch(forProfile(PHASES, start.profile), v2.launch);
  }
  if (api !== '3' && api !== '')
    return finished(start, '', `${clientRules(start.profile).unsupportedApiText} ${api}\n`, 1);
  const tree = forProfile(TREES, start.profile);
  const globals = globalsFromEnv(start);
  const found = resolve(tree, start.argv.slice(1), globals);
  if (found.type !== 'run') {
    const { stdout, stderr } = usageOutput(start.profile, tree, found);
    return finished(start, stdout, `${stderr}${noteOn(start, found)}`, found.code);
  }
  const { endpoints, 'command-timeout': timeout } = found.flags;
  const hasNoTimeout = found.path.some(
    (_, i) => commandAt(tree, found.path.slice(0, i + 1))?.hasNoTimeout === true,
  );
  const line = {
    start,
    phase: found.path.join(' '),
    args: found.args,
    flags: found.flags,
    changed: found.changed,
    dash: found.dash,
    endpoints: isList(endpoints) ? endpoints : [],
    timeoutMicros: typeof timeout === 'number' ? timeout / 1000 : 0,
    ...(hasNoTimeout ? { hasNoTimeout } : {}),
  };
  return launch(forProfile(PHASES, start.profile), line, connections);
}

/** Returns a note if another release has the unknown command or flag. Only shown at a terminal. */
function noteOn(
  { argv, profile, columns, env }: ProgramStart,
  found: Exclude<Invocation, { readonly type: 'run' }>,
): string {
  if (columns === 0) return '';
  if (env['ETCDCTL_API'] === '2' && !releaseOf(profile).hasV2)
    return `note: etcd ${releaseOf(profile).api} has no v2 API, and ETCDCTL_API is not read any more: \`play new --enable-v2\` makes a cluster of 3.5 that has it\n`;
  const own = profileOf(profile) ?? DEFAULT_PROFILE;
  return (
    missingFlagNote(TREES, globalFlags, own, found) ??
    missingCommandNote(TREES, own, argv.slice(1), MOVED)
  );
}

/** The `etcdctl` program. */
export const etcdctl: Program = {
  start: startEtcdctl,
  step: (state, event, now, connections) =>
    resume(forProfile(PHASES, profileOfState(state)), state, event, now, connections),
  reads: readsInput,
  hidesInput,
  unknownSubcommand: ({ argv, env, profile }) => {
    const args = argv.slice(1);
    if (env['ETCDCTL_API'] !== '2' || !releaseOf(profile).hasV2)
      return unknownIn(resolveEtcdctl(profileOf(profile) ?? DEFAULT_PROFILE, args));
    const found = resolveEtcdctlV2(args);
    return found.type === 'say' ? found.unknown : undefined;
  },
};

/** Returns completions for `etcdctl WORDS`: the subcommands and flags of the named command. */
export function etcdctlCompletions(
  profile: string,
  words: readonly string[],
): { readonly commands: readonly string[]; readonly flags: readonly string[] } {
  let command: Command = forProfile(TREES, profile);
  for (const word of words) {
    const child: Command | undefined = command.children?.find((each) => each.name === word);
    if (child === undefined) break;
    command = child;
  }
  return {
    commands:
      typeof command.takesOne === 'object'
        ? command.takesOne
        : (command.children ?? []).map((each) => each.name),
    flags: [...command.flags, ...globalFlags(profile)].map((flag) => flag.name),
  };
}

/** Parses etcdctl's arguments without running the command. */
export const resolveEtcdctl = (profile: EtcdVersion, args: readonly string[]): Invocation =>
  resolve(TREES[profile], args, globalFlags(profile));
