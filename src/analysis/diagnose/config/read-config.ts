/** Recognizes configuration files, and reads the members that they describe. */

import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import {
  configuresMember,
  type Environment,
  type EtcdProcess,
} from '#analysis/diagnose/config/etcd-process.ts';
import { readCompose, servicesOf } from '#analysis/diagnose/config/readers/compose.ts';
import { takeEnvFile, type Context } from '#analysis/diagnose/config/readers/context.ts';
import { readEnvFile } from '#analysis/diagnose/config/readers/env-file.ts';
import { readManifests } from '#analysis/diagnose/config/readers/kubernetes.ts';
import { readProcfile, readPs } from '#analysis/diagnose/config/readers/process-list.ts';
import { namedFile } from '#analysis/diagnose/config/readers/related-files.ts';
import { isUnit, readUnits } from '#analysis/diagnose/config/readers/systemd.ts';
import { child, parseYaml, type Yaml } from '#analysis/diagnose/config/readers/yaml-tree.ts';
import { configFilePath, resolveMember } from '#analysis/diagnose/config/resolve-member.ts';
import { runScript } from '#analysis/diagnose/config/script/run-script.ts';
import { placeAt, sourceOf, type Source } from '#analysis/diagnose/config/source.ts';
import type { Section } from '#analysis/diagnose/section.ts';

export const CONFIG_LENGTH_MAX = 1024 * 1024;
/** How much of a longer file is read to recognize it, in characters. */
const SAMPLE_LENGTH = 64 * 1024;
const MEMBERS_MAX = 100;

const MENTIONS_ETCD =
  /etcd|(?:listen|advertise)-(?:peer|client)-urls|initial-cluster|election-timeout|data-dir/i;
