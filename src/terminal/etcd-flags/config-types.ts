/** The Go types of a configuration file's keys, and Go's errors for values of another type. */

import { processRules } from '#etcd/api/releases/rules.ts';
import { flagKindOf, isBorrowedFlag, type EtcdFlagKind } from '#terminal/etcd-flags/flag-table.ts';
import { TLS_KEYS, TLS_SECTIONS } from '#terminal/etcd-flags/tls-flags.ts';

const GO_TYPES: Readonly<Record<EtcdFlagKind, string>> = {
  string: 'string',
  urls: 'string',
  ignored: 'string',
  'cluster-state': 'string',
  bool: 'bool',
  uint: 'uint',
  int: 'int64',
  duration: 'time.Duration',
};

const SECTION = 'embed.securityConfig';
const STAGE = 'config.V2DeprecationEnum';
export const LISTS: ReadonlySet<string> = new Set(['log-outputs', 'cipher-suites']);

/** Keys whose Go type differs from the default for their kind. */
const OWN_TYPES: Readonly<Record<string, string>> = {
  'snapshot-count': 'uint64',
  'backend-batch-limit': 'int',
};
/** More of them. Runs below compatibility level 3 print the default for their kind. */
const CORRECTED_TYPES: ReadonlyMap<string, string> = new Map([
  ['max-concurrent-streams', 'uint32'],
  ['experimental-compaction-batch-limit', 'int'],
  ['experimental-distributed-tracing-sampling-rate', 'int'],
  ['v2-deprecation', STAGE],
]);
/** The keys that a TLS section gained after 3.4.23. */
const NEWER_SECTION_TYPES: ReadonlyMap<string, string> = new Map([
  ['client-cert-file', 'string'],
  ['client-key-file', 'string'],
  ['allowed-cn', '[]string'],
  ['allowed-hostname', '[]string'],
]);

/** Flags that etcd does not read from the top level of a file, whatever their values are. */
const FLAG_ONLY =
  /^(?:(?:peer-)?(?:(?:client-)?(?:cert|key|crl)-file|trusted-ca-file|(?:client-)?cert-a[a-z-]+|auto-tls)|socket-reuse-.*|raft-(?:read|write)-timeout|experimental-(?:peer-skip-client-san-verification|snapshot-catchup-entries)|config-file|version)$/;
/** Keys that etcd decodes separately. It converts their numbers and Booleans to strings. */
const PROXY_KEY = /^(?:proxy(?:-.*)?|discovery-fallback)$/;

export interface Field {
  readonly key: string;
  readonly profile: string;
  readonly section?: string | undefined;
}

/** Returns the Go type of a key that is also a flag. */
export const goTypeOf = (key: string, kind: EtcdFlagKind): string =>
  LISTS.has(key) ? '[]string' : (OWN_TYPES[key] ?? GO_TYPES[kind]);

/** Formats a field as Go does. Since Go 1.24, the path includes the embedded struct. */
export function goField({ key, profile, section }: Field, type: string): string {
  const isApart =
    section !== undefined ||
    /(?:peer|client|http)-urls$|^cors$|^host-whitelist$|-transport-security$/.test(key);
  const embedded = !processRules(profile).namesEmbeddedStructs
    ? ''
    : isApart
      ? 'configJSON.'
      : 'Config.';
  const path =
    section === undefined
      ? `configYAML.${embedded}${key}`
      : `securityConfig.${embedded}${section}.${key}`;
  return `struct field ${path} of type ${type}`;
}

export const mismatch = (type: string, target: string): string =>
  `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${type} into Go ${target}`;

export function jsonTypeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Returns the type into which etcd decodes a key, or undefined if it skips the key. */
function decodedType({ key, profile, section }: Field): string | undefined {
  const kind = flagKindOf(key, profile);
  if (section !== undefined) {
    if (kind !== undefined && TLS_KEYS.includes(key)) return GO_TYPES[kind];
    return processRules(profile).hasNewerTlsKeys ? NEWER_SECTION_TYPES.get(key) : undefined;
  }
  if (TLS_SECTIONS.has(key)) return SECTION;
  // `log-output` is a string in 3.3 and a list in 3.4, and a file does not show its version.
  if (kind === undefined || kind === 'ignored' || key === 'log-output') return undefined;
  if (FLAG_ONLY.test(key) || isBorrowedFlag(key, profile)) return undefined;
  return CORRECTED_TYPES.get(key) ?? goTypeOf(key, kind);
}

/** Returns how Go describes a value that it cannot decode into a type, or undefined if it can. */
function describeMisfit(value: unknown, type: string, profile: string): string | undefined {
  const found = jsonTypeOf(value);
  if (value === null) return undefined;
  if (type === 'string' || type === STAGE) return found === 'string' ? undefined : found;
  if (type === '[]string') return found === 'array' ? undefined : found;
  if (type === SECTION) return found === 'object' ? undefined : found;
  if (type === 'bool') return found === 'bool' ? undefined : found;
  if (type === 'time.Duration' && found === 'string' && processRules(profile).readsDurationStrings)
    return undefined;
  if (typeof value !== 'number') return found;
  const isUnsigned = type.startsWith('uint');
  const max = type === 'uint32' ? 2 ** 32 - 1 : isUnsigned ? 2 ** 64 : 2 ** 63;
  const fits = Number.isInteger(value) && value <= max && value >= (isUnsigned ? 0 : -max);
  return fits ? undefined : `number ${value}`;
}

function* typeErrors(content: object, profile: string, section?: string): Generator<string> {
  const pairs: (readonly [string, unknown])[] = Object.entries(content);
  // etcd converts the file to JSON, which sorts the keys.
  for (const [key, value] of pairs.toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const field = { key, profile, section };
    const type = decodedType(field);
    if (type === undefined || value === null) continue;
    const isProxyKey = PROXY_KEY.test(key);
    if (isProxyKey && type === 'string' && typeof value !== 'object') {
      const flag = key === 'proxy' ? 'proxyFlag' : `${key} flag`;
      if (typeof value !== 'string') yield `unexpected error setting up ${flag}: invalid value`;
      continue;
    }
    const misfit = describeMisfit(value, type, profile);
    if (misfit !== undefined)
      yield mismatch(
        misfit,
        isProxyKey ? `struct field configProxy.${key} of type ${type}` : goField(field, type),
      );
    else if (Array.isArray(value))
      for (const item of value) {
        const found = describeMisfit(item, 'string', profile);
        if (found !== undefined) yield mismatch(found, goField(field, 'string'));
      }
    else if (typeof value === 'object') yield* typeErrors(value, profile, key);
  }
}

/** Returns etcd's error for the first value of a wrong type, if there is one. */
export function findTypeError(content: object, profile: string): string | undefined {
  const [first] = typeErrors(content, profile);
  return first;
}

/** Returns whether etcd skips a key at the top level of a file. */
export const isSkippedKey = (key: string, profile: string): boolean =>
  decodedType({ key, profile }) === undefined;
