/** Applies the validation of the simulated `etcd` command to a configured member. */

import type { StartError } from '#analysis/diagnose/config/configured-member.ts';
import type { EtcdProcess } from '#analysis/diagnose/config/etcd-process.ts';
import { isBefore34, isUndefinedFlag } from '#analysis/diagnose/config/flag-versions.ts';
import { child, parseYaml } from '#analysis/diagnose/config/readers/yaml-tree.ts';
import {
  evidenceAt,
  isResolved,
  placeAt,
  type Source,
  type Value,
} from '#analysis/diagnose/config/source.ts';
import { utf8 } from '#base/bytes.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import { quoteWord, quoteWords } from '#base/text/shell-quote.ts';
import { readConfigFile } from '#terminal/etcd-flags/config-file.ts';
import { formatEnvConflict, ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { flagKindOf } from '#terminal/etcd-flags/flag-table.ts';
import { variableOf } from '#terminal/etcd-flags/flag-values.ts';
import { prepareServerStart } from '#terminal/etcd-flags/start.ts';
import { TLS_SECTIONS } from '#terminal/etcd-flags/tls-flags.ts';
import { toleratedErrors } from '#terminal/etcd-flags/tolerated.ts';
import { HOME } from '#terminal/file-request.ts';

/** Values by flag name. */
export interface Settings {
  readonly commandLine: ReadonlyMap<string, Value>;
  readonly variables: ReadonlyMap<string, Value>;
  /** The values that take effect, from any source. */
  readonly all: ReadonlyMap<string, Value>;
  /** An argument that is not a flag. */
  readonly stray: Value | undefined;
  readonly isPartial: boolean;
}

function attempt(step: () => string | undefined): string | undefined {
  try {
    return step();
  } catch (error) {
    if (error instanceof ServerStartError) return error.message;
    throw error;
  }
}

/** Replaces unknown values with valid ones, or drops them, so that they cause no error. */
function withStandIns(
  { all, isPartial }: Settings,
  profile: EtcdVersion,
  isFile: boolean,
): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, { text }] of all) {
    if (flagKindOf(name, profile) === undefined) continue;
    if (isResolved(text)) values.set(name, text);
    else if (name.endsWith('-file')) values.set(name, 'unknown.pem');
    else if (name.endsWith('auto-tls')) values.set(name, 'true');
    else if (/^listen-(?:peer|client)-urls$/.test(name) && text.startsWith('https://'))
      values.set(name, `https://0.0.0.0:${name.includes('peer') ? 2380 : 2379}`);
    else if (/^(?:discovery-(?:token|endpoints)|experimental-enable-lease-checkpoint)$/.test(name))
      values.set(name, 'true');
  }
  const fill = (name: string, text: string, isNeeded = false): void => {
    if (!values.has(name) && (all.has(name) || isPartial || isNeeded)) values.set(name, text);
  };
  fill('advertise-client-urls', 'http://localhost:2379', isFile);
  fill('heartbeat-interval', '1');
  fill('election-timeout', '50000');
  if (isPartial) for (const name of ['cert-file', 'peer-cert-file']) fill(name, 'unknown.pem');
  // The simulated command checks the ratio only if both are given.
  if (values.has('heartbeat-interval') || values.has('election-timeout')) {
    fill('heartbeat-interval', '100', true);
    fill('election-timeout', '1000', true);
  }
  return values;
}

/** Returns the flags that an error message names or quotes. */
function flagsIn(message: string, all: Settings['all']): string[] {
  const words = new Set(message.split(/[^\w-]/).map((word) => word.replace(/^--?/, '')));
  const entries = [...all];
  const named = entries.filter(
    ([name]) =>
      words.has(variableOf(name)) ||
      (words.has(name) && (name.includes('-') || message.includes(`-${name}`))),
  );
  const quoted = entries.filter(([, { text }]) =>
    text
      .split(',')
      .some(
        (part) => part.length > 2 && message.includes(part.replace(/^https:\/\/|^[\w-]+=/, '')),
      ),
  );
  const listeners = quoted.filter(([name]) => name.startsWith('listen-'));
  const retention = entries.filter(
    ([name]) => name === 'auto-compaction-retention' && message.includes('CompactionRetention'),
  );
  const cluster = entries.filter(
    ([name]) => name === 'initial-cluster' && message.includes('initial cluster'),
  );
  return ([named, retention, cluster, listeners, quoted].find((list) => list.length > 0) ?? []).map(
    ([name]) => name,
  );
}

function describe(
  process: EtcdProcess,
  { all }: Settings,
  message: string,
  command: string | undefined,
): StartError {
  const flags = flagsIn(message, all);
  const evidence = [...all]
    .filter(([name]) => flags.includes(name))
    .map(([name, { text, place }]) => evidenceAt(place, `--${name}=${text}`));
  return {
    message,
    flags,
    command,
    evidence: evidence.length > 0 ? evidence : [evidenceAt(process.place)],
  };
}

