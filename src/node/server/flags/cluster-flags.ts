/** Applies etcd's own flags to a headless cluster. Loaded only if there are any. */

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';

import { errorMessage } from '#base/error-message.ts';
import { DEFAULT_PROFILE, releaseOf } from '#base/etcd-version.ts';
import { collectSettings, CORE_DEFAULTS, SHARED_SETTINGS } from '#etcd/api/settings/values.ts';
import { JWT_KEYS_NOTE, readAuthToken } from '#terminal/etcd-flags/auth-token.ts';
import { readConfigFile } from '#terminal/etcd-flags/config-file.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { isBorrowedFlag } from '#terminal/etcd-flags/flag-table.ts';
import { isTrue, readCommandLine, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { gateOf } from '#etcd/api/settings/gates.ts';
import { readSettings } from '#terminal/etcd-flags/launch-flags.ts';
import { knownValues, withExperimentalFlag } from '#terminal/etcd-flags/start.ts';
import { HOME } from '#terminal/file-request.ts';
import { omitUndefined } from '#terminal/play/play-flags.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { explainSettings } from '#sim/commands/explain-issue.ts';
import { refuseSettings } from '#sim/faults/launch.ts';
import { playCommandIn } from '#sim/scenario/play-lines.ts';
import { whyUnused } from '#node/server/flags/unused-flags.ts';
import {
  TLS_FLAGS,
  tlsOptionsError,
  tlsOptionsOf,
  type TlsOptions,
} from '#node/server/tls/options.ts';

interface Setup {
  readonly cluster: RunOptionsInput;
  readonly tls?: TlsOptions | undefined;
}

type Warn = (message: string) => void;

function refuse(message: string): never {
  throw new ServerStartError('verify', message);
}

const formatFlags = (names: readonly string[]): string =>
  names.map((name) => `--${name}`).join(', ');

const noEffect = (names: readonly string[], reason: string): string =>
  `${formatFlags(names)} ${names.length === 1 ? 'has' : 'have'} no effect: ${reason}`;

function readArguments(flags: readonly string[], profile: string): FlagValues {
  const command = readCommandLine(flags, profile);
  return command.type === 'start'
    ? command.values
    : refuse(`--${command.type} does not start a cluster`);
}

function readValues(commandLine: FlagValues, profile: string, warn: Warn): FlagValues {
  const path = commandLine.get('config-file');
  if (path === undefined || path === '') return commandLine;
  let file: Buffer;
  try {
    file = readFileSync(path);
  } catch (error) {
    refuse(`cannot read --config-file: ${errorMessage(error)}`);
  }
  const { values, unknown, misplaced } = readConfigFile(file, profile);
  if (misplaced.length > 0)
    refuse(
      `${path}: move ${misplaced.join(', ')} to client-transport-security or peer-transport-security`,
    );
  if (unknown.length > 0) warn(`${path}: unknown keys have no effect: ${unknown.join(', ')}`);
  const others = [...commandLine.keys()].filter((name) => name !== 'config-file');
  if (others.length > 0) warn(noEffect(others, 'etcd ignores other flags if it has --config-file'));
  return values;
}

function checkAuthToken(text: string | undefined, warn: Warn): void {
  const token = readAuthToken(text);
  if (token.type === 'simple') {
    if (text?.includes(',') === true) warn('--auth-token: options have no effect on simple tokens');
    return;
  }
  if (token.type !== 'jwt' || !token.hasPrivateKey)
    refuse(
      `--auth-token must be simple, or of the form jwt,sign-method=RS256,priv-key=FILE,ttl=5m, got ${JSON.stringify(text)}`,
    );
  warn(JWT_KEYS_NOTE);
  if (token.unknownOptions.length > 0)
    warn(`--auth-token: unknown options have no effect: ${token.unknownOptions.join(', ')}`);
}

/** The TLS flags apply to the real ports, so they name files on this machine. */
function mergeTls(values: FlagValues, given: TlsOptions | undefined): TlsOptions | undefined {
  let tls = given;
  for (const [name, { type }] of Object.entries(TLS_FLAGS)) {
    const text = values.get(name);
    if (text === undefined || text === '') continue;
    const value = type === 'boolean' ? isTrue(text) : text;
    const option = omitUndefined({ ...tlsOptionsOf({ [name]: value }) });
    const earlier = omitUndefined({ ...tls });
    if (!isDeepStrictEqual({ ...earlier, ...option }, { ...option, ...earlier }))
      refuse(`--${name} is set twice, to different values`);
    if (value !== false) tls = { ...earlier, ...option };
  }
  const problem = tls && tlsOptionsError(tls);
  return problem === undefined ? tls : refuse(problem);
}

/** Undoes the mapping of etcd 3.6's flags to their 3.5 names. */
function nameAsGiven(name: string, given: FlagValues): string {
  if (given.has(name)) return name;
  const gate = gateOf(name);
  return gate === undefined ? name.replace('experimental-', '') : `feature-gates=${gate}`;
}

/** @throws ServerStartError */
function apply(flags: readonly string[], setup: Setup, run: RunOptionsInput, warn: Warn): Setup {
  const { profile = DEFAULT_PROFILE } = run;
  const commandLine = readArguments(flags, profile);
  const given = readValues(commandLine, profile, warn);
  const borrowed = [...given.keys()].find((name) => isBorrowedFlag(name, profile));
  if (borrowed !== undefined) refuse(`flag provided but not defined: -${borrowed}`);
  const { values, lines } = knownValues(given, profile);
  for (const { message } of lines) warn(message);
  checkAuthToken(values.get('auth-token'), warn);
  const all = readSettings(withExperimentalFlag(values, commandLine), HOME);
  const settings = collectSettings(SHARED_SETTINGS, ({ field }) => all[field]);
  const effective = { ...CORE_DEFAULTS, ...run, ...run.settings, ...settings };
  const problem = explainSettings(settings) ?? refuseSettings(effective);
  if (problem !== undefined) refuse(problem);
  if (setup.cluster.enableV2 === true && settings.enableV2 === false)
    refuse('--enable-v2 is set twice, to different values');
  const tls = mergeTls(values, setup.tls);
  const unused = new Map<string, string[]>();
  for (const name of values.keys()) {
    const reason = whyUnused(name, { values, settings: effective, isSecure: tls !== undefined });
    if (reason !== undefined) unused.getOrInsert(reason, []).push(nameAsGiven(name, given));
  }
  for (const [reason, names] of unused) warn(noEffect(names, reason));
  return { cluster: { ...setup.cluster, settings }, tls };
}

/**
 * Returns the setup with the flags applied, or an error message.
 * @param scenario the flags must be valid for each cluster that it creates
 */
export function applyEtcdFlags(
  flags: readonly string[],
  setup: Setup,
  scenario: string,
  warn: Warn,
): Setup | string {
  const commands = scenario
    .split(/\r?\n/)
    .filter((line) => /\bplay\s+(?:new|load)\b/.test(line))
    .map(playCommandIn);
  if (commands.some((command) => command?.type === 'load'))
    warn("etcd's flags have no effect after play load: the loaded run keeps its own settings");
  const created = commands.flatMap((command) => (command?.type === 'new' ? [command.options] : []));
  let applied = setup;
  for (const asked of created.length === 0 ? [{}] : created) {
    const run = { ...asked, ...setup.cluster };
    try {
      applied = apply(flags, setup, run, warn);
    } catch (error) {
      if (!(error instanceof ServerStartError)) throw error;
      return `invalid flags for etcd ${releaseOf(run.profile ?? DEFAULT_PROFILE).version}: ${error.message}`;
    }
  }
  return applied;
}
