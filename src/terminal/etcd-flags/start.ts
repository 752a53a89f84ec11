/**
 * Prepares an `etcd` command before the member starts: resolves its flag values and collects the
 * messages to print.
 */

import { processRules } from '#etcd/api/releases/rules.ts';
import { EXTRA_SETTINGS } from '#etcd/api/settings/table.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import { JWT_KEYS_NOTE } from '#terminal/etcd-flags/auth-token.ts';
import { readConfigFile } from '#terminal/etcd-flags/config-file.ts';
import type { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { isNoopFlag } from '#terminal/etcd-flags/flag-table.ts';
import {
  readCommandLine,
  variableOf,
  withEnvironment,
  type FlagValues,
} from '#terminal/etcd-flags/flag-values.ts';
import { normalizeStableFlags } from '#terminal/etcd-flags/stable-flags.ts';
import { launchFlags } from '#terminal/etcd-flags/launch-flags.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Compatibility } from '#base/compatibility-level.ts';
import type { Serializable } from '#base/serializable.ts';
import { discoveryOf, type Discovery } from '#terminal/etcd-flags/discovery-flags.ts';
import { checkFlags } from '#terminal/etcd-flags/flag-checks.ts';
import { forwardedNotes, toleratedErrors, toleratedNote } from '#terminal/etcd-flags/tolerated.ts';
import { resolvePath } from '#terminal/file-request.ts';

/** A server log line that does not come from a member's trace. */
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

/** A request to the host: either a member to launch or a startup error to report. */
export interface ServerStart {
  readonly lines: readonly ServerLine[];
  readonly style?: LogStyle;
  /** Names of the flags that were set, from any source. */
  readonly given?: readonly string[];
  /** The playground's own notes, printed to stderr. */
  readonly notes: readonly string[];
  readonly outcome:
    | {
        readonly type: 'launch';
        readonly flags: LaunchFlags;
        readonly discovery: Discovery | undefined;
      }
    | { readonly type: 'problem'; readonly problem: ServerStartError };
}

/** The result of parsing a command. For `file`, the caller must read the configuration file. */
export type Preparation =
  | { readonly type: 'help' }
  | { readonly type: 'version' }
  | { readonly type: 'file'; readonly path: string }
  | { readonly type: 'ready'; readonly start: ServerStart };

/** The command's working directory and etcd version. */
interface CommandContext {
  readonly cwd: string;
  readonly profile: string;
}

/**
 * Validates the values and maps them to the names used for launching.
 * @throws ServerStartError
 */
export function knownValues(
  given: FlagValues,
  profile: string,
): { readonly values: FlagValues; readonly lines: readonly ServerLine[] } {
  const { values, warnings } = processRules(profile).hasFeatureGates
    ? normalizeStableFlags(given, profile)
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

/**
 * Records the first experimental flag of a command line, for a later upgrade. Variables and keys of
 * a configuration file do not count, because etcd ignores those that it does not know.
 */
export function withExperimentalFlag(values: FlagValues, commandLine: FlagValues): FlagValues {
  const first = [...commandLine.keys()].find((name) => name.startsWith('experimental-'));
  return first === undefined
    ? values
    : new Map(values).set(EXTRA_SETTINGS.experimentalFlag.flag, first);
}

/**
 * Parses the command line and the environment.
 * @throws ServerStartError
 */
export function prepareServerStart(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  { cwd, profile }: CommandContext,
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
  const start = startWith(values, { cwd, profile }, [...used, ...lines], [], asked.values);
  return { type: 'ready', start };
}

/** @throws ServerStartError */
function startWith(
  values: FlagValues,
  { cwd, profile }: CommandContext,
  lines: readonly ServerLine[],
  notes: readonly string[],
  commandLine: FlagValues = new Map(),
): ServerStart {
  const known = knownValues(values, profile);
  const flags = launchFlags(withExperimentalFlag(known.values, commandLine), cwd);
  return {
    lines: [...lines, ...known.lines],
    style: styleOf(values, cwd),
    given: [...values.keys()],
    notes: [
      ...noopFlagNotes(values),
      ...(flags.settings?.jwtOptions === undefined ? [] : [`${JWT_KEYS_NOTE}\n`]),
      ...toleratedErrors(values, flags, profile).map(toleratedNote),
      ...forwardedNotes(flags),
      ...notes,
    ],
    outcome: { type: 'launch', flags, discovery: discoveryOf(known.values, profile) },
  };
}

/** Returns the log line stating that a configuration file overrides all other settings. */
export const loadingLine = (path: string): ServerLine => ({
  level: 'info',
  message:
    'loaded server configuration, other configuration command line flags and environment variables will be ignored if provided',
  fields: { path },
});

/**
 * Prepares a start from a configuration file.
 * @throws ServerStartError
 */
export function startFromFile(
  path: string,
  file: Bytes,
  { cwd, profile }: CommandContext,
  level: Compatibility,
): ServerStart {
  const { values, unknown, tolerated, misplaced } = readConfigFile(file, profile, level);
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

/** Returns a note listing the given flags that have no effect. */
function noopFlagNotes(values: FlagValues): string[] {
  const idle = Array.from(values.keys()).filter(
    (name) => isNoopFlag(name) && values.get(name) !== 'write-only-skip-check',
  );
  return idle.length === 0
    ? []
    : [
        `${idle.map((name) => `--${name}`).join(', ')}: accepted, but not simulated: nothing changes\n`,
      ];
}