/** Checks the syntax and the types of a configuration file. */
function fileError(
  process: EtcdProcess,
  settings: Settings,
  file: Source,
  profile: EtcdVersion,
): StartError | undefined {
  const isOpen = (line: string): boolean => !isResolved(line.replaceAll(/#.*|(?<!\$)\{|\}/g, ''));
  const lines = file.text.split('\n');
  const text = lines.map((line) => (isOpen(line) ? '' : line)).join('\n');
  // Without its unresolved lines, the file may no longer be well-formed.
  const isIntact = !lines.some(isOpen);
  const message = attempt(() => void readConfigFile(utf8(text), profile));
  if (
    message === undefined ||
    (!isIntact && message.includes('YAML to JSON')) ||
    /longer than|too deeply/.test(message)
  )
    return undefined;
  const error = describe(
    process,
    settings,
    message,
    `printf %s ${quoteWord(text)} > etcd.conf.yml; etcd --config-file etcd.conf.yml`,
  );
  const line = /yaml: line (\d+)/.exec(message)?.[1];
  if (line !== undefined)
    return { ...error, evidence: [evidenceAt(placeAt(file, Number(line) - 1))] };
  const [, section, key = message.includes('proxyFlag') ? 'proxy' : undefined] =
    /struct field \S*?(?:\.([a-z]+-transport-security))?\.([\w-]+) of type/.exec(message) ?? [];
  if (key === undefined) return error;
  const path = section === undefined ? [key] : [section, key];
  const node = child(parseYaml(file).documents[0], ...path);
  const flag = `${TLS_SECTIONS.get(section ?? '') ?? ''}${key}`;
  const evidence = node === undefined ? error.evidence : [evidenceAt(node.place)];
  return { ...error, flags: [flag], evidence };
}

/** Returns the error for a duration such as `5s`, which a file may contain only from 3.6 on. */
export function findDurationError(
  process: EtcdProcess,
  settings: Settings,
  profile: EtcdVersion,
): StartError | undefined {
  const { configFile } = process;
  const error = configFile && fileError(process, settings, configFile, profile);
  return /unmarshal string .* time\.Duration$/.test(error?.message ?? '') ? error : undefined;
}

/** pkg/flags/flag.go. Until 3.3, the flag wins and etcd only logs a notice. */
function conflict({ commandLine, variables }: Settings): StartError | undefined {
  for (const [name, flag] of commandLine) {
    const value = variables.get(name);
    if (value === undefined) continue;
    const variable = variableOf(name);
    return {
      message: formatEnvConflict(variable),
      flags: [name],
      variable,
      evidence: [evidenceAt(value.place, variable), evidenceAt(flag.place, `--${name}`)],
      command: `${variable}=1 etcd --${name}=${quoteWord(isResolved(flag.text) ? flag.text : '')}`,
    };
  }
  return undefined;
}

export function findStartError(
  process: EtcdProcess,
  settings: Settings,
  version: string | undefined,
  profile: EtcdVersion,
): StartError | undefined {
  const { configFile } = process;
  const { commandLine, variables, stray } = settings;
  const needs36 =
    version === undefined && findDurationError(process, settings, profile) !== undefined;
  const early =
    configFile === undefined
      ? isBefore34(version)
        ? undefined
        : conflict(settings)
      : fileError(process, settings, configFile, needs36 ? '3.6' : profile);
  const undefinedFlags = [...commandLine].filter(([name]) => isUndefinedFlag(name, version));
  if (early !== undefined && undefinedFlags.length === 0) return early;
  const values = withStandIns(settings, profile, configFile !== undefined);
  const isVariable = (name: string): boolean => variables.has(name) && !commandLine.has(name);
  const env = [...values]
    .filter(([name]) => isVariable(name))
    .map(([name, text]) => [variableOf(name), text] as const);
  const args = [
    ...undefinedFlags.map(([name]) => `--${name}`),
    ...[...values].filter(([name]) => !isVariable(name)).map(([name, text]) => `--${name}=${text}`),
    ...(stray === undefined ? [] : [stray.text]),
  ];
  let tolerated: string | undefined;
  const message = attempt(() => {
    const prepared = prepareServerStart(args, Object.fromEntries(env), { cwd: HOME, profile });
    if (prepared.type !== 'ready' || prepared.start.outcome.type !== 'launch') return undefined;
    // Shared addresses have their own check, and capnslog is an error only in a known version.
    tolerated = toleratedErrors(values, prepared.start.outcome.flags, profile).find(
      (one) =>
        !one.startsWith('listen tcp') &&
        (version !== undefined || !one.includes('capnslog')) &&
        !(one.includes('log-outputs') && settings.isPartial),
    );
    return undefined;
  });
  if (message === undefined)
    return tolerated === undefined ? undefined : describe(process, settings, tolerated, undefined);
  const assignments = env.map(([name, text]) => `${name}=${quoteWord(text)} `).join('');
  const error = describe(process, settings, message, `${assignments}etcd ${quoteWords(args)}`);
  const culprit =
    undefinedFlags[0]?.[1] ?? (message.endsWith('not a valid flag') ? stray : undefined);
  return culprit === undefined ? error : { ...error, evidence: [evidenceAt(culprit.place)] };
}
