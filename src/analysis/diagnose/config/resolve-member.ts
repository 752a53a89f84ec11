/** Combines a process's flags, variables and configuration file into its settings, as etcd does. */

import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import type { EtcdProcess } from '#analysis/diagnose/config/etcd-process.ts';
import { anyKindOf, profileFor } from '#analysis/diagnose/config/flag-versions.ts';
import { isBitnami, versionOfImage } from '#analysis/diagnose/config/readers/container.ts';
import { parseYaml } from '#analysis/diagnose/config/readers/yaml-tree.ts';
import {
  evidenceAt,
  isResolved,
  UNKNOWN,
  type Source,
  type Value,
} from '#analysis/diagnose/config/source.ts';
import {
  findDurationError,
  findStartError,
  type Settings,
} from '#analysis/diagnose/config/start-error.ts';
import { TLS_SECTIONS } from '#terminal/etcd-flags/tls-flags.ts';
import { parseYamlNumber } from '#terminal/etcd-flags/yaml-scalars.ts';

/** Parses like Go's flag package, but continues after an error. */
function readArguments({
  args,
}: EtcdProcess): Pick<Settings, 'commandLine' | 'stray' | 'isPartial'> {
  const commandLine = new Map<string, Value>();
  let stray: Value | undefined;
  let isPartial = false;
  for (let at = 0, word = args[0]; word !== undefined; word = args[++at]) {
    const [, name, glued] = /^--?([^=]+)(?:=(.*))?$/s.exec(word.text) ?? [];
    if (name === undefined || !isResolved(name) || name === '-') {
      // Other words may be prose that follows a pasted command.
      if (isResolved(word.text) && /^(?:true|false)$|=|:\/\/|^[ –—]/.test(word.text))
        stray ??= word;
      else isPartial = true;
      continue;
    }
    const kind = anyKindOf(name);
    const isSwitch =
      kind === 'bool' ||
      kind === 'ignored' ||
      (kind === undefined && args[at + 1]?.text.startsWith('-') !== false);
    const text = glued ?? (isSwitch ? 'true' : (args[++at]?.text ?? UNKNOWN));
    commandLine.set(name, { text, place: word.place });
  }
  return { commandLine, stray, isPartial };
}

/** Returns the value of `--config-file`, which makes etcd ignore all other settings. */
export const configFilePath = (process: EtcdProcess): string | undefined =>
  (readArguments(process).commandLine.get('config-file') ?? process.env.get('ETCD_CONFIG_FILE'))
    ?.text || undefined;

function readVariables({ env }: EtcdProcess): Map<string, Value> {
  const variables = new Map<string, Value>();
  for (const [variable, value] of env) {
    const name = variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
    // ETCD_VERSION usually selects a download or an image.
    if (/^ETCD_[A-Z\d_]+$/.test(variable) && anyKindOf(name) !== undefined && name !== 'version')
      variables.set(name, value);
  }
  return variables;
}

function readFileSettings(file: Source): Map<string, Value> {
  const settings = new Map<string, Value>();
  for (const [key, node] of parseYaml(file).documents[0]?.entries ?? []) {
    const prefix = TLS_SECTIONS.get(key);
    // etcd reads certificates only from their sections.
    const isMisplaced =
      /^(?:peer-)?(?:(?:cert|key|trusted-ca)-file|client-cert-auth|auto-tls)$/.test(key);
    const entries =
      prefix === undefined
        ? isMisplaced
          ? []
          : [[key, node] as const]
        : [...(node.entries ?? [])];
    for (const [inner, { text, items, place }] of entries) {
      const name = `${prefix ?? ''}${inner}`;
      const kind = anyKindOf(name);
      const joined = items?.map((item) => item.text).join(',') ?? text;
      if (kind === undefined || joined === '') continue;
      const isNumeric = kind === 'uint' || kind === 'int' || kind === 'duration';
      const number = isNumeric ? parseYamlNumber(text) : undefined;
      if (kind === 'bool' && isResolved(text))
        settings.set(name, { text: `${/^(?:true|y|yes|on)$/i.test(text)}`, place });
      else
        settings.set(name, {
          text: number === undefined ? joined : `${number}${kind === 'duration' ? 'ns' : ''}`,
          place,
        });
    }
  }
  return settings;
}

/** The start script of Bitnami's image sets these unless the user has. */
const BITNAMI_DEFAULTS: readonly (readonly [string, string])[] = [
  ['listen-client-urls', 'http://0.0.0.0:2379'],
  ['advertise-client-urls', `http://${UNKNOWN}:2379`],
  ['listen-peer-urls', UNKNOWN],
];

function readSettings(process: EtcdProcess): Settings {
  const { configFile, place, container, hiddenSettings } = process;
  if (configFile !== undefined) {
    const all = readFileSettings(configFile);
    const isExcerpt = !all.has('listen-peer-urls') && !all.has('listen-client-urls');
    return {
      commandLine: new Map(),
      variables: new Map(),
      stray: undefined,
      all,
      isPartial: isExcerpt,
    };
  }
  const { commandLine, stray, isPartial } = readArguments(process);
  const variables = readVariables(process);
  const all = new Map([...[...variables].filter(([, { text }]) => text !== ''), ...commandLine]);
  if (isBitnami(container))
    for (const [name, text] of BITNAMI_DEFAULTS) if (!all.has(name)) all.set(name, { text, place });
  return {
    commandLine,
    variables,
    stray,
    all,
    isPartial: isPartial || hiddenSettings === 'likely',
  };
}

export function resolveMember(process: EtcdProcess): ConfiguredMember {
  const read = readSettings(process);
  const { isTemplate } = process.configFile ?? process.place.source;
  const settings = { ...read, isPartial: read.isPartial || isTemplate };
  const entries = [...settings.all];
  // A template's conditions decide which of its addresses apply.
  const isKnown = (name: string, text: string): boolean =>
    isResolved(text) && !(isTemplate && /url|cluster/.test(name));
  const texts = (known: boolean): Record<string, string> =>
    Object.fromEntries(
      entries
        .filter(([name, { text }]) => isKnown(name, text) === known)
        .map(([name, { text }]) => [name, isTemplate && !known ? UNKNOWN : text]),
    );
  const flags = texts(true);
  const version = versionOfImage(process.container?.image ?? '');
  const profile = profileFor(version, [...settings.all.keys()], flags['feature-gates']);
  const label =
    process.label !== undefined && isResolved(process.label) ? process.label : undefined;
  const isChecked = !isTemplate && process.isRunning !== true;
  return {
    name:
      flags['name'] ||
      (label ?? (settings.all.has('name') || settings.isPartial ? 'etcd' : 'default')),
    flags,
    unresolved: texts(false),
    origins: Object.fromEntries(
      entries.map(([name, { text, place }]) => [
        name,
        evidenceAt(place, `--${name}=${text.replaceAll(UNKNOWN, '…')}`),
      ]),
    ),
    isPartial: settings.isPartial,
    version,
    profile,
    startError: isChecked ? findStartError(process, settings, version, profile) : undefined,
    errorBefore36:
      isChecked && version === undefined
        ? findDurationError(process, settings, profile)
        : undefined,
    process,
  };
}
