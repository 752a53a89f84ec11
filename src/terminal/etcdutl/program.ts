/**
 * etcdutl as a simulated program. Introduced in etcd 3.5, it operates on a stopped member's files.
 */

import {
  byProfile,
  DEFAULT_PROFILE,
  forProfile,
  profileOf,
  releaseOf,
  type EtcdVersion,
  type Release,
} from '#base/etcd-version.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { cobraUsage } from '#terminal/etcdctl/cobra-help.ts';
import type { Program, ProgramStart, ProgramStep } from '#terminal/program.ts';
import {
  collectPhases,
  resolve,
  unknownIn,
  type Command,
  type Invocation,
  type Phase,
} from '#terminal/etcdctl/command.ts';
import { completionCommand } from '#terminal/etcdctl/commands/completion.ts';
import { DATA_DIR, defragDirectory } from '#terminal/etcdctl/defrag-directory.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { migrateCommand } from '#terminal/etcdutl/migrate.ts';
import {
  missingCommandNote,
  missingFlagNote,
  profileOfState,
} from '#terminal/etcdctl/commands/other-versions.ts';
import { launch, resume } from '#terminal/etcdctl/runner.ts';
import { exit, Exit, fail, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';
import {
  hashFile,
  NEWER_RESTORE_FLAGS,
  RESTORE_FLAGS,
  restore,
  status,
} from '#terminal/etcdctl/output/snapshot-files.ts';
import { helpAndExit } from '#terminal/help/help-effects.ts';

const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    name: 'write-out',
    shorthand: 'w',
    type: 'string',
    defaultValue: 'simple',
    usage: 'output format: fields, json, protobuf, simple, table',
  },
];

/** Added in 3.7. A running member's database is refused at once here, so nothing waits. */
const TIMEOUT_FLAG: FlagSpec = {
  name: 'timeout',
  type: 'duration',
  defaultValue: '10s',
  usage: 'time to wait for the lock on the database file; has no effect here',
};

const globalFlags = (profile: string): readonly FlagSpec[] =>
  clientRules(profile).utlHasTimeout ? [...GLOBAL_FLAGS, TIMEOUT_FLAG] : GLOBAL_FLAGS;

/** Returns the etcdutl release for a profile. A 3.4 cluster uses the earliest one, 3.5. */
const utilityOf = (profile: string): Release =>
  releaseOf(clientRules(profile).hasEtcdutl ? profile : '3.5');

function* version(ctx: ScriptContext): Script {
  const { version: number, api } = utilityOf(ctx.start.profile);
  ctx.stdout(`etcdutl version: ${number}\nAPI version: ${api}\n`);
  return exit();
}

const REQUIRED_DIR: FlagSpec = { ...DATA_DIR, isRequired: true };

/** Creates an unsupported command that prints the reason. */
const unsupported = (why: string): Phase =>
  function* explain(ctx: ScriptContext): Script {
    ctx.stderr(`${why}\n`);
    return exit(Exit.Error);
  };

const BACKUP: Command = {
  name: 'backup',
  use: '',
  short: 'Backs up the v2 store (not supported here)',
  flags: [
    REQUIRED_DIR,
    {
      name: 'backup-dir',
      type: 'string',
      defaultValue: '',
      usage: 'destination directory',
      isRequired: true,
    },
  ],
  run: unsupported(
    'etcdutl backup copies the files of the v2 store. Here, etcdctl snapshot save FILE keeps the keys of v3.',
  ),
};

const STORAGE_COMMANDS: readonly Command[] = [
  {
    name: 'hashkv',
    use: '<filename>',
    short: 'Prints a hash of the keys in a database file',
    flags: [
      {
        name: 'rev',
        type: 'int64',
        defaultValue: '0',
        usage: 'last revision to include in the hash',
      },
    ],
    run: hashFile,
    takesOne: true,
  },
  migrateCommand(REQUIRED_DIR),
];