const CONFIG_KEY =
  /^[ \t{]*"?(?:(?:initial|listen|advertise)-[a-z-]+|data-dir|heartbeat-interval|election-timeout|quota-backend-bytes)"? ?:|^\{"name": ?"[^"]*", ?"(?:data-dir|initial-|listen-)/m;
/** A line of a log in any of etcd's formats, or of the error output of etcd, Go or systemd. */
const LOG_LINE =
  /"level\\?" ?: ?\\?"[a-z]+\\?", ?\\?"(?:ts|msg|caller)|\.go:\d| [DINWEC] \| |\w\[\d+\]: |^(?:panic: |goroutine \d|flag provided but|invalid value |Error: |[IWEF]\d{4} \d\d:|\[?(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:|(?:etcdmain|etcdserver|rafthttp|embed|pkg\/flags): )/;

type Format =
  | 'environment file'
  | 'systemd unit'
  | 'Compose'
  | 'Kubernetes'
  | 'etcd.conf.yml'
  | 'Procfile'
  | 'ps'
  | 'shell script';

interface File {
  readonly source: Source;
  readonly format: Format;
  readonly documents?: readonly Yaml[];
  readonly env?: Environment;
}

/** YAML forbids indenting with tabs, but editors put them into pasted text. Their width varies. */
function parseWithTabs(source: Source): ReturnType<typeof parseYaml> {
  // The widest comes first, because too little indentation is often valid with another meaning.
  for (const width of /^\t/m.test(source.text) ? [8, 4, 2] : []) {
    const text = source.text.replaceAll(/^\t+/gm, (tabs) => ' '.repeat(width * tabs.length));
    const parsed = parseYaml({ ...source, text });
    if (!parsed.hasErrors) return parsed;
  }
  return parseYaml(source);
}

function classifyYaml(source: Source): File | undefined {
  // A script may contain any of these formats in a here-document.
  if (
    !/^[ \t{]*"?[\w-]+"? ?:/m.test(source.text) ||
    /^(?:#!|[^\s#:]+ [^\n:]*<<)/m.test(source.text)
  )
    return undefined;
  const { documents, hasErrors } = parseWithTabs(source);
  if (documents.some((one) => child(one, 'kind') !== undefined))
    return { source, format: 'Kubernetes', documents };
  if (documents.some((one) => servicesOf(one).length > 0))
    return { source, format: 'Compose', documents };
  const keys = documents.flatMap(({ entries }) => [...(entries?.keys() ?? [])]);
  const isConfigFile = hasErrors
    ? CONFIG_KEY.test(source.text)
    : keys.some((key) => CONFIG_KEY.test(`${key}:`));
  return isConfigFile ? { source, format: 'etcd.conf.yml' } : undefined;
}

function classify(source: Source): File | undefined {
  const { text, lines, section } = source;
  if (lines.some((line) => !/^\s*#/.test(line) && LOG_LINE.test(line))) return undefined;
  if (isUnit(source)) return { source, format: 'systemd unit' };
  const env = readEnvFile(source);
  if (env !== undefined) return { source, format: 'environment file', env };
  if (!MENTIONS_ETCD.test(text)) return undefined;
  if (readPs(source).length > 0) return { source, format: 'ps' };
  const yaml = classifyYaml(source);
  if (yaml !== undefined) return yaml;
  if (readProcfile(source).length > 0) return { source, format: 'Procfile' };
  const { processes, written } = runScript(source, () => undefined);
  const isScript =
    processes.length > 0 ||
    (text.startsWith('#!') && section.fileName.endsWith('.sh')) ||
    written.some((one) => one.text.length < text.length && MENTIONS_ETCD.test(one.text));
  return isScript ? { source, format: 'shell script' } : undefined;
}

function classifySection(section: Section): File | undefined {
  const { text, fileName } = section;
  // A file of variables for a unit or a Compose file need not mention etcd.
  const isCandidate =
    text.length <= CONFIG_LENGTH_MAX && (MENTIONS_ETCD.test(text) || fileName.endsWith('env'));
  return isCandidate ? classify(sourceOf(section)) : undefined;
}

/** Returns the name of the section's format, or undefined if it is not an etcd configuration. */
export const detectConfigFormat = (section: Section): string | undefined =>
  classifySection(section)?.format;

/** Returns whether a section is too long to be read, but starts like a configuration. */
export function isOversizedConfig(section: Section): boolean {
  if (section.text.length <= CONFIG_LENGTH_MAX) return false;
  const text = section.text.replaceAll(/^[ \t]*(?:#(?!!).*)?\r?\n/gm, '').slice(0, SAMPLE_LENGTH);
  return classifySection({ ...section, text }) !== undefined;
}

/** A line of a command's output that is also valid YAML, such as `Git SHA: f20bbad`. */
const LABELED_OUTPUT = /^(?:[A-Z]|\w+ \w)[^:\n]*: /m;

/** Returns whether a section is one well-formed file, so that its `#` lines are comments. */
export function isWholeConfigFile(section: Section): boolean {
  const file = classifySection(section);
  if (file === undefined) return false;
  const isUnique = (names: readonly string[]): boolean => new Set(names).size === names.length;
  const lines = section.text.replaceAll(/\\\r?\n/g, '').split('\n');
  const hasOnly = (pattern: RegExp): boolean => lines.every((line) => pattern.test(line));
  switch (file.format) {
    case 'etcd.conf.yml':
    case 'Compose':
    case 'Kubernetes':
      return !LABELED_OUTPUT.test(section.text) && !parseYaml(file.source, true).hasErrors;
    case 'environment file':
      return (
        isUnique(section.text.match(/^\w+=/gm) ?? []) && hasOnly(/^\s*(?:$|[#;]|(?:export )?\w+=)/)
      );
    case 'systemd unit':
      return isUnique(section.text.match(/^\[\w+\]/gm) ?? []) && hasOnly(/^\s*(?:$|[#;[]|\w+=)/);
    case 'Procfile':
    case 'ps':
    case 'shell script':
      return false;
  }
}

/** Returns the process for an environment file that nothing in the input reads. */
function processOfEnvFile(source: Source, env: Environment): EtcdProcess[] {
  if (!configuresMember(env)) return [];
  // Without listeners, it is an excerpt, such as the output of `etcdctl member add`.
  const isExcerpt = !env.has('ETCD_LISTEN_PEER_URLS') && !env.has('ETCD_LISTEN_CLIENT_URLS');
  return [
    { place: placeAt(source, 0), args: [], env, hiddenSettings: isExcerpt ? 'likely' : 'possible' },
  ];
}

/** People paste the configuration files of several machines as the documents of one file. */
function splitDocuments(source: Source): Source[] {
  const { section, lines } = source;
  const separators = lines.flatMap((line, at) => (/^---\s*$/.test(line) ? at : []));
  const starts = [0, ...separators.slice(0, MEMBERS_MAX).map((at) => at + 1)];
  return starts
    .map((start, index) => {
      const text = lines.slice(start, separators[index]).join('\n');
      return sourceOf({ ...section, firstLine: section.firstLine + start, text });
    })
    .filter(({ text }) => CONFIG_KEY.test(text));
}

/** Gives each process the file that its `--config-file` names, and starts the remaining files. */
function withConfigFiles(
  processes: readonly EtcdProcess[],
  files: readonly Source[],
): EtcdProcess[] {
  const matched = processes.flatMap((process): EtcdProcess[] => {
    const path = configFilePath(process);
    if (path === undefined) return [{ ...process, configFile: undefined }];
    const configFile = process.configFile ?? namedFile(process.place.source, path, files);
    return configFile === undefined ? [] : [{ ...process, configFile }];
  });
  const alone = files.filter((file) => !matched.some(({ configFile }) => configFile === file));
  return [
    ...matched,
    ...alone.map((configFile): EtcdProcess => ({
      place: placeAt(configFile, 0),
      args: [],
      env: new Map(),
      configFile,
      hiddenSettings: 'none',
    })),
  ];
}

/** Reads all sections together, because a systemd unit may refer to an environment file. */
export function readConfiguration(sections: readonly Section[]): readonly ConfiguredMember[] {
  const files = sections.flatMap((section) => classifySection(section) ?? []);
  const sources = (format: Format): Source[] =>
    files.filter((file) => file.format === format).map(({ source }) => source);
  const documents = (format: Format): Yaml[] =>
    files.flatMap((file) => (file.format === format ? (file.documents ?? []) : []));
  const envFiles = new Map(
    files.flatMap(({ source, env }) => (env === undefined ? [] : [[source, env] as const])),
  );
  const context: Context = { envFiles, used: new Set() };
  const scripted = sources('shell script').flatMap((source) => {
    const { processes, written } = runScript(source, (path) =>
      takeEnvFile(context, namedFile(source, path, [...envFiles.keys()])),
    );
    for (const file of written
      .slice(0, MEMBERS_MAX)
      .flatMap((one) => classifySection(one.section) ?? [])) {
      files.push(file);
      if (file.env !== undefined) envFiles.set(file.source, file.env);
    }
    return processes;
  });
  const processes = [
    ...scripted,
    ...readUnits(sources('systemd unit'), context),
    ...documents('Compose').flatMap((document) => readCompose(document, context)),
    ...readManifests(documents('Kubernetes')),
    ...sources('Procfile').flatMap(readProcfile),
    ...sources('ps').flatMap(readPs),
  ];
  const unread = [...envFiles].filter(([source]) => !context.used.has(source));
  return withConfigFiles(
    [...processes, ...unread.flatMap(([source, env]) => processOfEnvFile(source, env))],
    sources('etcd.conf.yml').flatMap(splitDocuments),
  )
    .slice(0, MEMBERS_MAX)
    .map(resolveMember);
}
