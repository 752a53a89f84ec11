/** What the `etcd` command does before there is a member: finds its values, and what is to be said on the way. */

import type { LaunchFlags } from '#terminal/launch.ts';
import { readConfigFile } from '#terminal/etcd-flags/config-file.ts';
import type { ServerProblem } from '#terminal/etcd-flags/failure.ts';
import { isIdle } from '#terminal/etcd-flags/flag-table.ts';
import {
  readCommandLine,
  variableOf,
  withEnvironment,
  type FlagValues,
} from '#terminal/etcd-flags/flag-values.ts';
import { fromNewer } from '#terminal/etcd-flags/flags-3.6.ts';
import { launchFlags } from '#terminal/etcd-flags/launch-flags.ts';
import type { Bytes } from '#base/bytes.ts';
import { isFrom } from '#base/etcd-version.ts';
import type { Serializable } from '#base/serializable.ts';
import { discoveryOf, type Discovery } from '#terminal/etcd-flags/discovery-flags.ts';
import { checkFlags } from '#terminal/etcd-flags/flag-checks.ts';
import { forwardedNotes, toleratedErrors, toleratedNote } from '#terminal/etcd-flags/tolerated.ts';
import { resolvePath } from '#terminal/file-request.ts';

/** A line of the server's log that no member wrote. */
export interface ServerLine {
  readonly level: 'info' | 'warn' | 'error' | 'fatal';
  readonly message: string;
  readonly fields: Readonly<Record<string, Serializable>>;
}

/** `--log-level`, `--log-format` and `--log-outputs`. */
export interface LogStyle {
  readonly level?: string | undefined;
  readonly format?: string | undefined;
  /** `stdout`, `stderr` or absolute paths. */
  readonly outputs?: readonly string[];
}

function styleOf(values: FlagValues, cwd: string): LogStyle {
  const outputOf = (name: string): string => {
    if (/^(?:\/dev\/)?stdout$/.test(name)) return 'stdout';
    return /^(?:|default|systemd\/journal|(?:\/dev\/)?stderr)$/.test(name)
      ? 'stderr'
      : resolvePath(name, cwd);
  };
  const outputs = new Set((values.get('log-outputs') ?? '').split(',').map(outputOf));
  outputs.delete('/dev/null');
  return {
    level: values.get('log-level'),
    format: values.get('log-format'),
    outputs: [...outputs],
  };
}

/** What a host is asked to run: a member, or the end of an attempt. */
export interface ServerStart {
  readonly lines: readonly ServerLine[];
  readonly style?: LogStyle;
  /** Names of the flags that were given, in whatever way. */
  readonly given?: readonly string[];
  /** The playground's own remarks, for stderr. */
  readonly notes: readonly string[];
  readonly outcome:
    | {
        readonly type: 'launch';
        readonly flags: LaunchFlags;
        readonly discovery: Discovery | undefined;
      }
    | { readonly type: 'problem'; readonly problem: ServerProblem };
}

/** The steps that need somebody else: a file. */
export type Preparation =
  | { readonly type: 'help' }
  | { readonly type: 'version' }
  | { readonly type: 'file'; readonly path: string }
  | { readonly type: 'ready'; readonly start: ServerStart };

/** Where the command is typed, and of which release it is. */
interface Place {
  readonly cwd: string;
  readonly profile: string;
}

/** Values by the names that a launch knows. @throws ServerProblem */
function knownValues(
  given: FlagValues,
  profile: string,
): { readonly values: FlagValues; readonly lines: readonly ServerLine[] } {
  const { values, warnings } = isFrom(profile, '3.6')
    ? fromNewer(given)
    : { values: given, warnings: [] };
  return {
    values,
    lines: [...warnings, ...checkFlags(values, profile)].map((message) => ({
      level: 'warn',
      message,
      fields: {},
    })),
  };
}

/** Reads a command line and the environment. @throws ServerProblem */
export function prepare(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  { cwd, profile }: Place,
): Preparation {
  const asked = readCommandLine(args, profile);
  if (asked.type !== 'start') return asked;
  const path = asked.values.get('config-file') ?? env['ETCD_CONFIG_FILE'] ?? '';
  if (path !== '') return { type: 'file', path };
  const { values, unknown } = withEnvironment(asked.values, env, profile);
  const lines = unknown.map((text): ServerLine => ({
    level: 'warn',
    message: 'unrecognized environment variable',
    fields: { 'environment-variable': text },
  }));
  const used = [...values.keys()]
    .filter((name) => !asked.values.has(name))
    .sort()
    .map((name): ServerLine => ({
      level: 'info',
      message: 'recognized and used environment variable',
      fields: { 'variable-name': variableOf(name), 'variable-value': values.get(name) },
    }));
  return { type: 'ready', start: startWith(values, { cwd, profile }, [...used, ...lines], []) };
}

/** @throws ServerProblem */
function startWith(
  values: FlagValues,
  { cwd, profile }: Place,
  lines: readonly ServerLine[],
  notes: readonly string[],
): ServerStart {
  const known = knownValues(values, profile);
  const flags = launchFlags(known.values, cwd);
  return {
    lines: [...lines, ...known.lines],
    style: styleOf(values, cwd),
    given: [...values.keys()],
    notes: [
      ...idleNotes(values),
      ...toleratedErrors(values, flags, profile).map(toleratedNote),
      ...forwardedNotes(flags),
      ...notes,
    ],
    outcome: { type: 'launch', flags, discovery: discoveryOf(known.values, profile) },
  };
}

/** Says that a configuration file takes the place of everything else. */
export const loadingLine = (path: string): ServerLine => ({
  level: 'info',
  message:
    'loaded server configuration, other configuration command line flags and environment variables will be ignored if provided',
  fields: { path },
});

/** Goes on with a configuration file. @throws ServerProblem */
export function startFromFile(path: string, file: Bytes, { cwd, profile }: Place): ServerStart {
  const { values, unknown, tolerated, misplaced } = readConfigFile(file, profile);
  const notes = tolerated.map(toleratedNote);
  if (misplaced.length > 0)
    notes.push(
      `etcd itself reads ${misplaced.join(', ')} only in client-transport-security or peer-transport-security\n`,
    );
  if (values.size + unknown.length === 0)
    notes.push(`${path} is empty: every setting has its default\n`);
  if (unknown.length > 0)
    notes.push(
      `etcd knows no ${unknown.slice(0, 10).join(', ')} in a configuration file and passes over it\n`,
    );
  return startWith(values, { cwd, profile }, [loadingLine(path)], notes);
}

/** Flags that are accepted and change nothing. */
function idleNotes(values: FlagValues): string[] {
  const idle = Array.from(values.keys()).filter(
    (name) => isIdle(name) && values.get(name) !== 'write-only-skip-check',
  );
  return idle.length === 0
    ? []
    : [
        `${idle.map((name) => `--${name}`).join(', ')}: accepted, but not simulated: nothing changes\n`,
      ];
}
