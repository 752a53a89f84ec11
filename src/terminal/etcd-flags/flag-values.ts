/**
 * Reads etcd flag values from the command line, the environment or a configuration file, as
 * individually validated strings.
 */

import { goQuote } from '#base/text/go-quote.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { findUrlError } from '#base/text/member-urls.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { featureGatesOf } from '#etcd/api/settings/gates.ts';
import { readGates } from '#terminal/etcd-flags/feature-gates.ts';
import { flagNames, flagKindOf } from '#terminal/etcd-flags/flag-table.ts';
import { parseBool } from '#base/text/go-bool.ts';

/** Values by flag name, in the order given. */
export type FlagValues = ReadonlyMap<string, string>;

/** The action requested by a command line. */
export type ParsedEtcdCommand =
  | { readonly type: 'help' }
  | { readonly type: 'version' }
  | { readonly type: 'start'; readonly values: FlagValues };

/** Parses an already validated boolean as Go does. */
export const isTrue = (text: string): boolean => parseBool(text) === true;

/** Validates flags that take one of a fixed set of values. */
function choiceProblem(name: string, text: string, profile: string): string | undefined {
  if (name === 'discovery-fallback' && text !== 'exit' && text !== 'proxy') return 'invalid value';
  if (name !== 'v2-deprecation') return undefined;
  const stages = [processRules(profile).firstV2Stage, 'write-only', 'write-only-drop-data', 'gone'];
  return stages.includes(text) ? undefined : `invalid value ${goQuote(text)}`;
}

/** Returns Go's error message for an invalid flag value, or undefined if it is valid. */
export function flagValueError(name: string, text: string, profile: string): string | undefined {
  switch (flagKindOf(name, profile)) {
    case undefined:
    case 'ignored':
      return undefined;
    case 'string':
      return choiceProblem(name, text, profile);
    case 'bool':
      return parseBool(text) === undefined ? 'parse error' : undefined;
    case 'uint':
      return /^\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? undefined : 'parse error';
    case 'int':
      return /^[+-]?\d+$/.test(text) && Number.isSafeInteger(Number(text))
        ? undefined
        : 'parse error';
    case 'duration':
      return parseDuration(text).type === 'ok' ? undefined : 'parse error';
    case 'cluster-state':
      return text === 'new' || text === 'existing' ? undefined : 'invalid value';
    case 'urls':
      return text === '' ? undefined : findUrlError(text.split(','));
  }
}

/**
 * Parses a command line like Go's flag package. Flags take one or two dashes, and a value follows
 * `=` or is the next argument. Booleans only accept the `=` form.
 * @param args The arguments after `etcd`.
 * @throws ServerStartError
 */
export function readCommandLine(args: readonly string[], profile: string): ParsedEtcdCommand {
  const values = new Map<string, string>();
  let i = 0;
  for (let word = args[i]; word?.startsWith('-') === true && word !== '-'; word = args[i]) {
    i++;
    if (word === '--') break;
    const [name = '', glued] = word.replace(/^--?/, '').split(/=(.*)/s);
    if (name === '' || name.startsWith('-'))
      throw new ServerStartError('usage', `bad flag syntax: ${word}`);
    if (name === 'h' || name === 'help') return { type: 'help' };
    const kind = flagKindOf(name, profile);
    if (kind === undefined)
      throw new ServerStartError('usage', `flag provided but not defined: -${name}`);
    const value = glued ?? (kind === 'bool' || kind === 'ignored' ? 'true' : args[i++]);
    if (value === undefined)
      throw new ServerStartError('usage', `flag needs an argument: -${name}`);
    const problem = flagValueError(name, value, profile);
    if (problem !== undefined) {
      const what = kind === 'bool' ? 'invalid boolean value' : 'invalid value';
      throw new ServerStartError(
        'usage',
        `${what} ${goQuote(value)} for ${kind === 'bool' ? '' : 'flag '}-${name}: ${problem}`,
      );
    }
    const isGates = name === 'feature-gates';
    if (isGates) readGates(value, featureGatesOf(profile));
    // Unlike other flags, this one adds to its earlier value.
    values.set(name, isGates && values.has(name) ? `${values.get(name)},${value}` : value);
  }
  const extra = args[i];
  if (extra !== undefined) throw new ServerStartError('verify', `'${extra}' is not a valid flag`);
  return isTrue(values.get('version') ?? '') ? { type: 'version' } : { type: 'start', values };
}

/** Returns a flag's environment variable, such as `ETCD_INITIAL_CLUSTER`. */
export const variableOf = (name: string): string =>
  `ETCD_${name.toUpperCase().replaceAll('-', '_')}`;

/** Flag values merged with the environment, plus any variables that match no flag. */
export interface FromEnvironment {
  readonly values: FlagValues;
  readonly unknown: readonly string[];
}

/**
 * Fills in unset flags from `ETCD_…` variables, ignoring empty ones. As in etcd, setting both a
 * flag and its variable is an error.
 * @throws ServerStartError
 */
export function withEnvironment(
  values: FlagValues,
  env: Readonly<Record<string, string>>,
  profile: string,
): FromEnvironment {
  const all = new Map(values);
  const names = new Map(flagNames(profile).map((name) => [variableOf(name), name]));
  const unknown: string[] = [];
  for (const [variable, text] of Object.entries(env)) {
    const name = names.get(variable);
    if (name !== undefined && values.has(name)) throw new ServerStartError('conflict', variable);
    if (!variable.startsWith('ETCD_') || text === '') continue;
    if (name === undefined) unknown.push(`${variable}=${text}`);
    else {
      const problem = flagValueError(name, text, profile);
      if (problem !== undefined)
        throw new ServerStartError(
          'verify',
          `invalid value ${goQuote(text)} for ${variable}: ${problem}`,
        );
      all.set(name, text);
    }
  }
  return { values: all, unknown };
}
