/**
 * A run as data: (engine version, seed, options, timed commands). Links, stored runs and bug
 * reports all contain a spec, and equal specs produce byte-identical traces. The encoding omits
 * options that match the profile's defaults, to keep links short.
 */

import * as v from 'valibot';

import type { SimCommand } from '#sim/commands/sim-command.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import {
  asSerializable,
  decodePlain,
  encodePlain,
  isPlainRecord,
  type Serializable,
} from '#base/serializable.ts';
import { profileOf } from '#base/etcd-version.ts';
import { simCommandSchema } from '#sim/commands/command-schema.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { defaultRunOptions, runOptionsSchema, type RunOptions } from '#sim/run/options.ts';

/** A command and its virtual time (µs). It is applied before other events at that time. */
export interface TimedCommand {
  readonly at: number;
  readonly command: SimCommand;
}

export interface RunSpec {
  readonly engine: string;
  /** An integer in [0, 2^53). */
  readonly seed: number;
  readonly options: RunOptions;
  /**
   * In application order, with non-decreasing times. The simulator ensures that each is in
   * canonical form (src/sim/commands/command-schema.ts).
   */
  readonly commands: readonly TimedCommand[];
}

/** Maximum number of commands in a run. The simulator rejects further ones. */
export const COMMANDS_MAX = 100_000;

/**
 * `where` is the path to the invalid field, such as `options.nodes`, or empty for the whole input.
 */
export type RunSpecResult =
  | { readonly type: 'ok'; readonly spec: RunSpec }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

const FORMAT = 1;

const specSchema = v.strictObject({
  engine: v.pipe(v.string(), v.minLength(1), v.maxLength(64)),
  seed: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  options: runOptionsSchema,
  commands: v.pipe(
    v.array(
      v.strictObject({
        at: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
        command: simCommandSchema,
      }),
    ),
    v.maxLength(COMMANDS_MAX),
    v.check(
      (list) => list.every((c, i) => c.at >= (list[i - 1]?.at ?? 0)),
      'times of commands must not fall',
    ),
  ),
});

/** Creates a spec with no commands for the current engine version. */
export const newRunSpec = (seed: number, options: RunOptions): RunSpec => ({
  engine: ENGINE_VERSION,
  seed,
  options,
  commands: [],
});

/** Validates an untrusted spec. */
export function validateRunSpec(input: unknown): RunSpecResult {
  const parsed = v.safeParse(specSchema, input);
  if (parsed.success) {
    const unknown = unknownField(input, parsed.output);
    return unknown === undefined
      ? { type: 'ok', spec: parsed.output }
      : { type: 'error', where: unknown.join('.'), message: 'there is no such field' };
  }
  const [issue] = parsed.issues;
  return { type: 'error', where: v.getDotPath(issue) ?? '', message: issue.message };
}

/** Returns the path of the first defined field that the schema dropped as unknown. */
function unknownField(input: unknown, output: unknown): readonly string[] | undefined {
  if (typeof input !== 'object' || input === null || typeof output !== 'object' || output === null)
    return undefined;
  for (const [name, value] of Object.entries(input)) {
    if (value === undefined) continue;
    if (!Object.hasOwn(output, name)) return [name];
    const within = unknownField(value, Reflect.get(output, name));
    if (within !== undefined) return [name, ...within];
  }
  return undefined;
}

// `RunOptions` and `SimCommand` are plain data, but interfaces have no index signature.

/** Encodes a spec compactly and deterministically. */
export function encodeRunSpec(spec: RunSpec): Bytes {
  const defaults = new Map(Object.entries(defaultRunOptions(spec.options.profile)));
  const options: Record<string, Serializable> = { profile: spec.options.profile };
  for (const [name, value] of Object.entries(spec.options)) {
    const plain = value as Serializable; // Every option is plain data.
    if (!equalBytes(encodePlain(plain), encodePlain(defaults.get(name) as Serializable)))
      options[name] = plain; // Every default is plain data.
  }
  return encodePlain([
    FORMAT,
    spec.engine,
    spec.seed,
    options,
    spec.commands.map((c) => [c.at, asSerializable(c.command)]),
  ]);
}

/** Decodes the output of {@link encodeRunSpec}, or returns an error with its location. */
export function decodeRunSpec(bytes: Bytes): RunSpecResult {
  const failed = (message: string, where = ''): RunSpecResult => ({
    type: 'error',
    where,
    message,
  });
  let plain: Serializable;
  try {
    plain = decodePlain(bytes);
  } catch (error) {
    if (error instanceof DecodeError || error instanceof SyntaxError)
      return failed(`not a run: ${error.message}`);
    throw error;
  }
  if (!Array.isArray(plain)) return failed('not a run: no list at the top');
  // Array.isArray narrows to any[].
  const [format, engine, seed, options, commands, ...more] = plain as readonly Serializable[];
  if (format !== FORMAT)
    return failed(
      `format ${typeof format === 'number' ? format : typeof format} is not known, this page reads ${FORMAT}`,
    );
  if (more.length > 0) return failed('more parts than a run has');
  if (!isPlainRecord(options)) return failed('must be an object', 'options');
  if (!Array.isArray(commands)) return failed('must be a list', 'commands');
  const list = commands as readonly Serializable[]; // Array.isArray narrows to any[].
  const timed = list.map((c): unknown => {
    if (!Array.isArray(c) || c.length !== 2) return c;
    const [at, command] = c as readonly Serializable[]; // Array.isArray narrows to any[].
    return { at, command };
  });
  return validateRunSpec({
    engine,
    seed,
    options: { ...defaultRunOptions(profileOf(options['profile'])), ...options },
    commands: timed,
  });
}
