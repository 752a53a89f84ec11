/** etcd's configuration file: YAML (or JSON) whose keys are the names of the flags. */

import { parse, YAMLParseError } from 'yaml';

import { parseDuration } from '#terminal/text/duration.ts';
import { problemText } from '#base/files/problem.ts';
import { decodeText } from '#base/files/text.ts';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';
import type { Bytes } from '#base/bytes.ts';
import { ServerProblem } from '#terminal/etcd-flags/failure.ts';
import { kindOf, type FlagKind } from '#terminal/etcd-flags/flag-table.ts';
import { valueProblem, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { TLS_KEYS, TLS_SECTIONS } from '#terminal/etcd-flags/tls-flags.ts';
import { isFrom } from '#base/etcd-version.ts';
import { goQuote } from '#base/text/go-quote.ts';

/** Longest file, characters. */
const FILE_MAX = 64 * 1024;
/** References that a file may hold: a sane one holds none. */
const ALIASES_MAX = 10;

export interface ConfigFile {
  readonly values: FlagValues;
  /** Keys that mean nothing to etcd; it passes over them without a word. */
  readonly unknown: readonly string[];
  /** Errors of etcd that do not keep a member from starting here. */
  readonly tolerated: readonly string[];
  /** Keys about TLS outside their section: etcd passes over them, and here they count. */
  readonly misplaced: readonly string[];
}

/**
 * Reads a file. An empty text or null leaves a flag at its default, as in etcd's sample file.
 * @throws ServerProblem in etcd's words, where the text is no YAML or a value has the wrong type
 */
export function readConfigFile(file: Bytes, profile: string): ConfigFile {
  const text = textOfFile(file);
  if (text.length > FILE_MAX)
    throw new ServerProblem(
      'verify',
      `the configuration file is longer than ${FILE_MAX} characters`,
    );
  const content = parsed(text);
  if (content === null || content === undefined)
    return { values: new Map(), unknown: [], tolerated: [], misplaced: [] };
  if (typeof content !== 'object' || Array.isArray(content))
    throw new ServerProblem('verify', mismatch(typeOf(content), 'value of type embed.configYAML'));
  const values = new Map<string, string>();
  const unknown: string[] = [];
  const tolerated: string[] = [];
  const pairs: readonly (readonly [string, unknown])[] = Object.entries(content);
  for (const [key, value] of pairs) {
    const kind = kindOf(key, profile);
    if (TLS_SECTIONS.has(key)) readSection(key, value, profile, values);
    else if (kind === undefined || kind === 'ignored' || key === 'config-file' || key === 'version')
      unknown.push(key);
    else if (value !== null && value !== '') {
      const field = { key, kind, profile };
      values.set(key, LISTS.has(key) ? [value].flat().map(String).join(',') : textOf(field, value));
      const isSpelled = kind === 'duration' && typeof value === 'string' && !isFrom(profile, '3.6');
      if (isSpelled || (LISTS.has(key) && !Array.isArray(value)))
        tolerated.push(mismatch(typeOf(value), goField(field)));
    }
  }
  // Only a command line has to give both.
  if (values.has('listen-client-urls') && !values.has('advertise-client-urls'))
    values.set('advertise-client-urls', '');
  const misplaced = pairs
    .map(([key]) => key)
    .filter((key) => TLS_KEYS.includes(key.replace(/^peer-/, '')));
  return { values, unknown, tolerated, misplaced };
}

/** The keys about TLS stand in sections of their own, by the same names in each. */
function readSection(
  section: string,
  content: unknown,
  profile: string,
  values: Map<string, string>,
): void {
  if (typeof content !== 'object' || content === null) return;
  const pairs: readonly (readonly [string, unknown])[] = Object.entries(content);
  for (const [key, value] of pairs) {
    const kind = TLS_KEYS.includes(key) ? kindOf(key, profile) : undefined;
    if (kind !== undefined && value !== null && value !== '')
      values.set(
        `${TLS_SECTIONS.get(section) ?? ''}${key}`,
        textOf({ key, kind, profile, section }, value),
      );
  }
}

/** etcd reads UTF-8 and UTF-16 too, and refuses what is compressed or in another code page. */
function textOfFile(file: Bytes): string {
  const read = decodeText(file);
  if (read.type === 'ok') return read.text;
  if (read.problem.type === 'empty') return '';
  throw new ServerProblem(
    'verify',
    `error converting YAML to JSON: yaml: ${problemText(read.problem)}`,
  );
}

function parsed(text: string): unknown {
  if (isYamlTooDeep(text))
    throw new ServerProblem('verify', 'error converting YAML to JSON: yaml: nested too deeply');
  try {
    return parse(text, {
      maxAliasCount: ALIASES_MAX,
      logLevel: 'error',
      uniqueKeys: false,
    }) as unknown; // the library says any
  } catch (error) {
    if (error instanceof YAMLParseError) {
      const [first = ''] = error.message.split('\n');
      const why =
        error.code === 'TAB_AS_INDENT'
          ? 'found a tab character that violates indentation'
          : first.replace(/ at line \d.*/, '');
      const line = error.linePos?.[0].line ?? 1;
      throw new ServerProblem(
        'verify',
        `error converting YAML to JSON: yaml: line ${line}: ${why}`,
      );
    }
    throw new ServerProblem(
      'verify',
      `error converting YAML to JSON: yaml: ${error instanceof Error ? error.message : 'unreadable'}`,
    );
  }
}

const GO_TYPES: Readonly<Record<FlagKind, string>> = {
  string: 'string',
  urls: 'string',
  ignored: 'string',
  'cluster-state': 'string',
  bool: 'bool',
  uint: 'uint',
  int: 'int64',
  duration: 'time.Duration',
};

/** Keys whose type is not the usual one of their kind. */
const OWN_TYPES: Readonly<Record<string, string>> = {
  'snapshot-count': 'uint64',
  'backend-batch-limit': 'int',
};
const LISTS: ReadonlySet<string> = new Set(['log-outputs', 'cipher-suites']);

interface Field {
  readonly key: string;
  readonly kind: FlagKind;
  readonly profile: string;
  readonly section?: string;
}

/** How Go names a key and its type: from 1.24 on with the embedded struct that has it. */
function goField({ key, kind, profile, section }: Field): string {
  const isApart =
    section !== undefined || /(?:peer|client|http)-urls$|^cors$|^host-whitelist$/.test(key);
  const embedded = !isFrom(profile, '3.5') ? '' : isApart ? 'configJSON.' : 'Config.';
  const path =
    section === undefined
      ? `configYAML.${embedded}${key}`
      : `securityConfig.${embedded}${section}.${key}`;
  return `struct field ${path} of type ${LISTS.has(key) ? '[]string' : (OWN_TYPES[key] ?? GO_TYPES[kind])}`;
}

function textOf(field: Field, value: unknown): string {
  const { key, kind, profile } = field;
  const text = plainText(kind, value);
  if (text === undefined)
    throw new ServerProblem('verify', mismatch(typeOf(value), goField(field)));
  const problem = valueProblem(key, text, profile);
  if (problem === undefined) return text;
  if (kind === 'urls' || kind === 'string')
    throw new ServerProblem('verify', `unexpected error setting up ${key}: ${problem}`);
  throw new ServerProblem(
    'verify',
    kind === 'cluster-state'
      ? `unexpected clusterState ${goQuote(text)}`
      : mismatch(`number ${text}`, goField(field)),
  );
}

/** A value as a flag would carry it; undefined if it has another type. A span of time may be nanoseconds. */
function plainText(kind: FlagKind, value: unknown): string | undefined {
  switch (kind) {
    case 'bool':
      // etcd reads YAML 1.1, which has more words for them.
      if (typeof value === 'string' && /^(?:y|yes|on|n|no|off)$/i.test(value))
        return String(/^(?:y|on)/i.test(value));
      return typeof value === 'boolean' ? String(value) : undefined;
    case 'uint':
    case 'int':
      return typeof value === 'number' ? String(value) : undefined;
    case 'duration':
      if (typeof value === 'number' && Number.isSafeInteger(value)) return `${value}ns`;
      return typeof value === 'string' && parseDuration(value).type === 'ok' ? value : undefined;
    case 'string':
    case 'urls':
    case 'ignored':
    case 'cluster-state':
      return typeof value === 'string' ? value : undefined;
  }
}

const mismatch = (type: string, target: string): string =>
  `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${type} into Go ${target}`;

function typeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}