/** A hidden stub that points to `etcdctl snapshot save`. */
const SAVE: Command = {
  name: 'save',
  use: '<filename>',
  short: '',
  flags: [],
  isHidden: true,
  run: function* tell(ctx: ScriptContext): Script {
    ctx.stderr('Command "save" is deprecated, Use `etcdctl snapshot save` to download snapshot\n');
    return fail(Exit.BadArgs, 'In order to download snapshot use: `etcdctl snapshot save ...`');
  },
};

const treeOf = (profile: EtcdVersion): Command => ({
  name: 'etcdutl',
  use: '',
  short: 'An administrative command line tool for etcd3.',
  flags: [],
  children: [
    ...(clientRules(profile).utlHasBackup ? [BACKUP] : []),
    {
      name: 'defrag',
      use: '',
      short: "Reclaims unused space in a stopped member's database",
      flags: [REQUIRED_DIR],
      run: defragDirectory,
    },
    {
      name: 'snapshot',
      use: '<subcommand>',
      short: 'Inspects and restores snapshots',
      flags: [],
      children: [
        {
          name: 'restore',
          use: '<filename> --data-dir {output dir} [options]',
          short: 'Restores a data directory from a snapshot',
          flags: [
            ...RESTORE_FLAGS.map((flag) =>
              flag.name === 'data-dir' && clientRules(profile).utlRequiresDataDir
                ? { ...flag, isRequired: true as const }
                : flag,
            ),
            ...NEWER_RESTORE_FLAGS,
          ],
          run: restore,
        },
        {
          name: 'status',
          use: '<filename>',
          short: 'Describes a snapshot file',
          flags: [],
          run: status,
        },
        ...(clientRules(profile).utlHasSaveStub ? [SAVE] : []),
      ],
    },
    ...(clientRules(profile).utlHasStorageCommands ? STORAGE_COMMANDS : []),
    { name: 'version', use: '', short: 'Prints the version of etcdutl', flags: [], run: version },
    completionCommand(profile),
  ],
});

const TREES = byProfile(treeOf);
const PHASES = byProfile((profile) => collectPhases(TREES[profile]));

function say(start: ProgramStart, stdout: string, stderr: string, code: number): ProgramStep {
  return {
    state: { profile: start.profile },
    effects: helpAndExit(stdout, stderr, code),
  };
}

/** The `etcdutl` program. */
export const etcdutl: Program = {
  start: (start) => {
    const profile = profileOf(start.profile) ?? DEFAULT_PROFILE;
    const tree = TREES[profile];
    const globals = globalFlags(profile);
    const found = resolve(tree, start.argv.slice(1), globals);
    const note =
      found.type === 'run' || start.columns === 0
        ? ''
        : (missingFlagNote(TREES, globalFlags, profile, found) ??
          missingCommandNote(TREES, profile, start.argv.slice(1)));
    if (found.type === 'error') return say(start, '', `${found.stderr}${note}`, found.code);
    if (found.type === 'help') {
      const usage = cobraUsage(tree, found.path, { globals });
      const [problem = ''] = found.stderr.split('\n');
      // Unlike etcdctl, etcdutl prints the error before and after the usage in 3.6 too.
      return problem.startsWith('Error: ')
        ? say(start, '', `${problem}\n${usage}\n${problem}\n${note}`, found.code)
        : say(start, usage, `${found.stderr}${note}`, found.code);
    }
    const { path, args, flags, changed, dash } = found;
    return launch(PHASES[profile], {
      start,
      phase: path.join(' '),
      args,
      flags,
      changed,
      dash,
      endpoints: [],
      timeoutMicros: 0,
    });
  },
  step: (state, event, now) => resume(forProfile(PHASES, profileOfState(state)), state, event, now),
  unknownSubcommand: ({ argv, profile }) =>
    unknownIn(resolveEtcdutl(profileOf(profile) ?? DEFAULT_PROFILE, argv.slice(1))),
};

/** Parses etcdutl's arguments without running the command. */
export const resolveEtcdutl = (profile: EtcdVersion, args: readonly string[]): Invocation =>
  resolve(TREES[profile], args, globalFlags(profile));
