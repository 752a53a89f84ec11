/** Reads etcd's configuration file: YAML (or JSON) keyed by flag name. */

import { assertDefined } from '#base/assert.ts';
import { parseDocument, YAMLParseError } from 'yaml';

import { processRules } from '#etcd/api/releases/rules.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { formatFileReadError } from '#base/files/read-error.ts';
import { decodeText } from '#base/files/text.ts';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';
import type { Bytes } from '#base/bytes.ts';
import { hasCorrection, NEWEST_LEVEL, type Compatibility } from '#base/compatibility-level.ts';
import {
  findTypeError,
  goField,
  goTypeOf,
  isSkippedKey,
  jsonTypeOf,
  LISTS,
  mismatch,
  type Field,
} from '#terminal/etcd-flags/config-types.ts';
import { ETCD_SCALARS, rejectCollectionKeys } from '#terminal/etcd-flags/yaml-scalars.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { flagKindOf, type EtcdFlagKind } from '#terminal/etcd-flags/flag-table.ts';
import { flagValueError, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { TLS_KEYS, TLS_SECTIONS } from '#terminal/etcd-flags/tls-flags.ts';
import { goQuote } from '#base/text/go-quote.ts';

/** Maximum file length, in characters. */
const FILE_MAX = 64 * 1024;
/** Maximum number of YAML aliases. A normal file has none. */
const ALIASES_MAX = 10;

export interface ConfigFile {
  readonly values: FlagValues;
  /** Unknown keys, which etcd silently ignores. */
  readonly unknown: readonly string[];
  /** Errors that would stop real etcd but not a member below compatibility level 3. */
  readonly tolerated: readonly string[];
  /** TLS keys outside their section. etcd ignores them, but the playground applies them. */
  readonly misplaced: readonly string[];
}

/**
 * Parses a configuration file. An empty string or null keeps a flag's default, as in etcd's sample
 * file.
 * @throws ServerStartError with etcd's message if the YAML is invalid or a value has the wrong
 *   type.
 */
export function readConfigFile(
  file: Bytes,
  profile: string,
  level: Compatibility = { compatibilityLevel: NEWEST_LEVEL },
): ConfigFile {
  const checksTypes = hasCorrection(level, 'configTypes');
  const text = textOfFile(file);
  if (text.length > FILE_MAX)
    throw new ServerStartError(
      'verify',
      `the configuration file is longer than ${FILE_MAX} characters`,
    );
  const content = parsed(text, checksTypes);
  if (content === null || content === undefined)
    return { values: new Map(), unknown: [], tolerated: [], misplaced: [] };
  if (typeof content !== 'object' || Array.isArray(content))
    throw new ServerStartError(
      'verify',
      mismatch(jsonTypeOf(content), 'value of type embed.configYAML'),
    );
  const typeError = checksTypes ? findTypeError(content, profile) : undefined;
  if (typeError !== undefined) throw new ServerStartError('verify', typeError);
  const values = new Map<string, string>();
  const unknown: string[] = [];
  const tolerated: string[] = [];
  const pairs: readonly (readonly [string, unknown])[] = Object.entries(content);
  for (const [key, value] of pairs) {
    const kind = flagKindOf(key, profile);
    if (TLS_SECTIONS.has(key)) readSection(key, value, profile, values);
    else if (kind === undefined || kind === 'ignored' || key === 'config-file' || key === 'version')
      unknown.push(key);
    else if (
      checksTypes &&
      value !== null &&
      isSkippedKey(key, profile) &&
      !isUsable(key, kind, value, profile)
    )
      unknown.push(key);
    else if (value !== null && value !== '') {
      const field = { key, kind, profile };
      values.set(
        key,
        LISTS.has(key)
          ? [value]
              .flat()
              .filter((item) => item !== null || !checksTypes)
              .map(String)
              .join(',')
          : textOf(field, value),
      );
      const isSpelled =
        kind === 'duration' &&
        typeof value === 'string' &&
        !processRules(profile).readsDurationStrings;
      if (isSpelled || (LISTS.has(key) && !Array.isArray(value)))
        tolerated.push(mismatch(jsonTypeOf(value), goField(field, goTypeOf(key, kind))));
    }
  }
  // Only the command line requires both flags.
  if (values.has('listen-client-urls') && !values.has('advertise-client-urls'))
    values.set('advertise-client-urls', '');
  const misplaced = pairs
    .map(([key]) => key)
    .filter((key) => TLS_KEYS.includes(key.replace(/^peer-/, '')));
  return { values, unknown, tolerated, misplaced };
}

/** Reads a TLS section. The client and peer sections use the same key names. */
function readSection(
  section: string,
  content: unknown,
  profile: string,
  values: Map<string, string>,
): void {
  if (typeof content !== 'object' || content === null) return;
  const pairs: readonly (readonly [string, unknown])[] = Object.entries(content);
  for (const [key, value] of pairs) {
    const kind = TLS_KEYS.includes(key) ? flagKindOf(key, profile) : undefined;
    if (kind !== undefined && value !== null && value !== '')
      values.set(
        `${assertDefined(TLS_SECTIONS.get(section), section)}${key}`,
        textOf({ key, kind, profile, section }, value),
      );
  }
}

// eslint-disable-next-line no-control-regex
const CONTROL_CHARACTER = /[\u0000-\u0008\u000e-\u001a\u001c-\u001f\u007f]/;

const yamlError = (message: string): ServerStartError =>
  new ServerStartError('verify', `error converting YAML to JSON: yaml: ${message}`);

/**
 * Decodes the file. Like etcd, accepts UTF-8 and UTF-16, and rejects compressed data, other
 * encodings and control characters.
 */
function textOfFile(file: Bytes): string {
  const read = decodeText(file);
  if (read.type === 'error') {
    if (read.problem.type === 'empty') return '';
    throw yamlError(formatFileReadError(read.problem));
  }
  if (CONTROL_CHARACTER.test(read.text)) throw yamlError('control characters are not allowed');
  return read.text;
}

function parsed(text: string, hasEtcdScalars: boolean): unknown {
  if (isYamlTooDeep(text)) throw yamlError('nested too deeply');
  try {
    const document = parseDocument(text, {
      logLevel: 'error',
      uniqueKeys: false,
      ...(hasEtcdScalars && { schema: 'failsafe', customTags: [...ETCD_SCALARS], merge: true }),
    });
    if (document.errors[0] !== undefined) throw document.errors[0];
    if (hasEtcdScalars) rejectCollectionKeys(document);
    return document.toJS({ maxAliasCount: ALIASES_MAX }) as unknown; // The library returns `any`.
  } catch (error) {
    if (error instanceof YAMLParseError) {
      const [first = ''] = error.message.split('\n');
      const why =
        error.code === 'TAB_AS_INDENT'
          ? 'found a tab character that violates indentation'
          : first.replace(/ at line \d.*/, '');
      const line = error.linePos?.[0].line ?? 1;
      throw yamlError(`line ${line}: ${why}`);
    }
    throw yamlError(error instanceof Error ? error.message : 'unreadable');
  }
}

function textOf(field: Field & { readonly kind: EtcdFlagKind }, value: unknown): string {
  const { key, kind, profile } = field;
  const text = plainText(kind, value);
  if (text === undefined)
    throw new ServerStartError(
      'verify',
      mismatch(jsonTypeOf(value), goField(field, goTypeOf(key, kind))),
    );
  const problem = flagValueError(key, text, profile);
  if (problem === undefined) return text;
  if (kind === 'urls' || kind === 'string')
    throw new ServerStartError('verify', `unexpected error setting up ${key}: ${problem}`);
  throw new ServerStartError(
    'verify',
    kind === 'cluster-state'
      ? `unexpected clusterState ${goQuote(text)}`
      : mismatch(`number ${text}`, goField(field, goTypeOf(key, kind))),
  );
}

function isUsable(key: string, kind: EtcdFlagKind, value: unknown, profile: string): boolean {
  const text = plainText(kind, value);
  return text !== undefined && flagValueError(key, text, profile) === undefined;
}

/**
 * Converts a value to its flag text, or returns undefined if it has the wrong type. A duration may
 * be a number of nanoseconds.
 */
function plainText(kind: EtcdFlagKind, value: unknown): string | undefined {
  switch (kind) {
    case 'bool':
      // etcd parses YAML 1.1, which has more boolean spellings.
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
