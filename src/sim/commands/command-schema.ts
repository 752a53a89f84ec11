/**
 * Schema, limits and canonical form of simulator commands. A command's bytes are part of the trace,
 * so every command is normalized before it is recorded, whatever its source. Fields appear in
 * declaration order, with no undefined values and no negative zero.
 */

import * as v from 'valibot';

import type { SimCommand } from '#sim/commands/sim-command.ts';
import { explainIssue } from '#sim/commands/explain-issue.ts';
import { nodeRef } from '#sim/faults/definition.ts';
import { FAULT_SCHEMAS } from '#sim/faults/registry.ts';
import { launchChangesSchema, launchFlagsSchema } from '#sim/run/launch-schema.ts';

const processName = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
/** Maximum length of a string in a command, in UTF-16 code units. */
const TEXT_MAX = 4 * 1024 * 1024;
const text = v.pipe(v.string(), v.maxLength(TEXT_MAX));

/** Environment variables, limited to names that a shell can set. */
const env = v.pipe(
  v.record(v.pipe(v.string(), v.regex(/^\w{1,256}$/, 'not a name of a variable')), text),
  v.transform((variables) =>
    Object.fromEntries(Object.entries(variables).sort(([a], [b]) => (a < b ? -1 : 1))),
  ),
);

const stdin = v.object({
  type: v.literal('stdin'),
  process: processName,
  data: text,
  end: v.boolean(),
});

const commands: v.GenericSchema<unknown, SimCommand> = v.variant('type', [
  ...FAULT_SCHEMAS,
  v.object({ type: v.literal('launch'), flags: launchFlagsSchema }),
  v.object({ type: v.literal('start-member'), node: nodeRef, changes: launchChangesSchema }),
  // `stdin` is the only field that is kept when undefined.
  v.pipe(
    v.object({
      type: v.literal('start'),
      process: processName,
      client: nodeRef,
      argv: v.pipe(v.array(text), v.minLength(1), v.maxLength(4096)),
      env,
      stdin: v.optional(text),
      columns: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(10_000)),
    }),
    v.transform(({ columns, ...others }) => ({ ...others, stdin: others.stdin, columns })),
  ),
  stdin,
  v.object({
    type: v.literal('signal'),
    process: processName,
    signal: v.picklist(['INT', 'TERM', 'KILL']),
    alone: v.exactOptional(v.literal(true)),
  }),
  v.object({
    type: v.literal('file'),
    action: v.picklist(['write', 'append', 'remove', 'mkdir', 'rename']),
    path: v.pipe(v.string(), v.startsWith('/'), v.maxLength(1024)),
    text,
    base64: v.boolean(),
  }),
]);

/** Deeper than any valid command. Values below this depth are left as is and fail validation. */
const DEPTH_MAX = 8;

/** Returns a copy without undefined fields or -0, which JSON writes as 0. */
function normalize(value: unknown, depth = 0): unknown {
  if (typeof value === 'number') return value + 0;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || depth > DEPTH_MAX)
    return value;
  if (Array.isArray(value)) return value.map((item) => normalize(item, depth + 1));
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [name, normalize(field, depth + 1)]));
}

/**
 * Commands already known to be canonical. Cached because a long run is replayed from the start
 * several times.
 */
const canonical = new WeakSet<object>();

/** Parses an untrusted command into canonical form, dropping unknown fields. */
export const simCommandSchema = v.pipe(
  v.unknown(),
  v.transform((command) => normalize(command)),
  commands,
  v.transform((command) => {
    canonical.add(command);
    return command;
  }),
);

export interface CommandError {
  readonly type: 'error';
  readonly message: string;
}

/** Returns a command's canonical form, or an error that names the invalid field. */
export function canonicalCommand(
  command: SimCommand,
): { readonly type: 'ok'; readonly command: SimCommand } | CommandError {
  if (canonical.has(command)) return { type: 'ok', command };
  // Every recorded request of an external client is a `stdin` command, with nothing to normalize.
  const parsed = v.safeParse(command.type === 'stdin' ? stdin : simCommandSchema, command);
  if (parsed.success) return { type: 'ok', command: parsed.output };
  const [issue] = parsed.issues;
  return { type: 'error', message: explainIssue(command.type, issue) };
}
