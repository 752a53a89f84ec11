/** Validates the options of `startCluster`, which may come from untyped code. */

import { inspect } from 'node:util';

import { profileOf, VERSION_NAMES } from '#base/etcd-version.ts';
import { HOST_PORTS_MAX } from '#base/text/host-ports.ts';
import { ownValue } from '#base/text/own-value.ts';
import type { ClusterOptions } from '#node/api/public-types.ts';
import type { TlsOptions } from '#node/server/tls/options.ts';

interface Rule {
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

const integer = (min: number, max: number): Rule => ({
  expected: `an integer between ${min} and ${max}`,
  accepts: (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
});

const BOOLEAN: Rule = { expected: 'true or false', accepts: (value) => typeof value === 'boolean' };
const STRING: Rule = { expected: 'a string', accepts: (value) => typeof value === 'string' };
const STRINGS: Rule = {
  expected: 'an array of strings',
  accepts: (value) => Array.isArray(value) && Array.from(value).every(STRING.accepts),
};
const OBJECT: Rule = {
  expected: 'an object',
  accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
};

const TLS_RULES: Readonly<Record<keyof TlsOptions, Rule>> = {
  certFile: STRING,
  keyFile: STRING,
  trustedCaFile: STRING,
  clientCertAuth: BOOLEAN,
  clientCrlFile: STRING,
  autoTls: BOOLEAN,
  tlsMinVersion: STRING,
  tlsMaxVersion: STRING,
  cipherSuites: STRINGS,
};

const RULES: Readonly<Record<keyof ClusterOptions, Rule>> = {
  nodes: integer(1, HOST_PORTS_MAX),
  seed: integer(0, Number.MAX_SAFE_INTEGER),
  profile: {
    expected: `one of ${VERSION_NAMES.map((name) => inspect(name)).join(', ')}`,
    accepts: (value) => profileOf(value) !== undefined,
  },
  fast: BOOLEAN,
  scenario: {
    expected: 'the path, URL or text of a scenario',
    accepts: (value) =>
      typeof value === 'object'
        ? value !== null && 'href' in value
        : typeof value === 'string' && value !== '',
  },
  tls: OBJECT,
  flags: STRINGS,
};

function checkFields(options: object, rules: Readonly<Record<string, Rule>>, prefix = ''): void {
  for (const [name, value] of Object.entries(options)) {
    const rule = ownValue(rules, name);
    if (rule === undefined)
      throw new TypeError(
        `unknown option '${prefix}${name}'. The options are ${Object.keys(rules).join(', ')}.`,
      );
    if (value !== undefined && !rule.accepts(value))
      throw new TypeError(`${prefix}${name} must be ${rule.expected}, got ${inspect(value)}`);
  }
}

/** @throws TypeError if an option is unknown or invalid */
export function checkOptions(options: ClusterOptions): void {
  if (!OBJECT.accepts(options))
    throw new TypeError(`the options must be an object, got ${inspect(options)}`);
  checkFields(options, RULES);
  checkFields(options.tls ?? {}, TLS_RULES, 'tls.');
}
