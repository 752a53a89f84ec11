/**
 * Schema, limits and canonical form of simulator commands. A command's bytes are part of the trace,
 * so every command is normalized before it is recorded, whatever its source. Fields appear in the
 * order declared here, with no undefined values and no negative zero.
 */

import * as v from 'valibot';

import { DECISIONS, takesIndex } from '#base/manual-action.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { DATA_FILE } from '#terminal/play/play-faults.ts';
import type { SimCommand } from '#terminal/sim-command.ts';
import { launchChangesSchema, launchFlagsSchema } from '#sim/run/launch-schema.ts';
import { latencySchema } from '#sim/run/options.ts';

const ref = v.pipe(v.string(), v.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/, 'not a name'));
const refs = v.pipe(v.array(ref), v.minLength(1), v.maxLength(64));
const chance = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const processName = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
/** Maximum length of a string in a command, in UTF-16 code units. */
const TEXT_MAX = 4 * 1024 * 1024;
const bytes = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(2 ** 40));
/** Maximum clock jump in either direction: ten years, in µs. */
const JUMP_MICROS_MAX = 10 * 366 * 86_400 * 1_000_000;
/** Maximum length of a crash reason, in UTF-16 code units. */
export const CRASH_REASON_MAX = 300;
const text = v.pipe(v.string(), v.maxLength(TEXT_MAX));
const onNodes = <const T extends string>(type: T) =>
  v.object({ type: v.literal(type), nodes: refs });

/** Environment variables, limited to names that a shell can set. */
const env = v.pipe(
  v.record(v.pipe(v.string(), v.regex(/^\w{1,256}$/, 'not a name of a variable')), text),
  v.transform((variables) =>
    Object.fromEntries(Object.entries(variables).sort(([a], [b]) => (a < b ? -1 : 1))),
  ),
);

const commands = v.variant('type', [
  v.object({
    type: v.literal('kill'),
    nodes: refs,
    powerLoss: v.boolean(),
    at: v.exactOptional(v.pipe(v.string(), v.regex(/^\w{1,64}$/, 'not a name'))),
    term: v.exactOptional(v.literal(true)),
  }),
  v.object({
    type: v.literal('crash'),
    nodes: refs,
    reason: v.exactOptional(v.pipe(v.string(), v.minLength(1), v.maxLength(CRASH_REASON_MAX))),
  }),
  v.object({
    type: v.literal('restart'),
    nodes: refs,
    etcd: v.exactOptional(v.picklist(PROFILES)),
  }),
  v.object({ type: v.literal('launch'), flags: launchFlagsSchema }),
  v.object({ type: v.literal('start-member'), node: ref, changes: launchChangesSchema }),
  onNodes('freeze'),
  onNodes('thaw'),
  onNodes('wipe'),
  onNodes('trim'),
  onNodes('isolate'),
  v.object({ type: v.literal('timeout'), nodes: refs, stepDown: v.exactOptional(v.literal(true)) }),
  v.object({
    type: v.literal('partition'),
    sides: v.pipe(v.array(refs), v.minLength(1), v.maxLength(16)),
  }),
  v.object({ type: v.literal('heal'), all: v.exactOptional(v.literal(true)) }),
  v.object({
    type: v.literal('link'),
    from: ref,
    to: ref,
    both: v.boolean(),
    settings: v.object({
      cut: v.exactOptional(v.boolean()),
      latency: v.exactOptional(latencySchema),
      loss: v.exactOptional(chance),
      duplicate: v.exactOptional(chance),
      reorder: v.exactOptional(chance),
      bandwidth: v.exactOptional(
        v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(1e15)),
      ),
    }),
  }),
  v.object({
    type: v.literal('disk'),
    nodes: refs,
    settings: v.object({
      walLatency: v.exactOptional(latencySchema),
      backendLatency: v.exactOptional(latencySchema),
      full: v.exactOptional(v.boolean()),
      failFsync: v.exactOptional(v.boolean()),
      tear: v.exactOptional(v.union([bytes, v.literal(false)])),
      corrupt: v.exactOptional(v.union([bytes, v.literal('random')])),
      corruptFile: v.exactOptional(
        v.pipe(v.string(), v.regex(DATA_FILE, 'no file of a data directory')),
      ),
    }),
  }),
  v.object({
    type: v.literal('clock'),
    nodes: refs,
    rate: v.exactOptional(v.pipe(v.number(), v.minValue(0.01), v.maxValue(100))),
    jumpMicros: v.exactOptional(
      v.pipe(
        v.number(),
        v.safeInteger(),
        v.minValue(-JUMP_MICROS_MAX),
        v.maxValue(JUMP_MICROS_MAX),
      ),
    ),
  }),
  v.object({ type: v.literal('timers'), nodes: refs, mode: v.picklist(['align', 'spread']) }),
  v.object({ type: v.literal('client'), client: ref, retry: v.picklist(['none', 'blind']) }),
  // `stdin` is the only field that is kept when undefined.
  v.pipe(
    v.object({
      type: v.literal('start'),
      process: processName,
      client: ref,
      argv: v.pipe(v.array(text), v.minLength(1), v.maxLength(4096)),
      env,
      stdin: v.optional(text),
      columns: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(10_000)),
    }),
    v.transform(({ columns, ...others }) => ({ ...others, stdin: others.stdin, columns })),
  ),
  v.object({ type: v.literal('stdin'), process: processName, data: text, end: v.boolean() }),
  v.object({
    type: v.literal('signal'),
    process: processName,
    signal: v.picklist(['INT', 'TERM', 'KILL']),
  }),
  v.object({
    type: v.literal('file'),
    action: v.picklist(['write', 'append', 'remove', 'mkdir', 'rename']),
    path: v.pipe(v.string(), v.startsWith('/'), v.maxLength(1024)),
    text,
    base64: v.boolean(),
  }),
  v.object({
    type: v.literal('message'),
    event: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
    action: v.picklist(['drop', 'duplicate', 'deliver', 'delay']),
    delayMicros: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(60_000_000)),
  }),
  v.pipe(
    v.object({
      type: v.literal('decide'),
      event: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
      does: v.picklist(DECISIONS),
      index: v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    }),
    v.check(
      ({ does, index }) => takesIndex(does) === (index !== undefined),
      'an index is said with commit, and with nothing else',
    ),
  ),
]) satisfies v.GenericSchema<unknown, SimCommand>;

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

/** Returns a command's canonical form, or an error that names the invalid field. */
export function canonicalCommand(
  command: SimCommand,
):
  | { readonly type: 'ok'; readonly command: SimCommand }
  | { readonly type: 'error'; readonly message: string } {
  if (canonical.has(command)) return { type: 'ok', command };
  const parsed = v.safeParse(simCommandSchema, command);
  if (parsed.success) return { type: 'ok', command: parsed.output };
  const [issue] = parsed.issues;
  return { type: 'error', message: [v.getDotPath(issue) ?? 'command', issue.message].join(': ') };
}
